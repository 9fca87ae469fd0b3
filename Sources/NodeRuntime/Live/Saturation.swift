/// Tells whether commands arrive faster than the cluster commits them. They then queue up and are
/// applied in large batches, at whatever rate the hardware reaches. Times are nanoseconds.
struct Saturation {
    /// The average batch of a saturated node. With 256 webhooks in flight, it is about 80.
    static let entriesPerBatch: Int64 = 48
    /// The moving average covers about this many batches, so one short burst does not count.
    static let window: Int64 = 16
    /// A node is not saturated once it has applied nothing for this long.
    static let timeout: Int64 = 200_000_000

    /// The moving average times `window`.
    private var sum: Int64 = 0
    private var appliedAt = Int64.min / 2

    /// Counts one batch of log entries.
    mutating func applied(entries: Int64, now: Int64) {
        if now - appliedAt > Self.timeout { sum = 0 }
        sum += min(entries, 2 * Self.entriesPerBatch) - sum / Self.window
        appliedAt = now
    }

    func isSaturated(now: Int64) -> Bool {
        sum >= Self.entriesPerBatch * Self.window && now - appliedAt <= Self.timeout
    }
}
