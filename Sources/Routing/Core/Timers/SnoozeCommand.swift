import Wire

/// The commands for snoozing sessions. The owner or a manager gives them.
public enum SnoozeCommand: Hashable, Sendable {
    /// Snoozes an assigned session, or changes the time of its snooze.
    case snooze(SessionID, by: AgentID, version: UInt64, until: LogTime)
    /// Wakes a snoozed session early.
    case wake(SessionID, by: AgentID, version: UInt64)

    /// The same action on another session by another agent, for what-if replays.
    func done(with session: Session, by agent: AgentID) -> SnoozeCommand {
        switch self {
        case .snooze(_, _, _, let until):
            .snooze(session.id, by: agent, version: session.version, until: until)
        case .wake: .wake(session.id, by: agent, version: session.version)
        }
    }
}

extension Command {
    /// A command for snoozing sessions.
    public static func snoozing(_ command: SnoozeCommand) -> Command { Command(command) }
}

extension SnoozeCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .snooze(let id, let by, _, _), .wake(let id, let by, _):
            CommandTraits(.fourth, by: by, on: .session(id))
        }
    }

    var forJournal: Command { Command(self) }

    var customerTraces: [CustomerTrace] { [] }
    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .snooze(let id, let by, let version, let until):
            state.snooze(id, by: by, version, until: until)
        case .wake(let id, let by, let version): state.unsnooze(id, by: by, version)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case snooze = 171
        case wake = 172
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .snooze(let id, let by, let version, let until):
            put(.snooze, id, by, version, until, into: &writer)
        case .wake(let id, let by, let version): put(.wake, id, by, version, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .snooze:
            self = .snooze(
                try r.take(), by: try r.take(), version: try r.take(), until: try r.take())
        case .wake: self = .wake(try r.take(), by: try r.take(), version: try r.take())
        }
    }
}
