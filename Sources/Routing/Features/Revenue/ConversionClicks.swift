import Wire

/// Chooses the click for which one destination gets a customer's conversions: the last one that has
/// an ID of that platform.
public struct ConversionClicks {
    /// The customer's links and outcomes.
    public let journey: CustomerJourney
    private let kinds: [ClickTracking.Kind]
    private let lookUp: (Touch) -> ReportableClick

    /// `kinds` are the click IDs that the destination uses. If it uses none, any click will do.
    public init(
        in journey: CustomerJourney, kinds: [ClickTracking.Kind],
        lookUp: @escaping (Touch) -> ReportableClick
    ) {
        (self.journey, self.kinds, self.lookUp) = (journey, kinds, lookUp)
    }

    /// The click of a conversion whose trigger is not an outcome.
    public func click(of conversion: Conversion) -> ReportableClick {
        guard let touch = conversion.subject?.touch else { return .withheld(.noClick) }
        let touches = conversion.clicksSince.map { journey.touches(from: touch, since: $0) }
        return choose([.init(touches: touches ?? [touch])])
    }

    /// The click of a single outcome. A refund has its sale's. A correction does not change it,
    /// because the destination may have the sale already.
    public func click(of outcome: CustomerOutcome) -> ReportableClick {
        choose(journey.choices(for: outcome))
    }

    /// The click of an order whose net amount is reported.
    public func click(of order: CustomerJourney.Order) -> ReportableClick {
        choose(journey.choices(for: order))
    }

    /// The orders that the destination stores under the IDs of a click. A visitor who opens one ad
    /// twice has two clicks with the same ID.
    public func orders(of click: Click) -> [CustomerJourney.Order] {
        journey.orders.flatMap(parts).filter { isStored($0, under: click) }
    }

    /// The part of an outcome's order that the destination stores under the same click.
    public func order(of outcome: CustomerOutcome) -> CustomerJourney.Order {
        let order = journey.order(of: outcome)
        return parts(of: order).first { $0.outcomes.contains { $0.id == outcome.id } } ?? order
    }

    /// A lead stays under its own click if the sale after it has another.
    private func parts(of order: CustomerJourney.Order) -> [CustomerJourney.Order] {
        let early = order.outcomes.prefix { $0.kind == .lead && !$0.wasEverSale }
        guard !early.isEmpty, early.count < order.outcomes.count else { return [order] }
        let leads = CustomerJourney.Order(outcomes: Array(early))
        guard case .click(let own) = click(of: leads), click(of: order) != .pending,
            !isStored(order, under: own)
        else { return [order] }
        return [leads, .init(outcomes: Array(order.outcomes.dropFirst(early.count)))]
    }

    private func isStored(_ order: CustomerJourney.Order, under click: Click) -> Bool {
        guard case .click(let other) = self.click(of: order) else { return false }
        guard !kinds.isEmpty else { return other.key == click.key }
        return kinds.allSatisfy { other.tracking?[$0] == click.tracking?[$0] }
    }

    /// Without a suitable click, the result is that of the first touch. An opt-out also covers the
    /// clicks before it.
    private func choose(_ choices: [CustomerJourney.Choice]) -> ReportableClick {
        for choice in choices {
            guard let found = firstSuitable(among: choice.touches) else { continue }
            return choice.later.map(lookUp).first { $0 == .withheld(.gpc) || $0 == .pending }
                ?? found
        }
        return choices.flatMap(\.touches).first.map(lookUp) ?? .withheld(.noClick)
    }

    private func firstSuitable(among touches: [Touch]) -> ReportableClick? {
        for touch in touches {
            let found = lookUp(touch)
            switch found {
            case .click(let click):
                let hasID = kinds.contains { click.tracking?[$0].isEmpty == false }
                if hasID || kinds.isEmpty { return found }
            case .pending, .withheld(.gpc), .withheld(.erased): return found
            case .withheld(.noClick), .withheld(.shared), .withheld(.expired), .withheld(.notKept):
                continue
            }
        }
        return nil
    }
}
