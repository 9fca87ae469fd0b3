import Base
import Reports
import Testing

/// The hours and days of a series follow the local clock.
@Suite struct SeriesIntervalTests {
    private func minutes(
        _ interval: SeriesInterval, _ name: String, _ from: String, _ to: String
    ) throws -> [Int] {
        let zone = try #require(Zone(named: name))
        let (start, end) = (try #require(zone.moment(from)), try #require(zone.moment(to)))
        return interval.periods(of: start..<end, in: zone).map { $0.count / 60_000 }
    }

    @Test func `Days have 23 or 25 hours when clocks change`() throws {
        let spring = try minutes(.day, "Europe/Vienna", "2026-03-28T12:00", "2026-03-30T01:00")
        #expect(spring == [720, 1380, 60])
        let autumn = try minutes(.day, "Europe/Vienna", "2026-10-25T00:00", "2026-10-27T00:00")
        #expect(autumn == [1500, 1440])
        let midnight = try minutes(.day, "America/Havana", "2025-03-08T00:00", "2025-03-10T00:00")
        #expect(midnight == [1440, 1380])
    }

    @Test func `Hours start on the local hour`() throws {
        let nepal = try minutes(.hour, "Asia/Kathmandu", "2026-01-01T00:10", "2026-01-01T02:05")
        #expect(nepal == [50, 60, 5])
        let twice = try minutes(.hour, "Europe/Vienna", "2026-10-25T01:00", "2026-10-25T03:00")
        #expect(twice == [60, 60, 60])
        let half = try minutes(.hour, "Australia/Lord_Howe", "2025-10-05T01:00", "2025-10-05T04:00")
        #expect(half == [60, 30, 60])
    }
}
