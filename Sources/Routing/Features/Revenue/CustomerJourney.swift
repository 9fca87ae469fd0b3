import Wire

/// The links and outcomes in one customer's sessions. Conversions take their click and their net
/// amounts from it when they are sent, so a retry never carries an outdated amount.
public struct CustomerJourney: Sendable {
    /// The limit of sessions that are read, from the customer's latest back.
    public static let maxSessions = 100

    /// The customer's outcomes with one transaction ID, or a single outcome that has none.
    public struct Order: Sendable {
        /// Oldest first, and never empty.
        let outcomes: [CustomerOutcome]

        /// The same for the order's lead, sale and refunds. It is the event ID of the first sale,
        /// under which a tracker may know the order already.
        public func id(in project: ProjectID) -> String {
            let first = outcomes.first { $0.asRecorded.kind == .sale } ?? outcomes[0]
            guard first.transactionEventID(in: project) != nil else {
                return Conversion.Subject.eventID(first.namingTouch?.key, "\(first.id)")
            }
            var digest = Digest64()
            digest.absorb(first.transactionID.utf8)
            return "\(project)-transaction-\(String(digest.value, radix: 16))"
        }

        /// The sale that is not voided.
        var sale: CustomerOutcome? { outcomes.last { $0.kind == .sale && !$0.isVoided } }
    }

    /// Touches for which a conversion can be reported, unless one of the `later` has an opt-out.
    struct Choice {
        let touches: [Touch]
        var later: [Touch] = []
    }

    /// The project's outcome types, attribution window and exchange rates.
    public let types: OutcomeTypes
    /// The customer's own clicks, newest first.
    public let touches: [Touch]
    /// By the age of their first outcomes, oldest first.
    let orders: [Order]

    /// The journey through distinct sessions of one customer, which can be in any order.
    public init(_ sessions: [Session], _ types: OutcomeTypes) {
        let sessions = sessions.sorted { $0.id < $1.id }
        self.types = types
        touches = sessions.flatMap(\.touches).filter { $0.via == .own }.reversed()
        var groups: [[CustomerOutcome]] = []
        var places: [Text: Int] = [:]
        for outcome in sessions.flatMap(\.outcomes).sorted(by: { $0.id < $1.id }) {
            if let place = places[outcome.transactionID] {
                groups[place].append(outcome)
            } else {
                if !outcome.transactionID.isEmpty { places[outcome.transactionID] = groups.count }
                groups.append([outcome])
            }
        }
        orders = groups.map(Order.init)
    }

    /// The order that has an outcome.
    public func order(of outcome: CustomerOutcome) -> Order {
        orders.first { $0.outcomes.contains { $0.id == outcome.id } } ?? Order(outcomes: [outcome])
    }

    /// `last`, and then the customer's touches before it that were clicked at `since` or later.
    public func touches(from last: Touch, since: LogTime) -> [Touch] {
        [last] + touches.filter { $0.startedAt <= last.startedAt && $0.clickedAt >= since }
    }

    /// The touches for which an outcome can be reported, newest first. A refund has its sale's.
    public func touches(for outcome: CustomerOutcome) -> [Touch] {
        guard let decisive = decisiveOutcome(for: outcome) else { return [] }
        return touches(on: decisive.basis, of: decisive)
    }

    /// The clicks between an outcome and its late recording. It is not reported for them, but an
    /// opt-out in one of them covers the clicks before it.
    public func touchesUntilRecording(of outcome: CustomerOutcome) -> [Touch] {
        decisiveOutcome(for: outcome).map { touches(after: $0.basis, of: $0) } ?? []
    }

    /// The outcome itself, or a refund's sale. Nil for a refund that never got a sale's click.
    private func decisiveOutcome(for outcome: CustomerOutcome) -> CustomerOutcome? {
        if outcome.kind == .refund, let sale = order(of: outcome).sale { return sale }
        return outcome.followsSale && outcome.credit.lastTouch == nil ? nil : outcome
    }

    /// The touches for which a whole order can be reported, in order of preference. Its first sale
    /// decides, as it was before any correction, so that a tracker gets every later change for the
    /// click under which it stores the order.
    func choices(for order: Order) -> [Choice] {
        let sales = order.outcomes.filter(\.wasEverSale)
        guard sales.isEmpty else { return sales.flatMap(ownChoices) }
        // The refund's sale is yet to come or was deleted, so its click is unknown. The customer's
        // last click may have nothing to do with it.
        let lacksSale = order.outcomes.contains {
            $0.kind == .refund && $0.asRecorded.kind == .refund && !$0.transactionID.isEmpty
        }
        return lacksSale ? [] : order.outcomes.flatMap(ownChoices)
    }

    /// The same for a single outcome.
    func choices(for outcome: CustomerOutcome) -> [Choice] {
        decisiveOutcome(for: outcome).map(ownChoices) ?? []
    }

    private func ownChoices(for outcome: CustomerOutcome) -> [Choice] {
        (outcome.formerBases + [outcome.basis]).map {
            Choice(touches: touches(on: $0, of: outcome), later: touches(after: $0, of: outcome))
        }
    }

    private func touches(on basis: ConversionBasis, of outcome: CustomerOutcome) -> [Touch] {
        let window = outcome.attributionMilliseconds ?? types.attributionMilliseconds
        let since = basis.time.adding(milliseconds: -window)
        if let last = basis.touch { return touches(from: last, since: since) }
        return touches.filter { $0.startedAt < basis.time && $0.clickedAt >= since }
    }

    private func touches(after basis: ConversionBasis, of outcome: CustomerOutcome) -> [Touch] {
        touches.filter { basis.time < $0.startedAt && $0.startedAt <= outcome.at }
    }
}
