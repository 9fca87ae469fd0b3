import APIModels
import Base
import Routing
import Storage

/// Outcomes counted by type, and their amounts and the ad spend added up by currency.
struct RevenueSums: Sendable {
    /// An outcome type of one project.
    struct TypeID: Hashable, Sendable {
        let project: ProjectID
        let number: UInt32
        let kind: OutcomeType.Kind
    }

    /// Minor units of one currency.
    struct Amounts: Sendable {
        var gross: Int128 = 0
        var refunds: Int128 = 0
        /// The number of sales and refunds.
        var count = 0

        var net: Int128 { gross - refunds }
    }

    private(set) var counts: [TypeID: Int] = [:]
    private(set) var amounts: [Currency: Amounts] = [:]
    /// In minor units.
    private(set) var spend: [Currency: Int128] = [:]

    /// The number of outcomes.
    var count: Int { counts.values.reduce(0, +) }

    mutating func add(_ row: RevenueQuery.Row) {
        let type = TypeID(project: row.project, number: row.type, kind: row.kind)
        counts[type, default: 0] += row.count
        guard let currency = row.currency else { return }
        let (gross, refunds) = row.kind == .refund ? (0, row.units) : (row.units, 0)
        add(Amounts(gross: gross, refunds: refunds, count: row.count), in: currency)
    }

    mutating func add(spend amount: Money) {
        spend[amount.currency, default: 0] += Int128(amount.units)
    }

    mutating func add(_ other: RevenueSums) {
        spend.merge(other.spend, uniquingKeysWith: +)
        counts.merge(other.counts, uniquingKeysWith: +)
        for (currency, amounts) in other.amounts { add(amounts, in: currency) }
    }

    private mutating func add(_ more: Amounts, in currency: Currency) {
        let old = amounts[currency] ?? Amounts()
        amounts[currency] = Amounts(
            gross: old.gross + more.gross, refunds: old.refunds + more.refunds,
            count: old.count + more.count)
    }
}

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

    let touch: RevenueQuery.Touch
    private(set) var total = RevenueSums()
    private(set) var attributed = RevenueSums()
    /// The sum of the links that have ad spend.
    private(set) var paid = RevenueSums()
    /// The customers whom the report's clicks led to a lead or a sale.
    private(set) var customers: [RevenueSums.TypeID: Customers] = [:]
    /// The local days with an outcome or ad spend, oldest first.
    private(set) var days: [(key: String, value: RevenueSums)] = []
    /// The same for calendar weeks and months, as far as they are in the range.
    private(set) var weeks: [(key: String, value: RevenueSums)] = []
    private(set) var months: [(key: String, value: RevenueSums)] = []
    /// The currency with the most sales and refunds first.
    private(set) var currencies: [Currency] = []
    private(set) var links: [(key: LinkID?, value: RevenueSums)] = []
    private(set) var agents: [(key: AgentID?, value: RevenueSums)] = []
    /// Periods are in order of time instead.
    private(set) var groups: [(key: String, value: RevenueSums)] = []

    /// Reads a report whose `groups` and time zone are those of `clicks`.
    package init(
        _ query: RevenueQuery, like clicks: ClickReport, spend: [SpendEntry], _ store: ReportStore
    ) throws(StorageError) {
        let (property, zone) = (clicks.property, clicks.zone)
        touch = query.touch
        var byLink: [LinkID?: RevenueSums] = [:]
        var byAgent: [AgentID?: RevenueSums] = [:]
        var byValue: [String: RevenueSums] = [:]
        var byTime: [Int64: RevenueSums] = [:]
        var byDay: [Int64: RevenueSums] = [:]
        var spellings = clicks.spellings
        let grouping = property.map { $0.ofClicks.map(RevenueQuery.Grouping.property) ?? .quarter }
        try query.forEach(by: grouping, in: store) { row in
            byLink[row.link, default: RevenueSums()].add(row)
            byAgent[row.agent, default: RevenueSums()].add(row)
            byDay[zone.day(of: row.at), default: RevenueSums()].add(row)
            switch row.value {
            case .none where grouping == nil: break
            case .none: byValue[Self.unattributed, default: RevenueSums()].add(row)
            case .deleted: byValue[ClickReport.deletedName, default: RevenueSums()].add(row)
            case .text(let value):
                byValue[spellings?.name(of: value) ?? value, default: RevenueSums()].add(row)
            case .time(let start): byTime[start, default: RevenueSums()].add(row)
            }
        }
        for entry in spend {
            guard let amount = entry.amount else { continue }
            byLink[entry.link, default: RevenueSums()].add(spend: amount)
            byDay[entry.day, default: RevenueSums()].add(spend: amount)
        }
        for (link, sums) in byLink {
            total.add(sums)
            if link != nil { attributed.add(sums) }
            if !sums.spend.isEmpty { paid.add(sums) }
        }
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
        currencies = total.amounts.sorted { ($1.value.count, $0.key) < ($0.value.count, $1.key) }
            .map(\.key)
        links = ranked(byLink, last: [nil]) { $0?.rawValue ?? 0 }
        agents = ranked(byAgent, last: [nil]) { $0?.rawValue ?? 0 }
        if let interval = property?.interval {
            groups = Self.periods(byTime) { interval.name(at: $0, in: zone) }
        } else {
            groups = limited(byValue)
        }
    }

    /// Sorts by net revenue in each of `currencies` in turn, then by the number of outcomes.
    private func ranked<Key>(
        _ sums: [Key: RevenueSums], last: [Key], tieBreak: (Key) -> some Comparable
    ) -> [(key: Key, value: RevenueSums)] {
        let rows = sums.filter { !last.contains($0.key) }.map { key, sums in
            let nets = currencies.map { sums.amounts[$0]?.net ?? 0 }
            return (key: key, value: sums, rank: nets + [Int128(sums.count)])
        }.sorted { a, b in
            a.rank == b.rank
                ? tieBreak(a.key) < tieBreak(b.key) : b.rank.lexicographicallyPrecedes(a.rank)
        }
        return rows.map { ($0.key, $0.value) }
            + last.compactMap { key in sums[key].map { (key, $0) } }
    }

    private func limited(_ byValue: [String: RevenueSums]) -> [(key: String, value: RevenueSums)] {
        let special = [ClickReport.rest, ClickReport.deletedName, Self.unattributed]
        var values = byValue
        let ordinary = ranked(values.filter { !special.contains($0.key) }, last: []) { $0 }
        for (value, sums) in ordinary.dropFirst(ClickReport.Limits.values) {
            values[value] = nil
            values[ClickReport.rest, default: RevenueSums()].add(sums)
        }
        return ranked(values, last: special) { $0 }
    }

    /// Adds up the consecutive moments or days that have the same name.
    private static func periods(
        _ byTime: [Int64: RevenueSums], named: (Int64) -> String
    ) -> [(key: String, value: RevenueSums)] {
        var periods: [(key: String, value: RevenueSums)] = []
        for (start, sums) in byTime.sorted(by: { $0.key < $1.key }) {
            let name = named(start)
            if periods.last?.key != name { periods.append((name, RevenueSums())) }
            periods[periods.count - 1].value.add(sums)
        }
        return newest(periods)
    }

    /// Combines the periods beyond the limit.
    private static func newest(_ periods: [(key: String, value: RevenueSums)])
        -> [(key: String, value: RevenueSums)]
    {
        let limit = ClickReport.Limits.times
        guard periods.count > limit else { return periods }
        var rest = RevenueSums()
        for period in periods.dropLast(limit) { rest.add(period.value) }
        return periods.suffix(limit) + [(ClickReport.rest, rest)]
    }
}
