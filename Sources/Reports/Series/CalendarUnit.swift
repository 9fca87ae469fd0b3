import Wire

/// A run of whole days in the calendar. Days are counted from 1970-01-01.
enum CalendarUnit: Sendable {
    /// Monday to Sunday, as in ISO 8601.
    case week
    case month, year

    /// The days of the week, month or year that contains a day.
    func days(around day: Int64) -> Range<Int64> {
        let (year, month, _) = Gregorian.date(days: day)
        func first(_ year: Int64, _ month: Int64) -> Int64 {
            Gregorian.days(year: year, month: month, day: 1)
        }
        switch self {
        case .week:
            // Day 0 was a Thursday.
            let monday = day - (day % 7 + 10) % 7
            return monday..<monday + 7
        case .month: return first(year, month)..<first(year + month / 12, month % 12 + 1)
        case .year: return first(year, 1)..<first(year + 1, 1)
        }
    }

    /// The ISO 8601 name of that period: `2026-W53`, `2027-01` or `2027`.
    func name(around day: Int64) -> String {
        func padded(_ number: Int64) -> String { number < 10 ? "0\(number)" : "\(number)" }
        let date = Gregorian.date(days: day)
        switch self {
        case .week:
            // A week belongs to the year of its Thursday.
            let thursday = days(around: day).lowerBound + 3
            let number = (thursday - Self.year.days(around: thursday).lowerBound) / 7 + 1
            return "\(Self.year.name(around: thursday))-W\(padded(number))"
        case .month: return "\(date.year)-\(padded(date.month))"
        case .year: return "\(date.year)"
        }
    }
}
