import Raft
import Routing
import Synchronization
import Wire

/// journal.db: the commands of the last days without their words, and now and then a state from
/// which they can be played on. Made from log.db and state.db by its `JournalKeeper`. Usable from
/// any thread.
public final class JournalStore: Sendable {
    /// What a journal can tell of.
    public struct Coverage: Hashable, Sendable {
        /// Log time from which on it can be played; nil: it has no base yet.
        public var since: LogTime?
        /// How many bases it has.
        public var bases: Int
        /// The last log index that it holds.
        public var index: UInt64
    }

    private let file: DerivedFile<JournalFile>
    var reclaimable: any Reclaimable { file }
    private let rewrites = Atomic(0)
    var path: String { file.path }

    /// A store at a path; the file is opened, or made, when it is first needed.
    public init(path: String, identity: StoreIdentity) {
        file = DerivedFile(path: path, identity: identity, options: .journal)
    }

    /// What it can tell of now.
    public func coverage() throws(StorageError) -> Coverage {
        try file.use { (file) throws(StorageError) in
            Coverage(
                since: file.bases.first?.time, bases: file.bases.count, index: file.progress.index)
        }
    }

    /// The newest base that is not after a moment, and how many entries follow it before another;
    /// nil: the journal begins later.
    public func base(
        for start: LogTime, until end: LogTime
    ) throws(StorageError) -> (base: JournalBaseMark, entries: Int)? {
        try file.use { (file) throws(StorageError) in
            guard let base = file.bases.last(where: { $0.time <= start }) else { return nil }
            return (base, try file.count(after: base.index, before: end))
        }
    }

    /// A run of a base's rows, counted from 0; nil after the last.
    public func run(_ number: Int, of base: Int64) throws(StorageError) -> [StateRowCopy]? {
        try file.use { (file) throws(StorageError) in try file.run(number, of: base) }
    }

    /// The next batch of entries after an index that begins before a moment; nil after the last.
    public func entries(
        after index: Int64, before end: LogTime
    ) throws(StorageError) -> [(index: Int64, payload: [UInt8])]? {
        try file.use { (file) throws(StorageError) in
            try file.entries(after: index, before: end)
        }
    }

    /// Whether a base that was found is still there: what is too old is dropped.
    public func has(_ base: JournalBaseMark) throws(StorageError) -> Bool {
        try file.use { (file) throws(StorageError) in file.bases.contains(base) }
    }

    /// Neither the file nor its WAL has the user IDs of erasures that finished up to this index.
    public func erasedThrough() throws(StorageError) -> Int64 {
        try file.use { (file) throws(StorageError) in file.erased }
    }

    /// Changes when an erasure rewrites entries. What was read before no longer fits the rest.
    public var revision: Int { rewrites.load(ordering: .sequentiallyConsistent) }

    /// See `JournalMentions.next`.
    func nextMentions(
        all: Bool, _ offset: JournalMentions.CommandOffset
    ) throws(StorageError) -> JournalMentions.Addition? {
        try file.use { (file) throws(StorageError) in
            try file.mentions.next(through: Int64(clamping: file.progress.index), all: all, offset)
        }
    }

    /// See `JournalMentions.add`.
    func add(_ addition: JournalMentions.Addition) throws(StorageError) {
        try file.write { (file) throws(StorageError) in
            try file.transact { () throws(StorageError) in try file.mentions.add(addition) }
        }
    }

    /// See `JournalMentions.requests`.
    func erasureRequests() throws(StorageError) -> [JournalMentions.Request] {
        try file.use { (file) throws(StorageError) in try file.mentions.requests() }
    }

    /// See `JournalMentions.carryOut`.
    func carryOut(
        _ request: JournalMentions.Request, wasRefused: Bool,
        _ offset: JournalMentions.CommandOffset
    ) throws(StorageError) {
        try file.write { (file) throws(StorageError) in
            // Afterwards, but before a reader gets the lock.
            defer { rewrites.add(1, ordering: .sequentiallyConsistent) }
            try file.transact { () throws(StorageError) in
                try file.mentions.carryOut(request, wasRefused: wasRefused, offset)
            }
        }
    }

    /// See `JournalFile.finishErasures`.
    func finishErasures(through index: Int64) throws(StorageError) {
        try file.use { (file) throws(StorageError) in try file.finishErasures(through: index) }
    }

    /// Deletes the file: another past begins.
    func forget() { file.forget() }

    /// Closes the file; it is opened again when it is needed.
    func close() { file.close() }

    /// The last entry that was taken.
    func progress() throws(StorageError) -> JournalFile.Progress {
        try file.use { (file) throws(StorageError) in file.progress }
    }

    /// The newest base.
    func newest() throws(StorageError) -> JournalBaseMark? {
        try file.use { (file) throws(StorageError) in file.bases.last }
    }

    /// Entries that came after the newest base was made, and their bytes.
    func grown() throws(StorageError) -> (entries: Int, bytes: Int64) {
        try file.use { (file) throws(StorageError) in (file.grownEntries, file.grown) }
    }

    /// Bytes of the newest base.
    func newestBytes() throws(StorageError) -> Int64 {
        try file.use { (file) throws(StorageError) in file.newestBytes }
    }

    /// Takes entries.
    func add(
        _ batch: [JournalRecord], _ progress: JournalFile.Progress
    ) throws(StorageError) {
        try file.write { (file) throws(StorageError) in try file.add(batch, progress) }
    }

    /// Takes a base; see `JournalFile.begin`.
    func begin(
        _ base: JournalBaseMark, _ runs: JournalRuns, follows: Bool, term: UInt64
    ) throws(StorageError) {
        try file.write { (file) throws(StorageError) in
            try file.begin(base, runs, follows: follows, term: term)
        }
    }

    /// Drops what is older than a moment, as whole stretches between two bases; the newest stays.
    func drop(before moment: LogTime) throws(StorageError) {
        try file.use { (file) throws(StorageError) in
            while file.bases.count > 1, file.bases[1].time <= moment {
                try file.dropOldest(emptyingWAL: true)
            }
        }
    }

    /// Drops the oldest stretches until so many more bytes fit into a file of `limit` bytes; the
    /// newest stays. This must precede the write, because the file never shrinks.
    func makeSpace(for bytes: Int64, within limit: Int64) throws(StorageError) {
        try file.use { (file) throws(StorageError) in
            while file.bases.count > 1, try file.usedBytes(adding: bytes) > limit {
                try file.dropOldest(emptyingWAL: false)
            }
        }
    }
}
