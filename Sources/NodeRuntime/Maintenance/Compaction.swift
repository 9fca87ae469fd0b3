import Base
import Raft
import Replica
import Routing
import Storage
import Transport

/// Cuts log.db from its beginning, as far as state.db holds durably what the entries did, nobody
/// is being sent a snapshot that needs them, and a trail for slow followers stays. Loop's thread
/// only.
final class Compaction: @unchecked Sendable {  // other threads only carry it to `loop.post`
    /// How often the log's length is looked at.
    static let interval: Duration = .seconds(1)

    private unowned let node: Node
    private let trail: LogTrail
    /// How long after an erasure the log is cut behind it, in milliseconds of log time.
    private let erasureMilliseconds: Int64
    /// An erasure's entry and those behind it may be in one row of the log, which goes as a whole:
    /// so many may have to go with it,
    static let erasureCompany: UInt64 = 10_000
    /// and in a quiet cluster, where they are the newest, they stay for so long at first.
    static let erasureGrace: Int64 = 10_000
    /// Bytes of the oldest entries that are looked at for their age: more than a row of the log.
    static let oldestBytes = 2 << 20
    /// How often they are looked at, in nanoseconds,
    private let ageInterval: Int64
    /// and when the next time is.
    private var ageDue: Int64 = 0
    /// The last entry that was found to be older than a retention period,
    private var outdated = LogIndex.zero
    /// and where the log began when it was looked for.
    private var lookedFrom = LogIndex.zero
    private var isUnderWay = false
    /// Where the cut under way ends at the latest.
    private var cutting = LogIndex.zero

    init(node: Node) {
        self.node = node
        let limits = node.configuration.limits
        erasureMilliseconds = Int64(limits.erasureMinutes) * 60_000
        ageInterval = Int64(limits.clickSweepSeconds) * 1_000_000_000
        trail = LogTrail(entries: UInt64(limits.trailingEntries), bytes: limits.trailingMiB << 20)
    }

    /// What the log begins after, now or when the cut under way is done: a snapshot that ends
    /// earlier would leave its taker with a gap.
    var floor: LogIndex { max(node.logBase, cutting) }

    /// Begins to look.
    func start() {
        _ = node.loop.schedule(after: Compaction.interval) { [weak self] in
            guard let self, !node.isStopping else { return }
            look()
            start()
        }
    }

    /// A quarter over the trail, so that a cut is worth a checkpoint of state.db.
    private var isDue: Bool {
        if erasureTrail != nil { return true }
        let entries = node.lastIndex.rawValue - min(node.lastIndex.rawValue, node.logBase.rawValue)
        return entries > trail.entries + trail.entries / 4
            || node.stores.log.bytes > trail.bytes + trail.bytes / 4
    }

    /// What stays in the log when it is to be cut behind an erasure, for followers: what came after
    /// it, as far as that is not written together with it. Nil: it need not be cut.
    private var erasureTrail: LogTrail? {
        let due = Compaction.erasureDue(
            in: node.state.erasureList, at: node.logTime, after: erasureMilliseconds)
        guard let due, let at = due.finishedAt,
            Int64(clamping: node.logBase.rawValue) < due.finishedIndex
        else { return nil }
        let over = node.logTime.milliseconds - at.milliseconds - erasureMilliseconds
        let last = node.lastIndex.rawValue
        let behind = last - min(last, UInt64(due.finishedIndex))
        var entries = over < Self.erasureGrace ? behind : 0
        if behind > Self.erasureCompany { entries = behind - Self.erasureCompany }
        return LogTrail(entries: min(entries, trail.entries), bytes: trail.bytes)
    }

    /// The newest erasure that was finished so long ago. Those after it have time left, and put off
    /// none before them.
    static func erasureDue(
        in erasures: [Erasure], at now: LogTime, after milliseconds: Int64
    ) -> Erasure? {
        erasures.last { erasure in
            erasure.finishedAt.map { $0.adding(milliseconds: milliseconds) <= now } ?? false
        }
    }

    private func look() {
        guard !isUnderWay else { return }
        if isDue { begin() } else if node.loop.now >= ageDue { lookAtAge() }
    }

    /// The log also holds clicks and messages, so it keeps no entry for longer than the shortest
    /// retention period. Like an erasure, session retention leaves followers time to catch up.
    private func lookAtAge() {
        ageDue = node.loop.now + ageInterval
        lookedFrom = node.logBase
        let now = node.logTime
        let settings = node.state.projects.map(\.settings)
        let clicks = settings.compactMap { $0.clicksKeptSince(at: now) }
        let sessions = settings.compactMap { $0.sessionsKeptSince(at: now) }
            .map { min($0, now.adding(milliseconds: -erasureMilliseconds)) }
        let since = (clicks + sessions).max()
        guard let since, node.lastIndex > node.logBase else { return }
        isUnderWay = true
        node.stores.log.read(
            from: node.logBase.next, through: node.lastIndex, maxBytes: Self.oldestBytes
        ) { [loop = node.loop, weak self] result in
            let compaction = self
            loop.post { compaction?.tookOldest(result, since) }
        }
    }

    private func tookOldest(_ result: Result<[Entry], StorageError>, _ since: LogTime) {
        isUnderWay = false
        // A log that does not read is noticed by who needs it.
        guard !node.isStopping, case .success(let entries) = result,
            let last = Compaction.lastEntry(of: entries, before: since)
        else { return }
        outdated = last
        begin()
    }

    /// The last of some entries that is older than a moment; nil: none is.
    static func lastEntry(of entries: [Entry], before since: LogTime) -> LogIndex? {
        entries.last { entry in logTime(of: entry).map { $0 < since } ?? false }?.index
    }

    private func begin() {
        isUnderWay = true
        let loop = node.loop
        node.stores.state.makeDurable { [weak self] index in
            let compaction = self
            loop.post { compaction?.cut(through: index) }
        }
    }

    private func cut(through durable: LogIndex) {
        let limit = min(durable, node.snapshots.cutLimit)
        guard !node.isStopping, limit > node.logBase else { return isUnderWay = false }
        cutting = limit
        let loop = node.loop
        var kept = erasureTrail ?? trail
        if outdated > node.logBase {
            let last = node.lastIndex.rawValue
            kept.entries = min(kept.entries, last - min(last, outdated.rawValue))
        }
        node.stores.log.cut(through: limit, keeping: kept) { [weak self] base in
            let compaction = self
            loop.post { compaction?.took(base) }
        }
    }

    private func took(_ base: (index: LogIndex, term: Term)?) {
        guard !node.isStopping else { return }
        if let base {
            node.logWasCut(through: base.index, term: base.term)
        } else {
            cutting = .zero
            isUnderWay = false
            // Behind those that were looked at may be more of them.
            if outdated > .zero, node.logBase > lookedFrom { ageDue = node.loop.now }
            outdated = .zero
        }
    }
}
