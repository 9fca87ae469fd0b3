import Synchronization

/// Reports whether commands arrive faster than the cluster commits them. They then queue up and are
/// applied in large batches, at whatever rate the hardware reaches. The event loop counts the
/// batches, and any thread may ask. Times are nanoseconds on the monotonic clock.
public final class Saturation: Sendable {
    /// The average batch of a saturated node. With 256 webhooks in flight, it is about 80.
    static let entriesPerBatch: Int64 = 48
    /// The moving average covers about this many batches, so one short burst does not count.
    static let window: Int64 = 16
    /// A node is not saturated once it has applied nothing for this long.
    static let timeout: Int64 = 200_000_000

    /// The moving average times `window`.
    private let sum = Atomic<Int64>(0)
    private let appliedAt = Atomic(Int64.min / 2)

    /// The state of an idle node.
    public init() {}

    /// Counts one batch of log entries.
    public func applied(entries: Int64, now: Int64) {
        let before = recentSum(now: now)
        let added = min(entries, 2 * Self.entriesPerBatch)
        sum.store(before + added - before / Self.window, ordering: .relaxed)
        appliedAt.store(now, ordering: .relaxed)
    }

    /// Whether commands are queueing.
    public func isSaturated(now: Int64) -> Bool {
        recentSum(now: now) >= Self.entriesPerBatch * Self.window
    }

    private func recentSum(now: Int64) -> Int64 {
        now - appliedAt.load(ordering: .relaxed) > Self.timeout ? 0 : sum.load(ordering: .relaxed)
    }
}
