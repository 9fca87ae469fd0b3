import Raft
import Routing
import Synchronization
import Wire

/// A read-only connection to state.db for console queries: each call is one short transaction.
/// Usable from any thread; calls wait for each other.
public final class StateReader: Sendable {
    /// The query for one row of each table. Building it costs as much as running it.
    private static let rowQueries = Dictionary(
        uniqueKeysWithValues: RowTable.allCases.map { table in
            let sql = StateTable(table: table)
            return (table, sql.select(sql.columns, where: sql.key))
        })

    let path: String
    private let options: StoreOptions
    private let tolerance: Atomic<Bool>
    private let connection: Mutex<StatementCache?>

    init(path: String, options: StoreOptions, isTolerant: Bool = false) throws(StorageError) {
        (self.path, self.options) = (path, options)
        tolerance = Atomic(isTolerant)
        let database = try Database(path: path, role: .reader(options))
        connection = Mutex(StatementCache(database))
    }

    /// Reads a backup without changing it.
    public init(backup path: String) throws(StorageError) {
        (self.path, options) = (path, .state)
        tolerance = Atomic(false)
        let database = try Database(path: path, role: .inspector)
        connection = Mutex(StatementCache(database))
    }

    /// Whether a row with a wrong checksum is returned as an empty one, instead of an error.
    var isTolerant: Bool { tolerance.load(ordering: .sequentiallyConsistent) }

    /// Makes this reader behave like that of `toleratingDamage` from now on.
    func tolerateDamage() { tolerance.store(true, ordering: .sequentiallyConsistent) }

    /// Lends a connection on which a row with a wrong checksum is empty and `verifySums` passes.
    /// For work that must go on although the file cannot be repaired.
    public func toleratingDamage<Value>(
        _ body: (StateReader) throws(StorageError) -> Value
    ) throws(StorageError) -> Value {
        let reader = try StateReader(path: path, options: options, isTolerant: true)
        defer { reader.close() }
        return try body(reader)
    }

    /// The largest table that `verifySums` reads, because other queries wait meanwhile.
    private static let maxVerifiedRows: Int64 = 50_000

    /// Throws `.corrupt` if a table has a missing, outdated or surplus row. Larger tables than
    /// `maxVerifiedRows` are left to the scrub.
    public func verifySums(of tables: [RowTable]) throws(StorageError) {
        guard !isTolerant else { return }
        try holdingOneVersion { (database) throws(StorageError) in
            var sums = try StateFile.sums(in: database, at: StateFile.mark(in: database).index)
            var scrub = StateScrub(
                database, tables: tables.filter { (sums[$0]?.rows ?? .max) <= Self.maxVerifiedRows }
            )
            while try scrub.step(bytes: 1 << 20, sums: &sums) != .isOver {}
        }
    }

    /// The number of rows under one major key.
    public func count(_ table: RowTable, major: Int64) throws(StorageError) -> Int64 {
        let query = "SELECT count(*) FROM \(StateTable(table: table).name) WHERE major = ?1"
        return try each(query, [major]) { $0.integer(0) }.first ?? 0
    }

    /// One row's value.
    public func row(
        _ table: RowTable, major: Int64, minor: Int64 = 0
    ) throws(StorageError) -> [UInt8]? {
        let query = StateReader.rowQueries[table]!
        let numbers = table.hasMinorKey ? [major, minor] : [major]
        return try collect(table, query, numbers).first?.value
    }

    /// The rows under one major key, by minor key. Only for tables with a minor key.
    public func rows(
        _ table: RowTable, major: Int64, minorIn range: ClosedRange<Int64> = .min ... .max,
        descending: Bool = false, limit: Int
    ) throws(StorageError) -> [(minor: Int64, value: [UInt8])] {
        precondition(table.hasMinorKey, "table \(table) has no minor key")
        let sql = StateTable(table: table)
        let query =
            "SELECT \(sql.columns) FROM \(sql.name) WHERE major = ?1 AND minor BETWEEN ?2 AND ?3"
            + " ORDER BY minor\(descending ? " DESC" : "") LIMIT ?4"
        let numbers = [major, range.lowerBound, range.upperBound, Int64(max(0, limit))]
        return try collect(table, query, numbers).map { ($0.minor, $0.value) }
    }

    /// The rows after a key (nil: from the first), by key ascending; for walking a whole table.
    public func scan(
        _ table: RowTable, after: (major: Int64, minor: Int64)?, limit: Int
    ) throws(StorageError) -> [(major: Int64, minor: Int64, value: [UInt8])] {
        let sql = StateTable(table: table)
        var numbers: [Int64] = [Int64(max(0, limit))]
        var condition = "TRUE"
        if let after {
            numbers.append(after.major)
            condition = "major > ?2"
            if table.hasMinorKey {
                numbers.append(after.minor)
                condition = "(major, minor) > (?2, ?3)"
            }
        }
        let query = sql.select(sql.columns, where: condition) + " ORDER BY \(sql.order) LIMIT ?1"
        return try collect(table, query, numbers)
    }

    /// The rows that came after one into a table with a minor key, in order of arrival: each with
    /// its place in that order, and what `keep` makes of it. A row keeps its place when it is
    /// replaced, unless `HistoryItem.isEditedInPlace`.
    func arrivals<Kept: Sendable>(
        _ table: RowTable, after place: Int64, limit: Int, keep: (StateRow) -> Kept?
    ) throws(StorageError) -> [(place: Int64, kept: Kept?)] {
        precondition(table.hasMinorKey, "table \(table) has no order of arrival")
        let sql = StateTable(table: table)
        let query =
            "SELECT \(sql.columns), rowid FROM \(sql.name) WHERE rowid > ?1"
            + " ORDER BY rowid LIMIT ?2"
        return try each(query, [place, Int64(limit)]) {
            (statement) throws(StorageError) -> (place: Int64, kept: Kept?) in
            do throws(StorageError) {
                return (statement.integer(4), keep(try StateRow(table, of: statement, in: path)))
            } catch {
                guard isTolerant else { throw error }
                return (statement.integer(4), nil)
            }
        }
    }

