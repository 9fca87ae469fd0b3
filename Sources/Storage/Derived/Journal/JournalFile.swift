import CSQLite
import Raft
import Routing
import Wire

/// The connection to journal.db. Confined to the lock of its `JournalStore`.
///
/// Nothing in the file is worth more than the past that it tells: one that does not read, is of
/// another layout or of another node is deleted, and a new past begins.
struct JournalFile: DerivedConnection {
    /// The last entry that was taken.
    struct Progress: Hashable, Sendable {
        /// Its index; 0: there is none, and no base.
        var index: UInt64 = 0
        /// Its term.
        var term: UInt64 = 0
    }
    let database: Database
    private(set) var progress: Progress
    /// From the oldest on.
    private(set) var bases: [JournalBaseMark]
    /// Bytes of entries that came after the newest base was made.
    private(set) var grown: Int64 = 0
    /// How many they are.
    private(set) var grownEntries = 0
    /// Bytes of the newest base.
    private(set) var newestBytes: Int64 = 0
    /// Neither the file nor its WAL has the user IDs of erasures that finished up to this index.
    private(set) var erased: Int64 = 0
    let mentions: JournalMentions
    private let sql: StatementCache

    /// Ends the progress record. A file without it was not wiped, and is recreated.
    private static let layout: UInt8 = 2

    /// Batches with entries after an index that begin before a moment. The first is found by its
    /// key: whoever plays thousands of them must not read the journal from its beginning each time.
    private static let following =
        " FROM entries"
        + " WHERE first >= coalesce((SELECT max(first) FROM entries WHERE first <= ?1), 0)"
        + " AND last > ?1 AND time < ?2"
    /// The first of them.
    static let next = "SELECT last, body\(following) ORDER BY first LIMIT 1"

    /// Opens the file, or makes it.
    static func open(
        _ path: String, identity: StoreIdentity, options: StoreOptions
    ) throws(StorageError) -> JournalFile {
        try Database.opening(path, options) { (database) throws(StorageError) in
            try database.create(
                .journal, for: identity,
                schema: [
                    "CREATE TABLE progress(id INTEGER PRIMARY KEY, body BLOB NOT NULL)",
                    "CREATE TABLE bases(at INTEGER PRIMARY KEY, time INTEGER NOT NULL)",
                    "CREATE TABLE runs(base INTEGER NOT NULL, number INTEGER NOT NULL,"
                        + " body BLOB NOT NULL, PRIMARY KEY(base, number))",
                    "CREATE TABLE entries(first INTEGER PRIMARY KEY, last INTEGER NOT NULL,"
                        + " count INTEGER NOT NULL, time INTEGER NOT NULL, body BLOB NOT NULL)",
                ] + JournalMentions.schema
            ) { () throws(StorageError) in
                try database.prepare("INSERT INTO progress VALUES(1, ?)")
                    .run(1, encoded(Progress()))
            }
            return try JournalFile(database)
        }
    }

    private init(_ database: Database) throws(StorageError) {
        self.database = database
        let body = try database.bytes(from: "SELECT body FROM progress WHERE id = 1")
        guard let body, let progress = JournalFile.progress(body) else {
            throw StorageError(.corrupt, file: database.file, "the progress record is corrupt")
        }
        self.progress = progress
        mentions = JournalMentions(database)
        sql = StatementCache(database)
        bases = []
        try sql.run("SELECT at, time FROM bases ORDER BY at", []) {
            bases.append(
                JournalBaseMark(index: $0.integer(0), time: LogTime(milliseconds: $0.integer(1))))
        }
        grown = try sum(
            "SELECT total(length(body)) FROM entries WHERE last > "
                + "(SELECT coalesce(max(at), 0) FROM bases)")
        newestBytes = try sum(
            "SELECT total(length(body)) FROM runs WHERE base = (SELECT max(at) FROM bases)")
        grownEntries = try count(
            after: bases.last?.index ?? 0, before: LogTime(milliseconds: .max))
    }

    private func sum(_ query: String, _ numbers: [Int64] = []) throws(StorageError) -> Int64 {
        try sql.one(query, numbers) { $0.integer(0) } ?? 0
    }

    /// An upper estimate of the pages in use, in bytes, after writing so many more. SQLite reuses
    /// free pages before it extends the file.
    func usedBytes(adding bytes: Int64) throws(StorageError) -> Int64 {
        // Each row leaves part of a page empty, and a write can split pages of the tables' trees.
        let sparePages: Int64 = 8
        let pages = try sum("PRAGMA page_count") - sum("PRAGMA freelist_count") + sparePages
        return pages * Int64(PageWiper.pageBytes) + bytes + bytes / 32
    }

    // MARK: Writing

    /// Takes entries that follow the last, and how far they go.
    mutating func add(_ batch: [JournalRecord], _ progress: Progress) throws(StorageError) {
        var writer = ByteWriter()
        for record in batch {
            writer.varint(UInt64(record.index))
            writer.blob(record.payload)
        }
        let body = JournalFile.sealed(writer.bytes)
        try transact { () throws(StorageError) in
            if let first = batch.first, let last = batch.last {
                let put = try sql.prepared("INSERT INTO entries VALUES(?1, ?2, ?3, ?4, ?5)")
                put.bind([first.index, last.index, Int64(batch.count), first.time.milliseconds])
                try put.run(5, body)
            }
            try save(progress)
        }
        if !batch.isEmpty {
            grown += Int64(body.count)
            grownEntries += batch.count
        }
        self.progress = progress
    }

