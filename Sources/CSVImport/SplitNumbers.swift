import Base
import Wire

/// Finds numbers such as an unquoted `12,50`, whose second half has moved into the next column of
/// a comma-separated file.
struct SplitNumbers: Sendable {
    /// Parts of the names of columns that have whole numbers of their own.
    private static let countNames = [
        "click", "impr", "view", "reach", "result", "conv", "lead", "order", "klick", "clic",
        "клик", "показ", "点击", "展示",
    ]

    private let column: Int
    private let width: Int
    private var first: (line: Int, text: String)?
    private var count = 0
    private var rows = 0
    /// Whether the next column is known to have numbers of its own.
    private var hasOwnNumbers: Bool
    /// Whether every row is as wide as the header, and has a number in the next column.
    private var isRegular = true

    /// Nil if the file has another separator.
    init?(_ column: Int, of table: ImportTable) {
        guard table.isCommaSeparated else { return nil }
        (self.column, width) = (column, table.header.cells.count)
        let next = CSVReader.key(ofColumn: table.header[column + 1])
        hasOwnNumbers = Self.countNames.contains { next.contains($0) }
    }

    /// `places` is the most decimal places that the number can have.
    mutating func note(_ record: CSVReader.Record, places: Int) {
        let (whole, rest) = (record[column].utf8, record[column + 1].utf8)
        guard !whole.isEmpty else { return }
        rows += 1
        let digits = rest.prefix(while: \.isDigit).count
        let isPadded = digits > 1 && rest.first == UInt8(ascii: "0")
        if record.cells.count != width || digits == 0 || isPadded { isRegular = false }
        guard digits > 0 else { return }
        let isMark = { (byte: UInt8) in ".,".utf8.contains(byte) }
        let lastGroup = whole.reversed().prefix(while: \.isDigit).count
        let isWhole = lastGroup > 0 && (lastGroup == 3 || !whole.contains(where: isMark))
        let tail = rest.dropFirst(digits)
        let isFraction = digits <= places && !tail.contains(where: \.isDigit)
        let isThousands = digits == 3 && lastGroup <= 3
        guard isWhole, isFraction || isThousands else {
            hasOwnNumbers = true
            return
        }
        first = first ?? (record.line, "\(record[column]),\(record[column + 1])")
        count += 1
    }

    func warn(in table: ImportTable, _ warnings: inout ImportWarnings) {
        guard let first, !(isRegular && hasOwnNumbers && rows > 1) else { return }
        warnings.add(
            .splitNumber, column: table.name(of: column), line: first.line, value: first.text,
            count: count)
    }
}
