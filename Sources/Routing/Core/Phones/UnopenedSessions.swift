import Wire

// A session that is assigned automatically to an agent who relies on their phone must be opened in
// time. Otherwise it is routed again without that agent.
extension RoutingState {
    /// Whether a session's agent has yet to open it, and the deadline if it has one.
    public func opening(of session: Session) -> (isAwaited: Bool, due: LogTime?) {
        guard unopenedCount > 0, let owner = session.owner,
            let entry = phones[owner]?.unopened.first(where: { $0.session == session.id })
        else { return (false, nil) }
        let due = session.timer.openStart.flatMap { deadline(of: .unopened, from: $0, in: session) }
        return (true, due ?? entry.due)
    }

    /// The router assigned a session to an agent.
    mutating func awaitOpening(of session: inout Session, by desk: Int, in slot: Int) {
        let (id, agent) = (session.id, desks[desk].account.id)
        guard hasPhonePeriod(agent, in: slot), var phone = phones[agent] else { return }
        if reliesOnPhone(desk, in: slot, at: now.time) {
            phone.unopened.append(.init(session: id, due: openDeadline(in: slot)))
            if level.has(.unifiedReassignment) { session.timer.openStart = timerReading(in: slot) }
        } else if level.has(.unseenAssignments), phone.unseen.count < Phone.maxUnseen {
            phone.unseen.append(.init(session: id, entry: PageEntry(now)))
        }
        keep(phone, of: agent)
    }

    /// Sessions that a page has shown need no deadline.
    mutating func forgetUnseenSessions(of agent: AgentID, shown progress: PageProgress) {
        guard var phone = phones[agent], !phone.unseen.isEmpty else { return }
        phone.unseen.removeAll { progress.includes($0.entry) }
        keep(phone, of: agent)
    }

    /// Starts the deadlines of the sessions that the agent's pages did not show.
    mutating func awaitOpeningOfUnseenSessions(by agent: AgentID) {
        guard var phone = phones[agent], !phone.unseen.isEmpty else { return }
        for id in phone.unseen.map(\.session) {
            let slot = roomSlots[sessions.project(of: id)!]!
            phone.unopened.append(.init(session: id, due: openDeadline(in: slot)))
            setOpenStart(timerReading(in: slot), of: id)
        }
        phone.unseen = []
        keep(phone, of: agent)
    }

    private func openDeadline(in slot: Int) -> LogTime? {
        guard !level.has(.unifiedReassignment),
            let limit = rooms[slot].project.settings.phoneOpenMilliseconds
        else {
            return nil
        }
        return now.time.adding(milliseconds: limit)
    }

    /// Starts or (nil) stops the timer for opening a session, and tells the consoles.
    private mutating func setOpenStart(_ reading: Int64?, of id: SessionID) {
        guard level.has(.unifiedReassignment), var session = sessions[id],
            session.timer.openStart != reading
        else {
            return draft.sessions.note(id)
        }
        session.timer.openStart = reading
        store(session)
    }

    /// The unopened session on which a command of its own agent acts.
    func unopenedSession(of command: Command) -> (session: SessionID, by: AgentID)? {
        // An update's traits take a copy of its message.
        if case .update = command { return nil }
        guard let (id, agent) = command.deed, phones[agent]?.awaits(id) == true else { return nil }
        return (id, agent)
    }

    /// The agent opened an unopened session or acted in it.
    mutating func noteOpened(_ id: SessionID, by agent: AgentID) {
        guard var phone = phones[agent] else { return }
        phone.forget(id)
        phone.misses = 0
        keep(phone, of: agent)
        // The command may have given the session to a colleague, who has yet to open it.
        guard !level.has(.unifiedReassignment) || sessions[id]?.owner == agent else { return }
        setOpenStart(nil, of: id)
    }

    /// A session leaves its agent, who need not open it any more.
    mutating func forgetOpening(of id: SessionID, by agent: AgentID) {
        guard var phone = phones[agent] else { return }
        phone.forget(id)
        keep(phone, of: agent)
    }

    /// The agent did not open a session before it was taken from them.
    mutating func countMiss(of agent: AgentID) {
        guard var phone = phones[agent], !phone.periods.isEmpty else { return }
        phone.misses += 1
        if phone.misses >= Phone.maxMisses { (phone.until, phone.stoppedAt) = (now.time, now.time) }
        updatePeriods(phone, of: deskSlots[agent]!, ending: .phoneMissed)
    }

    /// One of an agent's periods ended, or below level 7 one of their deadlines. `rerouteUnopened`
    /// follows after the drain, so that the sessions cannot overtake the queue.
    mutating func endPhoneTimers(of agent: AgentID) {
        var phone = phones[agent]!
        let late = phone.unopened.filter { $0.due.map { $0 <= now.time } ?? false }
        phone.unopened.removeAll(where: late.contains)
        updatePeriods(phone, of: deskSlots[agent]!)
        for entry in late {
            let session = sessions[entry.session]!
            draft.sessions.note(session.id)
            // No other agent could do more for these.
            guard !session.isSnoozed, !session.isOutOfReach,
                project(session.project)!.lifecycle == .active
            else { continue }
            draft.unopened.append((session.id, session.version))
            countMiss(of: agent)
        }
    }

    /// Routes the sessions again whose deadlines ended in this entry, at their old places.
    mutating func rerouteUnopened() {
        let unopened = draft.unopened
        draft.unopened.removeAll(keepingCapacity: true)
        for (id, version) in unopened {
            guard var session = sessions[id], session.version == version, let owner = session.owner
            else { continue }
            release(&session)
            exclude(owner, from: &session)
            let decision = arrive(&session, cause: .unopened, in: roomSlots[session.project]!)
            record(.rerouted(from: owner, because: .unopened), decision, in: &session)
            store(session)
        }
    }

    /// Below level 7, gives every unopened session its whole time again, because nobody can open
    /// one while the cluster has no leader.
    mutating func restartOpenDeadlines() {
        for agent in phones.keys.sorted() {
            var phone = phones[agent]!
            for (index, entry) in phone.unopened.enumerated() {
                let slot = roomSlots[sessions.project(of: entry.session)!]!
                phone.unopened[index].due = openDeadline(in: slot)
                draft.sessions.note(entry.session)
            }
            keep(phone, of: agent)
        }
    }
}
