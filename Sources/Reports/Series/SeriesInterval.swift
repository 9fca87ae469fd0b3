import Base

/// The length of the periods of a series.
package enum SeriesInterval: String, CaseIterable, Sendable {
    case hour, day

    /// The longest range of a series, in intervals.
    package static let maxPeriods: Int64 = 10_000

    /// The length on the local clock.
    package var milliseconds: Int64 {
        switch self {
        case .hour: 3_600_000
        case .day: Zone.dayMilliseconds
        }
    }

    /// Splits a range at the starts of local hours or days, so the first and the last period may
    /// be partial. When clocks change, a day has 23 or 25 hours.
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

    private func boundary(after moment: Int64, in zone: Zone) -> Int64 {
        let local = moment + zone.offset(at: moment)
        let left = milliseconds - (local % milliseconds + milliseconds) % milliseconds
        switch self {
        case .hour: return moment + left
        case .day:
            // Where clocks go back across midnight, its first occurrence can be in the past.
            let midnight = zone.moment(ofLocal: local + left)
            return midnight > moment ? midnight : moment + left
        }
    }
}
