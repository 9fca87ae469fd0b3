import Wire

// Which outcomes may share a transaction ID, and whose credit a refund takes.
extension RoutingState {
    /// The answer to an entry that repeats or contradicts the outcomes with its transaction ID; nil
    /// if it can be recorded.
    func answer(
        to entry: OutcomeEntry, of kind: OutcomeType.Kind, for chat: Chat,
        among related: [StoredOutcome]
    ) -> Outcome? {
        let types = outcomeTypes(of: chat.project)
        guard level.has(.partialRefunds) else {
            // An ID has one refund and one other outcome, voided or not.
            guard related.allSatisfy({ $0.chat == chat }) else { return .refused(.alreadyExists) }
            let first = related.map(\.outcome).first {
                ($0.asRecorded.kind == .refund) == (kind == .refund)
            }
            return first.map {
                $0.isRepeated(by: entry, types)
                    ? .done(id: $0.id.rawValue) : .refused(.alreadyExists)
            }
        }
        let repeated = related.filter { $0.chat == chat }.map(\.outcome).filter {
            $0.refundID == entry.refundID && $0.isRepeated(by: entry, types)
                && ($0.kind == kind || $0.asRecorded.kind == kind)
        }
        if let first = repeated.first(where: { !$0.isVoided }) ?? repeated.last {
            return .done(id: first.id.rawValue)
        }
        if let refusal = related.refusal(of: kind, entry.amount, entry.refundID, for: chat) {
            return .refused(refusal)
        }
        return related.count < OutcomeLimits.perTransaction
            ? nil : .refused(.invalid(OutcomeCommand.fullTransaction))
    }

    /// Why a correction would contradict the other outcomes with the transaction ID. Contradictions
    /// from level 4 do not prevent a change of the amount.
    func refusal(ofCorrecting old: CustomerOutcome, to new: CustomerOutcome, of chat: Chat)
        -> Refusal?
    {
        guard level.has(.partialRefunds), !new.isVoided,
            old.isVoided || old.kind != new.kind || old.amount?.currency != new.amount?.currency
        else { return nil }
        return outcomes(withTransaction: new.transactionID, in: chat.project)
            .filter { $0.outcome.id != new.id }
            .refusal(of: new.kind, new.amount, new.refundID, for: chat)
    }

    /// The credit for a customer's refunds among the outcomes of a transaction ID; nil if the order
    /// has no sale.
    func creditOfSale(among related: [StoredOutcome], of chat: Chat) -> OutcomeCredit? {
        guard level.has(.partialRefunds) else { return related.first?.outcome.credit }
        let sales = related.filter { $0.chat == chat && $0.outcome.kind == .sale }.map(\.outcome)
        return (sales.first { !$0.isVoided } ?? sales.last)?.credit
    }

    /// Gives an order's refunds the credit of its sale, which may have come after them.
    mutating func creditRefunds(ofTransaction id: Text, of chat: Chat) {
        guard level.has(.partialRefunds) else { return }
        let related = outcomes(withTransaction: id, in: chat.project)
        guard let credit = creditOfSale(among: related, of: chat) else { return }
        let moved = related.filter {
            $0.chat == chat && $0.outcome.kind == .refund && $0.outcome.credit != credit
        }
        for sessionID in Set(moved.map(\.session)).sorted() {
            guard var session = sessions[sessionID] else { continue }
            let before = session.outcomes
            session.outcomes = before.map { old in
                guard moved.contains(where: { $0.outcome.id == old.id }) else { return old }
                var (withdrawn, new) = (old, old)
                (withdrawn.isVoided, new.credit) = (true, credit)
                if level.has(.refundsFollowSale) { new.rememberBasis(of: old) }
                didChangeCustomerOutcome(from: old, to: withdrawn)
                didChangeCustomerOutcome(from: nil, to: new)
                return new
            }
            for (old, new) in zip(before, session.outcomes)
            where level.has(.refundsFollowSale) && old.neverHadTouch && !new.neverHadTouch {
                convert(creditedRefund: new, in: session)
            }
            store(session)
        }
    }
}

extension [StoredOutcome] {
    /// Why an outcome cannot join these. Those that are not voided may be one lead of any customer,
    /// and one customer's sale and refunds, in one currency and with different refund IDs.
    fileprivate func refusal(
        of kind: OutcomeType.Kind, _ amount: Money?, _ refundID: Text, for chat: Chat
    ) -> Refusal? {
        let rivals = filter {
            !$0.outcome.isVoided && ($0.outcome.kind == .lead) == (kind == .lead)
        }
        guard rivals.allSatisfy({ $0.chat == chat }) else { return .alreadyExists }
        let others = rivals.map(\.outcome)
        if let amount, kind != .lead,
            others.contains(where: {
                ($0.kind == .refund || kind == .refund)
                    && ($0.amount ?? amount).currency != amount.currency
            })
        {
            return .invalid(OutcomeCommand.otherCurrency)
        }
        let isTaken = others.contains {
            $0.kind == kind && (kind != .refund || $0.refundID == refundID)
        }
        return isTaken ? .alreadyExists : nil
    }

    /// The `revision` of an outcome that joins these.
    func nextRevision(of kind: OutcomeType.Kind, refundID: Text) -> UInt32 {
        map(\.outcome).filter { $0.asRecorded.kind == kind && $0.refundID == refundID }
            .map { $0.revision + 1 }.max() ?? 0
    }
}
