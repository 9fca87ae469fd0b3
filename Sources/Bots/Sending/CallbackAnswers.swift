import HTTP
import Routing
import Telegram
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
    }

    private let client: BotClient
    /// By token.
    private var underWay: [Text: Int] = [:]

    init(client: BotClient) {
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

    /// The same answer as a webhook's response, for which the node needs no connection of its own.
    /// Telegram does not report whether it took that.
    package static func response(to id: Text, notice: Text?) -> HTTPResponse {
        let arguments = BotMethod.answerCallbackQuery(id: id, text: notice).body().dropFirst()
        return HTTPResponse(
            status: 200, headers: ["Content-Type": "application/json"],
            body: Array(#"{"method":"answerCallbackQuery","#.utf8) + arguments)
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
            }
            if case .success(let response) = result {
                completion(response.status == 200)
            } else {
                completion(false)
            }
        }
    }
}
