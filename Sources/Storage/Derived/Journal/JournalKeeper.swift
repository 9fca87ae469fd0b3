import Raft
import Routing
import Synchronization
import Wire

/// The thread of journal.db: copies what was applied from log.db, a while after it came, and makes
/// a base of state.db now and then. Nobody waits for it.
public final class JournalKeeper: Sendable {
    /// How it goes on, how much it keeps, and how much it leaves to others.
    public struct Limits: Sendable {
        /// What is older is dropped, in milliseconds of log time.
        public var retentionMilliseconds: Int64 = 8 * 86_400_000
        /// The oldest is dropped, whatever its age, before the file would exceed this size.
        public var bytes: Int64 = 1 << 30
        /// A new base is made after so long,
        public var baseMilliseconds: Int64 = 86_400_000
        /// or after so many bytes of entries, in parts of `bytes`,
        public var baseParts: Int64 = 8
        /// or after so many entries, half of what a what-if plays at most; but not before the
        /// entries are as many bytes as the last base: over many sessions bases would be all that
        /// it writes.
        public var baseEntries = 250_000
        /// While the loop is short of a processor it waits for so many: a base reads every session.
        /// What lies further behind a base than a what-if plays could never be asked about.
        public var burstBaseEntries = 450_000
        /// Bytes of log.db read at once.
        public var batchBytes = 1 << 20
        /// How long news may gather before they are read.
        public var rest: Duration = .milliseconds(300)
        /// The limits as given above.
        public init() {}
    }
    /// What of an entry is kept, and the log time of a mark: the forms are others' knowledge.
    public struct Form: Sendable {
        /// A command's log time and payload as kept; nil: nothing. Throws if it does not read.
        public var kept: @Sendable (Entry) throws -> (time: LogTime, payload: [UInt8])?
        /// The log time of what was applied through a mark; nil: nothing was.
        public var time: @Sendable (AppliedMark) -> LogTime?
        /// Whether an entry sets log time back: the journal starts again after it.
        public var resetsTime: @Sendable (Entry) -> Bool
        /// The offset of the command in a kept payload; nil if there is none.
        public var commandOffset: @Sendable ([UInt8]) throws(WireError) -> Int?
        /// A form of these parts.
        public init(
            kept: @escaping @Sendable (Entry) throws -> (time: LogTime, payload: [UInt8])?,
            time: @escaping @Sendable (AppliedMark) -> LogTime?,
            resetsTime: @escaping @Sendable (Entry) -> Bool = { _ in false },
            commandOffset: @escaping @Sendable ([UInt8]) throws(WireError) -> Int? = { _ in nil }
        ) {
            self.kept = kept
            self.time = time
            self.resetsTime = resetsTime
            self.commandOffset = commandOffset
        }
    }
    private let follower: Follower
    private let clock = JournalClock()

    /// Starts the thread. `onFailure` is told on it when a file can't be read or written; it goes
    /// on by itself.
    public init(
        store: JournalStore, log: LogStore, reader: StateReader, form: Form,
        limits: Limits = Limits(), saturation: Saturation = Saturation(),
        onFailure: @escaping @Sendable (StorageError) -> Void
    ) {
        // During a pause, compaction could remove the entries that the journal needs.
        let pace = IndexerPace(interval: limits.rest, maxLag: .zero)
        follower = Follower(
            name: "journal",
            JournalWork(
                store: store, log: log, reader: reader, form: form, limits: limits, clock: clock),
            pace, saturation, onFailure: onFailure)
    }

    /// The log was applied up to an index.
    public func applied(_ index: UInt64) { follower.applied(index) }

    /// The log is needed only after this index; 0 before the first step.
    public var copiedIndex: UInt64 { clock.copied.index }

    /// Catches up now, without finishing the thread's pause.
    public func hurry() { follower.hurry() }

    /// Drops what is too old at a log time, also if no entry arrives.
    public func expire(at time: LogTime, applied index: UInt64) {
        clock.time.withLock { $0 = time }
        follower.applied(index)
    }

    /// Ends the thread; blocks until then.
    public func close() { follower.close() }
}

/// Carries the time of `JournalKeeper.expire` to the keeper's thread, and its progress back.
final class JournalClock: Sendable {
    let time = Mutex<LogTime?>(nil)
    let copied = IndexProgress()
}

/// What the keeper's thread does.
struct JournalWork: Following {
    let store: JournalStore
    let log: LogStore
    let reader: StateReader
    let form: JournalKeeper.Form
    let limits: JournalKeeper.Limits
    var clock = JournalClock()
    /// Whether the journal is known to go on where the log is.
    var isJoined = false

    func close() {
        store.close()
        reader.close()
    }

