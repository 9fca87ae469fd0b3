import Wire

/// A correction of an outcome. Nil leaves a value as it is.
public struct OutcomeChange: Hashable, Sendable {
    /// The key of the new type.
    public var type: Text?
    /// The new amount, or `.some(nil)` to remove it.
    public var amount: Money??
    /// Whether the outcome is cancelled.
    public var isVoided: Bool?
    /// Level 6: when it happened. The command encodes this.
    public var happenedAt: LogTime?

    /// A change of these parts.
    public init(type: Text? = nil, amount: Money?? = nil, isVoided: Bool? = nil) {
        (self.type, self.amount, self.isVoided) = (type, amount, isVoided)
    }
}

/// The commands of outcomes. Those that record or correct one return its ID.
public enum OutcomeCommand: Hashable, Sendable {
    /// Replaces a project's outcome types.
    case setTypes(ProjectID, by: AgentID?, OutcomeTypes)
    /// An agent records an outcome in a session.
    case record(SessionID, by: AgentID, OutcomeEntry)
    /// A manager's integration records a customer's outcome, in their latest session or a holder.
    case recordForCustomer(Chat, by: AgentID, OutcomeEntry)
    /// The recording agent or a manager corrects an outcome.
    case correct(OutcomeID, in: SessionID, by: AgentID, OutcomeChange)
    /// `recordForCustomer` in the journal, which has no outcomes but needs the holder.
    case replayHolder(Chat, by: AgentID)

    /// The reason for refusing a refund and a sale of one order in different currencies.
    public static let otherCurrency: Text = "the currency of the order"
    /// The reason for refusing a refund ID on anything but a refund with a transaction ID.
    public static let strayRefundID: Text = "the refund ID"
    /// The reason for refusing more than `OutcomeLimits.perTransaction` outcomes.
    public static let fullTransaction: Text = "too many outcomes of the transaction"
    /// The reason for refusing a time that `OutcomeLimits.allows` does not.
    public static let impossibleTime: Text = "the time of the outcome"

    /// The time that the command states.
    private var happenedAt: LogTime? {
        switch self {
        case .record(_, _, let entry), .recordForCustomer(_, _, let entry): entry.happenedAt
        case .correct(_, _, _, let change): change.happenedAt
        case .setTypes, .replayHolder: nil
        }
    }

    /// The command with a time; nil if it cannot have one.
    private func dated(_ time: LogTime) -> OutcomeCommand? {
        switch self {
        case .record(let id, let by, var entry):
            entry.happenedAt = time
            return .record(id, by: by, entry)
        case .recordForCustomer(let chat, let by, var entry):
            entry.happenedAt = time
            return .recordForCustomer(chat, by: by, entry)
        case .correct(let id, let session, let by, var change):
            change.happenedAt = time
            return .correct(id, in: session, by: by, change)
        case .setTypes, .replayHolder: return nil
        }
    }

    /// The past time as of which the command may credit an outcome, and the session from which it
    /// looks back. It is known once the session that the command names is in memory.
    private func lookBack(in state: RoutingState) -> (from: SessionID, to: LogTime)? {
        let chat: Chat?
        switch self {
        case .setTypes, .replayHolder: return nil
        case .record(let id, _, _): chat = state.sessions[id]?.chat
        case .recordForCustomer(let customer, _, _): chat = customer
        case .correct(let outcome, let id, _, let change):
            guard state.level.has(.datedOutcomes), let session = state.sessions[id],
                let old = session.outcome(outcome)
            else { return nil }
            if change.happenedAt ?? old.happenedAt == old.happenedAt {
                guard old.followsSale, change.type != nil else { return nil }
                return (old.dating?.latestSession ?? id, old.happenedAt)
            }
            chat = session.chat
        }
        guard let happenedAt, let chat,
            let latest = state.latestSession(project: chat.project, user: chat.user)
        else { return nil }
        return (latest, happenedAt)
    }

    fileprivate func evictedPast(in state: RoutingState) -> SessionID? {
        guard let (id, time) = lookBack(in: state), let newest = state.sessions[id] else {
            return nil
        }
        return state.sessionChain(from: newest, backTo: time).unread
    }
}

