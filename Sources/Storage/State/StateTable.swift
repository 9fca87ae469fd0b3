import Routing
import Wire

/// How a `RowTable` lies in state.db.
///
/// A table with one key part is keyed by rowid. One with two parts keeps its rows in order of
/// arrival with a unique index over the key, rather than WITHOUT ROWID: a message of an old
/// session then dirties the last page and one dense index page instead of a page of that session,
/// which halved the cost of a row when half of the messages belong to old sessions.
struct StateTable {
    let table: RowTable

    var name: String { "t\(table.rawValue)" }

    var schema: String {
        table.hasMinorKey
            ? "CREATE TABLE \(name)(major INTEGER NOT NULL, minor INTEGER NOT NULL,"
                + " crc INTEGER NOT NULL, value BLOB NOT NULL, UNIQUE(major, minor))"
            : "CREATE TABLE \(name)(major INTEGER PRIMARY KEY,"
                + " crc INTEGER NOT NULL, value BLOB NOT NULL)"
    }

    /// The columns of every query, in the order that `StateRow` takes them.
    var columns: String {
        table.hasMinorKey ? "crc, value, major, minor" : "crc, value, major, 0"
    }

    /// Parameters for each row: major, crc, value, and minor where there is one. Tells the
    /// `ReplacedRow`.
    func put(rows: Int) -> String {
        let (columns, row) =
            table.hasMinorKey
            ? ("major, crc, value, minor", "(?, ?, ?, ?)") : ("major, crc, value", "(?, ?, ?)")
        return "INSERT INTO \(name)(\(columns)) VALUES"
            + repeatElement(row, count: rows).joined(separator: ", ")
            + " ON CONFLICT(\(order)) DO UPDATE SET crc = replaced(\(oldRow), excluded.crc),"
            + " value = excluded.value"
    }

    /// Parameters: major, and minor where there is one. Tells the `ReplacedRow`.
    var delete: String { "DELETE FROM \(name) WHERE \(key) AND replaced(\(oldRow), 1)" }

    /// Parameters: major and minor. Moves a row to the end of the order of arrival.
    var moveToEnd: String {
        "UPDATE \(name) SET rowid = (SELECT max(rowid) FROM \(name)) + 1 WHERE \(key)"
    }

    /// The arguments that tell the `ReplacedRow` of a row.
    private var oldRow: String { table.hasMinorKey ? "major, minor, crc" : "major, 0, crc" }

    /// The condition that finds one row.
    var key: String { table.hasMinorKey ? "major = ?1 AND minor = ?2" : "major = ?1" }

    /// The order of the key.
    var order: String { table.hasMinorKey ? "major, minor" : "major" }

    /// A query for the rows that meet a condition, to which an order and a limit can be appended.
    /// The sessions include the evicted ones. One statement cannot miss a row that moves meanwhile.
    func select(_ columns: String, where condition: String) -> String {
        let tables = table == .session ? [name, StateTable(table: .evictedSession).name] : [name]
        return tables.map { "SELECT \(columns) FROM \($0) WHERE \(condition)" }
            .joined(separator: " UNION ALL ")
    }

    /// Visits every row by key ascending. An error of the visitor becomes `.corrupt`.
    func forEachRow(in database: Database, _ visit: (StateRow) throws -> Void) throws(StorageError)
    {
        let sql = "SELECT \(columns) FROM \(name) ORDER BY \(order)"
        try database.query(sql, named: sql) { (statement) throws(StorageError) -> Bool in
            let row = try StateRow(table, of: statement, in: database.file)
            do {
                try visit(row)
            } catch {
                throw StorageError(
                    .corrupt, file: database.file,
                    "table \(name) (\(table)), row (\(row.major), \(row.minor)): \(error)")
            }
            return true
        }
    }

    /// The stored checksum of a row: signed, so that it takes four bytes at most.
    static func crc(
        _ table: RowTable, _ major: Int64, _ minor: Int64, _ value: ArraySlice<UInt8>
    ) -> Int64 {
        // Eviction does not change a session's checksum, by which derived files notice changes.
        let table = table == .evictedSession ? .session : table
        let key = (
            UInt64(table.rawValue).littleEndian, major.littleEndian, minor.littleEndian
        )
        let sum = withUnsafeBytes(of: key) { CRC32C.checksum($0) }
        return Int64(Int32(bitPattern: CRC32C.checksum(value, seed: sum)))
    }
}

/// A row as a query gives it, checked.
struct StateRow {
    let major: Int64
    let minor: Int64
    let value: [UInt8]
    /// The stored checksum, which is right.
    let crc: Int64

    /// The current row of a statement that selects `StateTable.columns`.
    init(_ table: RowTable, of statement: Statement, in file: String) throws(StorageError) {
        value = statement.bytes(1)
        major = statement.integer(2)
        minor = statement.integer(3)
        crc = statement.integer(0)
        guard StateTable.crc(table, major, minor, value[...]) == crc else {
            throw StorageError(
                .corrupt, file: file,
                "table t\(table.rawValue) (\(table)), row (\(major), \(minor)): "
                    + "the checksum does not match")
        }
    }
}
