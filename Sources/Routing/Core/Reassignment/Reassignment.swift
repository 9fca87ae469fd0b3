import Assignment
import Wire

// A customer who has waited too long for one agent moves to another (level 7). `TimerPolicy` says
// how long is too long, and `ProjectTimers` finds the session whose time is up.
extension RoutingState {
    /// Acts on the timers that have run out, until `budget` is used up. They wait while the queue
    /// has a backlog, so that their sessions never overtake it.
    mutating func runTimers(_ budget: inout Int, drainBudget: inout Int) {
        updateTimerClocks()
        while budget > 0, !isBacklogged, let due = timerDeadlines.popDue(at: now.time) {
            let slot = roomSlots[due.project]!
            let step = nextStep(of: due.agent, in: slot)!
            budget -= decisionCost(in: slot)
            var session = sessions[step.session]!
            perform(step.action, on: &session, in: slot)
            store(session)
            scheduleTimers(of: due.agent, in: slot)
            settle(&drainBudget)
        }
        updateTimerClocks()
    }

    private mutating func perform(
        _ action: TimerPolicy.Action, on session: inout Session, in slot: Int
    ) {
        switch action {
        case .move(.unopened) where session.isSnoozed || session.isOutOfReach:
            // No other agent could do more for these.
            forgetOpening(of: session.id, by: session.owner!)
            session.timer.openStart = nil
        case .move(let reason):
            let (agent, since) = (session.owner!, max(session.waitStart, session.assignedAt!))
            noteDedicatedAgent(of: &session, in: slot)
            reassign(&session, because: reason, in: slot)
            if reason == .unanswered { noteIgnoring(by: agent, since: since, in: slot) }
        case .markIdle: markIdle(session.owner!)
        case .alert: alertManagers(of: &session, waitingFor: session.owner!)
        case .warn:
            session.timer.warnedAt = timerReading(in: slot)
            notify(session.owner!, of: .reassignSoon, in: session)
        case .resume:
            if session.timer.isOnHold { startTimer(of: &session, in: slot) }
            (session.timer.isOnHold, session.timer.warnedAt) = (false, nil)
        }
    }

    /// A colleague is free for a session whose time was up earlier.
    mutating func reassignLate(_ id: SessionID, in slot: Int) {
        var session = sessions[id]!
        let reason = session.timer.expired!
        session.timer.expired = nil
        if timerPolicy(in: slot).limitsReplies(reason) {
            reassign(&session, because: reason, in: slot)
            precondition(session.timer.expired == nil, "the drain and the decision differ")
        }
        store(session)
    }

    /// Moves a session to a colleague who is present. Without one, managers are alerted, and the
    /// session waits for the first who is free: with its agent, or in the queue if they are absent.
    private mutating func reassign(
        _ session: inout Session, because reason: HistoryItem.Neglect, in slot: Int
    ) {
        let agent = session.owner!
        session.timer.noteMiss(by: agent)
        if reason.isMissedReply,
            session.moves >= rooms[slot].project.settings.timers.firstReplyMoves
        {
            session.timer.isOutOfMoves = true
            return alertManagers(of: &session, waitingFor: agent)
        }
        let choice = chooseColleague(for: &session, because: reason, in: slot)
        if choice.decision.chosen == nil {
            alertManagers(of: &session, waitingFor: agent)
            // Where agents claim their sessions, the queue is the only way to a colleague.
            let isForClaiming = reason == .overdue && rooms[slot].project.settings.claimOnly
            if reason.isMissedReply, !isForClaiming { return session.timer.expired = reason }
        }
        let wasUnopened = session.timer.openStart != nil
        release(&session)
        if wasUnopened { countMiss(of: agent) }
        if reason.isMissedReply { session.moves += 1 }
        noteLost(session, by: agent, because: reason)
        if choice.decision.chosen != nil {
            carryOut(choice, &session, in: slot)
        } else {
            // The agent may still be available on their phone, and must not get it straight back.
            if reason == .unopened { exclude(agent, from: &session) }
            session.timer.needsPresentAgent = true
            enqueue(&session, in: slot)
            didEnqueue(session, because: reason.cause)
        }
        record(.rerouted(from: agent, because: reason), choice.decision, in: &session)
    }

    /// Asks the router. A session leaves its pool if no member is free and it has waited for them
    /// long enough.
    private func chooseColleague(
        for session: inout Session, because reason: HistoryItem.Neglect, in slot: Int
    ) -> Router.Choice {
        var request = AssignmentRequest(
            session, cause: reason.cause, at: now, currentAgent: session.owner)
        request.needsPresentAgent = true
        let choice = decide(request, in: slot)
        guard choice.decision.chosen == nil, let pool = session.pool,
            let end = restrictionEnd(of: pool, since: session.poolStart, in: slot), end <= now.time
        else { return choice }
        session.leavePool()
        return chooseColleague(for: &session, because: reason, in: slot)
    }

    /// Alerts managers, once per wait. For a session in the queue, `agent` is `.automatic`.
    mutating func alertManagers(of session: inout Session, waitingFor agent: AgentID) {
        guard !session.isAlerted else { return }
        session.isAlerted = true
        record(.alerted(noReplyFrom: agent), in: &session)
        // A missed reply target has notified them already.
        if !session.isOverdue { notifyManagers(overdue: session) }
    }
}
