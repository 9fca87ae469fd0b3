import Wire

/// Runs statements, preparing each on first use.
///
/// Unchecked: confined together with its connection.
final class StatementCache: @unchecked Sendable {
    let database: Database
    /// By the length of the SQL, because hashing it costs more than running most statements.
    private var statements: [Int: [(sql: String, statement: Statement)]] = [:]

    init(_ database: Database) { self.database = database }

    /// Binds `numbers` and then `texts`, and visits each row of the result.
    func run(
        _ sql: String, _ numbers: [Int64], _ texts: [Text] = [],
        _ visit: (Statement) -> Void = { _ in }
    ) throws(StorageError) {
        let statement = try prepared(sql)
        defer { statement.reset() }
        statement.bind(numbers)
        for (place, text) in texts.enumerated() {
            statement.bind(Int32(numbers.count + place + 1), text)
        }
        while try statement.step() { visit(statement) }
    }

    /// Decodes the result of a query that has at most one row.
    func one<Value>(
        _ sql: String, _ numbers: [Int64], _ decode: (Statement) -> Value
    ) throws(StorageError) -> Value? {
        var value: Value?
        try run(sql, numbers) { value = decode($0) }
        return value
    }

    /// The statement for some SQL. The caller resets it.
    func prepared(_ sql: String) throws(StorageError) -> Statement {
        let length = sql.utf8.count
        for known in statements[length] ?? [] where known.sql == sql { return known.statement }
        let statement = try database.prepare(sql)
        statements[length, default: []].append((sql, statement))
        return statement
    }
}
