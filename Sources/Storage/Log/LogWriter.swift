import Raft

/// The thread of log.db: everything that queued meanwhile becomes one transaction with one fsync.
public final class LogWriter: Sendable {
    private struct Queue {
        var waiting: [Persist] = []
        /// When each of `waiting` was submitted.
        var since: [Int64] = []
        /// When the oldest of those being written was submitted.
        var writingSince: Int64?
        var cut: Cut?
        var clearing: Clearing?
        var isClosing = false
        var isDead = false
    }
    /// A cut under way.
    private struct Cut: Sendable {
        var limit: LogIndex
        var trail: LogTrail
        /// When its next slice is due.
        var due: Int64
        var onSlice: @Sendable ((index: LogIndex, term: Term)?) -> Void
    }
    /// Deleted entries being overwritten.
    private struct Clearing: Sendable {
        /// When its next step is due.
        var due: Int64
        var completion: (@Sendable (Bool) -> Void)?
    }
    /// What the thread was told about, from the start on.
    private struct Callbacks: Sendable {
        var onDurable: @Sendable (UInt64) -> Void
        var onSync: @Sendable (Int64) -> Void
        var onFull: @Sendable (StorageError?) -> Void
        var onFailure: @Sendable (StorageError) -> Void
    }
    private struct ReadRequest: Sendable {
        var from: LogIndex
        var through: LogIndex
        var maxBytes: Int
        var completion: @Sendable (Result<[Entry], StorageError>) -> Void
    }
    private struct ReadQueue {
        var waiting: [ReadRequest] = []
        var isClosing = false
    }
    private enum Work {
        case write([Persist])
        case checkpoint
        case cut(Cut)
        case clear
        case stop
    }

    /// One transaction takes at most about this many payload bytes: bounds its time and the WAL.
    static let maxTransactionBytes = 8 << 20
    /// With this many pages in the WAL, a pause is used to move them into the file. A checkpoint
    /// costs about 6 microseconds a page and delays the writes that arrive meanwhile.
    static let idleCheckpointPages = 64
    /// How long a pause must be: longer than a busy node waits between two batches.
    static let pauseNanoseconds: Int64 = 30_000_000
    /// With this many pages it is done under load too: about 3 ms.
    static let busyCheckpointPages = 512
    /// The pause between two slices of a cut or of clearing: most of the time belongs to appends.
    static let cutPauseNanoseconds: Int64 = 5_000_000
    /// How long a full disk is left alone before the same write is tried again.
    static let fullPauseNanoseconds: Int64 = 100_000_000

    /// For reading on another thread.
    package let store: LogStore
    private let queue = Monitor(Queue())
    private let reads = Monitor(ReadQueue())
    private let threads: [Thread]

    /// Starts the thread. The closures run on it: `onDurable` with the id of the newest durable
    /// `Persist`, once for each transaction; `onFull` when a write found no room and is kept to be
    /// tried again, and with nil once it has succeeded; `onFailure` once, after which nothing is
    /// written. `onSync` gets the transaction's duration just before each `onDurable`.
    public init(
        store: LogStore, onDurable: @escaping @Sendable (_ lastPersistID: UInt64) -> Void,
        onSync: @escaping @Sendable (_ nanoseconds: Int64) -> Void = { _ in },
        onFull: @escaping @Sendable (StorageError?) -> Void = { _ in },
        onFailure: @escaping @Sendable (StorageError) -> Void
    ) {
        self.store = store
        let (queue, reads) = (queue, reads)
        let callbacks = Callbacks(
            onDurable: onDurable, onSync: onSync, onFull: onFull, onFailure: onFailure)
        threads = [
            Thread(name: "log-writer") { LogWriter.write(store, queue, callbacks) },
            Thread(name: "log-reader") { LogWriter.serveReads(store, reads) },
        ]
    }

    /// Queues a write. Never blocks on the disk. Does nothing after a failure.
    public func submit(_ persist: Persist) {
        let now = monotonicNanoseconds()
        queue.withLock { queue in
            precondition(!queue.isClosing, "a write after close")
            guard !queue.isDead else { return ((), notify: false) }
            queue.waiting.append(persist)
            queue.since.append(now)
            return ((), notify: queue.waiting.count == 1)
        }
    }

