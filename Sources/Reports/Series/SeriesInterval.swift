import Base

/// The length of the periods of a series.
package enum SeriesInterval: String, CaseIterable, Sendable {
    case hour, day, week, month

    /// The longest range of a series: in hours for an hourly one, and otherwise in days.
    package static let maxPeriods: Int64 = 10_000

    /// The greatest length on the local clock.
    package var milliseconds: Int64 {
        switch self {
        case .hour: 3_600_000
        case .day: Zone.dayMilliseconds
        case .week: 7 * Zone.dayMilliseconds
        case .month: 31 * Zone.dayMilliseconds
        }
    }

    /// Splits a range at the starts of local hours, days, weeks or months, so the first and the
    /// last period may be partial. When clocks change, a day has 23 or 25 hours.
    package func periods(of span: Range<Int64>, in zone: Zone) -> [Range<Int64>] {
        var periods: [Range<Int64>] = []
        var start = span.lowerBound
        while start < span.upperBound {
            let end = min(boundary(after: start, in: zone), span.upperBound)
            periods.append(start..<end)
            start = end
        }
        return periods
    }

    /// The name of the period that contains a moment.
    func name(at moment: Int64, in zone: Zone) -> String {
        switch self {
        case .hour:
            // `2026-11-21T15:00+05:45` for `2026-11-21T15:59:00.123+05:45`.
            let time = zone.text(moment)
            return "\(time.prefix(13)):00\(time.dropFirst(23))"
        case .day: return String(zone.text(moment).prefix(10))
        case .week: return CalendarUnit.week.name(around: zone.day(of: moment))
        case .month: return CalendarUnit.month.name(around: zone.day(of: moment))
        }
    }

    private func boundary(after moment: Int64, in zone: Zone) -> Int64 {
        let offset = zone.offset(at: moment)
        let nextDay: Int64
        switch self {
        case .hour:
            let passed = ((moment + offset) % milliseconds + milliseconds) % milliseconds
            return moment - passed + milliseconds
        case .day: nextDay = zone.day(of: moment) + 1
        case .week: nextDay = CalendarUnit.week.days(around: zone.day(of: moment)).upperBound
        case .month: nextDay = CalendarUnit.month.days(around: zone.day(of: moment)).upperBound
        }
        let local = nextDay * Zone.dayMilliseconds
        // Where clocks go back across midnight, its first occurrence can be in the past.
        let midnight = zone.moment(ofLocal: local)
        return midnight > moment ? midnight : local - offset
    }
}
