import APIModels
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
        /// Whether amounts with too many decimal places are rounded instead of refused.
        package var roundsAmounts = false
        /// Targets such as `amount`, by header or by a column number such as `#3`.
        package var mapping: [String: String] = [:]
        /// By a campaign's name, or by its first line such as `#12`. Nil gives it no link.
        package var campaigns: [String: LinkID?] = [:]
        /// The project's campaigns.
        package var remembered: [CampaignLink] = []
        /// The project's spend before the import.
        package var stored = AdSpend()
        /// The user's decisions.
        package var possibleTotals = PossibleTotals()

        package init() {}
    }

    /// A row whose date and number may still depend on the other rows.
    private struct Row {
        let line: Int
        let link: LinkID
        let currency: Currency
        let day: String
        let amount: (text: String, value: WrittenAmount)
    }

    /// How far ahead a day may be. A later one is a typing error or a misread date.
    package static let daysAhead: Int64 = 366
    /// An earlier day causes a warning.
    private static let usualDaysBack: Int64 = 366
    /// The size limit of a file.
    package static let maxBytes = 8 << 20
    /// The limit of a file's rows.
    static let maxRows = 50_000
    /// What platforms write where they have no value.
    static let blanks: Set<String> = ["", "-", "--", "–", "—"]

    /// In the order of the file.
    package private(set) var entries: [SpendEntry] = []
    /// The lines of totals, of rows without an amount, and of skipped unknown links.
    private(set) var skippedLines: [Int] = []
    private(set) var unknownLinks: Set<String> = []
    private(set) var shownColumns: [API.ImportColumn] = []
    private(set) var warnings = ImportWarnings()
    private(set) var campaigns: CampaignFinder
    package private(set) var possibleTotals: PossibleTotals
    private var days: RecentDays
    private let table: ImportTable
    private let today: Int64
    private let options: Options

    /// What the project should remember when the file is imported.
    package var newCampaigns: [CampaignLink] { campaigns.changes }

    /// The latest day that is accepted.
    package static func lastDay(today: Int64) -> Int64 {
        min(today + daysAhead, AdSpend.days.upperBound - 1)
    }

    /// Reads a file for a project with these links. A problem has the columns and campaigns that
    /// were found, so that a person can correct them.
    package init(_ file: [UInt8], links: [Link], today: Int64, _ options: Options) throws(Problem) {
        (self.options, self.today, possibleTotals) = (options, today, options.possibleTotals)
        campaigns = CampaignFinder(links, options)
        days = RecentDays(order: options.dateOrder, today: today)
        table = try SpendColumns.table(in: file)
        let columns = try SpendColumns.of(table, mapping: options.mapping, &warnings)
        shownColumns = table.columns { columns.target(of: $0).rawValue }
        do throws(Problem) {
            try check(columns)
            try addUp(readRows(columns), columns)
        } catch {
            var problem = error
            (problem.columns, problem.campaigns) = (shownColumns, campaigns.listed)
            throw problem
        }
    }

    private mutating func readRows(_ columns: SpendColumns) throws(Problem) -> [Row] {
        var (rest, rows, hashes) = (table, [Row](), Set<Int>())
        var split = columns.amount.flatMap {
            columns.target(of: $0 + 1) == .ignore ? SplitNumbers($0, of: table) : nil
        }
        var shapes = columns.amount.map { RowShapes(amount: $0) }
        let otherDates = columns.otherDates(in: table)
        let sums = SumRows.lines(in: table, columns, options, &days)
        while let record = try rest.next() {
            if let column = table.columnWithRows(in: record) {
                warn(.mergedRows, column, record.line, record[column])
            }
            guard rows.count + skippedLines.count < Self.maxRows else {
                throw Self.tooMany("\(Self.maxRows) rows")
            }
            let (isFirst, isSum) = (
                rows.isEmpty && skippedLines.isEmpty, sums.contains(record.line)
            )
            guard let row = try row(record, columns, isFirst: isFirst, isSum: isSum) else {
                skippedLines.append(record.line)
                continue
            }
            rows.append(row)
            days.note(row.day, line: row.line)
            split?.note(record, places: Int(row.currency.exponent))
            shapes?.note(record)
            if !hashes.insert(record.cells.hashValue).inserted,
                row.amount.text.contains(where: { $0.isNumber && $0 != "0" })
            {
                warn(.repeatedRow, columns.amount, row.line, row.amount.text)
            }
            for end in otherDates where days.isDate(record[end], otherThan: row.day) {
                warn(.severalDays, end, row.line, record[end])
            }
        }
        split?.warn(in: table, &warnings)
        shapes?.warn(in: table, &warnings)
        if let day = columns.day { days.warn(about: table.name(of: day), &warnings) }
        return rows
    }

    private mutating func warn(_ doubt: Doubt, _ column: Int?, _ line: Int, _ value: String) {
        warnings.add(doubt, column: column.map(table.name) ?? "", line: line, value: value)
    }

    private func check(_ columns: SpendColumns) throws(Problem) {
        let header = table.header
        guard columns.day != nil, columns.amount != nil else {
            if let name = header.cells.first(where: { $0.unicodeScalars.contains("\u{fffd}") }) {
                throw Self.notUnicode(name, line: header.line)
            }
            throw .invalidFile(
                "The file has no known column for the \(columns.day == nil ? "day" : "amount").",
                .required, field: "header",
                hint: "Name the columns day and amount, or give the parameter mapping.")
        }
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
    }

    /// Nil for a row that is skipped.
    private mutating func row(
        _ record: CSVReader.Record, _ columns: SpendColumns, isFirst: Bool, isSum: Bool
    ) throws(Problem) -> Row? {
        let (dayText, amountText) = (record[columns.day], record[columns.amount])
        let isDate = days.isDate(dayText)
        let name = campaigns.finder.cell(id: record[columns.link], code: record[columns.code])
        let named = campaigns.links(named: name, line: record.line)
        // Meta puts the sum of all campaigns first, without a name.
        let isSummary = isFirst && columns.summary != nil && record[columns.summary].isEmpty
        let mentionsTotal =
            (!isDate || named.isEmpty)
            && TotalLabels.isTotal(record, columns, hasLink: !named.isEmpty)
        let lacksName = columns.link != nil && Self.blanks.contains(name)
        // With one link for all rows, a row needs no campaign, and its ad can be "Total Fitness".
        let mayBeSpend = mentionsTotal && isDate && lacksName && options.link != nil
        let isPlain = mayBeSpend && record.cells.contains(where: TotalLabels.isPlainLabel)
        let isLabelled = mayBeSpend ? isPlain || isSum : mentionsTotal
        // With a day and a name such as "Total: Fitness", it can also be a campaign's row.
        let isTotal =
            isSummary || (mayBeSpend ? isPlain && isSum : isLabelled && (!isDate || lacksName))
        let isChosen = possibleTotals.byLine[record.line] != nil
        guard !Self.isBlank(amount: amountText) else { return nil }
        if isTotal, !isChosen {
            // An audience such as "Total Fitness fans" may be spend whose campaign is missing.
            if isDate, !isSummary, !record.cells.contains(where: TotalLabels.beginsWithPlainLabel) {
                warn(.unknownLink, columns.link, record.line, name)
            }
            return nil
        }
        let isDoubtful = isSum || mentionsTotal || isChosen
        let decision = isDoubtful ? possibleTotals.add(record, columns) : .count
        // A campaign's first line names it in a request, so it must not depend on a decision.
        if options.link == nil, decision == .count || (isDate && !isLabelled),
            let doubt = campaigns.note(name, line: record.line)
        {
            warn(doubt, columns.link, record.line, name)
        }
        guard decision == .count else { return nil }
        func problem(
            _ text: String, _ detail: String, _ rule: Problem.Rule, _ field: String, _ hint: String
        )
            -> Problem
        {
            guard text.unicodeScalars.contains("\u{fffd}") else {
                return .invalidFile(
                    detail, rule, field: field, line: record.line, value: text, hint: hint)
            }
            return Self.notUnicode(text, line: record.line)
        }
        guard let link = options.link ?? named.first else {
            guard options.skipsUnknownLinks, !name.unicodeScalars.contains("\u{fffd}") else {
                throw problem(
                    name, "is not the code, name or ID of a link of this project.", .reference,
                    "link",
                    "Map it with campaignLinks, or leave such rows out with unknownLinks=skip.")
            }
            warn(.unknownLink, columns.link, record.line, name)
            unknownLinks.insert(String(name.prefix(100)))
            return nil
        }
        guard options.link != nil || named.count == 1 else {
            throw problem(name, "matches several links.", .unique, "link", "Use the link's URL.")
        }
        guard isDate else {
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
            line: record.line, link: link, currency: currency, day: dayText,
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

    private mutating func addUp(_ rows: [Row], _ columns: SpendColumns) throws(Problem) {
        let marks = rows.reduce(Set(WrittenAmount.Mark.allCases)) {
            $0.intersection($1.amount.value.marks)
        }
        var places: [SpendEntry: Int] = [:]
        var firstRows: [Row] = []
        for row in rows {
            let day = try day(of: row)
            // It is already tomorrow in some time zones.
            if day < today - Self.usualDaysBack || day > today + 1 {
                warn(.distantDay, columns.day, row.line, row.day)
            }
            let key = SpendEntry(link: row.link, day: day, amount: nil)
            let place = places[key] ?? entries.count
            if place == entries.count {
                guard place < AdSpend.maxChanges else {
                    throw Self.tooMany("\(AdSpend.maxChanges) pairs of a link and a day")
                }
                places[key] = place
                entries.append(key)
                firstRows.append(row)
            }
            let sum = try add(row, marks, columns, to: entries[place].amount)
            entries[place] = SpendEntry(link: row.link, day: day, amount: sum)
        }
        // The stored amount may be that of another campaign or platform with the same link.
        for (entry, row) in zip(entries, firstRows) {
            if let old = options.stored.amount(of: entry.link, on: entry.day), old != entry.amount {
                warn(.replacedAmount, columns.day, row.line, row.day)
            }
        }
    }

    private mutating func day(of row: Row) throws(Problem) -> Int64 {
        guard let day = days.day(row.day) else {
            throw .invalidFile(
                "is ambiguous: the day or the month may come first.", .required, field: "dateOrder",
                line: row.line, value: row.day, hint: "Give dateOrder=dmy or dateOrder=mdy.")
        }
        guard day >= AdSpend.days.lowerBound, day <= Self.lastDay(today: today) else {
            throw .invalidFile(
                "is before 2000 or more than a year ahead.", .range, field: "day", line: row.line,
                value: row.day, hint: "Correct the date.")
        }
        return day
    }

    private mutating func add(
        _ row: Row, _ marks: Set<WrittenAmount.Mark>, _ columns: SpendColumns, to earlier: Money?
    )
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
        if row.amount.value.decimal(inColumnOf: marks) == nil {
            warn(.assumedDecimalMark, columns.amount, row.line, row.amount.text)
        }
        let tooLarge = { problem("is too large.", .range, "amount", "Correct the amount.") }
        var amount: Money
        do {
            amount = try Money(decimal: Text(decimal), row.currency)
        } catch {
            guard error == .precision else { throw tooLarge() }
            guard options.roundsAmounts else {
                throw problem(
                    "has more decimal places than \(row.currency.code), which has "
                        + "\(row.currency.exponent).",
                    .range, "amount", "Round the amount, or give roundAmounts=1.")
            }
            guard let rounded = Self.rounded(decimal, row.currency) else { throw tooLarge() }
            warn(.roundedAmount, columns.amount, row.line, row.amount.text)
            amount = rounded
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

    /// Rounds half up, as a spreadsheet does. Nil if the amount is too large.
    private static func rounded(_ decimal: String, _ currency: Currency) -> Money? {
        let length = decimal.prefix { $0 != "." }.count + Int(currency.exponent)
        let digits = decimal.filter { $0 != "." }
        guard let units = Int64(digits.prefix(length)), units < .max else { return nil }
        let next = digits.dropFirst(length).first ?? "0"
        return Money(units: next < "5" ? units : units + 1, currency)
    }

    private static func notUnicode(_ text: String, line: Int) -> Problem {
        .invalidFile(
            "is not UTF-8 or UTF-16 text.", .format, field: "encoding", line: line, value: text,
            hint: "Save the file as CSV UTF-8.")
    }

    private static func tooMany(_ limit: String) -> Problem {
        .invalidFile(
            "The file has more than \(limit).", .limit, field: "file", hint: "Split it by date.")
    }
}
