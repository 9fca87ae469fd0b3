import Wire

extension RoutingState {
    /// The order of an outcome that the current entry records or corrects at level 5, which has the
    /// order's sessions in memory. `session` has the outcome, and need not be stored yet.
    func order(of outcome: CustomerOutcome, in session: Session) -> OrderBalance {
        var parts = [outcome]
        for id in sessions(withTransaction: outcome.transactionID, in: session.project) {
            guard let other = id == session.id ? session : sessions[id], other.chat == session.chat
            else { continue }
            parts += other.outcomes.filter {
                $0.transactionID == outcome.transactionID && $0.id != outcome.id
            }
        }
        parts.sort { $0.id < $1.id }
        let sale = parts.first { $0.kind == .sale && !$0.isVoided }
        let priced = sale?.amount ?? parts.last { $0.kind != .lead && $0.amount != nil }?.amount
        let net = priced.flatMap { priced in
            let units = parts.filter { $0.amount?.currency == priced.currency }
                .reduce(0) { $0 + Int128($1.revenueUnits) }
            return Money(units: Int64(clamping: max(units, 0)), priced.currency)
        }
        let first = parts.first { $0.asRecorded.kind == .sale } ?? outcome
        return OrderBalance(
            id: Text(first.orderID(in: session)), net: net, hasSale: sale != nil)
    }
}

extension CustomerOutcome {
    /// The event ID of the order's first sale, under which a tracker may know the order already.
    fileprivate func orderID(in session: Session) -> String {
        guard transactionEventID(in: session.project) != nil else {
            return Conversion.Subject(
                trigger: .started, session: session.id, touch: credit.lastTouch, outcome: id
            ).eventID
        }
        var digest = Digest64()
        digest.absorb(transactionID.utf8)
        return "\(session.project)-transaction-\(String(digest.value, radix: 16))"
    }
}
