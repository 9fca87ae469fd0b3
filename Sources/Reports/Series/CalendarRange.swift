import Base

/// A whole calendar week, month or year in a time zone.
package struct CalendarRange: Sendable {
    /// The ranges that a report can ask for.
    package enum Name: String, CaseIterable, Sendable {
        case thisWeek, lastWeek, thisMonth, lastMonth, thisYear, lastYear
    }

    /// Its local days, counted from 1970-01-01.
    package private(set) var days: Range<Int64>
    private let unit: CalendarUnit
    private let zone: Zone

    /// `now` is in milliseconds since 1970.
    package init(_ name: Name, at now: Int64, in zone: Zone) {
        switch name {
        case .thisWeek, .lastWeek: unit = .week
        case .thisMonth, .lastMonth: unit = .month
        case .thisYear, .lastYear: unit = .year
        }
        self.zone = zone
        days = unit.days(around: zone.day(of: now))
        if [.lastWeek, .lastMonth, .lastYear].contains(name) { days = previous.days }
    }

    /// Its moments, in milliseconds since 1970.
    package var span: Range<Int64> {
        let start = zone.moment(ofLocal: days.lowerBound * Zone.dayMilliseconds)
        return start..<zone.moment(ofLocal: days.upperBound * Zone.dayMilliseconds)
    }

    /// The week, month or year before, which can have another length.
    package var previous: CalendarRange {
        var range = self
        range.days = unit.days(around: days.lowerBound - 1)
        return range
    }
}
