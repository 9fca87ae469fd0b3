import Base
import Glibc
import HTTP
import Routing
import Storage
import Wire

@testable import APIModels

/// The full scan of clicks that reports.db must agree with.
struct ClickScan: Sendable {
    /// A property of clicks to count by.
    enum Property: String, CaseIterable, Sendable {
        case source, medium, campaign, term, content
        case referrer, network, language
        case browser, system, device
        case node, hour, day, week, month
        /// The link's id.
        case link
    }
    /// Bounds of one report.
    enum Limits {
        /// Values that a report tells apart, the most frequent ones;
        static let values = 1000
        /// of hours and days the newest.
        static let times = 10_000
        /// `User-Agent`s remembered with what they mean.
        static let userAgents = 4096
    }
    /// What values beyond the limit are counted as.
    static let rest = "(rest)"

    typealias Count = ClickCount
    private struct Visit {
        var fingerprint: UInt64
        var at: Int64
        var value: Int
    }

    let links: Set<LinkID>
    /// From when on, and until before when, by the clocks of the nodes that answered.
    let span: Range<Int64>
    let property: Property?
    /// The time zone of hours and days.
    let zone: Zone
    /// All clicks of the links in the span.
    private(set) var all = Count()
    /// Clicks by value, in the order of `names`.
    private var counts: [Count] = []
    private(set) var names: [String] = []
    private var places: [String: Int] = [:]
    /// The time of one click in each hour or day. Names do not sort when clocks are put back.
    private var moments: [String: Int64] = [:]
    private var visits: [Visit] = []
    private var userAgents: [Text: UserAgent] = [:]

    /// A report on nothing yet.
    init(
        _ links: Set<LinkID>, in span: Range<Int64>, by property: Property?, zone: Zone = .utc
    ) {
        self.links = links
        self.span = span
        self.property = property
        self.zone = zone
    }

    /// Counts a click, unless it is of another link or time.
    mutating func take(_ click: Click) {
        guard links.contains(click.link), span.contains(click.at.milliseconds) else { return }
        let place = property.map { self.place(of: value(of: click, $0)) }
        if let place, isOverTime, counts[place].total == 0 {
            moments[names[place]] = click.at.milliseconds
        }
        all.total += 1
        if let place { counts[place].total += 1 }
        guard click.flag == .human else { return }
        all.human += 1
        if let place { counts[place].human += 1 }
        visits.append(
            Visit(
                fingerprint: click.fingerprint, at: click.at.milliseconds, value: place ?? -1))
    }

    /// Every value with its count: the most frequent first, times in their order, and last what is
    /// not told apart.
    ///
    /// A visitor counts once, with the value of the click that counts, and again after a window
    /// without a click. Links and periods are told apart: a visitor counts once for each, as in its
    /// own report.
    mutating func finish(windowMilliseconds: Int64) -> [(name: String, count: Count)] {
        visits.sort { ($0.fingerprint, $0.at) < ($1.fingerprint, $1.at) }
        for visit in uniqueVisits(windowMilliseconds, ofEachValue: false) {
            ClickScan.count(visit, in: &all)
            guard property != .link, !isOverTime, visit.value >= 0 else { continue }
            ClickScan.count(visit, in: &counts[visit.value])
        }
        if property == .link || isOverTime {
            visits.sort { ($0.value, $0.fingerprint, $0.at) < ($1.value, $1.fingerprint, $1.at) }
            for visit in uniqueVisits(windowMilliseconds, ofEachValue: true) {
                ClickScan.count(visit, in: &counts[visit.value])
            }
        }
        visits = []
        return told(zip(names, counts).map { (name: $0, count: $1) })
    }

    private var isOverTime: Bool { [.hour, .day, .week, .month].contains(property) }

