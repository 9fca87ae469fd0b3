import CSQLite
import Raft
import Routing
import Wire

/// The writing side of state.db. Confined to the lock of its `StateStore`.
struct StateFile: Sendable {
    /// The only connection that writes and checkpoints.
    let database: Database
    /// As of the last commit.
    private(set) var mark: AppliedMark
    /// The part of it that a power cut can't take back.
    private(set) var durable: LogIndex = .zero
    /// What the committed rows add up to.
    private(set) var sums: RowSums
    /// A copy under way.
    private var copy: DatabaseCopy?
    /// A walk under way.
    private(set) var scrub: StateScrub?

    private let begin: Statement
    private let commit: Statement
    private let updateMark: Statement
    private let updateSums: Statement
    private let newestHistory: Statement
    private var rowWriter: RowWriter

    static func open(
        _ database: Database, identity: StoreIdentity
    ) throws(StorageError) -> StateFile {
        var schema = ["CREATE TABLE mark(id INTEGER PRIMARY KEY, body BLOB NOT NULL)"]
        schema += RowTable.allCases.map { StateTable(table: $0).schema }
        try database.create(.state, for: identity, schema: schema) { () throws(StorageError) in
            let insert = try database.prepare("INSERT INTO mark VALUES(1, ?)")
            try insert.run(1, AppliedMark().encoded)
            try database.prepare(StateFile.putSums)
                .run(1, RowSums(areKnown: true).encoded(at: .zero))
        }
        let mark = try StateFile.mark(in: database)
        var sums = try StateFile.sums(in: database, at: mark.index)
        try StateFile.addTables(to: database, &sums)
        try StateFile.addStamp(to: database)
        return try StateFile(database, mark: mark, sums: sums)
    }

    /// Adds the tables that a file of an earlier release lacks. One that has been there, by its
    /// sums, has vanished.
    private static func addTables(
        to database: Database, _ sums: inout RowSums
    ) throws(StorageError) {
        let select = try database.prepare("SELECT name FROM sqlite_schema WHERE type = 'table'")
        var names: Set<Text> = []
        while try select.step() { names.insert(Text(select.bytes(0))) }
        select.reset()
        for table in RowTable.allCases {
            let sql = StateTable(table: table)
            if names.contains(Text(sql.name)) { continue }
            guard sums[table] == nil else {
                throw StorageError(
                    .corrupt, file: database.file, "table \(sql.name) (\(table)) is missing")
            }
            try database.execute(sql.schema)
            sums[table] = RowSums.Table()
        }
    }

    /// Gives a file that has none a number by which its rows' order of arrival is known again.
    private static func addStamp(to database: Database) throws(StorageError) {
        guard try database.integer(from: "PRAGMA user_version") == 0 else { return }
        try renewStamp(of: database)
    }

    private static func renewStamp(of database: Database) throws(StorageError) {
        try database.execute("PRAGMA user_version=\(Int32.random(in: 1 ... .max))")
    }

    private static let putSums = "INSERT OR REPLACE INTO mark VALUES(2, ?)"

    /// The mark that a file holds.
    static func mark(in database: Database) throws(StorageError) -> AppliedMark {
        let body = try database.bytes(from: "SELECT body FROM mark WHERE id = 1")
        guard let body, let mark = AppliedMark(body) else {
            throw StorageError(.corrupt, file: database.file, "table mark, row 1 is corrupt")
        }
        return mark
    }

    /// The sums that a file holds with a mark at this index; unknown ones when it holds none.
    static func sums(in database: Database, at index: LogIndex) throws(StorageError) -> RowSums {
        let body = try database.bytes(from: "SELECT body FROM mark WHERE id = 2")
        guard let body else { return RowSums(areKnown: false) }
        guard let sums = RowSums(body, at: index) else {
            throw StorageError(.corrupt, file: database.file, "table mark, row 2 is corrupt")
        }
        return sums
    }

    private init(
        _ database: Database, mark: AppliedMark, sums: RowSums
    ) throws(StorageError) {
        self.database = database
        self.mark = mark
        self.sums = sums
        rowWriter = try RowWriter(database)
        begin = try database.prepare("BEGIN IMMEDIATE")
        commit = try database.prepare("COMMIT")
        updateMark = try database.prepare("UPDATE mark SET body = ? WHERE id = 1")
        updateSums = try database.prepare(StateFile.putSums)
        newestHistory = try database.prepare(
            "SELECT major, minor FROM \(StateTable(table: .history).name)"
                + " ORDER BY rowid DESC LIMIT 1")
    }

