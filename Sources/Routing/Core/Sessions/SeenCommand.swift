import Wire

/// The actions after which nobody would read a customer's new message, with a condition: the
/// customer has not written or edited a message after the log index `seen`.
///
/// A session's version cannot express this, because messages do not change it.
public enum SeenCommand: Hashable, Sendable {
    /// `Command.complete` with the condition.
    case complete(SessionID, by: AgentID, version: UInt64, seen: Int64)
    /// `BotCommand.returnToBot` with the condition.
    case returnToBot(SessionID, by: AgentID, version: UInt64, seen: Int64)
    /// `SnoozeCommand.snooze` with the condition.
    case snooze(SessionID, by: AgentID, version: UInt64, seen: Int64, until: LogTime)

    /// The value of `seen` for a caller who names none. The condition is then that the session is
    /// answered (level 8).
    public static let nothing = Int64.min

    /// The same action without the condition.
    public var action: Command {
        switch self {
        case .complete(let id, let by, let version, _): .complete(id, by: by, version: version)
        case .returnToBot(let id, let by, let version, _):
            .bot(.returnToBot(id, by: by, version: version))
        case .snooze(let id, let by, let version, _, let until):
            .snoozing(.snooze(id, by: by, version: version, until: until))
        }
    }

    private var condition: (session: SessionID, by: AgentID, version: UInt64, seen: Int64) {
        switch self {
        case .complete(let id, let by, let version, let seen),
            .returnToBot(let id, let by, let version, let seen),
            .snooze(let id, let by, let version, let seen, _):
            (id, by, version, seen)
        }
    }
}

extension Command {
    /// An action that is refused if the agent has not seen the customer's last message.
    public static func ifSeen(_ command: SeenCommand) -> Command { Command(command) }
}

extension RoutingState {
    /// Notes that the customer wrote or edited a message in this log entry.
    func noteWriting(in session: inout Session) {
        if level.has(.seenCondition) { session.writtenIndex = now.index }
        (session.isSilentSinceHandover, session.timer.isOnHold) = (false, false)
    }
}

extension SeenCommand: CommandFamily {
    var traits: CommandTraits {
        CommandTraits(
            condition.seen == Self.nothing ? .eighth : .fifth, by: condition.by,
            on: .session(condition.session))
    }

    var forJournal: Command { Command(self) }

    var customerTraces: [CustomerTrace] { [] }
    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        let (id, agent, version, seen) = condition
        // The action reports a session that is hidden, changed or completed.
        if let session = state.visible(id, to: agent), session.version == version,
            session.state != .completed,
            seen == Self.nothing ? wouldBury(session, in: state) : session.writtenIndex > seen
        {
            return .refused(.customerWrote)
        }
        return state.perform(action)
    }

    /// Whether the action would hide an unanswered session, unless it is refused anyway.
    private func wouldBury(_ session: Session, in state: RoutingState) -> Bool {
        if case .snooze = self, session.owner == nil || state.awaitsFirstAnswer(session) {
            return false
        }
        return !session.isAnswered && session.state != .bot
            && (session.owner == condition.by || state.isManager(condition.by, of: session.project))
    }

    enum Tag: UInt8, CaseIterable {
        case complete = 227
        case returnToBot = 228
        case snooze = 229
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .complete(let id, let by, let version, let seen):
            put(.complete, id, by, version, seen, into: &writer)
        case .returnToBot(let id, let by, let version, let seen):
            put(.returnToBot, id, by, version, seen, into: &writer)
        case .snooze(let id, let by, let version, let seen, let until):
            put(.snooze, id, by, version, seen, until, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .complete:
            self = .complete(
                try r.take(), by: try r.take(), version: try r.take(), seen: try r.take())
        case .returnToBot:
            self = .returnToBot(
                try r.take(), by: try r.take(), version: try r.take(), seen: try r.take())
        case .snooze:
            self = .snooze(
                try r.take(), by: try r.take(), version: try r.take(), seen: try r.take(),
                until: try r.take())
        }
    }
}