    private func told(_ found: [(name: String, count: Count)]) -> [(name: String, count: Count)] {
        let sorted = found.sorted { a, b in
            isOverTime
                ? moments[a.name, default: 0] < moments[b.name, default: 0]
                : (b.count.total, a.name) < (a.count.total, b.name)
        }
        // Every link of a project has its own line.
        guard property != .link else { return sorted }
        let values = sorted.filter { $0.name != ClickScan.rest }
        let told = isOverTime ? values.suffix(Limits.times) : values.prefix(Limits.values)
        guard told.count < found.count else { return Array(told) }
        var rest = found.first { $0.name == ClickScan.rest }?.count ?? Count()
        let others = isOverTime ? values.dropLast(told.count) : values.dropFirst(told.count)
        for other in others { rest += other.count }
        return Array(told) + [(name: ClickScan.rest, count: rest)]
    }

    /// The visits that count, of the sorted ones.
    private func uniqueVisits(_ windowMilliseconds: Int64, ofEachValue: Bool) -> [Visit] {
        visits.indices.compactMap { place in
            let visit = visits[place]
            guard visit.fingerprint != 0, place > 0 else { return visit }
            let before = visits[place - 1]
            let isSame =
                before.fingerprint == visit.fingerprint
                && (!ofEachValue || before.value == visit.value)
            return isSame && visit.at - before.at < windowMilliseconds ? nil : visit
        }
    }

    private static func count(_ visit: Visit, in count: inout Count) {
        count.unique += 1
        if visit.fingerprint == 0 { count.unidentified += 1 }
    }

    private mutating func place(of value: String) -> Int {
        if let place = places[value] { return place }
        places[value] = names.count
        names.append(value)
        counts.append(Count())
        return names.count - 1
    }

    private mutating func value(of click: Click, _ property: Property) -> String {
        switch property {
        case .source, .medium, .campaign, .term, .content:
            ClickScan.parameter(Text("utm_" + property.rawValue), of: click)
        case .referrer: ClickScan.host(of: click.referrer)
        case .network: VisitorAddress.kept(click.address, .truncated).string
        case .language: ClickScan.language(of: click)
        case .browser: userAgent(of: click).family
        case .system: userAgent(of: click).system
        case .device: click.flag == .human ? userAgent(of: click).device : "machine"
        case .node: "\(click.node)"
        case .hour: ClickScan.hour(of: click.at.text(in: zone))
        case .day: String(click.at.text(in: zone).prefix(10))
        case .week: ClickScan.week(of: click.at.milliseconds, in: zone)
        case .month: String(click.at.text(in: zone).prefix(7))
        case .link: "\(click.link)"
        }
    }

    /// The ISO week according to libc.
    static func week(of moment: Int64, in zone: Zone) -> String {
        var (seconds, parts) = (time_t((moment + zone.offset(at: moment)) / 1000), tm())
        gmtime_r(&seconds, &parts)
        var text = [CChar](repeating: 0, count: 16)
        let length = strftime(&text, 16, "%G-W%V", &parts)
        return String(decoding: text.prefix(length).map { UInt8($0) }, as: UTF8.self)
    }

    /// `2026-11-21T15:00+05:45` for `2026-11-21T15:59:00.123+05:45`.
    private static func hour(of time: String) -> String {
        "\(time.prefix(13)):00\(time.dropFirst(23))"
    }

    private mutating func userAgent(of click: Click) -> UserAgent {
        if let known = userAgents[click.userAgent] { return known }
        if userAgents.count >= Limits.userAgents { userAgents = [:] }
        let agent = UserAgent(click.userAgent)
        userAgents[click.userAgent] = agent
        return agent
    }

    /// A query parameter of a click; empty if it has none.
    static func parameter(_ name: Text, of click: Click) -> String {
        URLEncoding.items(click.query.utf8).first { $0.name == name }?.value.string ?? ""
    }

    /// The host of the page that led to the link.
    static func host(of referrer: Text) -> String {
        let text = referrer.string
        guard let scheme = text.firstRange(of: "://") else { return "" }
        let authority = text[scheme.upperBound...].prefix { !"/?#".contains($0) }
        let host = authority.split(separator: "@").last ?? ""
        return host.lowercased()
    }

    /// The language that a visitor likes best.
    static func language(of click: Click) -> String {
        click.language.string.prefix { $0 != "," && $0 != ";" }.lowercased()
    }
}
