import Base
import Routing
import Testing
import Wire

@testable import APIModels
@testable import Reports
@testable import Storage

/// How clicks are counted, and what their user agents tell.
@Suite struct ReportTests {
    private static let hour: Int64 = 3_600_000
    private func click(
        at hours: Int64, by visitor: UInt64, query: Text = "", flag: Click.Flag = .human,
        link: LinkID = LinkID(5)
    ) -> Click {
        Click(
            key: ClickKey(epoch: 1, sequence: UInt64(hours)), link: link,
            at: LogTime(milliseconds: hours * Self.hour), node: 1, flag: flag, query: query,
            fingerprint: visitor)
    }

    /// Indexes the clicks, with links 5 and 6 in project 1, and reads a report.
    private func read(
        _ clicks: [Click], by property: ClickReport.Property? = nil,
        in span: Range<Int64> = Int64.min..<Int64.max, window: Int = 24,
        of scope: LinkQuery.Scope = .link(LinkID(5), of: ProjectID(1)), zone: Zone = .utc
    ) throws -> ClickReport {
        let index = try LinkIndex()
        try index.write([5, 6].map { LinkIndex.row(LinkID($0), in: ProjectID(1)) })
        try index.write(
            clicks.enumerated().map { LinkIndex.row(ClickKey(epoch: 1, sequence: UInt64($0)), $1) })
        try index.catchUp()
        let query = LinkQuery(scope, in: span, uniqueHours: window)
        return try ClickReport.read(index.store, query, by: property, zone: zone)
    }

    private func report(
        _ clicks: [Click], by property: ClickReport.Property? = nil,
        in span: Range<Int64> = Int64.min..<Int64.max, window: Int = 24
    ) throws -> (all: ClickCount, items: [String: ClickCount]) {
        let report = try read(clicks, by: property, in: span, window: window)
        return (report.all, Dictionary(uniqueKeysWithValues: report.groups.map { ($0, $1) }))
    }

