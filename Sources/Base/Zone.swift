import Foundation

/// An IANA time zone. Moments are milliseconds since 1970. A *local time* is what the zone's
/// clocks show, counted in the same way.
package struct Zone: Sendable {
    /// The default of every report.
    package static let utc = Zone()
    /// The length of a day of local time.
    package static let dayMilliseconds: Int64 = 86_400_000
    private static let maxNameBytes = 256

    /// Nil for UTC, which needs no lookup.
    private var rules: TimeZone?

    private init() {}

    /// Returns nil if the time zone database has no such name.
    package init?(named name: String) {
        guard name.utf8.count <= Self.maxNameBytes, let found = TimeZone(identifier: name) else {
            return nil
        }
        rules = found
    }

    /// The moment in RFC 3339, with the offset that the zone has at that moment.
    package func text(_ moment: Int64) -> String {
        RFC3339.text(milliseconds: moment, offsetMinutes: offset(at: moment) / 60_000)
    }

    /// The local day of a moment, in days since 1970.
    package func day(of moment: Int64) -> Int64 {
        (moment + offset(at: moment)) / Self.dayMilliseconds
    }

    /// The moment of a local time. As in RFC 5545, a time that occurs twice means its first
    /// occurrence, and a time that the clocks skip has the offset from before the change.
    package func moment(ofLocal local: Int64) -> Int64 {
        let before = offset(at: local - Self.dayMilliseconds)
        if offset(at: local - before) == before { return local - before }
        let after = offset(at: local + Self.dayMilliseconds)
        return local - (offset(at: local - after) == after ? after : before)
    }

    /// The moment of an RFC 3339 time, or of a local time such as `2026-12-24T12:00`.
    package func moment(_ text: String) -> Int64? {
        if let moment = RFC3339.milliseconds(text) { return moment }
        let local = RFC3339.milliseconds(text + ":00Z") ?? RFC3339.milliseconds(text + "Z")
        return local.map(moment(ofLocal:))
    }

    /// How far local time is ahead of UTC at a moment, in milliseconds.
    package func offset(at moment: Int64) -> Int64 {
        guard let rules else { return 0 }
        let date = Date(timeIntervalSince1970: Double(moment) / 1000)
        return Int64(rules.secondsFromGMT(for: date)) * 1000
    }
}
