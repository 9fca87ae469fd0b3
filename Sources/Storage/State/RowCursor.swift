import Routing

/// Reads rows of one table of state.db. It searches only if the wanted row is not the next one, so
/// ascending keys without gaps cost a third of separate queries. See `StateReader.cursor`.
final class RowCursor {
    private typealias Key = (major: Int64, minor: Int64)

    let table: RowTable
    private let statement: Statement
    private let reader: StateReader
    /// The statement stands on the first row from this key on; nil if it is not running.
    private var start: Key?
    /// That row's key; nil at the end of the table.
    private var current: Key?

    /// The query of a cursor's statement.
    static func query(_ table: RowTable) -> String {
        let sql = StateTable(table: table)
        let condition = table.hasMinorKey ? "(major, minor) >= (?1, ?2)" : "major >= ?1"
        return sql.select(sql.columns, where: condition) + " ORDER BY \(sql.order)"
    }

    init(_ table: RowTable, _ statement: Statement, _ reader: StateReader) {
        (self.table, self.statement, self.reader) = (table, statement, reader)
    }

    /// As `StateReader.row`.
    func row(major: Int64, minor: Int64 = 0) throws(StorageError) -> [UInt8]? {
        let key: Key = (major, table.hasMinorKey ? minor : 0)
        if start.map({ key < $0 }) ?? true || current.map({ $0 < key }) ?? false {
            statement.reset()
            statement.bind(1, major)
            if table.hasMinorKey { statement.bind(2, minor) }
            try advance(to: key)
        }
        guard let current, current == key else { return nil }
        var value: [UInt8] = []
        do throws(StorageError) {
            value = try StateRow(table, of: statement, in: reader.path).value
        } catch {
            guard reader.isTolerant else { throw error }
        }
        // Damage in the next row is an error only for a caller who asks for that row.
        try? advance(to: key.minor < .max ? (major, key.minor + 1) : nil)
        return value
    }

    /// Ends the statement, which would otherwise keep its read transaction open.
    func close() {
        statement.reset()
        start = nil
    }

    private func advance(to key: Key?) throws(StorageError) {
        start = nil
        current = try statement.step() ? (statement.integer(2), statement.integer(3)) : nil
        start = key
    }
}