    /// Deletes entries from the beginning on, in slices between writes; see `LogStore.cut`. After
    /// each slice `onSlice` runs on the thread with the new base, at the end with nil. A new cut
    /// takes the place of one under way, whose `onSlice` is then not called any more.
    public func cut(
        through limit: LogIndex, keeping trail: LogTrail,
        onSlice: @escaping @Sendable ((index: LogIndex, term: Term)?) -> Void
    ) {
        queue.updateAndNotify { queue in
            guard !queue.isDead, !queue.isClosing else { return }
            let due = queue.cut?.due ?? 0
            queue.cut = Cut(limit: limit, trail: trail, due: due, onSlice: onSlice)
        }
    }

    /// Overwrites what deleted entries have left in the file, in steps between writes. The
    /// completion runs on the thread; false: the disk is full. A second request joins the one
    /// under way, and its completion, if any, takes the place of the first.
    public func clearFreePages(completion: (@Sendable (Bool) -> Void)? = nil) {
        queue.updateAndNotify { queue in
            guard !queue.isDead, !queue.isClosing else { return }
            queue.clearing = Clearing(due: 0, completion: completion ?? queue.clearing?.completion)
        }
    }

    /// How many bytes the log's entries hold.
    public var bytes: Int { store.bytes }

    /// Reads on a thread of its own, so that a follower that catches up never delays a write; the
    /// completion runs there.
    public func read(
        from: LogIndex, through: LogIndex, maxBytes: Int,
        completion: @escaping @Sendable (Result<[Entry], StorageError>) -> Void
    ) {
        let request = ReadRequest(
            from: from, through: through, maxBytes: maxBytes, completion: completion)
        reads.updateAndNotify { reads in
            precondition(!reads.isClosing, "a read after close")
            reads.waiting.append(request)
        }
    }

    /// How long the oldest write that is not yet durable has waited; nil when there is none.
    public var oldestPending: Duration? {
        guard let since = queue.read({ $0.writingSince ?? $0.since.first }) else { return nil }
        return .nanoseconds(max(0, monotonicNanoseconds() - since))
    }

    /// Writes what is queued, ends the threads and closes the store. Blocks until then; once.
    public func close() {
        queue.updateAndNotify { $0.isClosing = true }
        reads.updateAndNotify { $0.isClosing = true }
        for thread in threads { thread.join() }
        store.close()
    }

    private static func write(
        _ store: LogStore, _ queue: Monitor<Queue>, _ callbacks: Callbacks
    ) {
        do throws(StorageError) {
            while true {
                let notBefore = store.checkpointNotBefore
                switch nextWork(queue, walPages: store.walPages, checkpointNotBefore: notBefore) {
                case .write(let persists):
                    guard try write(persists, store, queue, callbacks) else { return }
                case .checkpoint:
                    try skippingWhenFull { () throws(StorageError) in try store.checkpoint() }
                case .cut(let cut): try slice(cut, store, queue)
                case .clear: try clear(store, queue)
                case .stop: return
                }
            }
        } catch {
            queue.update { queue in
                queue.isDead = true
                (queue.cut, queue.clearing) = (nil, nil)
            }
            callbacks.onFailure(error)
        }
    }

    /// Writes, as often as it takes while the disk is full; false when it is to end instead: what
    /// is left was never said to be durable.
    private static func write(
        _ persists: [Persist], _ store: LogStore, _ queue: Monitor<Queue>, _ callbacks: Callbacks
    ) throws(StorageError) -> Bool {
        var wasFull = false
        while true {
            do throws(StorageError) {
                let started = monotonicNanoseconds()
                try store.write(persists)
                callbacks.onSync(monotonicNanoseconds() - started)
                break
            } catch  where error.kind == .full {
                if !wasFull { callbacks.onFull(error) }
                wasFull = true
                // What is in the WAL may fit into free pages of the file; then the WAL is used
                // again from its beginning. If it does not fit either, nothing has changed.
                try skippingWhenFull { () throws(StorageError) in try store.checkpoint() }
            }
            guard queue.sleep(fullPauseNanoseconds, unless: { $0.isClosing }) else { return false }
        }
        queue.update { $0.writingSince = nil }
        if wasFull { callbacks.onFull(nil) }
        if let last = persists.last { callbacks.onDurable(last.id) }
        return true
    }

