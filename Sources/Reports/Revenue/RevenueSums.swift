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

    /// The currencies of the revenue, the one with the most sales and refunds first.
    var currencies: [Currency] {
        amounts.sorted { ($1.value.count, $0.key) < ($0.value.count, $1.key) }.map(\.key)
    }

    /// The currency in which spend is compared with revenue if the project has no rates.
    var spendCurrency: Currency? { currencies.first { spend[$0] != nil } ?? spend.keys.min() }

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

/// One row of a revenue report: its total, a period, a link, an agent or a value. Every row is made
/// from its sums by link, so that return and costs mean the same in each.
struct RevenueRow: Sendable {
    private(set) var all = RevenueSums()
    /// The sum of the links that have ad spend in this row.
    private(set) var paid = RevenueSums()

    init(byLink: some Sequence<RevenueSums>) {
        for sums in byLink {
            all.add(sums)
            if !sums.spend.isEmpty { paid.add(sums) }
        }
    }

    /// A row of one link, or of several that all have spend or all have none.
    init(_ sums: RevenueSums) { self.init(byLink: [sums]) }
}
