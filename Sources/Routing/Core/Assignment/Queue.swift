import Assignment
import Wire

extension RoutingState {
    /// A session needs an agent: new, reopened, given back, or its agent left. It is given at once
    /// or begins to wait; either way the answer is a decision to be recorded with the occasion.
    ///
    /// Deciding at once is what the drain would do: every session that waits already has no
    /// candidate, unless there is a backlog, and then this one queues behind it.
    mutating func arrive(
        _ session: inout Session, cause: Decision.Cause, lastOwner: AgentID? = nil, in slot: Int
    ) -> Decision {
        let isFresh = cause == .new || cause == .reopen || cause == .handover
        if isFresh {
            session.timer.forgetWait()
            willRoute(&session)
            noteOwnAgents(of: &session, lastOwner: lastOwner, in: slot)
        } else {
            noteDedicatedAgent(of: &session, in: slot)
        }
        var choice = decide(
            AssignmentRequest(
                session, cause: cause, at: now, waitingSince: session.place, lastAgent: lastOwner),
            in: slot)
        if choice.decision.chosen != nil, isBacklogged, mustQueue(cause, in: slot) {
            session.isReturning = choice.decision.way == .lastOwner && level.has(.returnToLastAgent)
            (choice.decision.chosen, choice.decision.share) = (nil, nil)
            choice.decision.way = .behindQueue
            choice.decision.cursorAfter = choice.decision.cursorBefore
        }
        let decision = choice.decision
        // Once the project opens it goes where it would go now.
        if decision.way == .held, lastOwner != nil, level.has(.returnToLastAgent) {
            session.isReturning = true
        }
        if decision.chosen == nil {
            if isFresh { joinBacklog(&session, in: slot) }
            enqueue(&session, in: slot)
            didEnqueue(session, because: cause)
            if decision.way == .behindQueue { noteDrain(slot) }
        } else {
            carryOut(choice, &session, in: slot)
            draft.applied.events.append(
                .sessionAssigned(in: session.project, waitedMilliseconds: 0))
        }
        return decision
    }

    /// Notes the agents whom the customer of a session knows, for as long as it needs an agent.
    @inline(__always)
    private func noteOwnAgents(of session: inout Session, lastOwner: AgentID?, in slot: Int) {
        if rooms[slot].project.settings.dedicatedAgents {
            session.lead.dedicatedAgent = dedicatedAgent(of: session)
        }
        if rooms[slot].project.settings.mode == .fairShare {
            session.lead.formerAgent = lastOwner ?? session.previousAgent
            // It is no lead for them either if it reaches them later, by way of a colleague.
            for case let own? in [session.lead.dedicatedAgent, session.lead.formerAgent] {
                session.lead.count(for: own)
            }
        }
    }

    /// A session needs another agent, and the customer's dedicated agent comes first again.
    func noteDedicatedAgent(of session: inout Session, in slot: Int) {
        guard level.has(.dedicatedThroughout), rooms[slot].project.settings.dedicatedAgents else {
            return
        }
        session.lead.dedicatedAgent = dedicatedAgent(of: session)
    }

    /// The sessions of an agent who leaves are a backlog themselves. From level 7 on, they do not
    /// queue behind each other.
    private func mustQueue(_ cause: Decision.Cause, in slot: Int) -> Bool {
        !level.has(.leavingOrder) || cause != .leaving || isDrainPending
            || !rooms[slot].queue.isEmpty
    }

    /// Gives a session that is in no queue and nobody's to the chosen agent, and moves the turn.
    /// `actor` is the agent who asked for it, if any.
    mutating func carryOut(
        _ choice: Router.Choice, _ session: inout Session, in slot: Int, by actor: AgentID? = nil
    ) {
        let decision = choice.decision
        let desk = deskSlots[decision.chosen!]!
        if case .some = decision.share { countLead(choice, &session, in: slot) }
        if decision.chosen == actor { session.timer.isReminder = false }
        assign(&session, to: desk, in: slot)
        if decision.chosen != actor { notify(decision.chosen!, of: .assigned, in: session) }
        if decision.way == .named {
            noteChosenByHand(&session, in: slot)
        } else {
            session.isByHand = false
            watch(&session, desk: desk, in: slot)
            session.timer.awaitsFirstReply =
                level.has(.unifiedReassignment) && !session.isAnswered
                && rooms[slot].project.settings.timers.firstReplyMilliseconds != nil
            if usesPhones(slot) { awaitOpening(of: &session, by: desk, in: slot) }
            if decision.way == .offline, !desks[desk].isOnline { went(decision.chosen!, in: slot) }
        }
        guard let cursor = choice.cursor else { return }
        rooms[slot].rotation.move(cursor)
        draft.note(cursor.key, in: slot)
    }

    /// Makes a session that is in no queue and nobody's an agent's.
    mutating func assign(_ session: inout Session, to desk: Int, in slot: Int) {
        let agent = desks[desk].account.id
        willAssign(&session, to: agent)
        session.state = .assigned
        session.owner = agent
        if session.lastOwner != agent {
            session.timer.awaitsFirstReply = false
            if session.hasLead { session.lead.isSteppedIn = false }
        }
        session.lastOwner = agent
        session.version += 1
        session.assignedAt = now.time
        session.completedAt = nil
        session.leaveQueue()
        if level.has(.unifiedReassignment) { startTimer(of: &session, in: slot) }
        clearExclusions(&session)
        desks[desk].add(session.id, of: session.project)
        if session.isAnswered { rest(session, in: slot) }
        noteCandidates(ofDesk: desk)
        let isLimited =
            desks[desk].account.newPerMinute > 0 || rooms[slot].project.settings.newPerMinute > 0
        desks[desk].load.note(now, project: session.project, isLimited: isLimited)
        draft.loads.note(desk)
        if isLimited { scheduleWindow(desk) }
        didAssign(session, to: agent)
    }

