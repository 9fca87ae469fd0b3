import Wire

/// The commands that move a chat between a project's bot and its agents.
public enum BotCommand: Hashable, Sendable {
    /// An update in a project with a bot, without the bot's copy of it. The journal has this form.
    case receive(InboundUpdate, asks: HandoverCause?)
    /// Routes a chat to a person.
    case handOver(Chat, HandoverRequest)
    /// The owner or a manager gives an open session to the bot.
    case returnToBot(SessionID, by: AgentID, version: UInt64)
}

extension Command {
    /// A command that moves a chat between a project's bot and its agents.
    public static func bot(_ command: BotCommand) -> Command { Command(command) }
}

extension BotCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .receive(let update, _): CommandTraits(max(.fourth, update.level), isIdempotent: true)
        case .handOver(_, let request):
            CommandTraits(request.headStartSeconds > 0 ? .seventh : .fourth)
        case .returnToBot(let id, let by, _): CommandTraits(.fourth, by: by, on: .session(id))
        }
    }

    var forJournal: Command {
        switch self {
        case .receive(let update, let asks):
            var kept = update.forJournal
            // A press restarts the idle time, and may hand the chat over.
            if case .callback(let user, let data) = update.content, ButtonPress(data: data) == nil {
                kept.content = .callback(user: user, data: "")
            }
            kept.presser = update.presser?.forJournal
            if let kind = update.paymentKind, case .message(var message) = kept.content {
                message.kind = kind
                kept.content = .message(message)
            }
            return .bot(.receive(kept, asks: asks))
        case .handOver(let chat, let request):
            let kept = HandoverRequest(
                request.cause, pool: request.pool, language: request.language,
                headStartSeconds: request.headStartSeconds)
            return .bot(.handOver(chat, kept))
        case .returnToBot: return Command(self)
        }
    }

    var customerTraces: [CustomerTrace] {
        switch self {
        case .receive(let update, _): Command.update(update).customerTraces
        case .handOver(let chat, _): [.customer(chat)]
        case .returnToBot: []
        }
    }

    func evictedSessions(in state: RoutingState) -> [SessionID] {
        switch self {
        case .receive(let update, _): state.evictedSessions(neededBy: .update(update))
        case .handOver(let chat, _): state.sessions.evicted.latest(of: chat).map { [$0] } ?? []
        case .returnToBot: []
        }
    }

    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self {
        switch self {
        case .receive(let update, let asks):
            guard
                case .update(let new) = Command.update(update).replacingCustomers(
                    at: index, replace)
            else { return self }
            return .receive(new, asks: asks)
        case .handOver(let chat, let request):
            return .handOver(Chat(project: chat.project, user: replace(chat, index)), request)
        case .returnToBot: return self
        }
    }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .receive(let update, let asks): state.receiveWithBot(update, asks: asks)
        case .handOver(let chat, let request): state.handOver(chat, request)
        case .returnToBot(let id, let by, let version): state.returnToBot(id, by: by, version)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case receive = 192
        case handOver = 193
        case returnToBot = 194
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .receive(let update, let asks): put(.receive, update, asks, into: &writer)
        case .handOver(let chat, let request):
            put(.handOver, chat.project, chat.user, request, into: &writer)
        case .returnToBot(let id, let by, let version):
            put(.returnToBot, id, by, version, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .receive: self = .receive(try r.take(), asks: try r.take())
        case .handOver:
            self = .handOver(Chat(project: try r.take(), user: try r.take()), try r.take())
        case .returnToBot:
            self = .returnToBot(try r.take(), by: try r.take(), version: try r.take())
        }
    }
}
