import Base
import Routing
import Storage

/// The figures of a report on one link or on all links of a project, read from reports.db.
package struct ClickReport: Sendable {
    /// A property of clicks to count by.
    package enum Property: String, CaseIterable, Sendable {
        case source, medium, campaign, term, content
        case referrer, network, language
        case browser, system, device
        case node, hour, day, week, month

        /// Nil unless it is a unit of time.
        var interval: SeriesInterval? { SeriesInterval(rawValue: rawValue) }

        /// Whether advertisers type its values, as UTM parameters.
        var isTyped: Bool { [.source, .medium, .campaign, .term, .content].contains(self) }

        /// Nil for a unit of time.
        var ofClicks: ClickProperty? {
            switch self {
            case .source: .source
            case .medium: .medium
            case .campaign: .campaign
            case .term: .term
            case .content: .content
            case .referrer: .referrer
            case .network: .network
            case .language: .language
            case .browser: .browser
            case .system: .system
            case .device: .device
            case .node: .node
            case .hour, .day, .week, .month: nil
            }
        }
    }
    /// Bounds of one report. The groups beyond them are combined as `rest`.
    enum Limits {
        /// The most frequent values that are listed.
        static let values = 1000
        /// The newest periods that are listed.
        static let times = 10_000
    }
    typealias Group = (name: String, count: ClickCount)
    static let rest = "(rest)"
    /// The group of the clicks of which only totals are left.
    static let deletedName = "(deleted)"

    let uniqueHours: Int
    let property: Property?
    let zone: Zone
    let all: ClickCount
    private let deleted: ClickCount
    /// The clicks by `property`: the most frequent value first, or in order of time.
    private(set) var groups: [Group] = []
    /// Empty in a report on one link.
    private(set) var byLink: [LinkID: ClickCount] = [:]
    let outcomes: [LinkID: LinkOutcome]
    let interval: SeriesInterval?
    /// The series, including periods without clicks.
    private(set) var periods: [(span: Range<Int64>, count: ClickCount)] = []
    /// The gaps of the whole range, and of each period. `findGaps` fills them.
    private(set) var gaps: [ReportGap] = []
    private(set) var periodGaps: [[ReportGap]] = []
    /// The names of the groups; nil unless they ignore letter case.
    private(set) var spellings: Spellings?
    /// Nil for a project without outcomes and ad spend.
    package var revenue: NamedRevenue?

    /// Reads a report. `series` adds the clicks of every period in a range. `ignoresCase`
    /// merges UTM values under their most clicked spelling.
    package static func read(
        _ store: ReportStore, _ query: LinkQuery, by property: Property?, zone: Zone = .utc,
        series: (interval: SeriesInterval, span: Range<Int64>)? = nil, ignoresCase: Bool = false
    ) throws(StorageError) -> ClickReport {
        let periods = series.map { $0.interval.periods(of: $0.span, in: zone) } ?? []
        var report = try store.readLinks(query) { (reader) throws(StorageError) in
            try ClickReport(reader, query, property, zone, series?.interval, periods)
        }
        if ignoresCase, property?.isTyped == true { report.mergeSpellings() }
        report.limitGroups()
        return report
    }

    /// Finds the gaps of the requested range. `hasExpiredClicks` tells whether click retention
    /// has reached the range.
    package mutating func findGaps(
        _ coverage: CoverageQuery, in span: Range<Int64>, hasExpiredClicks: Bool,
        _ store: ReportStore
    ) throws(StorageError) {
        periodGaps = try coverage.gaps(of: [span] + periods.map(\.span), in: store)
        gaps = periodGaps.removeFirst()
        if deleted.human > 0 || hasExpiredClicks { gaps.append(.visitorsDeleted) }
    }

    private init(
        _ reader: LinkReader, _ query: LinkQuery, _ property: Property?, _ zone: Zone,
        _ interval: SeriesInterval?, _ spans: [Range<Int64>]
    ) throws(StorageError) {
        uniqueHours = query.uniqueHours
        self.property = property
        self.zone = zone
        self.interval = interval
        all = try reader.total()
        deleted = try reader.deleted()
        periodGaps = spans.map { _ in [] }
        outcomes = try reader.outcomes()
        if case .project = query.scope { byLink = try reader.clicksByLink() }
        if !spans.isEmpty {
            periods = zip(spans, try reader.clicks(in: spans)).map { (span: $0, count: $1) }
        }
        if let property { groups = try groups(reader, by: property) }
    }

    private func groups(_ reader: LinkReader, by property: Property) throws(StorageError) -> [Group]
    {
        guard let ofClicks = property.ofClicks else {
            return try times(reader, property.interval ?? .day)
        }
        var stored = all
        stored -= deleted
        var groups = try reader.clicks(by: ofClicks, total: stored)
        if deleted.total > 0 { groups[Self.deletedName, default: ClickCount()] += deleted }
        return groups.map { (name: $0, count: $1) }
    }

    /// The periods that have clicks, oldest first.
    private func times(
        _ reader: LinkReader, _ interval: SeriesInterval
    ) throws(StorageError) -> [Group] {
        var spans: [Range<Int64>] = []
        while let start = try reader.nextClick(from: spans.last?.upperBound ?? .min) {
            let ahead = start..<start + 2 * interval.milliseconds
            spans.append(interval.periods(of: ahead, in: zone)[0])
        }
        return zip(spans, try reader.clicks(in: spans)).compactMap { span, count in
            guard count.total > 0 else { return nil }
            return (name: interval.name(at: span.lowerBound, in: zone), count: count)
        }
    }

    private mutating func mergeSpellings() {
        var (names, merged) = (Spellings(), [String: ClickCount]())
        for group in groups.sorted(by: { ($1.count.total, $0.name) < ($0.count.total, $1.name) }) {
            let name = group.name == Self.deletedName ? group.name : names.name(of: group.name)
            merged[name, default: ClickCount()] += group.count
        }
        (groups, spellings) = (merged.map { (name: $0, count: $1) }, names)
    }

    private mutating func limitGroups() {
        var listed = groups.filter { $0.name != Self.rest }
        if property?.interval != nil {
            listed = listed.suffix(Limits.times)
        } else {
            listed.sort { ($1.count.total, $0.name) < ($0.count.total, $1.name) }
            listed = Array(listed.prefix(Limits.values))
        }
        if listed.count < groups.count {
            let names = Set(listed.map(\.name))
            var rest = ClickCount()
            for group in groups where !names.contains(group.name) { rest += group.count }
            listed.append((name: Self.rest, count: rest))
        }
        groups = listed
    }
}