    /// Takes a base. Without `follows` everything before it is dropped: there is a gap.
    mutating func begin(
        _ base: JournalBaseMark, _ runs: JournalRuns, follows: Bool, term: UInt64
    ) throws(StorageError) {
        let gap = Progress(index: UInt64(base.index), term: term)
        try transact { () throws(StorageError) in
            if !follows {
                try database.execute("DELETE FROM bases; DELETE FROM runs; DELETE FROM entries")
                try save(gap)
            }
            try sql.run(
                "INSERT OR REPLACE INTO bases VALUES(?1, ?2)", [base.index, base.time.milliseconds])
            try mentions.noteBase(base.index)
            let put = try sql.prepared("INSERT OR REPLACE INTO runs VALUES(?1, ?2, ?3)")
            for (number, run) in runs.sealed.enumerated() {
                put.bind([base.index, Int64(number)])
                try put.run(3, run)
            }
        }
        if !follows { (bases, progress) = ([], gap) }
        bases.removeAll { $0.index == base.index }
        bases.append(base)
        (grown, grownEntries) = (0, 0)
        newestBytes = runs.bytes
    }

    /// Drops the oldest base, and the entries before the next one.
    mutating func dropOldest(emptyingWAL: Bool) throws(StorageError) {
        guard bases.count > 1 else { return }
        let (oldest, next) = (bases[0], bases[1])
        let sql =
            "DELETE FROM bases WHERE at = \(oldest.index);"
            + " DELETE FROM runs WHERE base = \(oldest.index);"
            + " DELETE FROM entries WHERE last <= \(next.index)"
        try transact { () throws(StorageError) in
            try database.execute(sql)
            try mentions.drop(before: next.index)
        }
        bases.removeFirst()
        if emptyingWAL { try database.checkpoint(SQLITE_CHECKPOINT_TRUNCATE) }
    }

    /// Empties the WAL after the erasures up to an index were carried out, unless another process
    /// is reading.
    mutating func finishErasures(through index: Int64) throws(StorageError) {
        if try database.checkpoint(SQLITE_CHECKPOINT_TRUNCATE).isWhole { erased = index }
    }

    private func save(_ progress: Progress) throws(StorageError) {
        try sql.prepared("UPDATE progress SET body = ? WHERE id = 1")
            .run(1, JournalFile.encoded(progress))
    }

    /// Runs `body` in one transaction.
    func transact(_ body: () throws(StorageError) -> Void) throws(StorageError) {
        try sql.run("BEGIN IMMEDIATE", [])
        do throws(StorageError) {
            try body()
            try sql.run("COMMIT", [])
        } catch {
            database.rollBack()
            throw error
        }
    }

    // MARK: Reading

    /// How many entries follow a base before a moment, as whole batches.
    func count(after base: Int64, before end: LogTime) throws(StorageError) -> Int {
        Int(try sum("SELECT total(count)\(JournalFile.following)", [base, end.milliseconds]))
    }

    /// A run of a base's rows; nil after the last.
    func run(_ number: Int, of base: Int64) throws(StorageError) -> [StateRowCopy]? {
        let query = "SELECT body FROM runs WHERE base = ?1 AND number = ?2"
        let body = try sql.one(query, [base, Int64(number)]) { $0.bytes(0) }
        guard let body else { return nil }
        var rows: [StateRowCopy] = []
        try Self.read(body, of: database) { (reader) throws(WireError) in
            rows.append(try StateRowCopy(from: &reader))
        }
        return rows
    }

    /// The next batch of entries after an index that begins before a moment; nil after the last.
    func entries(
        after index: Int64, before end: LogTime
    ) throws(StorageError) -> [(index: Int64, payload: [UInt8])]? {
        let body = try sql.one(JournalFile.next, [index, end.milliseconds]) { $0.bytes(1) }
        guard let body else { return nil }
        var entries: [(index: Int64, payload: [UInt8])] = []
        try Self.read(body, of: database) { (reader) throws(WireError) in
            let number = Int64(bitPattern: try reader.varint())
            let payload = try reader.blob()
            if number > index { entries.append((number, payload)) }
        }
        return entries
    }

    // MARK: Forms

    /// A body of these bytes, with their checksum.
    static func sealed(_ bytes: [UInt8]) -> [UInt8] {
        var writer = ByteWriter(capacity: bytes.count + 4)
        writer.raw(bytes)
        return writer.sealed()
    }

    /// Checks a body and reads it item by item.
    static func read(
        _ body: [UInt8], of database: Database,
        _ item: (inout ByteReader) throws(WireError) -> Void
    ) throws(StorageError) {
        let bad = StorageError(.corrupt, file: database.file, "a batch is corrupt")
        guard var reader = ByteReader.unsealing(body) else { throw bad }
        do throws(WireError) {
            while !reader.isAtEnd { try item(&reader) }
        } catch { throw bad }
    }

    private static func encoded(_ progress: Progress) -> [UInt8] {
        var writer = ByteWriter()
        writer.u64(progress.index)
        writer.u64(progress.term)
        writer.u8(layout)
        return writer.bytes
    }

    private static func progress(_ bytes: [UInt8]) -> Progress? {
        var reader = ByteReader(bytes)
        do {
            let progress = Progress(index: try reader.u64(), term: try reader.u64())
            guard try reader.u8() == layout else { return nil }
            try reader.expectEnd()
            return progress
        } catch { return nil }
    }
}

/// A state from which a journal can be played on.
public struct JournalBaseMark: Hashable, Sendable {
    /// The last log index that it holds.
    public var index: Int64
    /// Its log time.
    public var time: LogTime
}

/// An entry as a journal keeps it.
struct JournalRecord: Sendable {
    /// Its log index.
    var index: Int64
    /// Its log time.
    var time: LogTime
    /// Its payload in the journal's form.
    var payload: [UInt8]
    /// The most that it takes in a batch: the payload, and varints for its index and length.
    var maxBytes: Int64 { Int64(payload.count) + 15 }
}
