import HTTP
import Routing
import Telegram
import Wire

/// Marks a Business account's chats as read, on connections of its own. A mark is neither stored
/// nor repeated, because the next one covers it. Loop's thread only.
package final class ReadMarks {
    /// Bounds of the work.
    enum Limits {
        /// One bot's calls under way or waiting; further marks are dropped.
        static let underWay = 100
        /// Sessions in `marked`. One that is forgotten only costs another call.
        static let sessions = 4096
    }

    private let client: BotClient
    /// By token.
    private var underWay: [Text: Int] = [:]
    /// The message that was marked last in each session.
    private var marked: [SessionID: Int64] = [:]

    init(client: BotClient) {
        self.client = client.sibling(maxConnections: 2, answerBytes: 64 << 10)
    }

    /// Marks a chat as read up to a message, unless this node has done so before.
    package func mark(
        _ message: Int64, of session: SessionID, in destination: ChatDestination, token: Text
    ) {
        guard marked[session, default: 0] < message, underWay[token, default: 0] < Limits.underWay
        else { return }
        if marked.count >= Limits.sessions { marked = [:] }
        marked[session] = message
        underWay[token, default: 0] += 1
        let method = BotMethod.readBusinessMessage(chat: Recipient(destination), message: message)
        client.call(method, token: token) { [weak self] _ in
            guard let self, let count = underWay[token] else { return }
            underWay[token] = count > 1 ? count - 1 : nil
        }
    }
}
