import Wire

// A session returns to its owner when it wakes, even above their limit of open sessions. The owner
// then gets no new session until they are below the limit again.
extension RoutingState {
    /// An agent's open sessions that are not snoozed, by project and ID.
    public func activeSessions(of agent: AgentID) -> [SessionID] {
        guard let desk = deskSlots[agent] else { return [] }
        let snoozed = desks[desk].snoozed
        return desks[desk].open.ascending().filter { !snoozed.contains($0) }.map(\.session)
    }

    /// An agent's snoozed sessions, by project and ID.
    public func snoozedSessions(of agent: AgentID) -> [SessionID] {
        deskSlots[agent].map { desks[$0].snoozed.ascending().map(\.session) } ?? []
    }

    /// The number of an agent's snoozed sessions in a project.
    public func snoozedCount(of agent: AgentID, in project: ProjectID) -> Int {
        deskSlots[agent].map { desks[$0].snoozedCount(in: project) } ?? 0
    }

    /// The number of an agent's snoozed sessions that a viewer may see.
    public func snoozedCount(of agent: AgentID, seenBy viewer: AgentID) -> Int {
        guard let desk = deskSlots[agent] else { return 0 }
        return desks[desk].openCounts.reduce(0) { sum, open in
            agent == viewer || seesAllSessions(viewer, of: open.project) ? sum + open.snoozed : sum
        }
    }

    /// Whether an open session cannot be snoozed, because nobody has answered its customer yet.
    public func awaitsFirstAnswer(_ session: Session) -> Bool {
        level.has(.answerFirst) && !session.hasEnded && !session.isAnswered && !session.wasAnswered
    }

    /// An agent has opened a session, which ends its reminder if the session is theirs.
    mutating func endReminder(of id: SessionID, openedBy agent: AgentID) {
        guard var session = sessions[id], session.isReminder, session.owner == agent else { return }
        session.timer.isReminder = false
        if session.isAnswered, !session.awaitsColleague {
            session.timer.endWait()
            session.forgetNeglect(byHand: session.isByHand)
            session.restsFrom = now.time
            rest(session, in: roomSlots[session.project]!)
        }
        store(session)
    }

    /// Snoozes an assigned session, or changes the time of its snooze.
    mutating func snooze(
        _ id: SessionID, by agent: AgentID, _ version: UInt64, until: LogTime
    ) -> Outcome {
        guard var session = visible(id, to: agent) else { return .refused(.notFound) }
        if let refusal = snoozeRefusal(session, by: agent, version) { return .refused(refusal) }
        let latest = now.time.adding(milliseconds: Snooze.maxDays * 86_400_000)
        guard until > now.time, until <= latest else {
            return .refused(.invalid("the end of the snooze"))
        }
        guard !awaitsFirstAnswer(session) else { return .refused(.notAnswered) }
        if !session.isSnoozed {
            let desk = deskSlots[session.owner!]!
            pauseReply(&session)
            session.timer.waitStart? -= timerReading(in: roomSlots[session.project]!)
            forgetUntold(&session)
            wake(session, in: roomSlots[session.project]!)
            desks[desk].setSnoozed(true, id, of: session.project)
            noteDrain(ofDesk: desk)
        }
        session.snooze = Snooze(since: now.time, until: until)
        (session.wokeAt, session.timer.isReminder) = (nil, false)
        expiries.set(.snooze(id), until)
        record(.snoozed(by: agent, until: until), in: &session)
        store(session)
        return .done(id: id.rawValue)
    }

    /// Wakes a snoozed session early.
    mutating func unsnooze(_ id: SessionID, by agent: AgentID, _ version: UInt64) -> Outcome {
        guard var session = visible(id, to: agent) else { return .refused(.notFound) }
        if let refusal = snoozeRefusal(session, by: agent, version) { return .refused(refusal) }
        guard session.isSnoozed else { return .refused(.wrongState) }
        wakeUp(&session, by: .agent(agent))
        if session.owner != agent {
            rerouteIfOffline(&session)
        } else if !session.isAnswered {
            wrote(&session, in: roomSlots[session.project]!)
        }
        store(session)
        return .done(id: id.rawValue)
    }

