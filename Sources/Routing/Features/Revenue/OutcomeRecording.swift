import Wire

// Outcomes are recorded once per transaction ID, credited, and corrected.
extension RoutingState {
    /// Applies `OutcomeCommand.record`.
    mutating func recordOutcome(_ entry: OutcomeEntry, in id: SessionID, by agent: AgentID)
        -> Outcome
    {
        guard let session = sessions[id], canSee(agent, session) else { return .refused(.notFound) }
        guard canReply(agent, session.project) || isManager(agent, of: session.project) else {
            return .refused(.forbidden)
        }
        guard !isForgotten(session) else { return .refused(.wrongState) }
        return add(entry, of: session.chat, to: session, source: .agent, by: agent)
    }

    /// Applies `OutcomeCommand.recordForCustomer`.
    mutating func recordOutcome(_ entry: OutcomeEntry, of chat: Chat, by agent: AgentID) -> Outcome
    {
        guard roomSlots[chat.project] != nil, chat.user.isOfTelegram, !isUnknownCustomerNumber(chat)
        else {
            return .refused(.notFound)
        }
        guard isManager(agent, of: chat.project) else { return .refused(.forbidden) }
        let session = latest[chat].flatMap { sessions[$0] }
        return add(entry, of: chat, to: session, source: .api, by: agent)
    }

    /// Applies `OutcomeCommand.replayHolder`. A journal's base state has no evicted sessions.
    mutating func replayHolder(of chat: Chat, by agent: AgentID) -> Outcome {
        guard sessions.evicted.isEmpty, let slot = roomSlots[chat.project],
            rooms[slot].project.lifecycle == .active, chat.user.rawValue > 0,
            isManager(agent, of: chat.project)
        else { return .refused(.wrongState) }
        let known = latest[chat].flatMap { sessions[$0] }
        if known.map({ needsHolder(after: $0, in: slot) }) ?? true {
            store(newOutcomeHolder(chat, after: known, in: slot))
        }
        return .done(id: 0)
    }

    /// Takes a payment or refund message and records its outcome, even if the flood limit or a
    /// block keeps the message from agents.
    mutating func recordPayment(_ payment: TelegramPayment, _ arrival: inout Arrival, in slot: Int)
        -> SessionID
    {
        let chat = Chat(project: rooms[slot].project.id, user: arrival.message.user)
        // The agent who is only assigned because of this message has not made the sale.
        let agent = latest[chat].flatMap { sessions[$0] }?.servingAgent(level: level)
        let id = receive(payment: &arrival, of: chat, in: slot)
        if let entry = payment.entry(in: outcomeTypes(of: chat.project)) {
            // A refusal means that the charge is recorded already, or below level 6 that the
            // session is full.
            _ = add(entry, of: chat, to: sessions[id], source: .telegram, by: nil, paidTo: agent)
        }
        return id
    }

    /// Takes a payment message. From level 6, a session that has no room for its outcome is
    /// completed first, and a conversation with agents continues with agents.
    private mutating func receive(payment arrival: inout Arrival, of chat: Chat, in slot: Int)
        -> SessionID
    {
        if level.has(.fullSessionPayments), var full = latest[chat].flatMap({ sessions[$0] }),
            full.state != .completed, full.outcomes.count >= OutcomeLimits.perSessionWithPayments
        {
            let isWithAgents = full.state != .bot && !isBarred(chat.user, of: chat.project)
            complete(&full, by: nil, in: slot)
            store(full)
            if isWithAgents { return open(arrival, chat, after: sessions[full.id], in: slot) }
        }
        return receive(&arrival, in: slot)
    }

