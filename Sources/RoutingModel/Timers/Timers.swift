import Wire

/// What happens by itself in a project's sessions. Manual choices cancel what is pending.
public struct Timers: Hashable, Sendable {
    /// How long an agent who is receiving may leave a session without a first reply; nil: for ever.
    public var firstReplyMilliseconds: Int64?
    /// How often a session goes to somebody else for that; after that a manager is alerted.
    public var firstReplyMoves: UInt32 = 2
    /// How long an agent may be gone before unanswered sessions are routed anew; nil: for ever. It
    /// is counted while the project has a candidate.
    public var goneMilliseconds: Int64? = 900_000
    /// How long after our last answer a session is completed; nil: never.
    public var completeMilliseconds: Int64? = 86_400_000
    /// The defaults.
    public init() {}
}

extension Timers: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(firstReplyMilliseconds)
        writer.put(firstReplyMoves)
        writer.put(goneMilliseconds)
        writer.put(completeMilliseconds)
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init()
        firstReplyMilliseconds = try reader.take()
        firstReplyMoves = try reader.take()
        goneMilliseconds = try reader.take()
        completeMilliseconds = try reader.take()
    }
}

extension Timers {
    /// What can't be as it is.
    package var refusal: Text? {
        let spans = 1...ProjectSettings.longestSpan
        if let firstReplyMilliseconds, !spans.contains(firstReplyMilliseconds) {
            return "firstReply"
        }
        if firstReplyMoves > FieldLimits.moves { return "firstReplyMoves" }
        if let goneMilliseconds, !spans.contains(goneMilliseconds) { return "gone" }
        if let completeMilliseconds, !spans.contains(completeMilliseconds) {
            return "autoComplete"
        }
        return nil
    }
}
