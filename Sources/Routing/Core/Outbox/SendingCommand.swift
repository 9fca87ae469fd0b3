import Wire

/// What the sender reports besides the results of its calls.
public enum SendingCommand: Hashable, Sendable {
    /// Telegram's rate limit for their chat holds the messages back. Their agents are told.
    case postpone([OutboxID], until: LogTime)
    /// Telegram refused a message because the bot is no longer in the group.
    case removed(from: ConnectedChatID)
    /// Telegram refused the formatting of a project's own text, which goes without it (level 6).
    case dropFormatting(OutboxID)
    /// Replaces the reasons why a project's bot cannot receive or send (level 7).
    case reportProblems(ProjectID, [BotProblem])
}

extension Command {
    /// A report of the sender.
    public static func sending(_ command: SendingCommand) -> Command { Command(command) }
}

extension RoutingState {
    /// When a customer's next message is due, if a rate limit holds it back beyond `time`.
    public func postponement(of customer: Chat, after time: LogTime) -> LogTime? {
        guard let next = outgoing.messages(of: customer).first(where: { $0.state == .queued }),
            next.isPostponed, let due = next.notBefore, time < due
        else { return nil }
        return due
    }

    fileprivate mutating func postpone(_ ids: [OutboxID], until: LogTime) -> Outcome {
        for id in ids {
            guard var message = outgoing[id], !message.state.isStuck,
                message.connectedChat != nil || level.has(.heldPrivateReplies)
            else { continue }
            message.isPostponed = true
            message.notBefore = max(message.notBefore ?? until, until)
            keep(message)
            announce([message.session])
            announceHold(of: outgoing.messages(of: message.address).map(\.id))
        }
        return .done(id: 0)
    }

    /// The history follows when the message is settled.
    fileprivate mutating func dropFormatting(of id: OutboxID) -> Outcome {
        guard var message = outgoing[id], message.isProjectText, !message.state.isStuck else {
            return .done(id: 0)
        }
        message.entities = []
        keep(message)
        return .done(id: 0)
    }
}

extension SendingCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .postpone, .removed: CommandTraits(.fifth, isIdempotent: true)
        case .dropFormatting: CommandTraits(.sixth, isIdempotent: true)
        case .reportProblems(_, let problems):
            CommandTraits(
                problems.map(\.cause).contains(.loggedOut) ? .eighth : .seventh,
                isIdempotent: true)
        }
    }

    var forJournal: Command { Command(self) }

    var customerTraces: [CustomerTrace] { [] }
    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .postpone(let ids, let until): return state.postpone(ids, until: until)
        case .removed(let id):
            guard state.connectedChat(id)?.kind == .group else { return .refused(.notFound) }
            state.noteDisconnection(of: id)
            return .done(id: id.rawValue)
        case .dropFormatting(let id): return state.dropFormatting(of: id)
        case .reportProblems(let id, let problems): return state.reportProblems(problems, of: id)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case postpone = 232
        case removed = 233
        case dropFormatting = 234
        case reportProblems = 223
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .postpone(let ids, let until): put(.postpone, ids, until, into: &writer)
        case .removed(let id): put(.removed, id, into: &writer)
        case .dropFormatting(let id): put(.dropFormatting, id, into: &writer)
        case .reportProblems(let id, let problems):
            put(.reportProblems, id, problems, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .postpone: self = .postpone(try r.take(), until: try r.take())
        case .removed: self = .removed(from: try r.take())
        case .dropFormatting: self = .dropFormatting(try r.take())
        case .reportProblems: self = .reportProblems(try r.take(), try r.take())
        }
    }
}
