import APIModels
import Base
import Routing
import Storage

/// The customers who have an outcome of some type.
struct Customers: Sendable {
    var known: Set<Int64> = []
    /// The outcomes of deleted sessions, whose customers cannot be told apart.
    var unidentified = 0
}

/// The outcomes and revenue of a link report, read from reports.db. Each breakdown adds up to the
/// total, and lists the highest net revenue first.
package struct RevenueReport: Sendable {
    /// The group of the outcomes that credit no link.
    static let unattributed = "(unattributed)"

    private typealias ByLink = [LinkID?: RevenueSums]

    let touch: RevenueQuery.Touch
    let total: RevenueRow
    let attributed: RevenueRow
    /// The customers whom the report's clicks led to a lead or a sale.
    private(set) var customers: [RevenueSums.TypeID: Customers] = [:]
    /// The local days with an outcome or ad spend, oldest first.
    private(set) var days: [(key: String, value: RevenueRow)] = []
    /// The same for calendar weeks and months, as far as they are in the range.
    private(set) var weeks: [(key: String, value: RevenueRow)] = []
    private(set) var months: [(key: String, value: RevenueRow)] = []
    /// The currency with the most sales and refunds first.
    private(set) var currencies: [Currency] = []
    private(set) var links: [(key: LinkID?, value: RevenueRow)] = []
    private(set) var agents: [(key: AgentID?, value: RevenueRow)] = []
    /// Periods are in order of time instead.
    private(set) var groups: [(key: String, value: RevenueRow)] = []

    /// Reads a report whose `groups` and time zone are those of `clicks`.
    package init(
        _ query: RevenueQuery, like clicks: ClickReport, spend: [SpendEntry], _ store: ReportStore
    ) throws(StorageError) {
        let (property, zone) = (clicks.property, clicks.zone)
        touch = query.touch
        var byLink: ByLink = [:]
        var byAgent: [AgentID?: RevenueSums] = [:]
        var byValue: [String: RevenueSums] = [:]
        var byTime: [Int64: ByLink] = [:]
        var byDay: [Int64: ByLink] = [:]
        var spellings = clicks.spellings
        let grouping = property.map { $0.ofClicks.map(RevenueQuery.Grouping.property) ?? .quarter }
        try query.forEach(by: grouping, in: store) { row in
            byLink[row.link, default: RevenueSums()].add(row)
            byAgent[row.agent, default: RevenueSums()].add(row)
            byDay[zone.day(of: row.at), default: [:]][row.link, default: RevenueSums()].add(row)
            switch row.value {
            case .none where grouping == nil: break
            case .none: byValue[Self.unattributed, default: RevenueSums()].add(row)
            case .deleted: byValue[ClickReport.deletedName, default: RevenueSums()].add(row)
            case .text(let value):
                byValue[spellings?.name(of: value) ?? value, default: RevenueSums()].add(row)
            case .time(let start): byTime[start, default: [:]][nil, default: RevenueSums()].add(row)
            }
        }
        for entry in spend {
            guard let amount = entry.amount else { continue }
            byLink[entry.link, default: RevenueSums()].add(spend: amount)
            byDay[entry.day, default: [:]][entry.link, default: RevenueSums()].add(spend: amount)
        }
        total = RevenueRow(byLink: byLink.values)
        attributed = RevenueRow(byLink: byLink.filter { $0.key != nil }.values)
        var customers: [RevenueSums.TypeID: Customers] = [:]
        try query.forEachOfClicks(in: store) { project, number, kind, customer, count in
            let type = RevenueSums.TypeID(project: project, number: number, kind: kind)
            if let customer {
                customers[type, default: Customers()].known.insert(customer)
            } else {
                customers[type, default: Customers()].unidentified += count
            }
        }
        self.customers = customers
        days = Self.periods(byDay) { SpendEntry.text(ofDay: $0) }
        weeks = Self.periods(byDay, named: CalendarUnit.week.name)
        months = Self.periods(byDay, named: CalendarUnit.month.name)
        currencies = total.all.currencies
        links = ranked(byLink, last: [nil]) { $0?.rawValue ?? 0 }
        agents = ranked(byAgent, last: [nil]) { $0?.rawValue ?? 0 }
        switch property?.interval {
        case nil: groups = limited(byValue)
        case .hour: groups = Self.periods(byTime) { SeriesInterval.hour.name(at: $0, in: zone) }
        case .day: groups = days
        case .week: groups = weeks
        case .month: groups = months
        }
    }

    /// Sorts by net revenue in each of `currencies` in turn, then by the number of outcomes.
    private func ranked<Key>(
        _ sums: [Key: RevenueSums], last: [Key], tieBreak: (Key) -> some Comparable
    ) -> [(key: Key, value: RevenueRow)] {
        let rows = sums.filter { !last.contains($0.key) }.map { key, sums in
            let nets = currencies.map { sums.amounts[$0]?.net ?? 0 }
            return (key: key, value: sums, rank: nets + [Int128(sums.count)])
        }.sorted { a, b in
            a.rank == b.rank
                ? tieBreak(a.key) < tieBreak(b.key) : b.rank.lexicographicallyPrecedes(a.rank)
        }
        return rows.map { ($0.key, RevenueRow($0.value)) }
            + last.compactMap { key in sums[key].map { (key, RevenueRow($0)) } }
    }

    private func limited(_ byValue: [String: RevenueSums]) -> [(key: String, value: RevenueRow)] {
        let special = [ClickReport.rest, ClickReport.deletedName, Self.unattributed]
        var values = byValue
        let ordinary = ranked(values.filter { !special.contains($0.key) }, last: []) { $0 }
        for (value, row) in ordinary.dropFirst(ClickReport.Limits.values) {
            values[value] = nil
            values[ClickReport.rest, default: RevenueSums()].add(row.all)
        }
        return ranked(values, last: special) { $0 }
    }

    /// Adds up the consecutive moments or days that have the same name, and combines the periods
    /// beyond the limit.
    private static func periods(
        _ byTime: [Int64: ByLink], named: (Int64) -> String
    ) -> [(key: String, value: RevenueRow)] {
        var periods: [(key: String, value: ByLink)] = []
        func add(_ more: ByLink, as name: String) {
            if periods.last?.key != name { periods.append((name, [:])) }
            for (link, sums) in more {
                periods[periods.count - 1].value[link, default: RevenueSums()].add(sums)
            }
        }
        for (start, sums) in byTime.sorted(by: { $0.key < $1.key }) { add(sums, as: named(start)) }
        let oldest = periods.dropLast(ClickReport.Limits.times).map(\.value)
        periods.removeFirst(oldest.count)
        for sums in oldest { add(sums, as: ClickReport.rest) }
        return periods.map { ($0.key, RevenueRow(byLink: $0.value.values)) }
    }
}
