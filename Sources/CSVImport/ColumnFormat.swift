import Base
import Routing
import Wire

/// Reads the dates or numbers of one column. The unambiguous cells decide how the others are read.
struct ColumnFormat: Sendable {
    /// Dates repeat, and reading one takes longer than all the rest of a row.
    private static let maxCachedDays = 50_000
    /// No date or number is longer.
    private static let maxBytes = 100

    private let options: CustomerFile.Options
    private let isExport: Bool
    private var orders = Set(WrittenDay.Order.allCases)
    private var marks = Set(WrittenAmount.Mark.allCases)
    private var days: [String: WrittenDay] = [:]

    init(_ options: CustomerFile.Options, isExport: Bool) {
        (self.options, self.isExport) = (options, isExport)
    }

    /// Takes note of a cell. Every cell must be noted before the first is read.
    mutating func note(_ cell: String, of field: CustomerField) {
        guard !cell.isEmpty else { return }
        if field.kind == .date, field.value(of: Text(cell)) == nil, let day = try? day(cell) {
            orders.formIntersection(day.orders)
        } else if field.kind == .number, let plain = Self.marks(ofPlainNumber: cell) {
            if !marks.isSubset(of: plain) { marks.formIntersection(plain) }
        } else if field.kind == .number, let amount = amount(cell) {
            marks.formIntersection(amount.value.marks)
        }
    }

    /// A date as `YYYY-MM-DD`.
    mutating func date(_ cell: String) throws(RowFault) -> Text {
        let possible = orders.isEmpty ? Set(WrittenDay.Order.allCases) : orders
        guard let days = try day(cell).day(inColumnOf: possible) else { throw .ambiguousDate }
        return Text(SpendEntry.text(ofDay: days))
    }

    /// A number with an optional sign and point.
    func number(_ cell: String) throws(RowFault) -> Text {
        if let plain = Self.marks(ofPlainNumber: cell),
            options.decimalMark.map(plain.contains) ?? true
        {
            return Text(cell.utf8.map { $0 == UInt8(ascii: ",") ? UInt8(ascii: ".") : $0 })
        }
        guard let (sign, amount) = amount(cell) else { throw .invalidNumber }
        // The export writes 1.234 with a decimal point, and never a comma.
        let isStoredForm = isExport && marks.count > 1 && !cell.contains(",")
        guard let digits = amount.decimal(inColumnOf: isStoredForm ? [.point] : marks) else {
            throw .ambiguousNumber
        }
        return Text(sign + digits)
    }

    private mutating func day(_ cell: String) throws(RowFault) -> WrittenDay {
        if let known = days[cell] { return known }
        guard cell.utf8.count <= Self.maxBytes, let day = WrittenDay(cell, order: options.dateOrder)
        else { throw .invalidDate }
        // A customer's date is often a birthday, so 85 need not mean 2085.
        guard cell.split(whereSeparator: { !$0.isNumber }).contains(where: { $0.count >= 4 }) else {
            throw .shortYear
        }
        if days.count < Self.maxCachedDays { days[cell] = day }
        return day
    }

    /// A currency is dropped. Any other unit, such as the k in `5k`, makes the cell no number.
    private func amount(_ cell: String) -> (sign: String, value: WrittenAmount)? {
        let isNegative = cell.first == "-" || cell.first == "−"
        let rest = cell.dropFirst(isNegative || cell.first == "+" ? 1 : 0)
        guard cell.utf8.count <= Self.maxBytes,
            let amount = WrittenAmount(String(rest), mark: options.decimalMark),
            amount.unit.isEmpty || !Currency.all(writtenAs: amount.unit).isEmpty
        else { return nil }
        return (isNegative ? "-" : "", amount)
    }

    /// A shortcut for the usual numbers: digits, and at most one mark that cannot group thousands.
    private static func marks(ofPlainNumber cell: String) -> [WrittenAmount.Mark]? {
        let digits = cell.utf8.dropFirst(cell.utf8.first == UInt8(ascii: "-") ? 1 : 0)
        guard digits.first?.isDigit == true, digits.count <= ProfileLimits.digits else {
            return nil
        }
        let rest = digits.drop(while: \.isDigit)
        guard let mark = rest.first else { return WrittenAmount.Mark.allCases }
        let fraction = rest.dropFirst()
        guard ".,".utf8.contains(mark), !fraction.isEmpty, fraction.count != 3,
            fraction.allSatisfy(\.isDigit)
        else { return nil }
        return mark == UInt8(ascii: ".") ? [.point] : [.comma]
    }
}
