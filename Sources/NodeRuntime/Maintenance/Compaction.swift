import Base
import Jobs
import Raft
import Routing
import Storage
import Transport

protocol CompactionContext: StoreContext {
    var lastIndex: LogIndex { get }
    var snapshots: Snapshots! { get }
    /// The last entry that the log archive can do without; nil if it sets no limit.
    var archiveLimit: LogIndex? { get }
    /// Has the log archive write its next segment now.
    func hurryArchive()
    func logWasCut(through index: LogIndex, term: Term)
}

/// Cuts log.db from its beginning, as far as state.db holds durably what the entries did, nobody
/// is being sent a snapshot that needs them, and a trail for slow followers stays. Loop's thread
/// only.
final class Compaction: Job, @unchecked Sendable {  // other threads only carry it to `loop.post`
    /// How often the log's length is looked at.
    static let interval: Duration = .seconds(1)

    /// A cut of expired entries waits for the journal for at most so many looks.
    private static let journalLooks = 30

    private unowned let node: any CompactionContext
    private let trail: LogTrail
    /// How long after an erasure the log is cut behind it, in milliseconds of log time.
    private let erasureMilliseconds: Int64
    /// The last entry that `PrivacySweep` found to have expired.
    private var swept = LogIndex.zero
    private var isUnderWay = false
    /// How many looks have waited for the journal.
    private var waited = 0
    /// Where the cut under way ends at the latest.
    private var cutting = LogIndex.zero
    /// Whether the cut under way removes entries that a sweep found.
    private var hasExpired = false

    init(node: any CompactionContext) {
        self.node = node
        let limits = node.configuration.limits
        erasureMilliseconds = limits.erasureMilliseconds
        trail = LogTrail(entries: UInt64(limits.trailingEntries), bytes: limits.trailingMiB << 20)
    }

    /// What the log begins after, now or when the cut under way is done: a snapshot that ends
    /// earlier would leave its taker with a gap.
    var floor: LogIndex { max(node.logBase, cutting) }

    /// Begins to look.
    func start() { node.every(Compaction.interval) { [self] in look() } }

    /// Compacts the log through an applied entry soon, whatever the trail.
    func expire(through index: LogIndex) { swept = max(swept, index) }

    /// A quarter over the trail, so that a cut is worth a checkpoint of state.db.
    private var isDue: Bool {
        if expired > node.logBase { return true }
        let entries = node.lastIndex.rawValue - min(node.lastIndex.rawValue, node.logBase.rawValue)
        return entries > trail.entries + trail.entries / 4
            || node.stores.log.bytes > trail.bytes + trail.bytes / 4
    }

    /// The last entry that may not stay for followers, because of an erasure or a sweep.
    private var expired: LogIndex {
        let due = Compaction.erasureDue(
            in: node.state.finishedErasures, at: node.logTime, after: erasureMilliseconds)
        return max(swept, LogIndex(UInt64(clamping: due?.finishedIndex ?? 0)))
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
        guard !isUnderWay, isDue else { return }
        if let limit = node.archiveLimit, limit <= node.logBase { return node.hurryArchive() }
        // A journal that misses an entry loses everything before it.
        if max(node.logBase.rawValue, node.stores.keeper.copiedIndex) < expired.rawValue,
            waited < Self.journalLooks
        {
            return waited += 1
        }
        (isUnderWay, waited) = (true, 0)
        let loop = node.loop
        node.stores.state.makeDurable { [weak self] index in
            let compaction = self
            loop.post { compaction?.cut(through: index) }
        }
    }

    private func cut(through durable: LogIndex) {
        let limit = min(durable, node.snapshots.cutLimit, node.archiveLimit ?? durable)
        guard !node.isStopping, limit > node.logBase else { return isUnderWay = false }
        cutting = limit
        hasExpired = swept > node.logBase
        let loop = node.loop
        var kept = trail
        kept.expired = expired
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
            // The WAL still holds the entries.
            if hasExpired { node.stores.log.clearFreePages() }
        }
    }
}
