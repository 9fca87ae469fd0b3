import Base
import Wire

/// Reads the times at which customers were last active.
struct ActivityColumn: Sendable {
    static let dayMilliseconds: Int64 = 86_400_000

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
        return time >= length && time / length <= today ? time : nil
    }

    /// A time as a number, or an ISO time, which is in UTC unless it has an offset.
    static func exact(_ cell: String) -> Int64? {
        DatedText.time(ofNumber: cell) ?? RFC3339.milliseconds(cell)
            ?? RFC3339.milliseconds(cell + "Z") ?? time(withShortOffset: cell)
    }

    /// PostgreSQL writes an offset as `+03`, and `strftime` as `+0300`, often after a space.
    private static func time(withShortOffset cell: String) -> Int64? {
        guard let sign = cell.lastIndex(where: { $0 == "+" || $0 == "-" }) else { return nil }
        let (local, offset) = (String(cell[..<sign]).unpadded, cell[sign...])
        let minutes = offset.count == 3 ? "00" : String(offset.dropFirst(3))
        return RFC3339.milliseconds("\(local)\(offset.prefix(3)):\(minutes)")
    }
}
