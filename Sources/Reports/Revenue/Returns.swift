import APIModels
import Routing
import Wire

extension API.RevenueSection {
    /// Revenue and ad spend in one currency, and their ratios. The ratios count only the outcomes
    /// of links with spend. A figure is null if it needs a missing rate or would divide by zero.
    struct Returns: Encodable {
        var currency: String
        @Null var net: String?
        @Null var spend: String?
        @Null var costPerLead: String?
        @Null var costPerSale: String?
        /// `paidNet` divided by `spend`.
        @Null var roas: String?
        /// The part of `net` that links with spend have earned.
        @Null var paidNet: String?
        /// The names of the figures that depend on an exchange rate.
        var converted: [String] = []
        var missingRates: [String]

        private static let roasPlaces = 4

        init(_ row: RevenueRow, _ rates: ExchangeRates) {
            let (sums, paid) = (row.all, row.paid)
            let target = rates.currency
            var missing: Set<Currency> = []
            func total(_ amounts: [Currency: Int128]) -> (units: Int128?, isConverted: Bool) {
                let amounts = amounts.filter { $0.value != 0 }
                var sum: Int128? = 0
                for (currency, units) in amounts {
                    let value = rates.convert(units, from: currency)
                    if value == nil { missing.insert(currency) }
                    sum = sum.flatMap { sum in value.map { sum + $0 } }
                }
                return (sum, amounts.keys.contains { $0 != target })
            }
            let (all, spent) = (total(sums.amounts.mapValues(\.net)), total(sums.spend))
            let earned = total(paid.amounts.mapValues(\.net))
            let cost = sums.spend.isEmpty ? nil : spent.units
            func costPer(_ kind: OutcomeType.Kind) -> String? {
                let count = paid.counts.filter { $0.key.kind == kind }.values.reduce(0, +)
                return Self.quotient(cost, Int128(count)).map { target.decimal($0) }
            }
            currency = target.code.string
            missingRates = missing.sorted().map(\.code.string)
            net = all.units.map { target.decimal($0) }
            paidNet = sums.spend.isEmpty ? nil : earned.units.map { target.decimal($0) }
            spend = cost.map { target.decimal($0) }
            costPerLead = costPer(.lead)
            costPerSale = costPer(.sale)
            roas = Self.quotient(earned.units.map { $0 * 10_000 }, cost ?? 0)
                .map { MinorUnits.decimal($0, exponent: Self.roasPlaces) }
            let needRates = [
                all.isConverted, spent.isConverted, spent.isConverted, spent.isConverted,
                earned.isConverted || spent.isConverted,
            ]
            converted = Self.names.indices.filter { needRates[$0] && values[$0] != nil }
                .map { Self.names[$0] }
        }

        /// Rounded half away from zero. `divisor` is not negative.
        private static func quotient(_ dividend: Int128?, _ divisor: Int128) -> Int128? {
            guard let dividend, divisor > 0 else { return nil }
            return (abs(dividend) * 2 + divisor) / (divisor * 2) * dividend.signum()
        }

        private static let names = ["net", "spend", "costPerLead", "costPerSale", "roas"]
        private var values: [String?] { [net, spend, costPerLead, costPerSale, roas] }

        static let columns = (["currency"] + names + ["converted", "missingRates", "paidNet"])
            .map { "returns." + $0 }
        /// The columns whose numbers can be negative.
        static let signedColumns = ["returns.net", "returns.roas", "returns.paidNet"]

        var cells: [String] {
            [currency] + values.map { $0 ?? "" }
                + [converted, missingRates].map { $0.joined(separator: " ") } + [paidNet ?? ""]
        }
    }
}
