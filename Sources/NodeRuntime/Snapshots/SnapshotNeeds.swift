import Raft

/// What of the log followers need who get snapshots: all that comes after the end of each one's
/// copy. A log that was cut beyond it would make the copy useless on its way.
struct SnapshotNeeds {
    /// So long after a transfer the log keeps what follows the copy, in nanoseconds: the follower
    /// loads it, or takes the rest where the connection broke, and has to reach the leader again.
    static let patience: Int64 = 120_000_000_000

    /// A transfer that is over.
    private struct Past {
        /// Where the copy ends.
        var index: LogIndex
        /// How many of its bytes the follower has.
        var taken: UInt64
        /// By the loop's clock.
        var until: Int64
    }
    private var past: [NodeID: Past] = [:]
    /// Followers for which a copy is being made or a link opened, each with the end of the copy
    /// that it is to get; the greatest index while there is none.
    private(set) var preparing: [NodeID: LogIndex] = [:]

    /// A follower needs a snapshot. False: one is being prepared for it.
    mutating func prepare(for follower: NodeID) -> Bool {
        guard preparing[follower] == nil else { return false }
        preparing[follower] = LogIndex(.max)
        return true
    }

    /// The follower is to get the copy that ends with this index; a link is opened.
    mutating func copyChosen(_ index: LogIndex, for follower: NodeID) {
        preparing[follower] = index
    }

    /// Nothing is prepared for the follower any more: it is being sent the copy, or gets none.
    mutating func endPreparing(for follower: NodeID) { preparing[follower] = nil }

    /// The follower has the whole copy that ends with this index.
    mutating func sent(_ index: LogIndex, to follower: NodeID, now: Int64) {
        past[follower] = Past(index: index, taken: .max, until: now + SnapshotNeeds.patience)
    }

    /// The transfer of the copy that ends with this index broke off when the follower had so many
    /// bytes. It goes on there with the same copy, if the log is kept for it. For one that has got
    /// no further than before, for want of room or with a bad disk, it is not kept again.
    mutating func broke(_ index: LogIndex, to follower: NodeID, taken: UInt64, now: Int64) {
        let before = past[follower].flatMap { $0.index == index ? $0.taken : nil } ?? 0
        guard taken > before else { return }
        past[follower] = Past(index: index, taken: taken, until: now + SnapshotNeeds.patience)
    }

    /// The log may not be cut beyond this; the greatest index when nobody needs anything.
    func limit(at now: Int64) -> LogIndex {
        let kept = past.values.filter { $0.until > now }.map(\.index)
        return (kept + preparing.values).min() ?? LogIndex(.max)
    }
}
