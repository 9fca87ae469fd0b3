import CSQLite

/// The checksum of each row that a statement replaced or deleted, reported by an SQL function while
/// the row is at hand: looking it up before each write would cost a search more.
///
/// Unchecked: confined together with its connection.
final class ReplacedRow: @unchecked Sendable {
    /// The rows since the owner last emptied this list.
    var rows: [(major: Int64, minor: Int64, crc: Int64)] = []

    /// Makes `replaced(major, minor, crc, result)`, which notes a row and returns `result`.
    init(in database: Database) throws(StorageError) {
        // Unretained: only statements of the connection call these, and their owner keeps this
        // object beside the connection.
        let context = Unmanaged.passUnretained(self).toOpaque()
        let replaced = sqlite3_create_function_v2(
            database.handle, "replaced", 4, SQLITE_UTF8, context,
            { context, _, values in
                ReplacedRow.tell(context, values)
                sqlite3_result_value(context, values?[3])
            }, nil, nil, nil)
        try database.check(replaced, "registering an SQL function")
    }

    private static func tell(
        _ context: OpaquePointer?, _ values: UnsafeMutablePointer<OpaquePointer?>?
    ) {
        guard let object = sqlite3_user_data(context) else { return }
        Unmanaged<ReplacedRow>.fromOpaque(object).takeUnretainedValue().rows.append(
            (
                sqlite3_value_int64(values?[0]), sqlite3_value_int64(values?[1]),
                sqlite3_value_int64(values?[2])
            ))
    }
}