    /// Copies some entries of those applied.
    mutating func step(
        through applied: UInt64, isShort: Bool = false
    ) throws(StorageError) -> UInt64? {
        let isCopied = try isDone(through: applied, isShort: isShort)
        clock.copied.index = try store.progress().index
        return try !tidy(isShort: isShort) && isCopied ? applied : nil
    }

    /// Copies some entries of those applied; true when there are no more.
    private mutating func isDone(
        through applied: UInt64, isShort: Bool
    ) throws(StorageError) -> Bool {
        let progress = try store.progress()
        if try store.newest() == nil { return try begin(follows: false) }
        guard applied > 0 else { return true }
        if !isJoined {
            guard try goesOn(progress, applied) else { return try begin(follows: false) }
            isJoined = true
        }
        guard applied > progress.index else {
            if let now = clock.time.withLock({ $0.take() }) { try look(now, isShort: isShort) }
            return true
        }
        let entries = try log.read(
            from: LogIndex(progress.index + 1), through: LogIndex(applied),
            maxBytes: limits.batchBytes)
        // The log was cut before it was read.
        guard let last = entries.last else { return try begin(follows: false) }
        if entries.contains(where: form.resetsTime) {
            store.forget()
            return try begin(follows: false)
        }
        var batch: [JournalRecord] = []
        for entry in entries {
            do {
                guard let kept = try form.kept(entry) else { continue }
                batch.append(
                    JournalRecord(
                        index: Int64(entry.index.rawValue), time: kept.time, payload: kept.payload))
            } catch {
                throw StorageError(
                    .corrupt, file: log.path, "cannot decode entry \(entry.index): \(error)")
            }
        }
        if let now = batch.last?.time {
            try makeSpace(for: batch.reduce(0) { $0 + $1.maxBytes }, at: now)
        }
        try store.add(
            batch, JournalFile.Progress(index: last.index.rawValue, term: last.term.rawValue))
        if let now = batch.last?.time { try look(now, isShort: isShort) }
        return last.index.rawValue >= applied
    }

    /// Whether the log has what the journal took last: after it was put back from somewhere else it
    /// may have something else there.
    private func goesOn(
        _ progress: JournalFile.Progress, _ applied: UInt64
    ) throws(StorageError) -> Bool {
        let index = LogIndex(progress.index)
        let entry = try log.read(from: index, through: index, maxBytes: 1).first
        // What was cut was applied before.
        guard let entry else { return progress.index <= applied }
        return entry.term.rawValue == progress.term
    }

    /// Expired data goes first, because only that is also removed from the WAL.
    private func makeSpace(for bytes: Int64, at now: LogTime) throws(StorageError) {
        try store.drop(before: now.adding(milliseconds: -limits.retentionMilliseconds))
        try store.makeSpace(for: bytes, within: limits.bytes)
    }

    /// Makes a base where one is due, and drops what is too old.
    private mutating func look(_ now: LogTime, isShort: Bool) throws(StorageError) {
        let grown = try store.grown()
        let age = try store.newest().map { now.milliseconds - $0.time.milliseconds } ?? 0
        let isMuch =
            grown.bytes > limits.bytes / limits.baseParts
            || grown.entries >= (isShort ? limits.burstBaseEntries : limits.baseEntries)
        let isLarger = grown.bytes > (try store.newestBytes())
        // A base has the time of its last entry, so an idle journal would repeat the same one.
        let hasMoved = try store.newest()?.index ?? 0 < Int64(reader.appliedIndex())
        if isMuch && isLarger || age >= limits.baseMilliseconds && hasMoved {
            _ = try begin(follows: true)
        }
        try store.drop(before: now.adding(milliseconds: -limits.retentionMilliseconds))
    }

    /// Makes a base of the rows as they are; true while nothing was applied. One after a gap begins
    /// a new journal.
    private mutating func begin(follows: Bool) throws(StorageError) -> Bool {
        var mark = AppliedMark()
        var base: JournalBase?
        var runs = JournalRuns()
        try reader.whole(JournalBase.tables) { table, row in
            let value = try base?.take(
                table, major: row.major, minor: row.minor, value: row.value)
            guard let value else { return }
            runs.add(StateRowCopy(table: table, major: row.major, minor: row.minor, value: value))
        } after: { found in
            mark = found
            base = form.time(found).map { JournalBase(at: $0) }
        }
        guard mark.index > .zero, let time = form.time(mark) else { return true }
        runs.finish()
        // Deleted rows would stay readable in free pages.
        if !follows, try store.newest() != nil { store.forget() }
        try makeSpace(for: runs.bytes, at: time)
        try store.begin(
            JournalBaseMark(index: Int64(mark.index.rawValue), time: time), runs,
            follows: follows, term: mark.term.rawValue)
        isJoined = true
        return false
    }
}
