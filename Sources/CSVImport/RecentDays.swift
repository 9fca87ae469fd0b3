/// Reads a column of dates that are expected near today. That settles whether `26/12/14` begins
/// with the day or the year.
struct RecentDays: Sendable {
    private typealias Readings = (usual: WrittenDay?, yearFirst: Int64?)

    private static let maxCached = 50_000
    private static let backfillDays: Int64 = 3 * 365

    private let given: WrittenDay.Order?
    private let today: Int64
    private var orders = Set(WrittenDay.Order.allCases)
    private var cache: [Substring: Readings] = [:]
    private var mayBeYearFirst: Bool
    /// The first cell whose readings differ, their number, and how far each gets from today.
    private var example: (line: Int, cell: String)?
    private var differing = 0
    private var hasDots = false
    private var distance: (usual: Int64, yearFirst: Int64) = (0, 0)
    private var isFuture = (usual: false, yearFirst: false)

    init(order: WrittenDay.Order?, today: Int64) {
        (given, self.today, mayBeYearFirst) = (order, today, order == nil)
    }

    /// Whether a cell is a date in any order.
    mutating func isDate(_ cell: String) -> Bool { readings(cell).usual != nil }

    /// Whether a cell is a date that cannot mean the same day as `day`, however each is written.
    mutating func isDate(_ cell: String, otherThan day: String) -> Bool {
        // A count or an ID of eight digits is no date, unless the file writes its days so.
        guard !cell.isEmpty, cell != day, Double(cell) == nil || Int(day) != nil,
            let other = readings(cell).usual, let own = readings(day).usual
        else { return false }
        return !own.orders.contains { own.day(inColumnOf: [$0]) == other.day(inColumnOf: [$0]) }
    }

    /// Takes note of a cell. Every cell must be noted before the first is read.
    mutating func note(_ cell: String, line: Int) {
        let (written, yearFirst) = readings(cell)
        guard let written else { return }
        orders.formIntersection(written.orders)
        guard let yearFirst, yearFirst <= today + SpendImport.daysAhead else {
            // A year of four digits says nothing about the other cells, even if it is far ahead.
            if yearFirst == nil || yearFirst != written.earliest { mayBeYearFirst = false }
            return
        }
        guard let usual = written.earliest, usual != yearFirst else { return }
        example = example ?? (line, cell)
        differing += 1
        hasDots = cell.contains(".")
        distance.usual = max(distance.usual, abs(usual - today))
        distance.yearFirst = max(distance.yearFirst, abs(yearFirst - today))
        if usual > today + 1 { isFuture.usual = true }
        if yearFirst > today + 1 { isFuture.yearFirst = true }
    }

    /// Days since 1970; nil if the cell is no date, or if the day or the month may come first.
    mutating func day(_ cell: String) -> Int64? {
        let (usual, yearFirst) = readings(cell)
        if isYearFirst { return yearFirst }
        return usual?.day(inColumnOf: orders.isEmpty ? Set(WrittenDay.Order.allCases) : orders)
    }

    func warn(about column: String, _ warnings: inout ImportWarnings) {
        guard mayBeYearFirst, let example else { return }
        warnings.add(
            .assumedDateOrder, column: column, line: example.line, value: example.cell,
            count: differing)
    }

    /// A day of the past year is more likely than a nearer one in the future.
    private var isYearFirst: Bool {
        let isUsualRecent = !isFuture.usual && distance.usual <= SpendImport.daysAhead
        // Few countries write the year first with dots.
        let isBackfill = hasDots && !isFuture.usual && distance.usual <= Self.backfillDays
        return mayBeYearFirst && !isBackfill && distance.yearFirst < distance.usual
            && !(isFuture.yearFirst && isUsualRecent)
    }

    private mutating func readings(_ cell: String) -> Readings {
        let key = cell.prefix { $0 != ":" }
        if let known = cache[key] { return known }
        let yearFirst = given == nil ? WrittenDay(cell, order: .ymd)?.earliest : nil
        let found = (WrittenDay(cell, order: given), yearFirst)
        if cache.count < Self.maxCached { cache[key] = found }
        return found
    }
}
