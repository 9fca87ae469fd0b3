import APIModels
import HTTP
import Routing
import Storage
import Wire

/// An agent's message to a customer: find its quote, moderate its text, then submit it.
struct ReplyHandlers: Handlers {
    let context: APIContext
    let moderation: TextModeration

    func addRoutes(to routes: Routes) {
        routes.api(.post, "/sessions/*/reply", scope: .sessions, reply)
    }

    private func reply(_ call: APICall) throws(Problem) {
        let id = try call.contestedSession()
        let body = try call.body(API.Reply.self)
        let (text, entities) = try body.checked()
        try TelegramText.checkVisible(text, field: "text")
        var message = OutgoingMessage(id, by: call.caller.agent, text: text, entities)
        message.original = try body.original?.checked()
        try prepare(message, replyTo: body.replyTo, isConfirmed: body.confirm ?? false, call) {
            call.queue(.send($0), in: id)
        }
    }

    /// Continues with the message once it has its quote and has passed moderation.
    func prepare(
        _ message: OutgoingMessage, replyTo: String?, fileNames: [Text] = [], isConfirmed: Bool,
        _ call: APICall, then proceed: @escaping (OutgoingMessage) -> Void
    ) throws(Problem) {
        try quote(replyTo, in: message, call) { message throws(Problem) in
            try moderation.moderate(
                message.text, message.entities, fileNames: fileNames, in: message.session,
                isConfirmed: isConfirmed, call
            ) { verdict in
                var message = message
                message.verdict = verdict
                proceed(message)
            }
        }
    }

    /// Goes on with the message as a reply to the history item `target`, if there is one.
    private func quote(
        _ target: String?, in message: OutgoingMessage, _ call: APICall,
        then proceed: @escaping (OutgoingMessage) throws(Problem) -> Void
    ) throws(Problem) {
        guard let target else { return try proceed(message) }
        let id = message.session
        guard let ordinal = Int64(target), ordinal >= 0 else { throw .noQuoted }
        // Reading the history needs the right to see it. `apply` checks the right to reply.
        guard state.canSee(call.caller.agent, id) || call.hasSucceededBefore else {
            // The key of a cancelled request must not reveal a hidden session's agent.
            let mayKnow = state.canContest(call.caller.agent, id, at: logTime)
            let owner = mayKnow ? state.session(id)?.owner : nil
            throw call.problem(owner.map { .ownedBy($0) } ?? .notFound)
        }
        call.read { reader throws(StorageError) in
            try reader.item(ordinal, of: id)
        } completion: { item throws(Problem) in
            guard let item else { throw .noQuoted }
            try proceed(message.quoting(item, at: ordinal))
        }
    }
}

extension APICall {
    /// Submits an agent's message, edit or deletion, and responds with its outbox ID. `settled`
    /// runs unless the outcome is unknown.
    func queue(
        _ command: Command, in session: SessionID,
        refused: @escaping (Refusal) -> Problem? = { _ in nil },
        settled: @escaping () -> Void = {}
    ) {
        struct Queued: Encodable { var outbox: String }
        submit(command, refused: refused, undone: settled) { id in
            settled()
            // In a response that was stored below level 4, the session's ID stands for `blocked`.
            guard id != session.rawValue else { return respond(Problem.textBlocked(command)) }
            respond(Queued(outbox: "\(id)"), status: exchange.request.method == .post ? 201 : 202)
        }
    }
}

extension OutgoingMessage {
    /// The message as a reply to a history item. It goes to the topic of a customer's message.
    fileprivate func quoting(
        _ item: HistoryItem, at ordinal: Int64
    ) throws(Problem) -> OutgoingMessage {
        guard let number = item.number else {
            if case .outbound = item.what { throw .quotedNotSent }
            throw .noQuoted
        }
        var message = self
        message.quote = SentMessage(ordinal: ordinal, messageID: number, at: item.at)
        if case .inbound(let quoted) = item.what {
            message.topic = quoted.extras.context?.topic ?? 0
        }
        return message
    }
}

extension Problem {
    static let noQuoted = Problem.invalidField(
        "replyTo", .reference, "must be the ordinal of a message in this session.")
    static let quotedNotSent = Problem(
        409, "wrong_state", "Quoted message not sent",
        detail: "The message that you are replying to has not been delivered to Telegram.",
        hint: "Try again after that message is sent, or omit replyTo.")
}
