import Wire

// Clicks are kept as long as their project says, and what visitors brought along goes with a
// customer who is erased. The link's numbers count on; what led to a session keeps its source.
extension ProjectSettings {
    /// The longest that clicks are kept, in days, where they are not kept for ever.
    public static let longestClickRetentionDays: UInt32 = 3660

    /// From when on clicks are kept at a moment; nil: all are.
    public func clicksKeptSince(at time: LogTime) -> LogTime? {
        guard clickRetentionDays > 0 else { return nil }
        return time.adding(milliseconds: -Int64(clickRetentionDays) * 86_400_000)
    }
}

/// An item of a history within a command: its row's value.
extension HistoryItem: Coded {
    package func encode(into writer: inout ByteWriter) { writer.blob(encoded()) }
    package init(from reader: inout ByteReader) throws(WireError) {
        try self.init(value: reader.blob())
    }
}

extension ProjectSettings {
    /// The longest retention period of sessions, about ten years.
    static let longestSessionRetentionSeconds = 3660 * 86_400

    /// Sessions that were completed before the result have expired at `time`; nil if all are kept.
    public func sessionsKeptSince(at time: LogTime) -> LogTime? {
        sessionRetentionMilliseconds.map { time.adding(milliseconds: -$0) }
    }
}

extension Session {
    /// When the retention period begins: a later change of the profile restarts it.
    package func retainedFrom(_ completedAt: LogTime) -> LogTime {
        max(conversationRetainedFrom(completedAt), profile.changedAt ?? completedAt)
    }

    /// Like `retainedFrom`, without the profile. A later outcome restarts the period, and so does
    /// what staff write in a connected chat, because that joins a session without reopening it.
    public func conversationRetainedFrom(_ completedAt: LogTime) -> LogTime {
        let start = max(completedAt, outcomes.last?.at ?? completedAt)
        guard chatKind != .bot, let last else { return start }
        // A customer's edit replaces the preview, and must not shorten the period again.
        return max(start, last.from == .agent ? last.at : (editedAt ?? start))
    }
}
