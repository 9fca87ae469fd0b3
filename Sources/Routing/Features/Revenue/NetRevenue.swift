import Wire

/// What some orders are worth to one destination, after refunds and corrections. Only the types of
/// sales that the destination has chosen count. As in reports, refunds can make it negative.
public struct NetRevenue: Sendable {
    /// Keitaro's status for a conversion that no longer counts.
    public static let rejected: Text = "rejected"

    /// The destination's name for the latest sale of which something remains, or else for a lead.
    /// Nil if everything was refunded or voided.
    public private(set) var status: Text?
    /// Minor units by currency, in the order of their first use.
    private var sums: [(currency: Currency, units: Int128)] = []
    private let types: OutcomeTypes

    /// The sum of some orders.
    public init(
        of orders: [CustomerJourney.Order], _ settings: ConversionSettings, _ types: OutcomeTypes
    ) {
        self.types = types
        func name(_ outcome: CustomerOutcome) -> Text? {
            outcome.isVoided ? nil : settings.name(of: outcome, types)
        }
        var lead: Text?
        var (isSold, isRefunded) = (false, false)
        for order in orders {
            let hadSale = order.outcomes.contains(where: \.wasEverSale)
            let sale = order.sale.flatMap(name)
            // A voided sale still decides whether its refunds count.
            let isChosen = (order.sale ?? order.outcomes.last { $0.kind == .sale }).map {
                settings.name(of: $0, types) != nil
            }
            var own = NetRevenue(types)
            for outcome in order.outcomes where outcome.kind != .lead || outcome.original != nil {
                guard let currency = outcome.amount?.currency else { continue }
                let counts = isChosen ?? !outcome.awaitsCredit
                own.add(counts ? Int128(outcome.revenueUnits) : 0, currency)
            }
            for sum in own.sums { add(sum.units, sum.currency) }
            let hasRefund = order.outcomes.contains { $0.revenueUnits < 0 }
            if let sale, !hasRefund || !own.isZero { status = sale }
            if !hadSale {
                lead = order.outcomes.filter { $0.kind == .lead }.compactMap(name).last ?? lead
            }
            (isSold, isRefunded) = (isSold || sale != nil, isRefunded || hasRefund)
        }
        if isSold, isRefunded, isZero {
            status = nil
        } else if sums.contains(where: { $0.units < 0 }) {
            status = status ?? settings.firstSaleName(types)
        } else {
            status = status ?? lead
        }
    }

    private init(_ types: OutcomeTypes) { self.types = types }

    private var isZero: Bool { sums.allSatisfy { $0.units == 0 } }

    private mutating func add(_ units: Int128, _ currency: Currency) {
        if let place = sums.firstIndex(where: { $0.currency == currency }) {
            sums[place].units += units
        } else {
            sums.append((currency, units))
        }
    }

    /// Whether a sale or refund has an amount, even a voided one.
    public var hasAmount: Bool { !sums.isEmpty }

    /// The amount in one currency. Several currencies, or one outside ISO 4217, are converted to
    /// the reporting currency. Nil without an amount, or if several currencies lack a rate.
    public var total: (units: Int128, currency: Currency)? {
        let open = sums.filter { $0.units != 0 }
        guard let last = open.last ?? sums.last else { return nil }
        if open.count <= 1, last.currency.isISO { return (last.units, last.currency) }
        if let exchange = types.exchange {
            let converted = (open.isEmpty ? [last] : open).map {
                exchange.convert($0.units, from: $0.currency)
            }
            if !converted.contains(nil) {
                return (converted.compactMap(\.self).reduce(0, +), exchange.currency)
            }
        }
        return open.count <= 1 ? (last.units, last.currency) : nil
    }

    /// Whether a tracker might not know the total's currency, and wrongly take it for dollars. The
    /// reporting currency is the project's own choice.
    public var needsRate: Bool {
        guard let total, total.units != 0, !total.currency.isISO else { return false }
        let dollarCoins: [Text] = ["USDT", "USDC"]
        return total.currency != types.exchange?.currency
            && !dollarCoins.contains(total.currency.code)
    }
}

extension ConversionSettings {
    /// The platform's name for an outcome's type; nil if the destination has not chosen it.
    public func name(of outcome: CustomerOutcome, _ types: OutcomeTypes) -> Text? {
        types.type(number: outcome.type).flatMap { name(of: .outcome($0.key)) }
    }

    /// The name of the first rule for a sale; nil if the destination gets no sales.
    func firstSaleName(_ types: OutcomeTypes) -> Text? {
        events.first { rule in
            guard case .outcome(let key) = rule.trigger else { return false }
            return types.typeEver(key)?.kind == .sale
        }?.name
    }

    /// Whether a refund changes a net amount that the destination gets.
    public func follows(refundOf order: CustomerJourney.Order, _ types: OutcomeTypes) -> Bool {
        (order.sale.map { name(of: $0, types) } ?? firstSaleName(types)) != nil
    }
}

extension OutcomeTypes {
    /// An amount as Meta and Google accept it: in an ISO 4217 currency, converted if necessary.
    /// Nil if that takes a rate that is not set.
    public func inISOCurrency(_ amount: Money) -> Money? {
        if amount.currency.isISO { return amount }
        return exchange?.convert(amount).flatMap { $0.currency.isISO ? $0 : nil }
    }
}
