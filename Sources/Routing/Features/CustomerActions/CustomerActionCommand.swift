import Wire

/// The commands of actions on the customers of a filter (level 5).
public enum CustomerActionCommand: Hashable, Sendable {
    /// Starts an action. It is refused with `wrongState` while another runs in the project.
    case start(
        ProjectID, by: AgentID, CustomerAction.Change, CustomerSelection, total: Int64)
    /// Changes the next customers. The outcome counts those who needed it.
    case advance(CustomerBatch)
    /// A manager cancels an action. Without an agent, the leader interrupts it.
    case end(CustomerActionID, of: ProjectID, by: AgentID?)
}

extension Command {
    /// A command of an action on the customers of a filter.
    public static func customerAction(_ command: CustomerActionCommand) -> Command {
        Command(command)
    }
}

extension CustomerActionCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .start(let project, let by, let change, let selection, _):
            CommandTraits(
                max(change.level, selection.filter.level), by: by,
                audit: (.startedCustomerAction, .runningAction(of: project)))
        case .advance(let batch): CommandTraits(batch.change.level)
        case .end(_, _, nil): CommandTraits(.fifth, isIdempotent: true)
        case .end(_, let project, let by):
            CommandTraits(
                .fifth, by: by, audit: (.cancelledCustomerAction, .runningAction(of: project)))
        }
    }

    var forJournal: Command {
        guard case .advance(let batch) = self, batch.change.kind.needsLatestSession,
            !batch.users.isEmpty
        else { return .advance }
        return .customerAction(
            .advance(
                CustomerBatch(
                    action: CustomerActionID(0), project: batch.project, change: batch.change,
                    users: batch.users)))
    }

    var customerTraces: [CustomerTrace] {
        switch self {
        case .start(_, _, _, let selection, _): selection.text.isEmpty ? [] : [.unknown]
        case .advance: [.unknown]
        case .end: []
        }
    }

    func evictedSessions(in state: RoutingState) -> [SessionID] {
        guard case .advance(let batch) = self, batch.change.kind.needsLatestSession else {
            return []
        }
        return batch.users.prefix(CustomerAction.Limits.batch).compactMap {
            state.sessions.evicted.latest(of: Chat(project: batch.project, user: $0))
        }
    }

    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self {
        guard case .advance(var batch) = self else { return self }
        let project = batch.project
        batch.users = batch.users.map { replace(Chat(project: project, user: $0), index) }
        return .advance(batch)
    }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .start(let project, let by, let change, let selection, let total):
            state.startCustomerAction(in: project, by: by, change, selection, total: total)
        case .advance(let batch): state.advanceCustomerAction(batch)
        case .end(let id, let project, let by):
            state.customerAction(id)?.project == project
                ? state.endCustomerAction(id, by: by) : .refused(.notFound)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case start = 143
        case advance = 144
        case end = 145
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .start(let project, let by, let change, let selection, let total):
            put(.start, project, by, change, selection, total, into: &writer)
        case .advance(let batch): put(.advance, batch, into: &writer)
        case .end(let id, let project, let by): put(.end, id, project, by, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .start:
            self = .start(
                try r.take(), by: try r.take(), try r.take(), try r.take(), total: try r.take())
        case .advance: self = .advance(try r.take())
        case .end: self = .end(try r.take(), of: try r.take(), by: try r.take())
        }
    }
}

extension AuditSubject {
    /// The selection is left out, because it can identify a customer.
    fileprivate static func runningAction(of project: ProjectID) -> AuditSubject {
        .part(of: project) { state, facts in
            guard let action = state.runningCustomerActions.first(where: { $0.project == project })
            else { return }
            facts.add("customerAction", Text(action.change.kind.word))
            facts.add("actionTag", state.tagName(of: action.change, in: project) ?? "")
            if let agent = action.change.agent { facts.add("actionAgent", agent.rawValue) }
            facts.add("selectedCustomers", action.total)
        }
    }
}

extension CustomerAction.Change {
    fileprivate var level: FeatureLevel { kind.isOfDedicatedAgent ? .seventh : .fifth }
}
