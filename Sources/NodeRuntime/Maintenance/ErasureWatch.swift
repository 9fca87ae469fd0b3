import Base
import Jobs
import Raft
import Replica
import Routing
import Storage
import Transport

/// Sees to it that nothing stays in this node's files of what the cluster has erased, and tells the
/// cluster once it is so: state.db's WAL is emptied, search.db and journal.db were rewritten where
/// they had it, and the log was cut behind it and what that left was overwritten. Loop's thread
/// only.
final class ErasureWatch: Job, @unchecked Sendable {  // other threads only carry it to `loop.post`
    /// How often it looks.
    static let interval: Duration = .seconds(1)

    private unowned let node: any StoreContext
    private let snapshots: Snapshots
    /// state.db's WAL was emptied after the entry with this index.
    private var emptiedAfter: Int64 = 0
    /// What was deleted of log.db was overwritten after the log was cut behind this entry.
    private var clearedAfter: Int64 = 0
    /// The search indexer knows the erasures up to the one that finished at this index.
    private var reported: Int64 = 0
    private var isBusy = false

    init(node: any StoreContext, snapshots: Snapshots) {
        (self.node, self.snapshots) = (node, snapshots)
    }

    /// Begins to look.
    func start() { node.every(ErasureWatch.interval) { [self] in look() } }

    private var own: UInt64 { node.configuration.node.rawValue }

    private func look() {
        if reported != node.state.lastErasure {
            reported = node.state.lastErasure
            node.stores.indexer.forget(FinishedErasure.all(in: node.state))
        }
        let next = ErasureWatch.next(
            in: node.state.finishedErasures, base: Int64(clamping: node.logBase.rawValue),
            told: node.state.erasedThrough(at: own))
        guard !isBusy, let next,
            Int64(clamping: node.stores.state.writtenIndex.rawValue) >= next
        else { return }
        isBusy = true
        if emptiedAfter < next { empty(next) } else { compare(next) }
    }

    /// The log index that finished the erasure to be looked after: the newest that the log is cut
    /// behind, for that one can be told. While there is none, the newest of all: the other files
    /// need not wait for the log. Nil: everything was told.
    static func next(in erasures: [Erasure], base: Int64, told: Int64) -> Int64? {
        let finished = erasures.filter { $0.finishedAt != nil }.map(\.finishedIndex)
        if let cut = finished.last(where: { $0 <= base }), cut > told { return cut }
        guard let newest = finished.last, newest > told else { return nil }
        return newest
    }

    private func empty(_ index: Int64) {
        node.stores.state.emptyWAL { [loop = node.loop, weak self] isEmpty in
            let watch = self
            loop.post {
                watch?.isBusy = false
                if isEmpty { watch?.emptiedAfter = index }
            }
        }
    }

    private func clear(_ index: Int64) {
        isBusy = true
        node.stores.log.clearFreePages { [loop = node.loop, weak self] isCleared in
            let watch = self
            loop.post {
                watch?.isBusy = false
                if isCleared { watch?.clearedAfter = index }
            }
        }
    }

    private func compare(_ index: Int64) {
        let (search, journal) = (node.stores.search, node.stores.journal)
        let reports = node.stores.reports
        let started = node.workers.reports.submit(on: node.loop) {
            // One that does not read is made anew by its own thread.
            let searched = (try? search.erasedThrough()) ?? 0
            let journaled = (try? journal.erasedThrough()) ?? 0
            let reported = (try? reports.erasedThrough()) ?? 0
            return searched >= index && journaled >= index && reported >= index
        } completion: { [weak self] isNew in
            guard let self else { return }
            isBusy = false
            took(isNew, index)
        }
        if !started { isBusy = false }
    }

    private func took(_ isNew: Bool, _ index: Int64) {
        guard !node.isStopping else { return }
        guard isNew else {
            // They may have looked before the rows were written.
            let applied = node.appliedIndex.rawValue
            node.stores.indexer.resume()
            node.stores.indexer.applied(applied)
            node.stores.reportIndexer.poke()
            return node.stores.keeper.applied(applied)
        }
        guard Int64(clamping: node.logBase.rawValue) >= index,
            snapshots.discardCopy(before: LogIndex(UInt64(index))),
            node.role.leader != nil
        else { return }
        guard clearedAfter >= index else { return clear(index) }
        isBusy = true
        node.submit(.erasure(.tellErased(node: own, index))) { [weak self] _ in
            // A refusal or a lost answer: the next look tries again.
            self?.isBusy = false
        }
    }
}