    /// One transaction; without effect when it throws.
    mutating func write(_ packs: [PackedRows], applied: AppliedMark) throws(StorageError) {
        precondition(applied.index >= mark.index, "rows are applied in the order of the log")
        var (sums, scrub) = (sums, scrub)
        try begin.run()
        do throws(StorageError) {
            var newest: (major: Int64, minor: Int64)?
            var rows = packs.lastOfEachKey[...]
            while let change = rows.first?.change {
                if change.table == .history, change.value == nil {
                    if newest == nil { newest = try newestHistoryKey() }
                    // SQLite will reuse this row's rowid, which breaks the order of arrival.
                    if let newest, newest == (change.major, change.minor) {
                        try StateFile.renewStamp(of: database)
                    }
                }
                let count = try rowWriter.writeFirst(of: rows, in: packs) {
                    table, major, minor, old, new in
                    sums.change(table, major, minor, from: old, to: new)
                    scrub?.change(table, major, minor, from: old, to: new)
                }
                rows = rows.dropFirst(count)
            }
            try updateMark.run(1, applied.encoded)
            try updateSums.run(1, sums.encoded(at: applied.index))
            try commit.run()
        } catch {
            database.rollBack()
            throw error
        }
        database.writeBack()
        (mark, self.sums, self.scrub) = (applied, sums, scrub)
    }

    private func newestHistoryKey() throws(StorageError) -> (major: Int64, minor: Int64)? {
        defer { newestHistory.reset() }
        return try newestHistory.step() ? (newestHistory.integer(0), newestHistory.integer(1)) : nil
    }

    /// Moves the WAL into the file. Once all of it is there, synced, what was applied is durable.
    /// False: it is not all there.
    @discardableResult
    mutating func checkpoint(
        _ mode: Int32, waitingMilliseconds: Int32 = 0
    ) throws(StorageError) -> Bool {
        let done = try database.checkpoint(mode, waitingMilliseconds: waitingMilliseconds)
        if done.isWhole { durable = mark.index }
        return done.isWhole
    }

    /// Makes everything that was applied survive a power cut, without waiting for readers.
    mutating func makeDurable() throws(StorageError) {
        try database.checkpointDurably(SQLITE_CHECKPOINT_PASSIVE)
        durable = mark.index
    }

    /// Begins a copy of the file; one at a time.
    mutating func beginCopy(to path: String, _ options: StoreOptions) throws(StorageError) {
        precondition(copy == nil, "a copy is under way")
        copy = try DatabaseCopy(of: database, to: path, options)
    }

    /// Copies some pages; true once the copy holds all that is committed here, and is synced.
    mutating func stepCopy(pages: Int) throws(StorageError) -> Bool {
        try copy?.step(pages: pages) ?? true
    }

    /// Ends the copy, whether or not it is whole.
    mutating func endCopy() {
        copy?.close()
        copy = nil
    }

    /// Begins a walk over all rows; one under way is given up.
    mutating func beginScrub(_ options: StoreOptions) throws(StorageError) {
        endScrub()
        scrub = StateScrub(try Database(path: database.file, role: .reader(options)))
    }

    /// Walks on; over when there is no walk.
    mutating func stepScrub(bytes: Int) throws(StorageError) -> StateScrub.Step {
        try scrub?.step(bytes: bytes, sums: &sums) ?? .isOver
    }

    /// Lets the next scrub pass accept the rows that it finds in these tables.
    mutating func forgetSums(of tables: [RowTable]) {
        for table in tables { sums[table] = nil }
    }

    /// Ends the walk, wherever it is.
    mutating func endScrub() {
        scrub?.close()
        scrub = nil
    }

    /// Visits the tables that are loaded at start, and compares them with their sums.
    mutating func load(
        _ visit: (RowTable, Int64, Int64, [UInt8]) throws -> Void
    ) throws(StorageError) {
        for table in RowTable.allCases where table.isLoadedAtStart {
            var seen = RowSums.Table()
            try StateTable(table: table).forEachRow(in: database) { row in
                seen.change(row.major, row.minor, from: nil, to: row.crc)
                try visit(table, row.major, row.minor, row.value)
            }
            try sums.confirm(seen, of: table, in: database.file)
        }
    }
}

extension AppliedMark {
    /// The row's bytes.
    var encoded: [UInt8] {
        var writer = ByteWriter(capacity: 32 + meta.count)
        writer.u64(index.rawValue)
        writer.u64(term.rawValue)
        writer.u64(digest)
        writer.blob(meta)
        return writer.sealed()
    }

    /// Reads what `encoded` wrote; nil when the checksum or form is wrong.
    init?(_ bytes: [UInt8]) {
        guard var reader = ByteReader.unsealing(bytes) else { return nil }
        do {
            self.init(
                index: LogIndex(try reader.u64()), term: Term(try reader.u64()),
                digest: try reader.u64(), meta: try reader.blob())
            try reader.expectEnd()
        } catch { return nil }
    }
}
