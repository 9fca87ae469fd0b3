import Wire

/// The commands for archiving and deleting projects, links and agents.
public enum LifecycleCommand: Hashable, Sendable {
    /// Archives, restores or deletes. `handOver` gets an archived agent's open sessions.
    case setLifecycle(Archivable, by: AgentID?, Lifecycle, handOver: AgentID? = nil)
}

extension Command {
    /// A command for archiving and deleting projects, links and agents.
    public static func lifecycle(_ command: LifecycleCommand) -> Command { Command(command) }
}

extension LifecycleCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .setLifecycle(let target, let by, let lifecycle, _):
            CommandTraits(
                .third, by: by, audit: target.audited(lifecycle), on: .setting(target.setting))
        }
    }

    var forJournal: Command {
        switch self {
        case .setLifecycle: Command(self)
        }
    }

    var customerTraces: [CustomerTrace] {
        guard case .setLifecycle(.agent, _, .deleted, _) = self else { return [] }
        return [.removedAgentData]
    }

    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .setLifecycle(let target, let by, let lifecycle, let successor):
            state.setLifecycle(target, by: by, lifecycle, handOver: successor)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case setLifecycle = 230
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .setLifecycle(let target, let by, let lifecycle, let successor):
            put(.setLifecycle, target, by, lifecycle, successor, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .setLifecycle:
            self = .setLifecycle(
                try r.take(), by: try r.take(), try r.take(), handOver: try r.take())
        }
    }
}
