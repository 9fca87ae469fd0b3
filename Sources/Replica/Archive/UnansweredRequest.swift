import Routing
import Wire

/// What a customer had asked after a restore's target, and was still waiting for when the archive
/// ends. The restored cluster gives it to the agents.
package struct UnansweredRequest {
    private let customer: LaterConversations.Customer
    /// The customer's messages since the last answer.
    private var messages: [LaterConversations.Event] = []
    /// When they last asked for a person, or the bot handed them over.
    private var handedOverAt: LogTime?
    /// Who lifted the last block of the customer.
    private var unblockedBy: AgentID?

    /// Nil if the customer does not wait.
    package init?(of customer: LaterConversations.Customer) {
        var described = customer
        described.events = []
        self.customer = described
        // A restore loses a reply that has not been sent.
        var (hasUnsentReply, isAnsweredByBot) = (false, false)
        var lastAnswered: [LaterConversations.Event] = []
        for event in customer.events {
            var isSettled = false
            switch event.item.what {
            case .inbound, .edited:
                guard message(in: event) != nil else { break }
                messages.append(event)
                isAnsweredByBot = false
            case .messagesDeleted(let ids):
                let isKept = { [self] (event: LaterConversations.Event) in
                    !ids.contains(message(in: event)?.messageID ?? 0)
                }
                (messages, lastAnswered) = (messages.filter(isKept), lastAnswered.filter(isKept))
            case .barred(let by, let isBarred): unblockedBy = isBarred ? nil : by
            case .handover, .callback: handedOverAt = event.item.at
            case .outbound(let reply) where reply.agent != .automatic:
                switch reply.state {
                case .sent, .uncertain: isSettled = true
                case .queued, .sending, .failed: hasUnsentReply = true
                case .withdrawn: break
                }
            case .staff(let message): isSettled = message.isAnswer
            case .bot:
                guard case .botAnswer = event.detail else { break }
                // The last message stays, in case a handover follows.
                (messages, isAnsweredByBot) = (messages.suffix(1), true)
            case .completed, .autoCompleted, .botEnded, .returnedToBot: isSettled = !hasUnsentReply
            default: break
            }
            guard isSettled else { continue }
            if !messages.isEmpty { lastAnswered = messages }
            (messages, handedOverAt, hasUnsentReply) = ([], nil, false)
        }
        // The answer no longer counts, because it was deleted or the session was reopened.
        if customer.standing == .waiting, messages.isEmpty { messages = lastAnswered }
        let hasText = messages.contains { message(in: $0)?.text.utf8.first != UInt8(ascii: "/") }
        let waits =
            switch customer.standing {
            case .waiting: true
            case .answered, .completed: hasUnsentReply
            case .withBot: hasUnsentReply || (hasText && !isAnsweredByBot)
            case .unreachable: false
            }
        guard waits, !messages.isEmpty || handedOverAt != nil else { return nil }
    }

    /// Repeats the requests in the new history, each message at its own time.
    static func carry(
        _ requests: [UnansweredRequest], into history: inout Continuation,
        reading read: LaterErasures.Reader
    ) {
        typealias Step = (at: LogTime, request: UnansweredRequest, event: LaterConversations.Event?)
        let steps = requests.flatMap { request -> [Step] in
            guard request.messages.isEmpty, let time = request.handedOverAt else {
                return request.messages.map { ($0.item.at, request, $0) }
            }
            return [(time, request, nil)]
        }
        // The sort is stable, so a customer's messages keep their order.
        for (time, request, event) in steps.sorted(by: { $0.at < $1.at }) {
            history.runTimers(until: time)
            guard let chat = request.chat(in: &history) else { continue }
            request.unblock(chat, in: &history, reading: read)
            let command = request.command(for: event, in: chat, history.state)
            // A session that cannot be read makes the command fail, which the caller reports.
            _ = try? history.loadSessions(neededBy: command, reading: read)
            history.issue(command)
            if history.state.isWithPerson(chat) {
                history.forwardedRequests.insert(request.customer.chat)
            }
        }
    }

    /// The team has let the customer write since the target, so the request must get through, even
    /// if the operator has the other changes of access undone.
    private func unblock(
        _ chat: Chat, in history: inout Continuation, reading read: LaterErasures.Reader
    ) {
        guard let unblockedBy else { return }
        let administrators = history.state.agents.filter(\.isAdmin).map(\.id)
        for agent in [unblockedBy] + administrators
        where history.state.isBarred(chat.user, of: chat.project) {
            let command = Command.bar(chat.user, of: chat.project, by: agent, false)
            _ = try? history.loadSessions(neededBy: command, reading: read)
            history.issue(command)
        }
    }

    /// A customer in a Business chat or a group may need a new number.
    private func chat(in history: inout Continuation) -> Chat? {
        guard let address = customer.address else { return customer.chat }
        let command = ChatCommand.register(
            address.chat, person: address.person, topic: address.topic, topicName: address.topicName
        )
        guard case .done(let number) = history.issue(.chat(command)) else { return nil }
        return Chat(project: customer.chat.project, user: TelegramID(number))
    }

    private func command(for event: LaterConversations.Event?, in chat: Chat, _ state: RoutingState)
        -> Command
    {
        guard let event, var message = message(in: event) else {
            let cause: HandoverCause = state.isWithPerson(chat) ? .program : .button
            return .bot(.handOver(chat, HandoverRequest(cause)))
        }
        message.user = chat.user
        // An update that was parked has no ID left. Telegram's own are positive.
        var update = InboundUpdate(
            project: chat.project, updateID: -event.item.index, content: .message(message))
        if case .arrival(let id, let start, let verdict) = event.detail {
            message.start = start
            (update.updateID, update.content, update.verdict) = (id, .message(message), verdict)
        }
        // The cluster's level may have been raised after the target.
        if update.level > state.level {
            (message.start, message.extras) = (nil, MessageExtras())
            (update.content, update.verdict) = (.message(message), nil)
        }
        return state.reception(of: update)
    }

    /// A correction counts as a further message. Nil for a reaction or a place that moves.
    private func message(in event: LaterConversations.Event) -> InboundMessage? {
        var message = InboundMessage(
            user: customer.chat.user, name: customer.name, username: customer.username,
            language: customer.language, messageID: 0, text: "")
        switch event.item.what {
        case .inbound(let each):
            (message.messageID, message.kind, message.text) = (each.messageID, each.kind, each.text)
            (message.fileID, message.extras) = (each.fileID, each.extras)
        case .edited(let each):
            (message.messageID, message.kind, message.text) = (each.messageID, each.kind, each.text)
            (message.fileID, message.extras) = (each.fileID, each.extras)
            guard message.isCorrection else { return nil }
        default: return nil
        }
        return message
    }
}
