import Wire

/// The last edit of a note, or its deletion (level 6). Earlier texts are not kept.
public struct NoteChange: Hashable, Sendable {
    /// The note's author, or a manager who deleted it.
    public let agent: AgentID
    /// The log index of the change.
    public let index: Int64
    /// The time of the change.
    public let at: LogTime
    /// Whether the note was deleted.
    public let isDeletion: Bool

    package init(by agent: AgentID, index: Int64, at: LogTime, isDeletion: Bool) {
        (self.agent, self.index, self.at, self.isDeletion) = (agent, index, at, isDeletion)
    }
}

extension NoteChange: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(agent)
        writer.put(index)
        writer.put(at)
        writer.put(isDeletion)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            by: try reader.take(), index: try reader.take(), at: try reader.take(),
            isDeletion: try reader.take())
    }
}