    /// `agent` had the conversation before a payment message of Telegram arrived.
    private mutating func add(
        _ entry: OutcomeEntry, of chat: Chat, to known: Session?, source: CustomerOutcome.Source,
        by recorder: AgentID?, paidTo agent: AgentID? = nil
    ) -> Outcome {
        let (slot, types) = (roomSlots[chat.project]!, outcomeTypes(of: chat.project))
        if let refusal = rooms[slot].project.lifecycle.refusal { return .refused(refusal) }
        guard let type = types.typeEver(entry.type) else {
            return .refused(.invalid("the outcome type"))
        }
        guard entry.transactionID.utf8.count <= OutcomeLimits.transactionBytes else {
            return .refused(.invalid("transactionId"))
        }
        if let time = entry.happenedAt, !OutcomeLimits.allows(time, at: now.time) {
            return .refused(.invalid(OutcomeCommand.impossibleTime))
        }
        let isRefund = type.kind == .refund
        if !entry.refundID.isEmpty {
            guard isRefund, !entry.transactionID.isEmpty,
                entry.refundID.utf8.count <= OutcomeLimits.transactionBytes
            else { return .refused(.invalid(OutcomeCommand.strayRefundID)) }
        }
        let related = outcomes(withTransaction: entry.transactionID, in: chat.project)
        if let answer = answer(to: entry, of: type.kind, for: chat, among: related) {
            return answer
        }
        guard types.type(entry.type) != nil else { return .refused(.invalid("the outcome type")) }
        let serving = source == .telegram ? agent : known?.servingAgent(level: level)
        var session: Session
        if let known, source == .agent || !needsHolder(after: known, in: slot) {
            let hasRoom =
                level.has(.paymentOutcomeLimit) && source == .telegram
                ? known.outcomes.count < OutcomeLimits.perSessionWithPayments
                : known.hasRoomForOutcome
            guard hasRoom else { return .refused(.invalid("too many outcomes")) }
            session = known
        } else {
            session = newOutcomeHolder(chat, after: known, in: slot)
            if level.has(.datedOutcomes) { session.agentTrail.inherited = serving }
        }
        var outcome = CustomerOutcome(
            id: OutcomeID(now.index), at: now.time, source: source, type: type.number,
            kind: type.kind, amount: entry.amount, transactionID: entry.transactionID,
            recordedBy: recorder)
        if level.has(.storedAttributionWindow) {
            outcome.attributionMilliseconds = types.attributionMilliseconds
        }
        if level.has(.partialRefunds), !entry.transactionID.isEmpty {
            (outcome.isNamedByTransaction, outcome.refundID) = (true, entry.refundID)
            outcome.revision = related.nextRevision(of: type.kind, refundID: entry.refundID)
        }
        outcome.dating = entry.happenedAt.map { dating($0, in: session) }
        if isRefund, let inherited = creditOfSale(among: related, of: chat) {
            outcome.credit = inherited
        } else if !level.has(.refundsFollowSale) || !outcome.followsSale {
            outcome.credit = credit(of: outcome, in: session)
            // The session may have been created or assigned by this very entry.
            if source != .agent, outcome.dating == nil { outcome.credit.agent = serving }
        }
        session.outcomes.append(outcome)
        indexTransaction(entry.transactionID, of: session)
        outcomeChanged(from: nil, to: outcome, by: recorder, in: &session)
        store(session)
        creditRefunds(ofTransaction: entry.transactionID, of: chat)
        return .done(id: outcome.id.rawValue)
    }

    /// Whether a customer's latest session cannot take an outcome: it is full, or half of its
    /// retention period is over, so that recurring sales cannot keep a conversation forever. Not
    /// sooner, because a session that has a successor cannot be reopened.
    private func needsHolder(after session: Session, in slot: Int) -> Bool {
        guard let completedAt = session.completedAt else { return false }
        guard session.hasRoomForOutcome else { return true }
        let settings = rooms[slot].project.settings
        guard let retention = settings.sessionRetentionMilliseconds else { return false }
        let delay = max(retention / 2, settings.reopenMilliseconds)
        return now.time > completedAt.adding(milliseconds: delay)
    }

