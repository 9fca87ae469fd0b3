import Wire

/// An outcome in the history of its session, as it was recorded or after a correction (level 4).
public struct OutcomeItem: Hashable, Sendable {
    /// The outcome without its transaction ID, so that the item needs no erasure.
    public let outcome: CustomerOutcome
    /// The key of its type.
    public let key: Text
    /// The name that the type had then.
    public let name: Text
    /// Nil unless it is a correction.
    public let correctedBy: AgentID?

    package init(outcome: CustomerOutcome, key: Text, name: Text, correctedBy: AgentID?) {
        (self.outcome, self.key, self.name, self.correctedBy) = (outcome, key, name, correctedBy)
    }
}

extension OutcomeItem: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(outcome)
        writer.put(key)
        writer.put(name)
        writer.put(correctedBy)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            outcome: try reader.take(), key: try reader.take(), name: try reader.take(),
            correctedBy: try reader.take())
    }
}
