import Routing

/// Writes row changes to state.db and reports each change of a checksum. Confined together with
/// its connection.
struct RowWriter: Sendable {
    /// A change, and the pack that has its value.
    typealias Row = (pack: Int, change: PackedRows.Change)
    /// Takes a key's old and new checksum; nil is no row. A replacement may come in two calls.
    typealias Report = (RowTable, _ major: Int64, _ minor: Int64, _ old: Int64?, _ new: Int64?) ->
        Void

    /// One statement stores this many consecutive rows of a table, at about 60 % of the cost.
    static let groupRows = 32

    private let database: Database
    private let replaced: ReplacedRow
    private let moveHistoryRow: Statement
    /// By `RowTable.rawValue`; nil where there is no such table.
    private var puts = [Statement?](repeating: nil, count: 256)
    private var deletes = [Statement?](repeating: nil, count: 256)
    /// Prepared on first use, because few tables need one.
    private var groupPuts = [Statement?](repeating: nil, count: 256)
    /// The values of one statement, and their places; kept for their capacity.
    private var values: [UInt8] = []
    private var places: [(parameter: Int32, bytes: Range<Int>)] = []

    init(_ database: Database) throws(StorageError) {
        self.database = database
        replaced = try ReplacedRow(in: database)
        moveHistoryRow = try database.prepare(StateTable(table: .history).moveToEnd)
        for table in RowTable.allCases {
            let sql = StateTable(table: table)
            puts[Int(table.rawValue)] = try database.prepare(sql.put(rows: 1))
            deletes[Int(table.rawValue)] = try database.prepare(sql.delete)
        }
    }

    /// Writes the first of some rows with different keys, or the first group; returns how many.
    mutating func writeFirst(
        of rows: ArraySlice<Row>, in packs: [PackedRows], report: Report
    ) throws(StorageError) -> Int {
        guard let first = rows.first?.change else { return 0 }
        replaced.rows.removeAll(keepingCapacity: true)
        var group = rows.prefix(Self.groupRows)
        if group.count < Self.groupRows || group.last?.change.table != first.table
            || group.contains(where: { $0.change.value == nil })
        {
            group = rows.prefix(1)
        }
        if first.value == nil {
            try delete(first)
        } else {
            try put(group, of: first.table, in: packs, report)
            if first.table == .history, !replaced.rows.isEmpty {
                try moveEditedItems(among: group, in: packs)
            }
        }
        for old in replaced.rows { report(first.table, old.major, old.minor, old.crc, nil) }
        return group.count
    }

    /// An edit of a bot's message or of a note replaces its item. The search indexer reads only
    /// rows that have newly arrived, so the row must arrive again.
    private func moveEditedItems(
        among rows: ArraySlice<Row>, in packs: [PackedRows]
    ) throws(StorageError) {
        for (pack, change) in rows
        where HistoryItem.isEditedInPlace(packs[pack].bytes, in: change.value!)
            && replaced.rows.contains(where: {
                ($0.major, $0.minor) == (change.major, change.minor)
            })
        {
            moveHistoryRow.bind(1, change.major)
            moveHistoryRow.bind(2, change.minor)
            try moveHistoryRow.run()
        }
    }

    private func delete(_ change: PackedRows.Change) throws(StorageError) {
        let delete = deletes[Int(change.table.rawValue)]!
        delete.bind(1, change.major)
        if change.table.hasMinorKey { delete.bind(2, change.minor) }
        try delete.run()
    }

    private mutating func put(
        _ rows: ArraySlice<Row>, of table: RowTable, in packs: [PackedRows], _ report: Report
    ) throws(StorageError) {
        let put = rows.count == 1 ? puts[Int(table.rawValue)]! : try groupPut(table)
        let hasMinorKey = table.hasMinorKey
        values.removeAll(keepingCapacity: true)
        places.removeAll(keepingCapacity: true)
        var before: Int32 = 0
        for (pack, change) in rows {
            let value = packs[pack].bytes[change.value!]
            let crc = StateTable.crc(table, change.major, change.minor, value)
            put.bind(before + 1, change.major)
            put.bind(before + 2, crc)
            places.append((before + 3, values.count..<values.count + value.count))
            values.append(contentsOf: value)
            if hasMinorKey { put.bind(before + 4, change.minor) }
            before += hasMinorKey ? 4 : 3
            report(table, change.major, change.minor, nil, crc)
        }
        try put.run(places, of: values)
    }

    private mutating func groupPut(_ table: RowTable) throws(StorageError) -> Statement {
        if let known = groupPuts[Int(table.rawValue)] { return known }
        let sql = StateTable(table: table)
        let made = try database.prepare(
            sql.put(rows: Self.groupRows), named: "writing table \(sql.name) (\(table))")
        groupPuts[Int(table.rawValue)] = made
        return made
    }
}
