import Base
import Routing
import Wire

/// Computes when a project is open on each local day. Days are counted from 1970.
struct OpeningCalendar {
    /// How many days `firstOpening` examines. A closure of any length counts as one.
    private static let searchedDays = 3000

    let zone: Zone
    /// The open minutes of each weekday, from Monday. Spans across midnight are split there.
    private var week = [[Range<UInt32>]](repeating: [], count: 7)
    private var holidays: Set<Int64> = []
    private var yearlyHolidays: Set<Int64> = []
    private let closures: [OpenTimes.Span]

    /// Returns nil if the time zone is unknown.
    init?(_ hours: Hours) {
        guard let zone = Zone(named: hours.zone.string) else { return nil }
        self.zone = zone
        closures = Self.merged(
            hours.closures.compactMap { closure in
                guard let from = zone.moment(closure.from.string),
                    let to = zone.moment(closure.to.string)
                else { return nil }
                return Self.span(from, to)
            })
        for span in hours.week {
            let weekday = Int(span.day) - 1
            week[weekday].append(span.from..<(span.endsNextDay ? 1440 : span.to))
            if span.endsNextDay { week[(weekday + 1) % 7].append(0..<span.to) }
        }
        for holiday in hours.holidays {
            guard let day = RFC3339.day(holiday.date.string) else { continue }
            if holiday.isYearly {
                yearlyHolidays.insert(Self.monthAndDay(of: day))
            } else {
                holidays.insert(day)
            }
        }
    }

    /// The first moment of a day.
    func start(of day: Int64) -> LogTime {
        LogTime(milliseconds: zone.moment(ofLocal: day * Zone.dayMilliseconds))
    }

    /// The open spans of these days, ascending and apart.
    func spans(on days: Range<Int64>) -> [OpenTimes.Span] {
        Self.merged(days.flatMap(spans(onDay:)))
    }

    /// The first open moment on or after a day, or the moment at which the search ended.
    func firstOpening(from first: Int64) -> LogTime {
        var day = first
        for _ in 0..<Self.searchedDays {
            if let opening = spans(onDay: day).map(\.from).min() { return opening }
            day += 1
            let midnight = start(of: day)
            if let closure = closures.first(where: { $0.from <= midnight && midnight < $0.to }) {
                day = max(day, zone.day(of: closure.to.milliseconds))
            }
        }
        return start(of: day)
    }

    private func spans(onDay day: Int64) -> [OpenTimes.Span] {
        // 1 January 1970 was a Thursday.
        let minutes = week[Int((day % 7 + 10) % 7)]
        guard !minutes.isEmpty, !holidays.contains(day),
            !yearlyHolidays.contains(Self.monthAndDay(of: day))
        else { return [] }
        let (midnight, end) = (start(of: day), start(of: day + 1))
        let isRegular = end.milliseconds - midnight.milliseconds == Zone.dayMilliseconds
        func moment(_ minute: UInt32) -> Int64 {
            let elapsed = Int64(minute) * 60_000
            return isRegular
                ? midnight.milliseconds + elapsed
                : zone.moment(ofLocal: day * Zone.dayMilliseconds + elapsed)
        }
        var open = minutes.compactMap { Self.span(moment($0.lowerBound), moment($0.upperBound)) }
        for closure in closures where closure.from < end && midnight < closure.to {
            open = open.flatMap { span in
                [
                    OpenTimes.Span(from: span.from, to: min(span.to, closure.from)),
                    OpenTimes.Span(from: max(span.from, closure.to), to: span.to),
                ].filter { $0.from < $0.to }
            }
        }
        return open
    }

    private static func monthAndDay(of day: Int64) -> Int64 {
        let date = Gregorian.date(days: day)
        return date.month * 100 + date.day
    }

    private static func span(_ from: Int64, _ to: Int64) -> OpenTimes.Span? {
        guard from < to else { return nil }
        return OpenTimes.Span(from: LogTime(milliseconds: from), to: LogTime(milliseconds: to))
    }

    /// Sorts spans and joins those that touch or overlap.
    private static func merged(_ spans: [OpenTimes.Span]) -> [OpenTimes.Span] {
        var merged: [OpenTimes.Span] = []
        for span in spans.sorted(by: { $0.from < $1.from }) {
            if let last = merged.last, span.from <= last.to {
                merged[merged.count - 1].to = max(last.to, span.to)
            } else {
                merged.append(span)
            }
        }
        return merged
    }
}
