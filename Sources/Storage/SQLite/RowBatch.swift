/// Inserts many rows with one statement, which costs SQLite about 60 % of a statement for each.
/// Queries see a row only after `flush`, which must also precede the commit.
///
/// Unchecked: confined together with its connection.
final class RowBatch: @unchecked Sendable {
    private static let groupRows = 32

    private let single, group: Statement
    private let numberColumns, byteColumns: Int
    private let areTexts: Bool
    private var rows = 0
    private var numbers: [Int64] = []
    private var bytes: [UInt8] = []
    private var ranges: [Range<Int>] = []

    /// `insert` is the SQL before VALUES. Each row has numbers, followed by either texts or blobs.
    init(
        _ database: Database, _ insert: String, numbers: Int, texts: Int = 0, blobs: Int = 0
    ) throws(StorageError) {
        precondition(texts == 0 || blobs == 0)
        (numberColumns, byteColumns, areTexts) = (numbers, texts + blobs, texts > 0)
        let row = "(?\(String(repeating: ", ?", count: numbers + texts + blobs - 1)))"
        single = try database.prepare("\(insert) VALUES\(row)")
        let all = repeatElement(row, count: Self.groupRows).joined(separator: ", ")
        group = try database.prepare("\(insert) VALUES\(all)", named: insert)
    }

    /// Whether an unwritten row has a number in a column, counted from 0.
    func contains(_ number: Int64, inColumn column: Int) -> Bool {
        (0..<rows).contains { numbers[$0 * numberColumns + column] == number }
    }

    /// Sets the next text or blob of the row that `add` completes.
    func put(_ value: [UInt8]) {
        ranges.append(bytes.count..<bytes.count + value.count)
        if !value.isEmpty { value.withUnsafeBufferPointer { bytes.append(contentsOf: $0) } }
    }

    /// Completes a row with its numbers.
    func add(_ row: Int64...) throws(StorageError) {
        rows += 1
        precondition(row.count == numberColumns && ranges.count == rows * byteColumns)
        row.withUnsafeBufferPointer { numbers.append(contentsOf: $0) }
        if rows == Self.groupRows { try flush() }
    }

    /// Writes the remaining rows.
    func flush() throws(StorageError) {
        guard rows > 0 else { return }
        defer { discard() }
        if rows == Self.groupRows { return try write(0..<rows, with: group) }
        for row in 0..<rows { try write(row..<row + 1, with: single) }
    }

    /// Drops the unwritten rows, after a rollback.
    func discard() {
        rows = 0
        numbers.removeAll(keepingCapacity: true)
        bytes.removeAll(keepingCapacity: true)
        ranges.removeAll(keepingCapacity: true)
    }

    private func write(_ rows: Range<Int>, with statement: Statement) throws(StorageError) {
        var parts: [(parameter: Int32, bytes: Range<Int>)] = []
        parts.reserveCapacity(rows.count * byteColumns)
        var parameter: Int32 = 1
        for row in rows {
            for place in row * numberColumns..<(row + 1) * numberColumns {
                statement.bind(parameter, numbers[place])
                parameter += 1
            }
            for place in row * byteColumns..<(row + 1) * byteColumns {
                parts.append((parameter, ranges[place]))
                parameter += 1
            }
        }
        try statement.run(parts, of: bytes, areTexts: areTexts)
    }
}
