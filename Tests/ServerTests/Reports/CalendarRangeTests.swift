import Base
import Testing

@testable import Reports

/// Calendar weeks, months and years follow the local clock.
@Suite struct CalendarRangeTests {
    /// The hours in a range and in the one before it.
    private func hours(_ name: CalendarRange.Name, _ place: String, _ now: String) throws -> [Int] {
        let zone = try #require(Zone(named: place))
        let range = CalendarRange(name, at: try #require(zone.moment(now)), in: zone)
        #expect(range.previous.span.upperBound == range.span.lowerBound)
        return [range, range.previous].map { $0.span.count / 3_600_000 }
    }

    @Test func `The previous period has its own length`() throws {
        #expect(try hours(.thisWeek, "Europe/Berlin", "2026-03-29T23:59") == [167, 168])
        #expect(try hours(.thisWeek, "Europe/Berlin", "2026-03-30T00:00") == [168, 167])
        #expect(try hours(.lastMonth, "Europe/Berlin", "2024-04-30T12:00") == [743, 696])
        #expect(try hours(.thisMonth, "America/Asuncion", "2023-10-01T01:00") == [743, 720])
        #expect(try hours(.lastYear, "Asia/Kolkata", "2025-01-01T00:00") == [8784, 8760])
    }

    @Test func `Weeks have the names that libc gives them`() {
        let wrong = (Int64(-800)..<25_000).filter { day in
            let moment = day * Zone.dayMilliseconds + 1000
            let expected = ClickScan.week(of: moment, in: .utc)
            return SeriesInterval.week.name(at: moment, in: .utc) != expected
        }
        #expect(wrong.isEmpty)
    }
}
