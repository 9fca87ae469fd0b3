import Routing
import Wire

/// Sales and refunds from agents, the API and Telegram, which share a few transaction IDs.
extension Workload {
    /// One step, from any node's possibly stale view.
    func actForOutcomes(_ project: ProjectID) throws {
        guard let state = view?.state else { return }
        guard !state.outcomeTypes(of: project).types.isEmpty else {
            var types = OutcomeTypes(
                OutcomeType.Kind.allCases.map {
                    OutcomeType(key: Text($0.word), name: Text($0.word), kind: $0)
                })
            (types.payment, types.refund) = ("sale", "refund")
            if let dollar = Currency("USD"), let euro = Currency("EUR") {
                types.exchange = ExchangeRates(to: dollar, [try ExchangeRate(euro, decimal: "1.1")])
            }
            return try submit(.outcomes(.setTypes(project, by: agents[0], types)))
        }
        let customer =
            cluster.chance.happens(permille: 200)
            ? Self.forgettable : TelegramID(cluster.chance.number(1...6))
        let isRefund = cluster.chance.happens(permille: 250)
        var entry = OutcomeEntry(
            isRefund ? "refund" : "sale", amount: Currency("EUR").flatMap { Money(units: 990, $0) },
            transactionID: Text("\(customer)-\(cluster.chance.number(1...3))"))
        if isRefund { entry.refundID = Text("\(nextMessageID % 3)") }
        // Another amount, or another customer's order, is accepted only after a void.
        switch nextMessageID % 7 {
        case 0: entry.amount = Currency("EUR").flatMap { Money(units: 490, $0) }
        case 1: entry.transactionID = "1-1"
        // A refund must be in its sale's currency, and a lead must not block its order's sale.
        case 2: entry.amount = Currency("USD").flatMap { Money(units: 990, $0) }
        case 3 where !isRefund: entry.type = "lead"
        default: break
        }
        let session = state.latestSession(project: project, user: customer)
        // Just before the latest session, so that the credit needs earlier ones, evicted or not.
        if nextMessageID % 2 == 0 {
            entry.happenedAt = session.flatMap(state.session)?.openedAt
                .adding(milliseconds: -(nextMessageID % 5) * 1000)
        }
        switch (cluster.chance.number(0...3), session) {
        case (0, let id?): try submit(.outcomes(.record(id, by: agents[0], entry)))
        case (1, let id?):
            guard let outcome = state.session(id)?.outcomes.last else { return }
            var change = OutcomeChange(isVoided: !outcome.isVoided)
            change.happenedAt = entry.happenedAt
            try submit(.outcomes(.correct(outcome.id, in: id, by: agents[0], change)))
        case (2, _):
            let message = InboundMessage(
                user: customer, name: "customer", messageID: nextMessageID, text: "payment")
            var update = newUpdate(project, .message(message))
            update.payment =
                isRefund
                ? .refunded(entry.amount, chargeID: entry.transactionID)
                : .paid(entry.amount, chargeID: entry.transactionID)
            try receive(update)
        default:
            let chat = Chat(project: project, user: customer)
            try submit(.outcomes(.recordForCustomer(chat, by: agents[0], entry))) { [self] answer in
                guard case .applied(_, .done(let id)) = answer else { return }
                acknowledgedOutcomes.insert(OutcomeID(id))
            }
        }
    }
}

extension FinalCheck {
    /// No transaction counts twice or is recorded twice alike, in memory or evicted, and the index
    /// leads to each. Every acknowledged outcome is in a session, unless retention deleted some.
    func checkOutcomes(_ disk: SimulatedDisk, _ state: RoutingState, acknowledged: Set<OutcomeID>)
        throws
    {
        let tables = [RowTable.session.rawValue, RowTable.evictedSession.rawValue]
        var missing = acknowledged
        var seen: Set<String> = []
        for key in disk.rows.keys.filter({ tables.contains($0.table) }).sorted() {
            let session = try Session(id: SessionID(key.major), value: disk.rows[key] ?? [])
            missing.subtract(session.outcomes.map(\.id))
            for outcome in session.outcomes where outcome.kind != .refund {
                guard outcome.happenedAt != outcome.at, !session.isErased,
                    let touch = outcome.credit.lastTouch, touch.startedAt > outcome.happenedAt
                else { continue }
                throw Violation("outcome \(outcome.id) credits a link that came after it")
            }
            for outcome in session.outcomes where !outcome.transactionID.isEmpty {
                let name =
                    "\(outcome.kind) \(outcome.transactionID)/\(outcome.refundID) "
                    + "of project \(session.project)"
                let amount = outcome.amount.map { "\($0.units) \($0.currency)" } ?? ""
                let details = "\(session.user) \(outcome.type) \(amount)"
                guard seen.insert("\(name) \(details)").inserted,
                    outcome.isVoided || seen.insert(name).inserted
                else { throw Violation("\(name) is there twice") }
                let indexed = state.sessions(
                    withTransaction: outcome.transactionID, in: session.project)
                guard indexed.contains(session.id), !session.isErased else {
                    throw Violation("\(name) is not indexed, or has outlasted an erasure")
                }
            }
        }
        let hasDeleted = state.projects.contains {
            state.totalsRevision(of: $0.id) != 0
                || state.retentionLedger(of: $0, at: LogTime(milliseconds: 0)).sessionsLostBefore
                    != nil
        }
        if let lost = missing.min(), !hasDeleted {
            throw Violation("outcome \(lost) was acknowledged and is in no session")
        }
    }
}
