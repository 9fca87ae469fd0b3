import HTTP
import Routing
import Telegram
import Wire

/// Sends typing indicators on its own connections, so that they never delay a message. Loop's
/// thread only.
package final class TypingIndicator {
    private let client: BotClient

    init(client: BotClient) {
        self.client = client.sibling(maxConnections: 2, answerBytes: 64 << 10)
    }

    /// Shows the indicator for five seconds.
    package func show(in chat: ChatDestination, token: Text) {
        show(in: chat, topic: chat.topic, token: token)
    }

    /// Only a deleted topic of a private chat is worth a second call.
    private func show(in chat: ChatDestination, topic: Int64, token: Text) {
        let method = BotMethod.sendChatAction(chat: Recipient(chat), action: "typing", topic: topic)
        client.call(method, token: token) { [weak self] answer in
            guard topic != 0, chat.kind == .bot, case .success(let response) = answer,
                case .failed(let failure) = response.botAnswer, failure.isTopicGone
            else { return }
            self?.show(in: chat, topic: 0, token: token)
        }
    }
}
