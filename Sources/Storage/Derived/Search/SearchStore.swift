import Routing
import Wire

/// search.db: the words of what was written in sessions, for finding it again. Made from state.db
/// by its `SearchIndexer`, and anew whenever it is gone or does not read. Usable from any thread.
public final class SearchStore: Sendable {
    private let file: DerivedFile<SearchFile>
    var reclaimable: any Reclaimable { file }
    var path: String { file.path }

    /// A store at a path; the file is opened, or made, when it is first needed.
    public init(path: String, identity: StoreIdentity) {
        file = DerivedFile(path: path, identity: identity, options: .search)
    }

    /// The texts that have all words of a question, newest first, before the name of a hit and
    /// written in a span of time; nil if the question has no words. A file that does not read is
    /// made anew, and finds nothing at first.
    public func find(
        _ question: Text, orCustomers customers: [TelegramID] = [], before: Int64,
        at span: Range<Int64>, limit: Int
    ) throws(StorageError) -> [SearchHit]? {
        guard let query = SearchWords.query(question, orCustomers: customers) else { return nil }
        return try file.use { (file) throws(StorageError) in
            try file.partitions.find(query, before: before, at: span, limit: limit)
        }
    }

    /// Every text of entries up to this log index is found.
    public func index() throws(StorageError) -> UInt64 {
        try file.use { (file) throws(StorageError) in file.progress.index }
    }

    /// Neither the file nor its WAL has a word of the erasures that finished up to this log index.
    public func erasedThrough() throws(StorageError) -> Int64 {
        try file.use { (file) throws(StorageError) in file.wiped }
    }

    /// Forgets everything, to be made anew.
    public func rebuild() { file.forget() }

    /// Closes the file; it is opened again when it is needed.
    func close() { file.close() }

    /// Where reading goes on in state.db's file of this stamp, which has applied this index. A file
    /// that is another one, or went back in time, is read anew from its first row: what is known
    /// already is passed over.
    func place(
        in stamp: Text, applied: UInt64, erased: Int64, purged: Int64
    ) throws(StorageError) -> SearchFile.Progress {
        let known = try progress()
        // A new file has nothing to remove.
        if known.stamp.isEmpty {
            return SearchFile.Progress(stamp: stamp, erased: erased, swept: purged)
        }
        if known.stamp == stamp, known.index <= applied, known.erased <= erased { return known }
        return SearchFile.Progress(stamp: stamp, erased: min(known.erased, erased))
    }

    /// Sets the size of a full partition until the file is closed.
    func setPartitionCapacity(_ bytes: Int64) throws(StorageError) {
        try file.use { (file) throws(StorageError) in file.partitions.capacity = bytes }
    }

    /// The partitions, oldest first.
    func partitions() throws(StorageError) -> [SearchPartitions.Partition] {
        try file.use { (file) throws(StorageError) in file.partitions.list }
    }

    /// How far the file is.
    func progress() throws(StorageError) -> SearchFile.Progress {
        try file.use { (file) throws(StorageError) in file.progress }
    }

    /// See `SearchFile.sessions`.
    func sessions(after session: Int64, limit: Int) throws(StorageError) -> [Int64] {
        try file.use { (file) throws(StorageError) in
            try file.sessions(after: session, limit: limit)
        }
    }

    /// See `SearchFile.remove`.
    func remove(_ sessions: [Int64], limit: Int) throws(StorageError) -> Int {
        try file.write { (file) throws(StorageError) in try file.remove(sessions, limit: limit) }
    }

    /// See `SearchFile.removeTexts`.
    func removeTexts(at ordinal: Int64, in session: Int64, except id: Int64?) throws(StorageError) {
        try file.write { (file) throws(StorageError) in
            try file.removeTexts(at: ordinal, in: session, except: id)
        }
    }

    /// See `SearchFile.reindex`.
    func reindex(_ indexes: [ClosedRange<Int64>]) throws(StorageError) {
        try file.write { (file) throws(StorageError) in try file.reindex(indexes) }
    }

    /// Records that the texts of erased and deleted sessions were removed, up to these marks.
    func note(erased: Int64, swept: Int64? = nil) throws(StorageError) {
        try file.write { (file) throws(StorageError) in
            var progress = file.progress
            progress.erased = max(progress.erased, erased)
            progress.swept = swept ?? progress.swept
            try file.add([], progress)
        }
    }

    /// See `SearchFile.nextMove`.
    func nextMove(limit: Int) throws(StorageError) -> SearchFile.Move? {
        try file.use { (file) throws(StorageError) in try file.nextMove(limit: limit) }
    }

    /// See `SearchFile.finish`.
    func finish(_ move: SearchFile.Move) throws(StorageError) {
        try file.write { (file) throws(StorageError) in try file.finish(move) }
    }

    /// See `SearchFile.wipe`.
    func wipe() throws(StorageError) -> Bool {
        try file.use { (file) throws(StorageError) in try file.wipe() }
    }

    /// See `SearchFile.mergePartition`.
    func mergePartition() throws(StorageError) -> Bool {
        try file.write { (file) throws(StorageError) in try file.mergePartition() }
    }

    /// Takes a batch of texts.
    func add(_ batch: [SearchEntry], _ progress: SearchFile.Progress) throws(StorageError) {
        try file.write { (file) throws(StorageError) in try file.add(batch, progress) }
    }
}
