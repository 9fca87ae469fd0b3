import Wire

/// The mark on a session whose agents' replies failed or may not have arrived. It lasts until each
/// of them is resent, dismissed, withdrawn or confirmed. The replies stay in the outbox meanwhile,
/// which also keeps the session from being evicted.
public struct UndeliveredReplies: Hashable, Sendable {
    /// Ascending and not empty. `Outbox.chatLimit` bounds their number.
    public package(set) var messages: [OutboxID]
    /// The log index at which agents were last notified: at a failure, or at the session's end.
    public package(set) var index: Int64
    /// The author of the reply that failed last.
    public package(set) var author: AgentID

    package init(messages: [OutboxID], index: Int64, author: AgentID) {
        (self.messages, self.index, self.author) = (messages, index, author)
    }
}

extension UndeliveredReplies: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(messages)
        writer.put(index)
        writer.put(author)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(messages: try reader.take(), index: try reader.take(), author: try reader.take())
    }
}

extension Session {
    /// Whether it is completed or with the bot, and so among nobody's open sessions.
    package var hasEnded: Bool { state == .completed || state == .bot }

    /// The agent who decides about undelivered replies, besides the managers; nil in the queue.
    public var decidingAgent: AgentID? { hasEnded ? lastOwner : owner }

    package mutating func unmark(_ id: OutboxID) {
        undelivered?.messages.removeAll { $0 == id }
        if undelivered?.messages.isEmpty == true { undelivered = nil }
    }
}
