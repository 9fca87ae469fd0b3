import HTTP
import Routing
import Telegram
import Transport
import Wire

/// Tells Telegram that a pressed button was noticed, so that the customer's app waits no longer,
/// and answers a start link that belongs to no session. Loop's thread only.
///
/// The node that took the press does it once, after the press is in the log; nothing is kept of it
/// and nothing is repeated: an app that gets no answer gives up waiting by itself.
package final class CallbackAnswers {
    /// Bounds of what is told.
    enum Limits {
        /// One bot's calls under way or waiting; presses beyond get no answer.
        static let underWay = 100
        /// One bot's connections, in a separate pool so that answers hold up no message.
        static let connections = 2
        /// Bytes of an answer.
        static let answerBytes = 64 << 10
        /// The longest id of a press, in bytes.
        static let idBytes = 128
        /// How long a response shows that this node reaches Telegram, in nanoseconds.
        static let proof: Int64 = 1_000_000_000
        /// How long a webhook waits for the call that answers its press.
        static let webhookWait: Duration = .seconds(1)
    }

    private let client: BotClient
    /// By token.
    private var underWay: [Text: Int] = [:]
    private let loop: EventLoop
    private var provenUntil = Int64.min

    init(loop: EventLoop, client: BotClient) {
        self.loop = loop
        self.client = client.sibling(
            maxConnections: Limits.connections, answerBytes: Limits.answerBytes)
    }

    /// Answers a press of the bot with this token; tells whether Telegram took it. The customer
    /// sees `notice` for a few seconds.
    package func answer(
        _ id: Text, notice: Text?, token: Text, completion: @escaping (Bool) -> Void
    ) {
        guard id.utf8.count <= Limits.idBytes else { return completion(false) }
        call(.answerCallbackQuery(id: id, text: notice), token: token, completion: completion)
    }

    /// Answers a press that came by webhook, and responds to that.
    ///
    /// Unless Telegram has just responded to this node, the webhook waits for the call. If that
    /// gets no response, the webhook's response carries the answer, which needs no connection. It
    /// is only the second choice, because Telegram does not report its result.
    package func answer(
        _ id: Text, notice: Text?, token: Text, respond: @escaping (HTTPResponse) -> Void,
        completion: @escaping (Bool) -> Void
    ) {
        guard loop.now >= provenUntil, id.utf8.count <= Limits.idBytes else {
            respond(HTTPResponse(status: 200))
            return answer(id, notice: notice, token: token, completion: completion)
        }
        let method = BotMethod.answerCallbackQuery(id: id, text: notice)
        var hasResponded = false
        let finish = { (needsAnswer: Bool) in
            guard !hasResponded else { return }
            hasResponded = true
            guard needsAnswer else { return respond(HTTPResponse(status: 200)) }
            let body = Array(#"{"method":"\#(method.name)","#.utf8) + method.body().dropFirst()
            respond(
                HTTPResponse(status: 200, headers: ["Content-Type": "application/json"], body: body)
            )
        }
        _ = loop.schedule(after: Limits.webhookWait) { finish(true) }
        call(method, token: token) { [self] isTaken in
            finish(loop.now >= provenUntil)
            completion(isTaken)
        }
    }

    /// Sends a text to the private chat of a person who has just opened a start link.
    package func answer(_ user: TelegramID, with text: Text, token: Text) {
        call(
            .sendMessage(chat: Recipient(user.rawValue, connection: nil), text: text), token: token
        ) { _ in }
    }

    private func call(_ method: BotMethod, token: Text, completion: @escaping (Bool) -> Void) {
        guard underWay[token, default: 0] < Limits.underWay else { return completion(false) }
        underWay[token, default: 0] += 1
        client.call(method, token: token) {
            [weak self] result in
            if let self, let count = underWay[token] {
                underWay[token] = count > 1 ? count - 1 : nil
                provenUntil = BotActivity.isFromBotAPI(result) ? loop.now + Limits.proof : .min
            }
            if case .success(let response) = result {
                completion(response.status == 200)
            } else {
                completion(false)
            }
        }
    }
}
