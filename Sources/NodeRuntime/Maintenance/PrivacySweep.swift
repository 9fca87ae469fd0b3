import Base
import Glibc
import Jobs
import Raft
import Routing
import Storage
import Transport

/// Periodically removes the remaining copies of deleted and discarded customer data from this
/// node's files: expired log entries, old pages in WAL files, an old snapshot, and a corrupt state
/// file that was kept for diagnosis.
///
/// A sweep depends only on the log and the state, so it needs no record of earlier sweeps, and
/// its cost does not grow with the number of deletions. Loop's thread only.
final class PrivacySweep: Job, @unchecked Sendable {  // other threads only carry it to `loop.post`
    /// Bounds of the work. Times are nanoseconds.
    private enum Limits {
        /// The time from the start to the first sweep, which only examines the log.
        static let first: Int64 = 1_000_000_000
        /// The longest time from there to the second, when the node has usually caught up.
        static let second: Int64 = 60_000_000_000
        /// Bytes of the log that are read at once.
        static let bytes = 256 << 10
        /// The event loop examines entries for this long, and then rests as long.
        static let slice: Int64 = 2_000_000
        /// The node learns of a compaction within this time.
        static let overtaken: Int64 = 100_000_000
        /// The pause after a sweep is at least this many times as long as examining took.
        static let restParts: Int64 = 10
        /// No erasure reaches `bad-state.db`, so it is kept only as long as the default backups.
        static let badStateSeconds = 4 * 86_400
    }

    private unowned let node: any StoreContext
    private let compaction: Compaction
    private let snapshots: Snapshots
    private var isFirst = true
    private var began: Int64 = 0
    /// Set while the log is being examined.
    private var expiry: LogExpiry?

    init(node: any StoreContext, compaction: Compaction, snapshots: Snapshots) {
        (self.node, self.compaction, self.snapshots) = (node, compaction, snapshots)
    }

    /// Schedules the first sweep.
    func start() { after(Limits.first) { $0.begin() } }

    private func after(_ nanoseconds: Int64, _ step: @escaping (PrivacySweep) -> Void) {
        node.after(.nanoseconds(nanoseconds)) { [self] in step(self) }
    }

    private func begin() {
        began = node.loop.now
        expiry = LogExpiry(
            of: node.state.projects.map(\.settings), at: node.logTime,
            grace: node.configuration.limits.erasureMilliseconds)
        read(after: .zero, through: node.appliedIndex)
    }

    private func read(after index: LogIndex, through last: LogIndex) {
        let from = max(index, node.logBase).next
        guard from <= last else { return finish() }
        node.stores.log.read(from: from, through: last, maxBytes: Limits.bytes) {
            [loop = node.loop, weak self] result in
            // The journal's reader and Raft report a log that cannot be read.
            let items = ((try? result.get()) ?? []).map(LogExpiry.Item.init)
            let sweep = self
            loop.post {
                guard let sweep, !sweep.node.isStopping else { return }
                guard items.isEmpty else { return sweep.examine(items[...], through: last) }
                // Compaction may have overtaken the read.
                sweep.after(Limits.overtaken) {
                    if $0.node.logBase < from { return $0.finish() }
                    $0.read(after: index, through: last)
                }
            }
        }
    }

    private func examine(_ items: ArraySlice<LogExpiry.Item>, through last: LogIndex) {
        guard let end = items.last?.index else { return finish() }
        var rest = items
        let deadline = EventLoop.clock() + Limits.slice
        while let item = rest.popFirst() {
            guard expiry?.examine(item, in: node.state) == true else { return finish() }
            if !rest.isEmpty, EventLoop.clock() > deadline {
                return after(Limits.slice) { [rest] in $0.examine(rest, through: last) }
            }
        }
        read(after: end, through: last)
    }

    private func finish() {
        guard let expiry = expiry.take() else { return }
        compaction.expire(through: expiry.expired)
        _ = snapshots.discardCopy(before: max(expiry.examined, node.logBase))
        var pause = Int64(node.configuration.limits.privacySweepSeconds) * 1_000_000_000
        if isFirst { pause = min(pause, Limits.second) } else { wipeFiles() }
        isFirst = false
        after(max(pause, (node.loop.now - began) * Limits.restParts)) { $0.begin() }
    }

    /// The next sweep repeats whatever a reader or a full disk prevents.
    private func wipeFiles() {
        let stores = node.stores
        stores.log.clearFreePages()
        stores.state.emptyWAL { _ in }
        // At a lower level, a release that does not wipe pages could still open the file again.
        if node.state.level >= .oldestServed { stores.state.wipeStoredPages() }
        // A burst must not keep deleted words in the search index.
        stores.indexer.resume()
        stores.reportIndexer.emptyWAL(after: stores.state.writtenIndex.rawValue)
        stores.keeper.expire(at: node.logTime, applied: node.appliedIndex.rawValue)
        expireBadState()
    }

    private func expireBadState() {
        let path = node.stores.directory.badStatePath
        // Deleting a large file takes time. If the pool is full, the next sweep tries again.
        _ = node.workers.snapshots.submit(on: node.loop) {
            var status = stat()
            guard stat(path, &status) == 0 else { return }
            if time(nil) - status.st_mtim.tv_sec >= Limits.badStateSeconds { removeFile(path) }
        } completion: { _ in
        }
    }
}

extension NodeLimits {
    /// `erasureMinutes` in milliseconds.
    var erasureMilliseconds: Int64 { Int64(erasureMinutes) * 60_000 }

    /// The time between two sweeps: 15 minutes by default.
    fileprivate var privacySweepSeconds: Int {
        max(1, min(clickSweepSeconds, erasureMinutes * 15))
    }

    /// The longest rest between two sweeps of the search index: an hour, or less.
    var searchSweepRest: Duration { .seconds(min(erasureMinutes * 60, clickSweepSeconds, 3_600)) }
}
