import Wire

/// The commands that follow a bot program's calls to Telegram. No call waits for them.
public enum BotCallCommand: Hashable, Sendable {
    /// Adds a message of the bot to the customer's latest session, and opens none.
    case record(Chat, BotMessage)
    /// Tells the other nodes, through an event, how much of the rate limit is left.
    case report(BotUsage)
}

extension Command {
    /// A command that follows a bot program's call.
    public static func botCall(_ command: BotCallCommand) -> Command { Command(command) }
}

extension BotCallCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .record(_, let message):
            CommandTraits(message.action == .refused || message.editedAt != nil ? .fifth : .fourth)
        case .report: CommandTraits(.fourth, isIdempotent: true)
        }
    }

    var forJournal: Command { .advance }

    var customerTraces: [CustomerTrace] {
        switch self {
        case .record(let chat, _): [.customer(chat)]
        case .report: []
        }
    }

    func evictedSessions(in state: RoutingState) -> [SessionID] {
        guard case .record(let chat, let message) = self else { return [] }
        return state.evictedSessions(toRecord: message, in: chat)
    }

    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .record(let chat, let message):
            if message.action == .refused { return state.recordRefusal(message, in: chat) }
            return state.recordCall(message, in: chat)
        case .report(let usage):
            state.draft.applied.events.append(.botUsed(usage))
            return .done(id: 0)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case record = 205
        case report = 206
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .record(let chat, let message):
            put(.record, chat.project, chat.user, message, into: &writer)
        case .report(let usage):
            put(.report, usage.project, usage.node, usage.calls, usage.isWaiting, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .record:
            self = .record(Chat(project: try r.take(), user: try r.take()), try r.take())
        case .report:
            self = .report(
                BotUsage(
                    project: try r.take(), node: try r.take(), calls: try r.take(),
                    isWaiting: try r.take()))
        }
    }
}
