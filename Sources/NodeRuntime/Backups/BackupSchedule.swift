import Raft

/// When a node's backups are due: at fixed multiples of the interval on the wall clock, so that
/// neither restarts nor slow backups shift them. Times are seconds since 1970.
struct BackupSchedule {
    /// Nodes are this many parts of the interval apart, so that their disks are not busy at once.
    private static let shifts: UInt64 = 10
    /// The longest pause after a failure.
    private static let maxRetrySeconds: Int64 = 300

    private let interval: Int64
    private let shift: Int64

    init(intervalMinutes: Int, node: NodeID) {
        interval = Int64(intervalMinutes) * 60
        shift = interval * Int64((node.rawValue - 1) % Self.shifts) / Int64(Self.shifts)
    }

    /// The pause after a failure.
    var retrySeconds: Int64 { min(interval, Self.maxRetrySeconds) }

    /// Whether to make a backup. One that was made late is not followed by another within half an
    /// interval. If the clock was set back behind the last backup, the schedule starts over.
    func isDue(at now: Int64, after last: Int64?) -> Bool {
        guard let last, last <= now + interval else { return true }
        return now >= next(after: last)
    }

    /// When the backup that follows another one is due.
    func next(after last: Int64) -> Int64 {
        ((last + interval / 2 - shift) / interval + 1) * interval + shift
    }
}
