import Wire

/// The rule at the end of a TZif file, such as `CET-1CEST,M3.5.0,M10.5.0/3`: a POSIX TZ string with
/// the extensions of RFC 9636. Times and offsets are in seconds.
struct ZoneFooter: Sendable {
    private static let daySeconds: Int64 = 86_400

    /// The local date and time of a yearly clock change.
    private struct Change {
        enum Day {
            /// `Jn`: from 1, never counting 29 February.
            case withoutLeapDay(Int64)
            /// `n`: from 0.
            case ofYear(Int64)
            /// `Mm.w.d`: week 5 is the last, and weekday 0 is Sunday.
            case ofMonth(Int64, week: Int64, weekday: Int64)
        }
        var day: Day
        var time: Int64

        func localTime(in year: Int64) -> Int64 {
            func first(_ month: Int64) -> Int64 {
                Gregorian.days(year: year + month / 13, month: (month - 1) % 12 + 1, day: 1)
            }
            var date: Int64
            switch day {
            case .withoutLeapDay(let day):
                date = day < 60 ? first(1) + day - 1 : first(3) + day - 60
            case .ofYear(let day): date = first(1) + day
            case .ofMonth(let month, let week, let weekday):
                // 1 January 1970 was a Thursday.
                date = first(month) + ((weekday - 4 - first(month)) % 7 + 7) % 7 + (week - 1) * 7
                if date >= first(month + 1) { date -= 7 }
            }
            return date * daySeconds + time
        }
    }

    private let standard: Int64
    private var daylight: (offset: Int64, start: Change, end: Change)?

    /// Returns nil if the text is malformed.
    init?(_ text: ArraySlice<UInt8>) {
        var parser = Parser(rest: text)
        guard parser.skipName(), let offset = parser.offset() else { return nil }
        standard = offset
        if parser.rest.isEmpty { return }
        guard parser.skipName(),
            let summer = parser.rest.first == UInt8(ascii: ",") ? offset + 3600 : parser.offset(),
            let start = parser.change(), let end = parser.change(), parser.rest.isEmpty
        else { return nil }
        daylight = (summer, start, end)
    }

    /// How far local time is ahead of UTC at a time.
    func offset(at time: Int64) -> Int64 {
        guard let daylight else { return standard }
        let year = Gregorian.date(days: time / Self.daySeconds).year
        var latest = (at: Int64.min, offset: standard)
        // A change can fall a week outside its year. Where daylight saving time lasts all year, its
        // start coincides with the previous year's end, and wins.
        for year in year - 2...year + 1 {
            let start = daylight.start.localTime(in: year) - standard
            let end = daylight.end.localTime(in: year) - daylight.offset
            if latest.at <= start, start <= time { latest = (start, daylight.offset) }
            if latest.at <= end, end <= time { latest = (end, standard) }
        }
        return latest.offset
    }

    private struct Parser {
        var rest: ArraySlice<UInt8>

        /// Skips an abbreviation such as `CET` or `<+01>`.
        mutating func skipName() -> Bool {
            if skip("<") {
                rest = rest.drop { $0 != UInt8(ascii: ">") }
                return skip(">")
            }
            let letters = rest.prefix { ("a"..."z").contains(Unicode.Scalar($0 | 0x20)) }
            rest = rest[letters.endIndex...]
            return !letters.isEmpty
        }

        /// POSIX counts offsets westwards.
        mutating func offset() -> Int64? {
            time().flatMap { ZoneFile.offsets.contains(-$0) ? -$0 : nil }
        }

        mutating func change() -> Change? {
            guard skip(","), let day = day(), let time = skip("/") ? time() : 7200 else {
                return nil
            }
            return Change(day: day, time: time)
        }

        private mutating func day() -> Change.Day? {
            if skip("J") { return number(1...365).map { .withoutLeapDay($0) } }
            guard skip("M") else { return number(0...365).map { .ofYear($0) } }
            guard let month = number(1...12), skip("."), let week = number(1...5), skip("."),
                let weekday = number(0...6)
            else { return nil }
            return .ofMonth(month, week: week, weekday: weekday)
        }

        /// Reads `[+-]hh[:mm[:ss]]`.
        private mutating func time() -> Int64? {
            let isNegative = !skip("+") && skip("-")
            guard let hours = number(0...167), let minutes = skip(":") ? number(0...59) : 0,
                let seconds = skip(":") ? number(0...59) : 0
            else { return nil }
            return (hours * 3600 + minutes * 60 + seconds) * (isNegative ? -1 : 1)
        }

        private mutating func number(_ range: ClosedRange<Int64>) -> Int64? {
            let digits = rest.prefix { ("0"..."9").contains(Unicode.Scalar($0)) }
            rest = rest[digits.endIndex...]
            return Int64(String(decoding: digits, as: UTF8.self))
                .flatMap { range.contains($0) ? $0 : nil }
        }

        private mutating func skip(_ character: Unicode.Scalar) -> Bool {
            guard rest.first == UInt8(ascii: character) else { return false }
            rest.removeFirst()
            return true
        }
    }
}
