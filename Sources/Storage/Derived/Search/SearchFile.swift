import CSQLite
import Routing
import Wire

/// The connection to search.db. Confined to the lock of its `SearchStore`.
///
/// Nothing in the file is worth more than the time that it takes to make it anew from state.db: a
/// file that does not read, is of another layout or of another node is deleted.
struct SearchFile: DerivedConnection {
    /// How far state.db's history was read, and of which file.
    struct Progress: Hashable, Sendable {
        /// Which file; see `StateReader.stamp`.
        var stamp: Text = ""
        /// The history row that was read last, in order of arrival.
        var row: Int64 = 0
        /// Every row of entries up to this log index was read.
        var index: UInt64 = 0
        /// The texts of the erasures that finished up to this log index are deleted from `items`.
        var erased: Int64 = 0
        /// The purge mark of state.db up to which the texts of deleted sessions are.
        var swept: Int64 = 0
    }

    /// The next texts of a stale partition, on their way to another one.
    struct Move: Sendable {
        /// Where the partition begins now.
        let first: Int64
        /// Where it begins afterwards; nil if these are its last texts.
        let end: Int64?
        let hits: [SearchHit]
        /// By position, the text of each hit that is no customer; nil if it is gone.
        var texts: [Text?]
    }

    let database: Database
    private(set) var progress: Progress
    /// Neither the file nor its WAL has a word of the erasures that finished up to this log index.
    private(set) var wiped: Int64 = 0
    /// Whether the WAL may have deleted words.
    private var needsWiping = true
    var partitions: SearchPartitions
    private var words = SearchWords()
    private let items: RowBatch
    private let sql: StatementCache

    /// The layout; another one's files are made anew.
    private static let layout = 5

    /// Opens the file, or makes it.
    static func open(
        _ path: String, identity: StoreIdentity, options: StoreOptions
    ) throws(StorageError) -> SearchFile {
        try Database.opening(path, options) { (database) throws(StorageError) in
            try database.create(
                .search, for: identity,
                schema: [
                    "CREATE TABLE progress(id INTEGER PRIMARY KEY, body BLOB NOT NULL)",
                    "CREATE TABLE items(id INTEGER PRIMARY KEY, session INTEGER NOT NULL,"
                        + " ordinal INTEGER NOT NULL, at INTEGER NOT NULL, customer BLOB)",
                    "CREATE INDEX items_by_session ON items(session)",
                    SearchPartitions.schema,
                ]
            ) { () throws(StorageError) in
                try database.prepare("INSERT INTO progress VALUES(1, ?)")
                    .run(1, encoded(Progress()))
            }
            return try SearchFile(database)
        }
    }

    private init(_ database: Database) throws(StorageError) {
        self.database = database
        let body = try database.bytes(from: "SELECT body FROM progress WHERE id = 1")
        guard let body, let progress = SearchFile.progress(body) else {
            throw StorageError(.corrupt, file: database.file, "the progress record is corrupt")
        }
        self.progress = progress
        // OR FAIL needs no savepoint, at which FTS5 would start a new segment.
        items = try RowBatch(database, "INSERT OR FAIL INTO items", numbers: 4, blobs: 1)
        sql = StatementCache(database)
        partitions = try SearchPartitions(database, sql)
    }

    /// Runs `body` in one transaction. After a failure, nothing has changed.
    private mutating func transact(
        _ body: (inout SearchFile) throws(StorageError) -> Void
    ) throws(StorageError) {
        let before = (partitions, progress)
        try sql.run("BEGIN IMMEDIATE", [])
        do throws(StorageError) {
            try body(&self)
            try partitions.save()
            if progress != before.1 {
                try sql.prepared("UPDATE progress SET body = ? WHERE id = 1")
                    .run(1, SearchFile.encoded(progress))
            }
            try sql.run("COMMIT", [])
        } catch {
            database.rollBack()
            items.discard()
            (partitions, progress) = before
            throw error
        }
    }

    /// Takes a batch of texts, each once however often it comes, and how far the batch goes.
    mutating func add(_ batch: [SearchEntry], _ progress: Progress) throws(StorageError) {
        try transact { (file) throws(StorageError) in
            if !batch.isEmpty { try file.partitions.prepareForNewTexts() }
            var newest = try file.sql.one("SELECT max(id) FROM items", []) { $0.integer(0) } ?? 0
            for entry in batch.sorted(by: { $0.id < $1.id }) {
                try file.add(entry, mayExist: entry.id <= newest)
                newest = max(newest, entry.id)
            }
            try file.items.flush()
            file.progress = progress
        }
        wiped = min(wiped, progress.erased)
    }

    /// `mayExist` is false if the entry's ID is above all that the file has.
    private mutating func add(_ entry: SearchEntry, mayExist: Bool) throws(StorageError) {
        let (indexed, at, isCustomer) =
            switch entry.content {
            case .text(let item): (words.indexed(item.text), item.at, false)
            case .customer(let customer, let at): (words.indexed(customer), at, true)
            }
        if mayExist { try items.flush() }
        if mayExist, let old = try customerWords(entry.id) {
            guard isCustomer, old != indexed else { return }
            try replaceCustomer(entry.id, old, with: indexed)
        } else {
            items.put(isCustomer ? indexed : [])
            try items.add(entry.id, entry.session, entry.ordinal, at)
        }
        try partitions.insert(entry.id, indexed)
    }

    /// Removes a renamed customer's old words from the index. FTS5 needs the old words for this, so
    /// `items` keeps them.
    private func replaceCustomer(
        _ id: Int64, _ old: [UInt8], with indexed: [UInt8]
    ) throws(StorageError) {
        try partitions.hide(id, old)
        let update = try sql.prepared("UPDATE items SET customer = ?2 WHERE id = ?1")
        update.bind(1, id)
        try update.run(2, indexed)
    }

