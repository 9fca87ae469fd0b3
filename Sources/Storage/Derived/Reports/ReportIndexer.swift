import Synchronization

/// The thread of reports.db. It reads changed rows in the background, and at once for a report.
public final class ReportIndexer: Sendable {
    /// Batch sizes and pauses.
    public struct Limits: Sendable {
        /// Rows read in one transaction.
        public var batchRows = 5_000
        /// Changed rows that are remembered. With more, the files are compared instead.
        public var changedRows = 250_000
        /// How long changes gather, so that a busy session is read once for many messages.
        public var rest: Duration = .seconds(2)
        /// The default limits.
        public init() {}
    }

    /// The beginning or the end of a build of the file.
    public enum Build: Sendable {
        /// With the error for which the earlier file was deleted; nil if there was no such file.
        case begun(discarded: StorageError?)
        case finished
    }

    private let changes: ChangedRows
    private let reader: StateReader
    private let waiters = ReportWaiters()
    private let pause = ReportPause()
    private let progress = IndexProgress()
    private let follower: Follower

    /// Starts the thread. `applied` is the applied index of state.db, and every later transaction
    /// must be passed to `written`. The thread calls `onFailure` and then tries again. It calls
    /// `onBuild` when it begins and finishes building the file.
    public init(
        store: ReportStore, reader: StateReader, applied: UInt64, limits: Limits = Limits(),
        saturation: Saturation = Saturation(),
        onBuild: @escaping @Sendable (Build) -> Void = { _ in },
        onFailure: @escaping @Sendable (StorageError) -> Void
    ) {
        changes = ChangedRows(after: applied, limit: limits.changedRows)
        self.reader = reader
        let pace = IndexerPace(interval: limits.rest)
        let work = ReportWork(
            store: store, reader: reader, changes: changes, waiters: waiters, pause: pause,
            progress: progress, batchRows: limits.batchRows, build: ReportBuild(onBuild))
        follower = Follower(name: "reports", work, pace, saturation, onFailure: onFailure)
    }

    /// Rows were committed to state.db. Runs on that file's writer thread.
    func written(_ packs: [PackedRows], through index: UInt64) {
        changes.note(packs, through: index)
        follower.applied(index)
    }

    /// Calls back on the indexer's thread once reports.db includes a log index that state.db
    /// already has, or after a failure. Returns a ticket for `cancel`.
    public func catchUp(to index: UInt64, completion: @escaping @Sendable () -> Void) -> UInt64 {
        defer { follower.hurry() }
        return waiters.add(index, completion)
    }

    /// The log index through which reports.db is complete; 0 before the first pass.
    public var indexedThrough: UInt64 { progress.index }

    /// Catches up now, without finishing the thread's pause.
    public func hurry() { follower.hurry() }

    /// Skips the rows that state.db has lost for good. The next start looks for them again.
    public func tolerateDamage() {
        reader.tolerateDamage()
        follower.hurry()
    }

    /// Ends a wait without calling its completion.
    public func cancel(_ ticket: UInt64) { waiters.remove(ticket) }

    /// Makes the thread look at its files again after its rest, even if disk space is low.
    public func poke() {
        pause.isPoked.store(true, ordering: .relaxed)
        follower.resume()
        follower.applied(0)
    }

    /// Empties the WAL, which holds old versions of rows, once the file includes a log index.
    public func emptyWAL(after index: UInt64) {
        pause.emptyAfter.store(index, ordering: .relaxed)
        poke()
    }

    /// While disk space is low, the file is only updated for a waiting report or after a `poke`.
    public func setLowOnSpace(_ isLow: Bool) { pause.isLowOnSpace.store(isLow, ordering: .relaxed) }

    /// Ends the thread; blocks until then. Close the writer of state.db first.
    public func close() { follower.close() }
}

/// The reasons for and against pausing the indexer.
private final class ReportPause: Sendable {
    let isLowOnSpace = Atomic(false)
    let isPoked = Atomic(false)
    /// See `ReportIndexer.emptyWAL`; the greatest value while nothing is requested.
    let emptyAfter = Atomic(UInt64.max)
}

/// Announces the beginning and the end of a build once each.
private final class ReportBuild: Sendable {
    private let isRunning = Atomic(false)
    private let announce: @Sendable (ReportIndexer.Build) -> Void

    init(_ announce: @escaping @Sendable (ReportIndexer.Build) -> Void) { self.announce = announce }

    func note(isRunning new: Bool, in store: ReportStore) {
        guard isRunning.exchange(new, ordering: .relaxed) != new else { return }
        announce(new ? .begun(discarded: store.file.takeDiscardReason()) : .finished)
    }
}

/// The reports that wait for the indexer.
private final class ReportWaiters: Sendable {
    private struct Waiting {
        var next: UInt64 = 0
        var all: [UInt64: (index: UInt64, completion: @Sendable () -> Void)] = [:]
    }
    private let waiting = Mutex(Waiting())

    var isEmpty: Bool { waiting.withLock { $0.all.isEmpty } }

    func add(_ index: UInt64, _ completion: @escaping @Sendable () -> Void) -> UInt64 {
        waiting.withLock { waiting in
            waiting.next += 1
            waiting.all[waiting.next] = (index, completion)
            return waiting.next
        }
    }

    func remove(_ ticket: UInt64) { waiting.withLock { $0.all[ticket] = nil } }

    func release(through index: UInt64) {
        let ready = waiting.withLock { waiting in
            defer { waiting.all = waiting.all.filter { $0.value.index > index } }
            return waiting.all.values.filter { $0.index <= index }
        }
        for waiter in ready { waiter.completion() }
    }
}

private struct ReportWork: Following {
    let store: ReportStore
    let reader: StateReader
    let changes: ChangedRows
    let waiters: ReportWaiters
    let pause: ReportPause
    let progress: IndexProgress
    let batchRows: Int
    let build: ReportBuild

    var isAwaited: Bool { !waiters.isEmpty }

    func step(through _: UInt64, isShort _: Bool) throws(StorageError) -> UInt64? {
        let isPoked = pause.isPoked.exchange(false, ordering: .relaxed)
        if pause.isLowOnSpace.load(ordering: .relaxed), !isPoked, !isAwaited { return 0 }
        do throws(StorageError) {
            let reached = try store.step(changes, reader, rows: batchRows)
            guard let reached else {
                if try store.isBuilding() { build.note(isRunning: true, in: store) }
                return nil
            }
            build.note(isRunning: false, in: store)
            progress.index = reached
            waiters.release(through: reached)
            let wanted = pause.emptyAfter.load(ordering: .relaxed)
            if reached >= wanted {
                try store.emptyWAL()
                _ = pause.emptyAfter.compareExchange(
                    expected: wanted, desired: .max, ordering: .relaxed)
            }
            return reached
        } catch {
            waiters.release(through: .max)
            throw error
        }
    }

    func close() {
        waiters.release(through: .max)
        store.close(saving: changes, reader)
        reader.close()
    }
}