extension RoutingState {
    /// The evicted session at which a command's search of a customer's past stops. Each session
    /// reveals only the one before it, so its predecessors are best restored along with it.
    public func evictedPast(neededBy command: Command) -> SessionID? {
        if case .through(_, let inner) = command { return evictedPast(neededBy: inner) }
        return command.of(OutcomeCommand.self)?.evictedPast(in: self)
    }
}

extension Command {
    /// A command of outcomes.
    public static func outcomes(_ command: OutcomeCommand) -> Command { Command(command) }
}

extension OutcomeCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .setTypes(let id, let by, let types):
            CommandTraits(
                types.exchange == nil ? .fourth : .fifth, by: by,
                audit: (.changedOutcomeTypes, .outcomeTypes(of: id)),
                on: .setting(Setting(.outcomeTypes, of: id)))
        case .record(_, let by, let entry), .recordForCustomer(_, let by, let entry):
            CommandTraits(
                happenedAt != nil ? .sixth : entry.refundID.isEmpty ? .fourth : .fifth, by: by)
        case .replayHolder(_, let by): CommandTraits(.fourth, by: by)
        case .correct(let id, let session, let by, _):
            CommandTraits(
                happenedAt != nil ? .sixth : .fourth, by: by,
                audit: (.correctedOutcome, .outcome(id, in: session)))
        }
    }

    var forJournal: Command {
        switch self {
        case .setTypes, .record, .correct: .advance
        case .recordForCustomer(let chat, let by, _), .replayHolder(let chat, let by):
            .outcomes(.replayHolder(chat, by: by))
        }
    }

    var customerTraces: [CustomerTrace] {
        switch self {
        case .record(let id, _, _): [.session(id)]
        case .recordForCustomer(let chat, _, _), .replayHolder(let chat, _): [.customer(chat)]
        case .setTypes, .correct: []
        }
    }

    func evictedSessions(in state: RoutingState) -> [SessionID] {
        var ids: [SessionID]
        switch self {
        case .setTypes, .replayHolder: return []
        case .correct(let outcome, let id, _, _):
            ids = [id]
            // The transaction ID is known once the outcome's own session is in memory.
            if state.level.has(.partialRefunds), let session = state.sessions[id],
                let transaction = session.outcome(outcome)?.transactionID
            {
                ids = state.sessions(withTransaction: transaction, in: session.project)
            }
        case .record(let id, _, let entry):
            guard let project = state.sessions.project(of: id) else { return [] }
            ids = state.sessions(withTransaction: entry.transactionID, in: project)
            ids.note(id)
        case .recordForCustomer(let chat, _, let entry):
            ids = state.sessions(withTransaction: entry.transactionID, in: chat.project)
            if let latest = state.sessions.evicted.latest(of: chat) { ids.note(latest) }
        }
        if let newest = lookBack(in: state)?.from { ids.note(newest) }
        if let unread = evictedPast(in: state) { ids.note(unread) }
        return ids.filter(state.isEvicted)
    }

    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self {
        guard case .replayHolder(let chat, let by) = self else { return self }
        return .replayHolder(Chat(project: chat.project, user: replace(chat, index)), by: by)
    }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .setTypes(let id, let by, let types): state.setOutcomeTypes(id, by: by, types)
        case .record(let id, let by, let entry): state.recordOutcome(entry, in: id, by: by)
        case .recordForCustomer(let chat, let by, let entry):
            state.recordOutcome(entry, of: chat, by: by)
        case .correct(let id, let session, let by, let change):
            state.correctOutcome(id, in: session, by: by, change)
        case .replayHolder(let chat, let by): state.replayHolder(of: chat, by: by)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case setTypes = 36
        case record = 37
        case recordForCustomer = 38
        case correct = 39
        case replayHolder = 40
        case recordRefund = 41
        case recordRefundForCustomer = 42
        /// A time, followed by a command that records or corrects an outcome.
        case dated = 254
    }

    func encode(into writer: inout ByteWriter) {
        if let happenedAt { put(.dated, happenedAt, into: &writer) }
        switch self {
        case .setTypes(let id, let by, let types): put(.setTypes, id, by, types, into: &writer)
        case .record(let id, let by, let entry) where !entry.refundID.isEmpty:
            put(.recordRefund, id, by, entry, entry.refundID, into: &writer)
        case .recordForCustomer(let chat, let by, let entry) where !entry.refundID.isEmpty:
            put(
                .recordRefundForCustomer, chat.project, chat.user, by, entry, entry.refundID,
                into: &writer)
        case .record(let id, let by, let entry): put(.record, id, by, entry, into: &writer)
        case .recordForCustomer(let chat, let by, let entry):
            put(.recordForCustomer, chat.project, chat.user, by, entry, into: &writer)
        case .correct(let id, let session, let by, let change):
            put(.correct, id, session, by, change, into: &writer)
        case .replayHolder(let chat, let by):
            put(.replayHolder, chat.project, chat.user, by, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .setTypes: self = .setTypes(try r.take(), by: try r.take(), try r.take())
        case .record: self = .record(try r.take(), by: try r.take(), try r.take())
        case .recordForCustomer:
            let chat = Chat(project: try r.take(), user: try r.take())
            self = .recordForCustomer(chat, by: try r.take(), try r.take())
        case .recordRefund:
            self = .record(try r.take(), by: try r.take(), try OutcomeEntry(withRefundID: &r))
        case .recordRefundForCustomer:
            let chat = Chat(project: try r.take(), user: try r.take())
            self = .recordForCustomer(chat, by: try r.take(), try OutcomeEntry(withRefundID: &r))
        case .correct:
            self = .correct(try r.take(), in: try r.take(), by: try r.take(), try r.take())
        case .replayHolder:
            let chat = Chat(project: try r.take(), user: try r.take())
            self = .replayHolder(chat, by: try r.take())
        case .dated:
            let time: LogTime = try r.take()
            let start = r.offset
            let number = try r.u8()
            guard let inner = Tag(rawValue: number), inner != .dated,
                let command = try OutcomeCommand(inner, from: &r).dated(time)
            else { throw r.unknown(number, at: start) }
            self = command
        }
    }
}