    private func customerWords(_ id: Int64) throws(StorageError) -> [UInt8]? {
        try sql.one("SELECT customer FROM items WHERE id = ?", [id]) { $0.bytes(0) }
    }

    /// The next sessions that have texts in the file, ascending.
    func sessions(after session: Int64, limit: Int) throws(StorageError) -> [Int64] {
        var found: [Int64] = []
        try sql.run(
            "SELECT DISTINCT session FROM items WHERE session > ? ORDER BY session LIMIT ?",
            [session, Int64(limit)]
        ) { found.append($0.integer(0)) }
        return found
    }

    /// Deletes at most `limit` texts of some sessions, and returns their number. Their words stay
    /// in stale partitions.
    mutating func remove(_ sessions: [Int64], limit: Int) throws(StorageError) -> Int {
        var ids: [Int64] = []
        for session in sessions where ids.count < limit {
            try sql.run(
                "SELECT id FROM items WHERE session = ? LIMIT ?",
                [session, Int64(limit - ids.count)]
            ) { ids.append($0.integer(0)) }
        }
        try remove(texts: ids)
        return ids.count
    }

    /// Deletes the earlier texts of a history item that was overwritten.
    mutating func removeTexts(
        at ordinal: Int64, in session: Int64, except current: Int64?
    ) throws(StorageError) {
        var ids: [Int64] = []
        try sql.run("SELECT id FROM items WHERE session = ? AND ordinal = ?", [session, ordinal]) {
            ids.append($0.integer(0))
        }
        try remove(texts: ids.filter { $0 != current })
    }

    private mutating func remove(texts ids: [Int64]) throws(StorageError) {
        try transact { (file) throws(StorageError) in
            for id in ids {
                try file.sql.run("DELETE FROM items WHERE id = ?", [id])
                file.partitions.markStale(id)
            }
        }
    }

    /// Has the texts of some log entries indexed again, from what state.db holds now.
    mutating func reindex(_ indexes: [ClosedRange<Int64>]) throws(StorageError) {
        let places = SearchItem.placesPerIndex
        try transact { (file) throws(StorageError) in
            for range in indexes {
                file.partitions.markStale(
                    (range.lowerBound * places)...(range.upperBound * places + places - 1))
            }
        }
    }

    /// The next texts of the first stale partition; nil if none is stale.
    func nextMove(limit: Int) throws(StorageError) -> Move? {
        guard let position = partitions.firstStale else { return nil }
        let first = partitions.list[position].first
        var hits: [SearchHit] = []
        try sql.run(
            "SELECT id, session, ordinal FROM items WHERE id >= ? AND id < ? ORDER BY id LIMIT ?",
            [first, partitions.end(of: position), Int64(limit + 1)]
        ) {
            hits.append(
                SearchHit(
                    id: $0.integer(0), session: SessionID($0.integer(1)), ordinal: $0.integer(2)))
        }
        let end = hits.count > limit ? hits.removeLast().id : nil
        return Move(first: first, end: end, hits: hits, texts: hits.map { _ in nil })
    }

    /// Moves texts in one transaction, so that a search finds each of them exactly once.
    mutating func finish(_ move: Move) throws(StorageError) {
        // The file may have been recreated since the move was read.
        guard partitions.firstStale.map({ partitions.list[$0].first }) == move.first else { return }
        needsWiping = true
        try transact { (file) throws(StorageError) in
            try file.partitions.shrinkFirstStale(to: move.end)
            for (hit, text) in zip(move.hits, move.texts) {
                let indexed =
                    hit.isCustomer
                    ? try file.customerWords(hit.id) : text.map { file.words.indexed($0) }
                if let indexed {
                    try file.partitions.insert(hit.id, indexed)
                } else {
                    try file.sql.run("DELETE FROM items WHERE id = ?", [hit.id])
                }
            }
        }
    }

    /// Empties the WAL if it may have deleted words; false if it cannot be done yet.
    mutating func wipe() throws(StorageError) -> Bool {
        guard needsWiping || wiped < progress.erased else { return true }
        guard partitions.firstStale == nil,
            try database.checkpoint(SQLITE_CHECKPOINT_TRUNCATE).isWhole
        else { return false }
        (needsWiping, wiped) = (false, progress.erased)
        return true
    }

    /// Merges a partition that has become full; false if there is none.
    mutating func mergePartition() throws(StorageError) -> Bool {
        guard let position = partitions.unmerged else { return false }
        try transact { (file) throws(StorageError) in try file.partitions.merge(position) }
        return true
    }

    private static func encoded(_ progress: Progress) -> [UInt8] {
        var writer = ByteWriter()
        writer.u8(UInt8(layout))
        writer.text(progress.stamp)
        writer.zigzag(progress.row)
        writer.u64(progress.index)
        writer.zigzag(progress.erased)
        writer.zigzag(progress.swept)
        return writer.bytes
    }

    private static func progress(_ bytes: [UInt8]) -> Progress? {
        var reader = ByteReader(bytes)
        do {
            guard try reader.u8() == layout else { return nil }
            let progress = Progress(
                stamp: try reader.text(), row: try reader.zigzag(), index: try reader.u64(),
                erased: try reader.zigzag(), swept: try reader.zigzag())
            try reader.expectEnd()
            return progress
        } catch { return nil }
    }
}

/// A text that was found.
public struct SearchHit: Hashable, Sendable {
    /// Its name: greater is newer. Pages go on before the last one's.
    public var id: Int64
    /// In which session.
    public var session: SessionID
    /// Its item in the session's history.
    public var ordinal: Int64
}