    private static func slice(
        _ cut: Cut, _ store: LogStore, _ queue: Monitor<Queue>
    ) throws(StorageError) {
        let base: (index: LogIndex, term: Term)?
        do throws(StorageError) {
            base = try store.cut(through: cut.limit, keeping: cut.trail)
        } catch  where error.kind == .full {
            // Even deleting needs room in the WAL; the next cut tries again.
            base = nil
        }
        let isEnded = base == nil
        queue.update { queue in
            // Unless another one has taken its place meanwhile.
            if isEnded, queue.cut?.limit == cut.limit { queue.cut = nil }
            queue.cut?.due = monotonicNanoseconds() + cutPauseNanoseconds
        }
        cut.onSlice(base)
    }

    private static func clear(
        _ store: LogStore, _ queue: Monitor<Queue>
    ) throws(StorageError) {
        var isCleared = false
        var isOver = false
        do throws(StorageError) {
            isCleared = try !store.clearFreePages()
            isOver = isCleared
        } catch  where error.kind == .full {
            isOver = true
        }
        // The last step is a checkpoint, which a reader can block for a long time.
        let due = max(monotonicNanoseconds() + cutPauseNanoseconds, store.checkpointNotBefore)
        let ended: Clearing? = queue.update { queue in
            queue.clearing?.due = due
            return isOver ? queue.clearing.take() : nil
        }
        ended?.completion?(isCleared)
    }

    private static func nextWork(
        _ queue: Monitor<Queue>, walPages: Int, checkpointNotBefore: Int64
    ) -> Work {
        if walPages >= busyCheckpointPages, monotonicNanoseconds() >= checkpointNotBefore {
            return .checkpoint
        }
        var pauseEnd: Int64?
        return queue.wait { queue, now in
            if let cut = queue.cut, now >= cut.due, !queue.isClosing { return .ready(.cut(cut)) }
            if let clearing = queue.clearing, now >= clearing.due, !queue.isClosing {
                return .ready(.clear)
            }
            if !queue.waiting.isEmpty { return .ready(.write(take(&queue))) }
            if queue.isClosing { return .ready(.stop) }
            let due = min(queue.cut?.due ?? .max, queue.clearing?.due ?? .max)
            guard walPages >= idleCheckpointPages else {
                return due < .max ? .waitUntil(due) : .wait
            }
            let end = pauseEnd ?? max(now + pauseNanoseconds, checkpointNotBefore)
            pauseEnd = end
            return now >= end
                ? .ready(.checkpoint) : .waitUntil(min(end, due))
        }
    }

    /// Everything that waits, up to the limit of a transaction.
    private static func take(_ queue: inout Queue) -> [Persist] {
        queue.writingSince = queue.since.first
        var bytes = 0
        var count = 0
        for persist in queue.waiting {
            bytes += persist.entries.reduce(0) { $0 + $1.payload.count }
            if count > 0, bytes > maxTransactionBytes { break }
            count += 1
        }
        if count == queue.waiting.count {
            queue.since = []
            defer { queue.waiting = [] }
            return queue.waiting
        }
        let taken = Array(queue.waiting[0..<count])
        queue.waiting.removeFirst(count)
        queue.since.removeFirst(count)
        return taken
    }

    private static func serveReads(_ store: LogStore, _ reads: Monitor<ReadQueue>) {
        while true {
            let requests: [ReadRequest]? = reads.wait { reads, _ in
                if !reads.waiting.isEmpty {
                    defer { reads.waiting = [] }
                    return .ready(reads.waiting)
                }
                return reads.isClosing ? .ready(nil) : .wait
            }
            guard let requests else { return }
            for request in requests {
                do throws(StorageError) {
                    let entries = try store.read(
                        from: request.from, through: request.through, maxBytes: request.maxBytes)
                    request.completion(.success(entries))
                } catch {
                    request.completion(.failure(error))
                }
            }
        }
    }
}
