import Raft

/// Decides whether a node's writes still complete. It counts ticks instead of measuring time, so a
/// process that was starved or suspended does not blame its disk.
struct WriteProgress {
    /// Ticks during one test write, or test writes during one write of the log. On a disk that is
    /// only slow, a write of the log takes at most five syncs.
    static let limit = 7

    /// Ticks since the test write in progress began.
    private var ticks: Int?
    private var durable = LogIndex.zero
    /// Test writes that have completed while the log waited at `durable`.
    private var overtaken = 0

    var isStuck: Bool { max(ticks ?? 0, overtaken) >= Self.limit }

    /// A second has passed. Returns whether the caller must begin a test write.
    mutating func tick() -> Bool {
        ticks = ticks.map { $0 + 1 } ?? 0
        return ticks == 0
    }

    /// The test write has completed. The log ends at `last`, and is on disk up to `durable`.
    mutating func wrote(durable: LogIndex, last: LogIndex) {
        overtaken = durable < last && durable == self.durable ? overtaken + 1 : 0
        (ticks, self.durable) = (nil, durable)
    }
}