extension OutcomeChange: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(type)
        writer.put(amount)
        writer.put(isVoided)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        type = try Text?(from: &reader)
        amount = try Money??(from: &reader)
        isVoided = try Bool?(from: &reader)
    }
}

extension AuditSubject {
    fileprivate static func outcomeTypes(of project: ProjectID) -> AuditSubject {
        .part(of: project) { state, facts in
            let outcomes = state.outcomeTypes(of: project)
            facts.add("outcomeTypes", Text(outcomes.types.map(\.key.string).joined(", ")))
            for type in outcomes.types {
                facts.add(Text("outcomeType \(type.key)"), Text("\(type.name), \(type.kind.word)"))
            }
            facts.add("attributionDays", outcomes.attributionDays)
            facts.add("paymentOutcome", outcomes.payment ?? "")
            facts.add("refundOutcome", outcomes.refund ?? "")
            facts.add("reportingCurrency", outcomes.exchange?.currency.code ?? "")
            for rate in outcomes.exchange?.rates ?? [] {
                facts.add(Text("exchangeRate \(rate.currency.code)"), Text(rate.decimal))
            }
        }
    }

    fileprivate static func outcome(_ id: OutcomeID, in session: SessionID) -> AuditSubject {
        .feature(session.rawValue, project: { $0.sessions.project(of: SessionID($1)) }) {
            state, _, facts in
            guard let session = state.sessions[session], let outcome = session.outcome(id) else {
                return
            }
            let key = state.outcomeTypes(of: session.project).type(number: outcome.type)?.key.string
            let words = [key, outcome.amount?.description, outcome.isVoided ? "voided" : nil]
            facts.add(Text("outcome \(id)"), Text(words.compactMap { $0 }.joined(", ")))
            if state.level.has(.datedOutcomes) {
                facts.add("happenedAt", outcome.happenedAt.milliseconds)
            }
        }
    }
}
