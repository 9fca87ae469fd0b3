import Routing

/// What reports.db remembers of a row of state.db, besides its checksum.
struct ReportSource {
    /// True if the aggregates have nothing of the row, so that they need not look for it.
    let isNew: Bool
    /// Where `StatisticsTables` keeps the row's facts.
    var factPlaces: [UInt8] = []
}

/// The table `sources`, which lists the rows of state.db that the aggregates include. Within a
/// transaction, keys must ascend.
struct ReportSources: Sendable {
    static let schema =
        "CREATE TABLE sources(kind INTEGER, major INTEGER, minor INTEGER, crc INTEGER,"
        + " places BLOB, PRIMARY KEY(kind, major, minor)) WITHOUT ROWID"

    private let getFirst, getChecksums, delete: Statement
    private let written: RowBatch
    /// The table has no row between the last key that was asked for and this one.
    private var gapEnd: RowKey?

    init(_ database: Database) throws(StorageError) {
        let rows = "SELECT major, minor, crc, places FROM sources WHERE kind = ? AND (major, minor)"
        getFirst = try database.prepare("\(rows) >= (?, ?) ORDER BY major, minor")
        getChecksums = try database.prepare("\(rows) > (?, ?) ORDER BY major, minor LIMIT ?")
        delete = try database.prepare(
            "DELETE FROM sources WHERE kind = ? AND major = ? AND minor = ?")
        written = try RowBatch(database, "REPLACE INTO sources", numbers: 4, blobs: 1)
    }

    /// A run of new keys needs only one query.
    mutating func source(_ key: RowKey) throws(StorageError) -> ReportSource {
        if let gapEnd, key.table == gapEnd.table, key < gapEnd { return ReportSource(isNew: true) }
        defer { getFirst.reset() }
        getFirst.bind([Int64(key.table.rawValue), key.major, key.minor])
        let next = try getFirst.step() ? RowChecksum(key.table, getFirst).key : nil
        gapEnd = next ?? RowKey(table: key.table, major: .max, minor: .max)
        return ReportSource(isNew: next != key, factPlaces: next == key ? getFirst.bytes(3) : [])
    }

    /// Records a row's value, which is nil if it was deleted.
    func store(_ key: RowKey, _ value: [UInt8]?, _ source: ReportSource) throws(StorageError) {
        let kind = Int64(key.table.rawValue)
        guard let value else {
            delete.bind([kind, key.major, key.minor])
            return try delete.run()
        }
        written.put(source.factPlaces)
        try written.add(
            kind, key.major, key.minor, StateTable.crc(key.table, key.major, key.minor, value[...]))
    }

    /// Call before the commit.
    mutating func flush() throws(StorageError) {
        gapEnd = nil
        try written.flush()
    }

    /// As `StateReader.checksums`.
    func checksums(
        _ table: RowTable, after: (major: Int64, minor: Int64), limit: Int
    ) throws(StorageError) -> [RowChecksum] {
        defer { getChecksums.reset() }
        getChecksums.bind([Int64(table.rawValue), after.major, after.minor, Int64(limit)])
        var found: [RowChecksum] = []
        while try getChecksums.step() { found.append(RowChecksum(table, getChecksums)) }
        return found
    }
}
