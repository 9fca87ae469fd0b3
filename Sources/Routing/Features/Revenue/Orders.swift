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
        let first =
            parts.first { $0.asRecorded.kind == .sale && !$0.takesIDFromTransaction } ?? parts[0]
        return OrderBalance(
            id: Text(first.orderID(in: session)), net: net, hasSale: sale != nil)
    }
}

extension CustomerOutcome {
    /// The event ID of its conversions, if that comes from the transaction. It then stays the same
    /// when a restore loses the outcome and the transaction is recorded again.
    public func transactionEventID(in project: ProjectID) -> String? {
        guard takesIDFromTransaction else { return nil }
        let word = asRecorded.kind == .sale ? Self.saleWord : asRecorded.kind.word
        let id = Self.name(project, word, [transactionID, refundID])
        return revision == 0 ? id : "\(id)-\(revision)"
    }

    private static let saleWord = "transaction"

    /// A restored cluster does so at any feature level, because the lost history may have been at a
    /// higher one.
    fileprivate var takesIDFromTransaction: Bool {
        !transactionID.isEmpty && (isNamedByTransaction || id.rawValue >= NewHistory.lowestIndex)
    }

    /// The ID of the order that this outcome begins, which is the event ID of the order's first
    /// sale. A tracker may know the order by it already.
    fileprivate func orderID(in session: Session) -> String {
        if takesIDFromTransaction {
            return Self.name(session.project, Self.saleWord, [transactionID])
        }
        return Conversion.Subject(
            trigger: .started, session: session.id, touch: credit.lastTouch, outcome: id
        ).eventID
    }

    private static func name(_ project: ProjectID, _ word: String, _ ids: [Text]) -> String {
        var digest = Digest64()
        for id in ids where !id.isEmpty { digest.absorb(id.utf8) }
        return "\(project)-\(word)-\(String(digest.value, radix: 16))"
    }
}
