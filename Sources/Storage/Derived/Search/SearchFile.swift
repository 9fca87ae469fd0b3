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
        /// The entry that had finished an erasure last when reading began; 0: none had.
        var erased: Int64 = 0
        /// Whether `items` has the words of every text, without which FTS5 cannot delete it. They
        /// take space, so a file keeps them only once session retention has deleted something.
        var keepsWords = false
        /// The purge mark of state.db up to which the file has no trace of deleted sessions.
        var swept: Int64 = 0
        /// How often the whole full-text index was merged.
        var merges: Int64 = 0
    }

    let database: Database
    private(set) var progress: Progress
    private var words = SearchWords()
    private let begin: Statement
    private let commit: Statement
    private let putItem: Statement
    private let putWords: Statement
    private let getCustomer: Statement
    private let putCustomer: Statement
    private let deleteWords: Statement
    private let putProgress: Statement
    private let search: Statement
    private let sql: StatementCache

    /// The layout; another one's files are made anew.
    private static let layout = 4
    /// Ends the progress record of a file that keeps words. A file without it was written without
    /// a `PageWiper`, may have stale copies of words, and is rebuilt.
    private static let wipedMark: UInt8 = 1
    /// Pages of the full-text index written in one step of a merge.
    private static let mergePages: Int64 = 500

    /// Opens the file, or makes it.
    static func open(
        _ path: String, identity: StoreIdentity, options: StoreOptions
    ) throws(StorageError) -> SearchFile {
        let database = try Database(path: path, role: .writer(options))
        do throws(StorageError) {
            try database.create(
                .search, for: identity,
                schema: [
                    "CREATE TABLE progress(id INTEGER PRIMARY KEY, body BLOB NOT NULL)",
                    "CREATE TABLE items(id INTEGER PRIMARY KEY, session INTEGER NOT NULL,"
                        + " ordinal INTEGER NOT NULL, at INTEGER NOT NULL, customer BLOB)",
                    "CREATE VIRTUAL TABLE words USING fts5(text, content='', columnsize=0,"
                        + " tokenize='ascii')",
                ]
            ) { () throws(StorageError) in
                try database.prepare("INSERT INTO progress VALUES(1, ?)")
                    .run(1, encoded(Progress()))
            }
            return try SearchFile(database)
        } catch {
            database.close()
            throw error
        }
    }

    private init(_ database: Database) throws(StorageError) {
        self.database = database
        let select = try database.prepare("SELECT body FROM progress WHERE id = 1")
        guard try select.step(), let progress = SearchFile.progress(select.bytes(0)) else {
            throw StorageError(.corrupt, file: database.file, "the progress record is corrupt")
        }
        select.reset()
        self.progress = progress
        begin = try database.prepare("BEGIN IMMEDIATE")
        commit = try database.prepare("COMMIT")
        putItem = try database.prepare("INSERT OR IGNORE INTO items VALUES(?1, ?2, ?3, ?4, ?5)")
        putWords = try database.prepare("INSERT INTO words(rowid, text) VALUES(?1, ?2)")
        getCustomer = try database.prepare("SELECT customer FROM items WHERE id = ?1")
        putCustomer = try database.prepare("UPDATE items SET customer = ?2 WHERE id = ?1")
        deleteWords = try database.prepare(
            "INSERT INTO words(words, rowid, text) VALUES('delete', ?1, ?2)")
        putProgress = try database.prepare("UPDATE progress SET body = ? WHERE id = 1")
        search = try database.prepare(
            "SELECT items.id, session, ordinal FROM words JOIN items ON items.id = words.rowid"
                + " WHERE words MATCH ?1 AND words.rowid < ?2 AND at >= ?3 AND at < ?4"
                + " ORDER BY words.rowid DESC LIMIT ?5")
        sql = StatementCache(database)
        if progress.keepsWords { try prepareForDeletions() }
    }

    private func prepareForDeletions() throws(StorageError) {
        try database.execute("PRAGMA secure_delete=ON")
        try database.execute("CREATE INDEX IF NOT EXISTS items_by_session ON items(session)")
    }

    /// Takes a batch of texts, each once however often it comes, and how far the batch goes.
    mutating func add(_ batch: [SearchEntry], _ progress: Progress) throws(StorageError) {
        if progress.keepsWords, !self.progress.keepsWords { try prepareForDeletions() }
        try begin.run()
        do throws(StorageError) {
            for entry in batch { try add(entry, keepsWords: progress.keepsWords) }
            try putProgress.run(1, SearchFile.encoded(progress))
            try commit.run()
        } catch {
            database.rollBack()
            throw error
        }
        self.progress = progress
    }

    private mutating func add(_ entry: SearchEntry, keepsWords: Bool) throws(StorageError) {
        putItem.bind(2, entry.session)
        putItem.bind(3, entry.ordinal)
        switch entry.content {
        case .text(let item):
            putItem.bind(1, item.id)
            putItem.bind(4, item.at)
            let kept = keepsWords ? words.indexed(item.text) : []
            try putItem.run(5, kept)
            guard database.changedRows > 0 else { return }
            putWords.bind(1, item.id)
            try putWords.run(2, keepsWords ? kept : words.indexed(item.text))
        case .customer(let customer, let at):
            let id = entry.session * SearchItem.placesPerIndex + SearchCustomer.place
            let indexed = words.indexed(customer)
            putItem.bind(1, id)
            putItem.bind(4, at)
            try putItem.run(5, indexed)
            if database.changedRows == 0 {
                guard try replaceCustomer(id, with: indexed) else { return }
            }
            putWords.bind(1, id)
            try putWords.run(2, indexed)
        }
    }

    /// Removes a renamed customer's old words from the index; false if nothing changed. FTS5 needs
    /// the old words for this, so `items` keeps them.
    private func replaceCustomer(_ id: Int64, with indexed: [UInt8]) throws(StorageError) -> Bool {
        getCustomer.bind(1, id)
        let old = try getCustomer.step() ? Array(getCustomer.bytes(0)) : indexed
        getCustomer.reset()
        guard old != indexed else { return false }
        deleteWords.bind(1, id)
        try deleteWords.run(2, old)
        putCustomer.bind(1, id)
        try putCustomer.run(2, indexed)
        return true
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

    /// Removes at most `limit` texts of some sessions, and returns their number.
    func remove(_ sessions: [Int64], limit: Int) throws(StorageError) -> Int {
        guard progress.keepsWords else { return 0 }
        var ids: [Int64] = []
        for session in sessions where ids.count < limit {
            try sql.run(
                "SELECT id FROM items WHERE session = ? LIMIT ?",
                [session, Int64(limit - ids.count)]
            ) { ids.append($0.integer(0)) }
        }
        try begin.run()
        defer { database.rollBack() }
        // FTS5 starts a new segment whenever rowids do not ascend.
        for id in ids.sorted() {
            getCustomer.bind(1, id)
            let indexed = try getCustomer.step() ? getCustomer.bytes(0) : []
            getCustomer.reset()
            deleteWords.bind(1, id)
            try deleteWords.run(2, indexed)
            try sql.run("DELETE FROM items WHERE id = ?", [id])
        }
        try commit.run()
        return ids.count
    }

    /// Does one step of merging the full-text index into one segment; false if nothing was left.
    func merge(continuing: Bool) throws(StorageError) -> Bool {
        let before = sqlite3_total_changes(database.handle)
        try sql.run(
            "INSERT INTO words(words, rank) VALUES('merge', ?)",
            [continuing ? Self.mergePages : -Self.mergePages])
        // The statement itself counts as one change.
        return sqlite3_total_changes(database.handle) &- before > 1
    }

    /// Records a finished sweep and empties the WAL, which still has the deleted words.
    mutating func finishSweep(through mark: Int64) throws(StorageError) {
        var next = progress
        next.swept = mark
        next.merges += 1
        try add([], next)
        try database.checkpoint(SQLITE_CHECKPOINT_TRUNCATE)
    }

    /// The newest texts before a name that have what the query asks for, written in a span of time.
    func find(
        _ query: Text, before: Int64, at span: Range<Int64>, limit: Int
    ) throws(StorageError) -> [SearchHit] {
        defer { search.reset() }
        search.bind(1, query)
        search.bind(2, before)
        search.bind(3, span.lowerBound)
        search.bind(4, span.upperBound)
        search.bind(5, Int64(limit))
        var hits: [SearchHit] = []
        while try search.step() {
            hits.append(
                SearchHit(
                    id: search.integer(0), session: SessionID(search.integer(1)),
                    ordinal: search.integer(2)))
        }
        return hits
    }

    /// Moves the WAL into the file once it has grown.
    func checkpoint(beyond pages: Int) throws(StorageError) {
        if database.walPages > pages { try database.checkpoint(SQLITE_CHECKPOINT_PASSIVE) }
    }

    /// Closes the connection.
    func close() { database.close() }

    private static func encoded(_ progress: Progress) -> [UInt8] {
        var writer = ByteWriter()
        writer.u8(UInt8(layout))
        writer.text(progress.stamp)
        writer.zigzag(progress.row)
        writer.u64(progress.index)
        writer.zigzag(progress.erased)
        if progress.keepsWords {
            writer.zigzag(progress.swept)
            writer.zigzag(progress.merges)
            writer.u8(wipedMark)
        }
        return writer.bytes
    }

    private static func progress(_ bytes: [UInt8]) -> Progress? {
        var reader = ByteReader(bytes)
        do {
            guard try reader.u8() == layout else { return nil }
            var progress = Progress(
                stamp: try reader.text(), row: try reader.zigzag(), index: try reader.u64(),
                erased: try reader.zigzag())
            if !reader.isAtEnd {
                progress.keepsWords = true
                progress.swept = try reader.zigzag()
                progress.merges = try reader.zigzag()
                guard try reader.u8() == wipedMark else { return nil }
            }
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