    private mutating func newOutcomeHolder(_ chat: Chat, after previous: Session?, in slot: Int)
        -> Session
    {
        var holder = newHolder(chat, after: previous, in: slot)
        holder.unreachable = previous?.unreachable
        return holder
    }

    private func dating(_ time: LogTime, in session: Session) -> OutcomeDating {
        OutcomeDating(min(time, now.time), latestSession: latest[session.chat] ?? session.id)
    }

    /// Whether an agent may correct an outcome of a project.
    public func mayCorrect(_ outcome: CustomerOutcome, in project: ProjectID, _ agent: AgentID)
        -> Bool
    {
        isManager(agent, of: project) || (outcome.recordedBy == agent && canReply(agent, project))
    }

    /// Applies `OutcomeCommand.correct`.
    mutating func correctOutcome(
        _ id: OutcomeID, in sessionID: SessionID, by agent: AgentID, _ change: OutcomeChange
    ) -> Outcome {
        guard var session = sessions[sessionID], let old = session.outcome(id) else {
            return .refused(.notFound)
        }
        guard mayCorrect(old, in: session.project, agent) else { return .refused(.forbidden) }
        if let refusal = lifecycle(of: .project(session.project))?.refusal {
            return .refused(refusal)
        }
        let types = outcomeTypes(of: session.project)
        var new = old
        // An outcome may keep a type that was removed.
        if let key = change.type, key != types.type(number: old.type)?.key || types.type(key) != nil
        {
            guard let type = types.type(key) else { return .refused(.invalid("the outcome type")) }
            (new.type, new.kind) = (type.number, type.kind)
        }
        if let amount = change.amount { new.amount = amount }
        new.isVoided = change.isVoided ?? old.isVoided
        if let time = change.happenedAt, time != old.happenedAt {
            guard time == old.at || OutcomeLimits.allows(time, at: now.time) else {
                return .refused(.invalid(OutcomeCommand.impossibleTime))
            }
            new.dating = time == old.at ? nil : dating(time, in: session)
        }
        guard new != old else { return .done(id: id.rawValue) }
        if let refusal = refusal(ofCorrecting: old, to: new, of: session.chat) {
            return .refused(refusal)
        }
        if !old.transactionID.isEmpty {
            new.original = old.asRecorded
            if level.has(.refundsFollowSale), old.kind == .sale, new.kind != .sale {
                new.isFormerSale = true
            }
        }
        recredit(&new, after: old, in: session)
        session.outcomes = session.outcomes.map { $0.id == id ? new : $0 }
        outcomeChanged(from: old, to: new, by: agent, in: &session)
        store(session)
        creditRefunds(ofTransaction: new.transactionID, of: session.chat)
        return .done(id: id.rawValue)
    }

    /// Called for each outcome that is recorded (`old` is nil) or corrected. The session has the
    /// new outcome already, and the caller stores it.
    private mutating func outcomeChanged(
        from old: CustomerOutcome?, to new: CustomerOutcome, by agent: AgentID?,
        in session: inout Session
    ) {
        let type = outcomeTypes(of: session.project).type(number: new.type)
        let item = OutcomeItem(
            outcome: new.withoutTransaction, key: type?.key ?? "", name: type?.name ?? "",
            correctedBy: old == nil ? nil : agent)
        record(.outcome(item), in: &session)
        tellHooks(old == nil ? .outcomeRecorded : .outcomeCorrected, in: session) {
            event, content in
            (event.agent, event.outcome) = (agent, new.withoutTransaction)
            (content.transactionID, content.refundID) = (new.transactionID, new.refundID)
        }
        convert(from: old, to: new, in: session)
        didChangeCustomerOutcome(from: old, to: new)
    }

    /// Removes the transaction IDs of a session that is erased. The amounts stay for reports.
    mutating func forgetTransactions(of session: inout Session) {
        guard session.hasOutcomes else { return }
        unindexTransactions(of: session)
        session.outcomes = session.outcomes.map(\.withoutTransaction)
    }
}
