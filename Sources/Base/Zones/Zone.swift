import Foundation

/// An IANA time zone. Moments are milliseconds since 1970. A *local time* is what the zone's
/// clocks show, counted in the same way.
package struct Zone: Sendable {
    /// The default of every report.
    package static let utc = Zone()
    /// The length of a day of local time.
    package static let dayMilliseconds: Int64 = 86_400_000
    private static let maxNameBytes = 256

    private enum Rules {
        case utc
        case file(ZoneFile)
        case builtIn(TimeZone)
    }

    private var rules = Rules.utc
    /// When the zone's file was written, in milliseconds since 1970; nil if it has no file.
    package private(set) var modified: Int64?

    private init() {}

    /// Reads a zone from a time zone database. Foundation's built-in data stands in if the database
    /// is nil or lacks the zone. Returns nil if neither has the name.
    package init?(named name: String, in directory: ZoneDirectory? = .system) {
        guard name.utf8.count <= Self.maxNameBytes else { return nil }
        if let file = directory?.zone(named: name) {
            (rules, modified) = (.file(file.rules), file.modified)
        } else if let found = TimeZone(identifier: name) {
            rules = .builtIn(found)
        } else {
            return nil
        }
    }

    /// The moment in RFC 3339, with the offset that the zone has at that moment.
    package func text(_ moment: Int64) -> String {
        RFC3339.text(milliseconds: moment, offsetMinutes: offset(at: moment) / 60_000)
    }

    /// The local day of a moment, in days since 1970.
    package func day(of moment: Int64) -> Int64 {
        let local = moment + offset(at: moment)
        return local / Self.dayMilliseconds - (local % Self.dayMilliseconds < 0 ? 1 : 0)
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
        switch rules {
        case .utc: return 0
        case .file(let file):
            return file.offset(at: moment / 1000 - (moment % 1000 < 0 ? 1 : 0)) * 1000
        case .builtIn(let zone):
            let date = Date(timeIntervalSince1970: Double(moment) / 1000)
            return Int64(zone.secondsFromGMT(for: date)) * 1000
        }
    }

    /// The moments after the start of a span at which the offset changes, at most one per day.
    package func changes(in span: Range<Int64>) -> [Int64] {
        stride(from: span.lowerBound, to: span.upperBound, by: Int(Self.dayMilliseconds))
            .compactMap { start in
                let before = offset(at: start)
                var (low, high) = (start, min(start + Self.dayMilliseconds, span.upperBound - 1))
                guard offset(at: high) != before else { return nil }
                while high - low > 1 {
                    let middle = low + (high - low) / 2
                    if offset(at: middle) == before { low = middle } else { high = middle }
                }
                return high
            }
    }
}