    /// The keys and checksums of the rows after a key, by key ascending.
    func checksums(
        _ table: RowTable, after: (major: Int64, minor: Int64), limit: Int
    ) throws(StorageError) -> [RowChecksum] {
        let sql = StateTable(table: table)
        let (key, condition) =
            table.hasMinorKey
            ? ("major, minor", "(major, minor) > (?1, ?2)") : ("major, 0", "major > ?1")
        let query = sql.select("\(key), crc", where: condition) + " ORDER BY \(sql.order) LIMIT ?3"
        return try each(query, [after.major, after.minor, Int64(limit)]) { RowChecksum(table, $0) }
    }

    /// Makes the calls in `body` see one version of the file. Only for a reader with one user.
    func inOneTransaction(_ body: () throws(StorageError) -> Void) throws(StorageError) {
        _ = try each("BEGIN", []) { _ in true }
        defer { connection.withLock { $0?.database.rollBack() } }
        try body()
    }

    /// A cursor for use within `inOneTransaction`, where it must also be closed. A table can have
    /// one at a time.
    func cursor(_ table: RowTable) throws(StorageError) -> RowCursor {
        let query = RowCursor.query(table)
        let statement = try connection.withLock { (connection) throws(StorageError) in
            try connection?.prepared(query)
        }
        guard let statement else { throw closed }
        return RowCursor(table, statement, self)
    }

    /// The place of the newest row in the order of `arrivals`; 0 if there is none.
    func lastArrival(_ table: RowTable) throws(StorageError) -> Int64 {
        let query = "SELECT max(rowid) FROM \(StateTable(table: table).name)"
        return try each(query, []) { $0.integer(0) }.first ?? 0
    }

    /// Visits every row of some tables, in their order and by key ascending, in one transaction;
    /// gives how far the rows go. An error of the visitor becomes `.corrupt`.
    func whole(
        _ tables: [RowTable], _ visit: (RowTable, StateRow) throws -> Void,
        after mark: (AppliedMark) -> Void
    ) throws(StorageError) {
        try holdingOneVersion { (database) throws(StorageError) in
            mark(try StateFile.mark(in: database))
            for table in tables {
                try StateTable(table: table).forEachRow(in: database) { try visit(table, $0) }
            }
        }
    }

    /// The index up to which the log was applied to the rows that are read next, or further.
    func appliedIndex() throws(StorageError) -> UInt64 {
        let query = "SELECT body FROM mark WHERE id = 1"
        let marks = try each(query, []) { (statement) throws(StorageError) in
            AppliedMark(statement.bytes(0))
        }
        guard let mark = marks.first ?? nil else {
            throw StorageError(.corrupt, file: path, "table mark, row 1 is corrupt")
        }
        return mark.index.rawValue
    }

    /// Names the file and its order of arrival: another file of the same name has another stamp.
    func stamp() throws(StorageError) -> Text {
        let numbers = try each("PRAGMA user_version", []) { (statement) throws(StorageError) in
            statement.integer(0)
        }
        return Text("\(path) \(numbers.first ?? 0)")
    }

    /// The log index of the entry that finished an erasure last; 0: none did.
    func erasureMark() throws(StorageError) -> Int64 { try index(in: .erasureMark) }

    /// The log index in the only row of a table; 0 without a row.
    func index(in table: RowTable) throws(StorageError) -> Int64 {
        guard let value = try row(table, major: 1) else { return 0 }
        var reader = ByteReader(value)
        do { return try reader.zigzag() } catch {
            throw StorageError(.corrupt, file: path, "table \(table), row 1 is corrupt")
        }
    }

    /// Closes; later calls throw `.closed`.
    public func close() {
        connection.withLock { connection in
            connection?.database.close()
            connection = nil
        }
    }

    private var closed: StorageError { StorageError(.closed, file: path, "this reader is closed") }

    /// Lends the connection for one read transaction. Other calls wait meanwhile.
    private func holdingOneVersion(
        _ body: (Database) throws(StorageError) -> Void
    ) throws(StorageError) {
        try connection.withLock { (connection) throws(StorageError) in
            guard let database = connection?.database else { throw self.closed }
            try database.execute("BEGIN")
            defer { database.rollBack() }
            try body(database)
        }
    }

    private func collect(
        _ table: RowTable, _ query: String, _ numbers: [Int64]
    ) throws(StorageError) -> [(major: Int64, minor: Int64, value: [UInt8])] {
        try each(query, numbers) {
            (statement) throws(StorageError) -> (major: Int64, minor: Int64, value: [UInt8]) in
            do throws(StorageError) {
                let row = try StateRow(table, of: statement, in: path)
                return (row.major, row.minor, row.value)
            } catch {
                guard isTolerant else { throw error }
                return (statement.integer(2), statement.integer(3), [])
            }
        }
    }

    private func each<Value: Sendable>(
        _ query: String, _ numbers: [Int64], _ take: (Statement) throws(StorageError) -> Value
    ) throws(StorageError) -> [Value] {
        try connection.withLock { (connection) throws(StorageError) in
            guard let statement = try connection?.prepared(query) else { throw self.closed }
            statement.bind(numbers)
            defer { statement.reset() }
            var values: [Value] = []
            while try statement.step() { values.append(try take(statement)) }
            return values
        }
    }
}
