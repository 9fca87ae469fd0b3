import Base
import Routing
import Wire

/// The ad spend in a CSV file. Rows of the same link and day are added up.
package struct SpendImport: Sendable {
    /// What the file does not say by itself.
    package struct Options: Sendable {
        /// The link of every row, instead of a column's.
        package var link: LinkID?
        /// For amounts without a currency, or with a symbol that several share.
        package var currency: Currency?
        package var dateOrder: WrittenDay.Order?
        package var decimalMark: WrittenAmount.Mark?
        /// Whether rows that name no link of the project are left out instead of refused.
        package var skipsUnknownLinks = false

        package init() {}
    }

    /// A row whose date and number may still depend on the other rows.
    private struct Row {
        let line: Int
        let link: LinkID
        let currency: Currency
        let day: Cell<WrittenDay>
        let amount: Cell<WrittenAmount>
    }
    private typealias Cell<Value> = (text: String, value: Value)

    /// The size limit of a file.
    package static let maxBytes = 8 << 20
    /// The limit of a file's rows.
    static let maxRows = 50_000
    private static let pieceBytes = 64 << 10
    /// What platforms write where they have no value.
    private static let blanks: Set<String> = ["", "-", "--", "–", "—"]
    private static let totalWords: Set<String> = [
        "total", "totals", "subtotal", "grand", "sum", "gesamt", "summe", "итого", "всего", "总计",
        "合计",
    ]

    /// In the order of the file.
    package private(set) var entries: [SpendEntry] = []
    /// The lines of totals, of rows without an amount, and of skipped unknown links.
    private(set) var skippedLines: [Int] = []
    private(set) var unknownLinks: Set<String> = []
    private let options: Options

    /// Reads a file for a project with these links. `lastDay` is the latest day that is accepted.
    package init(_ file: [UInt8], links: [Link], lastDay: Int64, _ options: Options)
        throws(Problem)
    {
        self.options = options
        let finder = LinkFinder(links)
        var reader = CSVReader { SpendColumns(header: $0) != nil }
        var rows: [Row] = []
        for start in stride(from: 0, through: file.count, by: Self.pieceBytes) {
            let records: [CSVReader.Record]
            do {
                let piece = file[start...].prefix(Self.pieceBytes)
                records = try reader.read(piece, isLast: piece.count < Self.pieceBytes)
            } catch {
                throw Problem(error, columns: "the columns day and amount (or date, spend, cost)")
            }
            guard let columns = try columns(of: reader.header) else { continue }
            for record in records {
                guard rows.count + skippedLines.count < Self.maxRows else {
                    throw Self.tooMany("\(Self.maxRows) rows")
                }
                let isFirst = rows.isEmpty && skippedLines.isEmpty
                if let row = try row(record, columns, finder, isFirst: isFirst) {
                    rows.append(row)
                } else {
                    skippedLines.append(record.line)
                }
            }
        }
        try addUp(rows, lastDay: lastDay)
    }

    private func columns(of header: CSVReader.Record?) throws(Problem) -> SpendColumns? {
        guard let header, let columns = SpendColumns(header: header.cells) else { return nil }
        if let name = columns.repeated {
            throw .invalidFile(
                "is in the header twice.", .unique, field: "header", line: header.line, value: name,
                hint: "Remove or rename one of the columns.")
        }
        guard columns.link != nil || options.link != nil else {
            throw .invalidFile(
                "The file has no column link or campaign.", .required, field: "link",
                hint: "Add one, or name the link of all rows in the parameter link.")
        }
        return columns
    }

    /// Nil for a row that is skipped.
    private mutating func row(
        _ record: CSVReader.Record, _ columns: SpendColumns, _ finder: LinkFinder, isFirst: Bool
    ) throws(Problem) -> Row? {
        let (dayText, amountText) = (record[columns.day], record[columns.amount])
        let day = WrittenDay(dayText, order: options.dateOrder)
        let name = finder.cell(id: record[columns.link], code: record[columns.code])
        let named = finder.links(named: name)
        // Meta puts the sum of all campaigns first, without a name.
        let isSummary = isFirst && columns.summary != nil && record[columns.summary].isEmpty
        let isTotal =
            (day == nil || named.isEmpty) && Self.isTotal(record, columns, hasLink: !named.isEmpty)
        guard !Self.isBlank(amount: amountText), !isSummary, !isTotal else { return nil }
        func problem(
            _ text: String, _ detail: String, _ rule: Problem.Rule, _ field: String, _ hint: String
        )
            -> Problem
        {
            guard text.unicodeScalars.contains("\u{fffd}") else {
                return .invalidFile(
                    detail, rule, field: field, line: record.line, value: text, hint: hint)
            }
            return .invalidFile(
                "is not UTF-8 or UTF-16 text.", .format, field: "encoding", line: record.line,
                value: text, hint: "Save the file as CSV UTF-8.")
        }
        guard let link = options.link ?? named.first else {
            guard options.skipsUnknownLinks, !name.unicodeScalars.contains("\u{fffd}") else {
                throw problem(
                    name, "is not the code, name or ID of a link of this project.", .reference,
                    "link", "Correct it, or leave such rows out with unknownLinks=skip.")
            }
            unknownLinks.insert(String(name.prefix(100)))
            return nil
        }
        guard options.link != nil || named.count == 1 else {
            throw problem(name, "matches several links.", .unique, "link", "Use the link's URL.")
        }
        guard let day else {
            throw problem(dayText, "is not a date.", .format, "day", "Write it like 2026-03-01.")
        }
        guard columns.end == nil || record[columns.end] == dayText else {
            throw problem(
                "\(dayText) - \(record[columns.end])", "covers several days.", .count, "day",
                "Export the report with a breakdown by day.")
        }
        guard let amount = WrittenAmount(amountText, mark: options.decimalMark),
            amount.unit.isEmpty || !Currency.all(writtenAs: amount.unit).isEmpty
        else {
            throw problem(
                amountText, "is not an amount.", .format, "amount",
                "Write a number without a sign, like 1234.50.")
        }
        let units = [record[columns.currency], columns.amountUnit, amount.unit].filter {
            !$0.isEmpty
        }
        guard let currency = currency(of: units) else {
            let isUnclear = units.isEmpty || Self.currencies(units).count > 1
            throw isUnclear
                ? problem(
                    amountText, "does not name its currency.", .required, "currency",
                    "Add a column currency, or give the parameter currency.")
                : problem(
                    units.joined(separator: ", "), "is not one known currency.", .choice,
                    "currency", "Use one code such as USD, XTR or USDT.")
        }
        return Row(
            line: record.line, link: link, currency: currency, day: (dayText, day),
            amount: (amountText, amount))
    }

    /// The currencies that agree with all of a row's codes and symbols.
    private static func currencies(_ units: [String]) -> Set<Currency> {
        let each = units.map(Currency.all)
        return each.dropFirst().reduce(each.first ?? []) { $0.intersection($1) }
    }

    private func currency(of units: [String]) -> Currency? {
        let possible = Self.currencies(units)
        if possible.count == 1 { return possible.first }
        return options.currency.flatMap { units.isEmpty || possible.contains($0) ? $0 : nil }
    }

    /// Accounting formats show zero as a dash with the currency, as in `$ -`.
    private static func isBlank(amount: String) -> Bool {
        if blanks.contains(amount) { return true }
        let unit = amount.filter { !blanks.contains(String($0)) }
        return unit != amount && !Currency.all(writtenAs: unit.filter { !$0.isWhitespace }).isEmpty
    }

    /// In a row with a campaign and a date or link, only a label such as `Total` or
    /// `Total: Account` marks a total, because a campaign or ad may be named "Total Fitness". The
    /// bare word may also be a kind of budget.
    private static func isTotal(_ record: CSVReader.Record, _ columns: SpendColumns, hasLink: Bool)
        -> Bool
    {
        func mentionsTotal(_ cell: String) -> Bool {
            let words = cell.lowercased().split { !$0.isLetter }
            return [words.first, words.last].contains { totalWords.contains(String($0 ?? "")) }
        }
        let (day, name) = (record[columns.day], record[columns.link])
        if mentionsTotal(day) { return true }
        let lacksName = columns.link != nil && blanks.contains(name)
        if lacksName || (!hasLink && !day.contains(where: \.isNumber)) {
            return record.cells.contains(where: mentionsTotal)
        }
        return record.cells.contains { cell in
            let word = cell.prefix(while: \.isLetter)
            guard totalWords.contains(word.lowercased()) else { return false }
            return cell.dropFirst(word.count).unpadded.first.map { ":：".contains($0) }
                ?? [name, record[0]].contains(cell)
        }
    }

    private mutating func addUp(_ rows: [Row], lastDay: Int64) throws(Problem) {
        let allOrders = Set(WrittenDay.Order.allCases)
        let orders = rows.reduce(allOrders) { $0.intersection($1.day.value.orders) }
        let marks = rows.reduce(Set(WrittenAmount.Mark.allCases)) {
            $0.intersection($1.amount.value.marks)
        }
        var places: [SpendEntry: Int] = [:]
        for row in rows {
            let day = try Self.day(of: row, orders.isEmpty ? allOrders : orders, lastDay: lastDay)
            let key = SpendEntry(link: row.link, day: day, amount: nil)
            let place = places[key] ?? entries.count
            if place == entries.count {
                guard place < AdSpend.maxChanges else {
                    throw Self.tooMany("\(AdSpend.maxChanges) pairs of a link and a day")
                }
                places[key] = place
                entries.append(key)
            }
            let sum = try Self.add(row, marks, to: entries[place].amount)
            entries[place] = SpendEntry(link: row.link, day: day, amount: sum)
        }
    }

    private static func day(of row: Row, _ orders: Set<WrittenDay.Order>, lastDay: Int64)
        throws(Problem) -> Int64
    {
        guard let day = row.day.value.day(inColumnOf: orders) else {
            throw .invalidFile(
                "is ambiguous: the day or the month may come first.", .required, field: "dateOrder",
                line: row.line, value: row.day.text, hint: "Give dateOrder=dmy or dateOrder=mdy.")
        }
        guard day >= AdSpend.days.lowerBound, day <= lastDay else {
            throw .invalidFile(
                "is before 2000 or more than a year ahead.", .range, field: "day", line: row.line,
                value: row.day.text, hint: "Correct the date.")
        }
        return day
    }

    private static func add(_ row: Row, _ marks: Set<WrittenAmount.Mark>, to earlier: Money?)
        throws(Problem) -> Money?
    {
        func problem(_ detail: String, _ rule: Problem.Rule, _ field: String, _ hint: String)
            -> Problem
        {
            .invalidFile(
                detail, rule, field: field, line: row.line, value: row.amount.text, hint: hint)
        }
        // Amounts in dinars have three places, so that "1.500" is their usual form.
        let isDinars =
            row.currency.exponent == 3 && marks.count > 1 && row.amount.text.contains(".")
        guard let decimal = row.amount.value.decimal(inColumnOf: isDinars ? [.point] : marks) else {
            throw problem(
                "is ambiguous: its separator may mark decimals or thousands.", .required,
                "decimalMark", "Give decimalMark=point or decimalMark=comma.")
        }
        let tooLarge = { problem("is too large.", .range, "amount", "Correct the amount.") }
        let amount: Money
        do {
            amount = try Money(decimal: Text(decimal), row.currency)
        } catch {
            guard error == .precision else { throw tooLarge() }
            throw problem(
                "has more decimal places than \(row.currency.code), which has "
                    + "\(row.currency.exponent).",
                .range, "amount", "Round the amount.")
        }
        guard let earlier, amount.units > 0 else { return earlier ?? amount }
        guard earlier.currency == amount.currency else {
            throw problem(
                "is in another currency than an earlier row of the same link and day.", .conflict,
                "currency", "Use one currency for each link and day.")
        }
        guard let sum = Money(units: earlier.units + amount.units, amount.currency) else {
            throw tooLarge()
        }
        return sum
    }

    private static func tooMany(_ limit: String) -> Problem {
        .invalidFile(
            "The file has more than \(limit).", .limit, field: "file", hint: "Split it by date.")
    }
}