    @Test func `Hours and days follow a zone whose clocks are put back`() throws {
        let zone = try #require(Zone(named: "Europe/Vienna"))
        let start = try #require(RFC3339.milliseconds("2026-10-24T22:00:00Z")) / Self.hour
        func counted(_ hours: [Int64], by property: ClickReport.Property) throws -> [String] {
            let clicks = hours.map { click(at: start + $0, by: 7) }
            let groups = try read(clicks, by: property, zone: zone).groups
            return groups.map { "\($0.name) \($0.count.total)" }
        }
        #expect(
            try counted([3, 2, 4], by: .hour) == [
                "2026-10-25T02:00+02:00 1", "2026-10-25T02:00+01:00 1", "2026-10-25T03:00+01:00 1",
            ])
        #expect(
            try counted(Array(-1...25), by: .day) == [
                "2026-10-24 1", "2026-10-25 25", "2026-10-26 1",
            ])
    }

    @Test func `A visitor counts again after a window without a click`() throws {
        let clicks = [0, 10, 30, 60].map { click(at: $0, by: 7) }
        #expect(try report(clicks).all.unique == 2, "only the last comes 24 hours after another")
        #expect(try report(clicks, window: 15).all.unique == 3)
        #expect(try report(clicks, window: 1).all.unique == 4)
        #expect(try report(clicks.reversed()).all.unique == 2, "whatever the order of the rows")
    }

    @Test func `Machines are neither human nor unique, and other links are not counted`() throws {
        let clicks = [
            click(at: 1, by: 7), click(at: 2, by: 8, flag: .bot),
            click(at: 3, by: 9, flag: .head), click(at: 4, by: 10, link: LinkID(6)),
        ]
        #expect(try report(clicks).all == .init(total: 3, human: 1, unique: 1))
    }

    @Test func `Who has no fingerprint counts each time, and is counted apart too`() throws {
        let all = try report([click(at: 1, by: 0), click(at: 2, by: 0), click(at: 3, by: 7)]).all
        #expect(all == .init(total: 3, human: 3, unique: 3, unidentified: 2))
    }

    @Test func `A span begins with its first moment and ends before its last`() throws {
        let clicks = (0...5).map { click(at: $0, by: UInt64($0 + 1)) }
        #expect(try report(clicks, in: (2 * Self.hour)..<(4 * Self.hour)).all.total == 2)
    }

    @Test func `Values are counted apart, unique with the click that counts`() throws {
        let clicks = [
            click(at: 1, by: 7, query: "utm_source=mail&x=1"),
            click(at: 2, by: 7, query: "utm_source=chat"),
            click(at: 3, by: 8, query: "utm_source=mail%20list"), click(at: 4, by: 9),
        ]
        let items = try report(clicks, by: .source).items
        #expect(items["mail"] == .init(total: 1, human: 1, unique: 1))
        #expect(items["chat"] == .init(total: 1, human: 1, unique: 0))
        #expect(items["mail list"] == .init(total: 1, human: 1, unique: 1))
        #expect(items[""] == .init(total: 1, human: 1, unique: 1))
        let days = try report([click(at: 0, by: 1), click(at: 24, by: 2)], by: .day).items
        #expect(days.keys.sorted() == ["1970-01-01", "1970-01-02"])
        #expect(
            try report([click(at: 25, by: 1)], by: .hour).items.keys.first == "1970-01-02T01:00Z")
    }

    @Test func `Links side by side count as each would alone, and a visitor of two once in all`()
        throws
    {
        let clicks = [
            click(at: 1, by: 7), click(at: 2, by: 7, link: LinkID(6)), click(at: 3, by: 7),
            click(at: 4, by: 8, link: LinkID(6)), click(at: 5, by: 9, link: LinkID(4)),
        ]
        let found = try read(clicks, of: .project(ProjectID(1)))
        #expect(found.all == .init(total: 4, human: 4, unique: 2))
        #expect(try found.byLink[LinkID(5)] == report(clicks).all)
        #expect(
            try found.byLink[LinkID(6)] == read(clicks, of: .link(LinkID(6), of: ProjectID(1))).all)
        #expect(found.byLink[LinkID(5)]?.unique == 1 && found.byLink[LinkID(6)]?.unique == 2)
    }

    @Test func `What comes after a thousand values is the rest`() throws {
        let clicks = (0..<1010).map { click(at: 1, by: 1, query: Text("utm_term=w\($0)")) }
        let items = try report(clicks, by: .term).items
        #expect(items.count == ClickReport.Limits.values + 1)
        #expect(items[ClickReport.rest]?.total == 10)
    }

    @Test func `The most frequent values are told apart, however late they are met`() throws {
        let rare = (0..<1500).map { click(at: 1, by: 1, query: Text("utm_term=w\($0)")) }
        let frequent = (0..<5).map { _ in click(at: 1, by: 1, query: "utm_term=late") }
        let items = try report(rare + frequent, by: .term).items
        #expect(items["late"]?.total == 5 && items.count == ClickReport.Limits.values + 1)
        #expect(items[ClickReport.rest]?.total == 1500 - (ClickReport.Limits.values - 1))
    }

    @Test func `Hours have their own bound, beyond which the oldest are together`() throws {
        let most = ClickReport.Limits.times
        let clicks = (0..<most + 10).map { click(at: Int64($0), by: UInt64($0 + 1)) }
        let items = try report(clicks, by: .hour).items
        #expect(items.count == most + 1)
        #expect(items[ClickReport.rest] == .init(total: 10, human: 10, unique: 10))
        #expect(items["1970-01-01T09:00Z"] == nil && items["1970-01-01T10:00Z"]?.total == 1)
    }

    @Test(
        arguments: [
            ("https://News.Example.org/a?b", "news.example.org"),
            ("android-app://com.example", "com.example"), ("https://a@b.example#c", "b.example"),
            ("nonsense", ""), ("", ""),
        ])
    func `A referrer is counted by its host`(referrer: String, host: String) {
        #expect(ClickParser.host(of: Text(referrer)) == host)
    }

    @Test(
        arguments: [
            (
                "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0",
                "Firefox", "Linux", "desktop"
            ),
            (
                "Mozilla/5.0 (Linux; Android 15; Pixel 9) AppleWebKit/537.36 (KHTML, like Gecko) "
                    + "Chrome/130.0.0.0 Mobile Safari/537.36", "Chrome", "Android", "phone"
            ),
            (
                "Mozilla/5.0 (Linux; Android 14; SM-X710) AppleWebKit/537.36 (KHTML, like Gecko) "
                    + "SamsungBrowser/26.0 Chrome/122.0.0.0 Safari/537.36", "Samsung Internet",
                "Android", "tablet"
            ),
            (
                "Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) AppleWebKit/605.1.15 "
                    + "(KHTML, like Gecko) Version/18.0 Mobile/15E148 Safari/604.1", "Safari",
                "iOS", "phone"
            ),
            (
                "Mozilla/5.0 (iPad; CPU OS 17_0 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like "
                    + "Gecko) CriOS/130.0 Mobile/15E148 Safari/604.1", "Chrome", "iOS", "tablet"
            ),
            (
                "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) "
                    + "Chrome/130.0.0.0 Safari/537.36 Edg/130.0.0.0", "Edge", "Windows", "desktop"
            ),
            (
                "Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 (KHTML, "
                    + "like Gecko) Version/18.0 Safari/605.1.15", "Safari", "macOS", "desktop"
            ),
            ("curl/8.5.0", "other", "other", "other"), ("", "other", "other", "other"),
        ] as [(String, String, String, String)])
    func `A user agent tells family, system and device`(
        text: String, family: String, system: String, device: String
    ) {
        let agent = UserAgent(Text(text))
        #expect((agent.family, agent.system, agent.device) == (family, system, device))
    }
}
