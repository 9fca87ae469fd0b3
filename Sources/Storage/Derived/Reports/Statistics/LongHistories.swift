import Routing

/// Remembers how far long histories have been read, so that a new message costs the same in a chat
/// of any length. An item's facts never change after it was written, even through erasure.
struct LongHistories: Sendable {
    /// Shorter histories are cheap to read again.
    private static let minItems: Int64 = 200
    /// Everything is forgotten beyond this many sessions.
    private static let maxSessions = 2_000

    private var known: [SessionID: (count: Int64, facts: SessionFacts)] = [:]

    /// The facts of a session's whole history.
    mutating func facts(
        of id: SessionID, _ history: SessionHistory, _ hours: HoursHistory = HoursHistory()
    ) throws(StorageError) -> SessionFacts {
        var (count, facts) = known.removeValue(forKey: id) ?? (0, SessionFacts())
        if count > history.count { (count, facts) = (0, SessionFacts()) }
        facts.hours = hours
        try history.forEach(from: count) { facts.take($0) }
        guard history.count >= Self.minItems else { return facts }
        if known.count >= Self.maxSessions { known.removeAll() }
        known[id] = (history.count, facts)
        return facts
    }
}