    private func snoozeRefusal(_ session: Session, by agent: AgentID, _ version: UInt64) -> Refusal?
    {
        if let conflict = conflict(session, version) { return conflict }
        guard let owner = session.owner else { return .wrongState }
        return owner == agent || isManager(agent, of: session.project) ? nil : .ownedBy(owner)
    }

    /// Wakes a snoozed session because its customer needs an answer.
    mutating func wakeForCustomer(_ session: inout Session, by waker: Snooze.Waker = .customer) {
        guard session.isSnoozed else { return }
        wakeUp(&session, by: waker)
        rerouteIfOffline(&session)
    }

    /// Wakes a session whose time has come. Below level 8, `rerouteWoken` follows after the drain,
    /// so that the session cannot overtake the queue.
    mutating func endSnooze(of id: SessionID) {
        var session = sessions[id]!
        wakeUp(&session, by: .time)
        if !level.has(.reminders) { draft.woken.append((id, session.version)) }
        store(session)
    }

    /// Routes the sessions again that woke in this entry while their owners were offline.
    mutating func rerouteWoken() {
        let woken = draft.woken
        draft.woken.removeAll(keepingCapacity: true)
        for (id, version) in woken {
            guard var session = sessions[id], session.version == version else { continue }
            rerouteIfOffline(&session)
            store(session)
        }
    }

    /// Ends the snooze of a session that still has its owner, without starting any timer.
    mutating func cancelSnooze(_ session: inout Session) {
        desks[deskSlots[session.owner!]!].setSnoozed(false, session.id, of: session.project)
        expiries.set(.snooze(session.id), nil)
        session.snooze = nil
        session.timer.waitStart? += timerReading(in: roomSlots[session.project]!)
        // The time spent snoozed counts neither towards auto-completion nor as a wait in the queue.
        session.restsFrom = now.time
        if session.isAnswered { session.place = now.time }
    }

    private mutating func wakeUp(_ session: inout Session, by waker: Snooze.Waker) {
        let (slot, owner) = (roomSlots[session.project]!, session.owner!)
        cancelSnooze(&session)
        if waker != .agent(owner) { session.wokeAt = now.time }
        // A customer's message or edit has a notification of its own.
        if waker != .agent(owner), waker != .customer {
            notify(owner, of: .woke, in: session)
            if level.has(.reminders), waker != .lostAnswer { session.becomeReminder() }
        }
        rest(session, in: slot)
        resumeReply(&session, in: slot)
        restartTimer(of: &session)
        for room in desks[deskSlots[owner]!].rooms { noteCandidates(room) }
        record(.woke(waker), in: &session)
    }

    /// Below level 8, a session whose owner is offline is routed again as soon as it wakes.
    private mutating func rerouteIfOffline(_ session: inout Session) {
        guard !level.has(.reminders), let owner = session.owner, !desks[deskSlots[owner]!].isOnline,
            !session.isOutOfReach,
            !hasPhonePeriod(owner, in: roomSlots[session.project]!)
        else { return }
        reroute(&session, from: owner)
        if session.state == .unassigned { session.isReturning = true }
    }

    /// Traps if a session's snooze disagrees with its timers or its owner's load. For tests.
    func checkSnooze(of session: Session) {
        precondition(expiries[.snooze(session.id)] == session.snooze?.until)
        precondition(session.wokeAt == nil || (!session.isSnoozed && session.state != .completed))
        guard let owner = session.owner else { return precondition(!session.isSnoozed) }
        let key = AgentDesk.OpenSession(project: session.project, session: session.id)
        precondition(desks[deskSlots[owner]!].snoozed.contains(key) == session.isSnoozed)
        precondition(!session.isSnoozed || level.has(.snoozing))
        precondition(
            !session.isSnoozed || session.replyDue == nil || level.has(.unifiedReassignment))
    }
}

extension Refusal {
    /// The refusal to snooze a session in which nobody has answered yet.
    public static let notAnswered = Refusal.invalid("not answered")
}