    /// Takes a session from its owner; whoever calls says what becomes of it.
    mutating func release(_ session: inout Session) {
        let desk = deskSlots[session.owner!]!
        unwatch(&session)
        session.timer.stop()
        forgetUntold(&session)
        if session.isAnswered { wake(session, in: roomSlots[session.project]!) }
        if session.isSnoozed {
            cancelSnooze(&session)
            if level.has(.reminders) { session.becomeReminder() }
        }
        if unopenedCount > 0 { forgetOpening(of: session.id, by: session.owner!) }
        desks[desk].remove(session.id, of: session.project)
        session.owner = nil
        noteDrain(ofDesk: desk)
    }

    /// Lets a session that is nobody's wait at its place.
    mutating func enqueue(_ session: inout Session, in slot: Int) {
        if session.state != .unassigned {
            session.state = .unassigned
            session.version += 1
        }
        session.completedAt = nil
        if level.has(.queueWaits), session.place != now.time { session.queuedAt = now.time }
        rooms[slot].queue.insert(session)
        if session.isAnswered { rest(session, in: slot) }
        if let pool = session.pool { scheduleRestriction(pool, in: slot) }
        schedulePatience(slot)
    }

    /// Takes a waiting session out of the queue; whoever calls says what becomes of it.
    mutating func dequeue(_ session: inout Session, in slot: Int) {
        rooms[slot].queue.remove(session)
        if session.isAnswered { wake(session, in: slot) }
        if let pool = session.pool { scheduleRestriction(pool, in: slot) }
        clearExclusions(&session)
        forgetUntold(&session)
    }

    /// Ends a session that is in no queue and nobody's.
    mutating func close(_ session: inout Session, in slot: Int) {
        let wasWithBot = session.state == .bot
        session.state = .completed
        session.version += 1
        session.completedAt = now.time
        session.wokeAt = nil
        session.leaveAgents()
        session.leaveQueue()
        clearExclusions(&session)
        listCompleted(
            session.id, lastOwner: session.lastOwner, isBotOnly: session.isBotOnly, in: slot)
        carryOverUndelivered(in: &session)
        didClose(session, wasWithBot: wasWithBot)
    }

    /// Excludes an agent from a session that is about to wait.
    mutating func exclude(_ agent: AgentID, from session: inout Session) {
        session.exclusions.removeAll { $0.agent == agent }
        if session.exclusions.count == Session.Exclusion.limit { session.exclusions.removeFirst() }
        let until = now.time.adding(milliseconds: Session.Exclusion.milliseconds)
        session.exclusions.append(Session.Exclusion(agent: agent, until: until))
        expiries.set(.exclusion(session.id), session.exclusions[0].until)
    }

    private mutating func clearExclusions(_ session: inout Session) {
        guard !session.exclusions.isEmpty else { return }
        session.exclusions = []
        expiries.set(.exclusion(session.id), nil)
    }

    /// The first exclusion of a waiting session ended: it waits on among others.
    mutating func endExclusions(of id: SessionID) {
        var session = sessions[id]!
        let slot = roomSlots[session.project]!
        rooms[slot].queue.remove(session)
        session.exclusions.removeAll { $0.until <= now.time }
        rooms[slot].queue.insert(session)
        expiries.set(.exclusion(id), session.exclusions.first?.until)
        noteDrain(slot)
        store(session)
    }

    /// Keeps a changed session.
    mutating func store(_ session: Session) {
        let slot = roomSlots[session.project]!
        // Usually the session need not be copied to update its timers.
        if session.targetTimer == nil, rooms[slot].project.settings.replyTargetMilliseconds == nil,
            isAgeCurrent(of: session)
        {
            return store(timed: session, in: slot)
        }
        var session = session
        runTargetTimer(of: &session, in: slot)
        age(&session, in: slot)
        store(timed: session, in: slot)
    }

    private mutating func store(timed session: Session, in slot: Int) {
        willStore(session)
        sessions.put(session, changedAt: level.has(.sessionChangeTimes) ? now.time : nil)
        draft.sessions.note(session.id)
        if rooms[slot].unanswered.update(session),
            rooms[slot].project.settings.replyTargetMilliseconds != nil
        {
            scheduleTarget(slot)
        }
        indexTimers(of: session, in: slot)
        if session.state == .completed || !records.covered.isEmpty { updateCover(of: session) }
        if undelivered.update(session) {
            draft.applied.events.append(.undeliveredChanged(session.id))
        }
        if session.needsManager {
            rooms[slot].alerted.insert(session.id)
        } else if rooms[slot].alerted.count > 0 {
            rooms[slot].alerted.remove(session.id)
        }
    }

    /// The drain must look at a project's queue.
    mutating func noteDrain(_ slot: Int) {
        noteCandidates(slot)
        guard rooms[slot].needsAgents else { return }
        let place = toDrain.firstIndex { $0 >= slot } ?? toDrain.count
        if place == toDrain.count || toDrain[place] != slot { toDrain.insert(slot, at: place) }
    }

    /// Somebody may have become a candidate of a project, or ceased to be one.
    mutating func noteCandidates(_ slot: Int) {
        if rooms[slot].gone?.isCounting == true { draft.candidates.note(slot) }
    }

    /// An agent's load grew.
    private mutating func noteCandidates(ofDesk desk: Int) {
        for slot in desks[desk].rooms { noteCandidates(slot) }
    }

    /// An agent's presence or load changed: the drain must look at every queue of theirs.
    mutating func noteDrain(ofDesk desk: Int) {
        for slot in desks[desk].rooms { noteDrain(slot) }
    }
}
