import Base
import Wire

/// Reads the times at which customers were last active.
struct ActivityColumn: Sendable {
    private static let dayMilliseconds: Int64 = 86_400_000

    let column: Int
    private(set) var days: RecentDays
    private let today: Int64

    init(_ column: Int, _ options: CustomerFile.Options) {
        (self.column, today) = (column, options.today)
        days = RecentDays(order: options.dateOrder, today: options.today)
    }

    /// Takes note of a row. Every row must be noted before the first is read.
    mutating func note(_ record: CSVReader.Record) {
        if Self.exact(record[column]) == nil { days.note(record[column], line: record.line) }
    }

    /// Milliseconds since 1970; nil unless the cell is a time in the past. A date means noon in
    /// UTC, which is on that date in most time zones.
    mutating func time(_ cell: String) -> Int64? {
        let length = Self.dayMilliseconds
        guard let time = Self.exact(cell) ?? days.day(cell).map({ $0 * length + length / 2 })
        else { return nil }
        return time >= length && time / length <= today + 1 ? time : nil
    }

    /// An ISO time, which is in UTC unless it has an offset, or Unix seconds or milliseconds.
    private static func exact(_ cell: String) -> Int64? {
        // pandas adds ".0" to the whole numbers of a column with gaps.
        let digits = cell.hasSuffix(".0") ? cell.dropLast(2) : cell[...]
        if let number = Int64(digits) {
            return digits.utf8.count == 10 ? number * 1000 : digits.utf8.count == 13 ? number : nil
        }
        return RFC3339.milliseconds(cell) ?? RFC3339.milliseconds(cell + "Z")
    }
}
