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
}

extension OutcomeItem: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(outcome)
        writer.put(key)
        writer.put(name)
        writer.put(correctedBy)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            outcome: try reader.take(), key: try reader.take(), name: try reader.take(),
            correctedBy: try reader.take())
    }
}
