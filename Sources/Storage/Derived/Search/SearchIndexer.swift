import Routing
import Wire

/// The thread of search.db: reads what came into state.db's history, in order of arrival, a while
/// after it came. Nobody waits for it.
public final class SearchIndexer: Sendable {
    /// How it goes on, and how much it leaves to others.
    public struct Limits: Sendable {
        /// History rows read at once.
        public var batchRows = 2_000
        /// The time between the starts of two passes.
        public var rest: Duration = .milliseconds(300)
        /// The longest rest between two sweeps for the words of deleted sessions.
        public var sweepRest: Duration = .seconds(3_600)
        /// The limits as given above.
        public init() {}
    }
    private let follower: Follower
    private let erasures: ReportedErasures
    private let reader: StateReader
    private let progress: IndexProgress

    /// Starts the thread. `onFailure` is told on it when a file can't be read or written; it goes
    /// on by itself.
    public init(
        store: SearchStore, reader: StateReader, limits: Limits = Limits(),
        saturation: Saturation = Saturation(),
        onFailure: @escaping @Sendable (StorageError) -> Void
    ) {
        let pace = IndexerPace(interval: limits.rest)
        let work = SearchWork(
            store: store, reader: reader, batchRows: limits.batchRows,
            sweep: SearchSweep(maxRest: limits.sweepRest))
        erasures = work.sweep.erasures
        progress = work.progress
        self.reader = reader
        follower = Follower(name: "search", work, pace, saturation, onFailure: onFailure)
    }

    /// The log was applied up to an index. Its rows come to state.db a little later.
    public func applied(_ index: UInt64) { follower.applied(index) }

    /// A search or an erasure needs the index, so the thread must not stop for a burst.
    public func resume() { follower.resume() }

    /// The log index through which search.db is complete; 0 before the first pass.
    public var indexedThrough: UInt64 { progress.index }

    /// Catches up now, without finishing the thread's pause.
    public func hurry() { follower.hurry() }

    /// Skips the rows that state.db has lost for good. The next start reads all rows again.
    public func tolerateDamage() {
        reader.tolerateDamage()
        follower.hurry()
    }

    /// Reports the finished erasures, whose sessions are then removed.
    public func forget(_ finished: [FinishedErasure]) { erasures.list.withLock { $0 = finished } }

    /// Ends the thread; blocks until then.
    public func close() { follower.close() }
}

/// What the indexer's thread does.
struct SearchWork: Following {
    let store: SearchStore
    let reader: StateReader
    /// History rows read at once.
    let batchRows: Int
    var sweep = SearchSweep()
    let progress = IndexProgress()
    /// Where the current pass ends. Under load, newer rows are always waiting.
    var goal: (index: UInt64, row: Int64)?
    var isOnlyTidying = false

    func close() {
        store.close()
        reader.close()
    }

    /// Reads some rows of state.db, which tells itself how much it has.
    mutating func step(through _: UInt64, isShort _: Bool) throws(StorageError) -> UInt64? {
        if goal == nil { goal = try (reader.appliedIndex(), reader.lastArrival(.history)) }
        let taken = try step()
        isOnlyTidying = taken != nil
        if let taken { (progress.index, goal) = (taken, nil) }
        switch try sweep.step(store, reader, rows: batchRows) {
        case .idle: return taken
        // An index below the applied one makes the thread look again after its rest.
        case .resting: return taken.map { _ in 0 }
        case .busy: return nil
        }
    }

    /// Reads some rows. At the end of a pass, returns the log index up to which all are read.
    func step() throws(StorageError) -> UInt64? {
        // The index first: the rows that are read then are at least those of that index.
        let applied = try reader.appliedIndex()
        let erased = try reader.erasureMark()
        let purged = try reader.purgeMark()
        var stamp = try reader.stamp()
        // This stamp matches no file after a restart, when the skipped rows may be back.
        let incomplete = Text(stamp.string + " incomplete")
        if reader.isTolerant, try store.progress().stamp == incomplete { stamp = incomplete }
        let begun = try store.place(in: stamp, applied: applied, erased: erased, purged: purged)
        var place = begun
        let rows = try reader.arrivals(.history, after: place.row, limit: batchRows) { row in
            // A row that does not read is found by the scrub, not here.
            (try? HistoryItem(value: row.value)).map { Arrival(row, $0) }
        }
        var batch: [SearchEntry] = []
        // A transaction for each session's row would cost two system calls.
        try reader.inOneTransaction { () throws(StorageError) in
            batch = try entries(of: rows.compactMap(\.kept))
        }
        let isCaughtUp = rows.count < batchRows
        if let last = rows.last { place.row = last.place }
        let reached = isCaughtUp ? applied : goal.flatMap { place.row >= $0.row ? $0.index : nil }
        if let reached { place.index = reached }
        // The file was made anew meanwhile: these rows are not its first ones.
        let current = try store.place(
            in: place.stamp, applied: applied, erased: erased, purged: purged)
        guard current == begun else { return nil }
        if reader.isTolerant { place.stamp = incomplete }
        for case let note? in rows.lazy.map(\.kept) where note.isChangedNote {
            try store.removeTexts(at: note.ordinal, in: note.session, except: note.item?.id)
        }
        if place != begun { try store.add(batch, place) }
        return reached
    }

    /// The searchable parts of a history row.
    private struct Arrival {
        let session: Int64
        let ordinal: Int64
        let item: SearchItem?
        /// The time of a customer's message; nil for other rows.
        var customerWroteAt: Int64?
        var isChangedNote = false

        init(_ row: StateRow, _ history: HistoryItem) {
            (session, ordinal, item) = (row.major, row.minor, SearchItem(history))
            if case .inbound = history.content { customerWroteAt = history.at.milliseconds }
            if case .remarked(_, _, _, .some) = history.what { isChangedNote = true }
        }
    }

    /// The texts of some rows, and each customer who wrote: a name changes only with a message.
    private func entries(of arrivals: [Arrival]) throws(StorageError) -> [SearchEntry] {
        var entries: [SearchEntry] = []
        var seen: Set<Int64> = []
        let sessions = try reader.cursor(.session)
        defer { sessions.close() }
        for arrival in arrivals {
            func add(_ content: SearchEntry.Content) {
                entries.append(
                    SearchEntry(
                        session: arrival.session, ordinal: arrival.ordinal, content: content))
            }
            if var item = arrival.item {
                item.text = try reader.text(of: item, in: arrival.session)
                add(.text(item))
            }
            guard let at = arrival.customerWroteAt, seen.insert(arrival.session).inserted,
                let row = try sessions.row(major: arrival.session),
                // The scrub reports a row that cannot be decoded.
                let customer = try? SearchCustomer(row: row)
            else { continue }
            add(.customer(customer, at: at))
        }
        return entries
    }
}
