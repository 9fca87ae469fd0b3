import Wire

/// A draft of a reply that a program offers to the agent (level 6). It lasts until the next one,
/// an answer or the end of the session, and is never sent by itself.
public struct Suggestion: Hashable, Sendable {
    /// The longest text. A message of 4,096 characters always fits.
    public static let maxBytes = 16 << 10

    /// The log index that stored it.
    public let index: Int64
    /// The program's account.
    public let agent: AgentID
    /// Plain text.
    public let text: Text
    /// The program had read the customer's messages up to this log index.
    public let seen: Int64

    package init(index: Int64, agent: AgentID, text: Text, seen: Int64) {
        (self.index, self.agent, self.text, self.seen) = (index, agent, text, seen)
    }
}

extension Suggestion: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(index)
        writer.put(agent)
        writer.put(text)
        writer.put(seen)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(index: try r.take(), agent: try r.take(), text: try r.take(), seen: try r.take())
    }
}
