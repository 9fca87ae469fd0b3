import Assignment
import Wire

extension RoutingState {
    /// After anything that decisions depend on: first the sessions of agents who left go back to
    /// their queues, then the queues are drained. Both within the entry's bounds.
    mutating func settle(_ budget: inout Int) {
        if !leaving.isEmpty { requeueLeaving() }
        if !toDrain.isEmpty || isDrainPending { drain(&budget) }
    }

    /// How much of an entry's budget one routing decision uses. A decision assesses and records
    /// every member, so from level 3 on an entry makes fewer of them in a large project.
    func decisionCost(in slot: Int) -> Int {
        let membersPerUnit = 125
        return level.has(.routingBudget)
            ? max(1, rooms[slot].team.members.count / membersPerUnit) : 1
    }

    /// Gives waiting sessions of all projects, oldest unanswered message first, as long as one has
    /// a candidate.
    ///
    /// Giving a session never makes a candidate, so a project without an opening is done with.
    private mutating func drain(_ budget: inout Int) {
        for slot in toDrain where rooms[slot].needsAgents { noteTeamReturn(in: slot) }
        var openings: [Openings?] = Array(repeating: nil, count: toDrain.count)
        while let next = nextPlaceable(&openings) {
            guard budget > 0 else { return setDrainPending(true) }
            budget -= decisionCost(in: next.slot)
            if rooms[next.slot].timers.late.sessions.contains(next.session) {
                reassignLate(next.session, in: next.slot)
                // That frees its agent, and may add their other projects to the drain.
                openings = Array(repeating: nil, count: toDrain.count)
                continue
            }
            let agent = give(next.session, in: next.slot)
            // The agent's load changed, which all of their projects see, and nothing else.
            for (index, slot) in toDrain.enumerated() where openings[index] != nil {
                guard let member = rooms[slot].team.member(agent) else { continue }
                openings[index]?.update(member, assess(member, in: slot, at: now.time).reasons)
            }
        }
        for slot in toDrain { schedulePatience(slot) }
        toDrain.removeAll(keepingCapacity: true)
        setDrainPending(false)
    }

    /// The first session, in the order of the queues, that has a candidate.
    private func nextPlaceable(
        _ known: inout [Openings?]
    ) -> (session: SessionID, slot: Int)? {
        var best: QueuePlace?
        var bestSlot = 0
        for (index, slot) in toDrain.enumerated() where rooms[slot].needsAgents {
            if rooms[slot].project.settings.claimOnly { continue }
            if rooms[slot].project.lifecycle != .active { continue }
            if heldUntil(slot, at: now.time) != nil { continue }
            if known[index] == nil { known[index] = openings(in: slot) }
            var limits: [Backlog.Group: Backlog.Limit?] = [:]
            for waiting in rooms[slot].waitingClasses {
                let (head, kind) = (waiting.places.first!, waiting.kind)
                if let best, best < head { continue }
                var limit: Backlog.Limit?
                if isInPresentBacklog(kind.terms.backlog, in: slot) {
                    let group = Backlog.Group(kind.pool, kind.terms.ownAgents, in: rooms[slot].team)
                    limit = limits[group] ?? backlogLimit(for: group, in: slot, at: now.time)
                    limits[group] = limit
                }
                let pool = rooms[slot].team.poolMask(kind.pool)
                let isTransferred = kind.terms.poolTransferTime != nil
                if known[index]!.of(pool: pool, isTransferred: isTransferred).hasAgent(
                    pool: pool, excluded: kind.excluded,
                    ownAgents: kind.terms.ownAgents, backlogLimit: limit,
                    needsPresentAgent: kind.needsPresentAgent, waitingSince: waiting.waitingSince,
                    at: now.time)
                {
                    best = head
                    bestSlot = slot
                }
            }
        }
        return best.map { ($0.session, bestSlot) }
    }

    private func openings(in slot: Int) -> Openings {
        var openings = Openings(RoutingSettings(rooms[slot].project, level: level))
        for member in rooms[slot].team.members {
            openings.add(member, assess(member, in: slot, at: now.time).reasons)
        }
        return openings
    }

    /// Gives a waiting session to whom the decision chooses, and returns that agent.
    private mutating func give(_ id: SessionID, in slot: Int) -> AgentID {
        var session = sessions[id]!
        let choice = decide(
            AssignmentRequest(
                session, cause: .drain, at: now, waitingSince: session.place,
                lastAgent: session.isReturning ? session.lastOwner ?? session.earlierOwner : nil),
            in: slot)
        let decision = choice.decision
        precondition(decision.chosen != nil, "the drain and the decision differ")
        noteWait(of: session)
        let isUntold = session.isUntold
        dequeue(&session, in: slot)
        carryOut(choice, &session, in: slot)
        if isUntold, decision.way == .offline { noteUntold(&session) }
        record(.assigned, decision, in: &session)
        store(session)
        return decision.chosen!
    }

    private mutating func setDrainPending(_ isPending: Bool) {
        guard isPending != isDrainPending else { return }
        isDrainPending = isPending
        draft.scalars.note(.drainPending)
    }

    /// When the head of a class will have waited long enough to go to somebody offline.
    mutating func schedulePatience(_ slot: Int) {
        let id = rooms[slot].project.id
        guard case .after(let patience) = rooms[slot].project.assignOffline, patience > 0 else {
            if triggers.count > 0 { triggers.set(.patience(id), nil) }
            return
        }
        var next: LogTime?
        for waiting in rooms[slot].queue.classes {
            let due = waiting.waitingSince.adding(milliseconds: patience)
            if due > now.time, next == nil || due < next! { next = due }
        }
        triggers.set(.patience(id), next)
    }

    /// When the sliding window of an agent will have room again.
    mutating func scheduleWindow(_ desk: Int) {
        let load = desks[desk].load
        var next = load.limitedUntil(desks[desk].account.newPerMinute, in: nil, at: now.time)
        for slot in desks[desk].rooms where rooms[slot].project.settings.newPerMinute > 0 {
            let settings = rooms[slot].project.settings
            let until = load.limitedUntil(
                settings.newPerMinute, in: rooms[slot].project.id, at: now.time)
            if let until, next == nil || until < next! { next = until }
        }
        triggers.set(.window(desks[desk].account.id), next)
    }
}

extension RoutingState {
    /// Notes that an agent may not answer in a project any more, or is gone: their sessions go back
    /// to the queue, at their old places.
    mutating func leave(
        _ agent: AgentID, _ project: ProjectID, as way: Leaving.Way, to: AgentID? = nil
    ) {
        guard desks[deskSlots[agent]!].openCount(in: project) > 0 else { return }
        let entry = Leaving(agent: agent, project: project, way: way, to: to)
        let place = leaving.firstIndex { !($0 < entry) } ?? leaving.count
        if place < leaving.count, !(entry < leaving[place]) {
            // Who may not answer any more leaves nothing, gone or not.
            guard leaving[place].way == .gone else { return }
            removeLeaving(at: place)
        }
        leaving.insert(entry, at: place)
        draft.scalars.note(entry.scalar)
    }

    /// The agent may answer again, or (`ifGone`) is there again, before all was put back: the rest
    /// stays.
    mutating func stay(_ agent: AgentID, _ project: ProjectID, ifGone: Bool = false) {
        let place = leaving.firstIndex {
            $0.agent == agent && $0.project == project && $0.way == (ifGone ? .gone : .left)
        }
        if let place { removeLeaving(at: place) }
    }

    private mutating func removeLeaving(at place: Int) {
        draft.scalars.note(leaving.remove(at: place).scalar)
    }

    private mutating func requeueLeaving() {
        var budget = Limits.requeuesPerEntry
        while let entry = leaving.first {
            let desk = deskSlots[entry.agent]!
            guard let id = nextSession(of: entry, desk) else {
                removeLeaving(at: 0)
                continue
            }
            guard budget > 0 else { return }
            budget -= decisionCost(in: roomSlots[entry.project]!)
            var session = sessions[id]!
            switch entry.way {
            case .left: letGo(&session, entry)
            case .gone:
                // Once each, also where it comes back to them because nobody else is there.
                leaving[0].after = id
                draft.scalars.note(entry.scalar)
                guard isNeglected(session, by: desk) else { continue }
                reroute(&session, from: entry.agent)
            }
            store(session)
        }
    }

    /// From level 7 on, the customers who have waited longest are first to get a free colleague.
    private func nextSession(of entry: Leaving, _ desk: Int) -> SessionID? {
        let unanswered = rooms[roomSlots[entry.project]!].unanswered.byOwner[entry.agent]
        if level.has(.leavingOrder), let first = unanswered?.first { return first.session }
        return desks[desk].firstOpen(in: entry.project, after: entry.after)
    }

    /// Its agent may not answer any more: it goes to the successor who was named, if they can have
    /// it, else back to the queue.
    private mutating func letGo(_ session: inout Session, _ entry: Leaving) {
        let slot = roomSlots[session.project]!
        guard let successor = entry.to,
            case .success(let decision) = name(
                successor, for: session, isConfirmed: true, in: slot)
        else { return requeue(&session, from: entry.agent) }
        release(&session)
        carryOut(Router.Choice(decision), &session, in: slot)
        record(.handedOver(from: entry.agent, to: successor), decision, in: &session)
    }

    /// Its agent may not answer any more: it waits at its old place, or is over when its customer
    /// can't be reached.
    private mutating func requeue(_ session: inout Session, from agent: AgentID) {
        let slot = roomSlots[session.project]!
        release(&session)
        if session.isOutOfReach {
            close(&session, in: slot)
            record(.requeued(from: agent), nil, in: &session)
        } else {
            let decision = arrive(&session, cause: .leaving, in: slot)
            record(.requeued(from: agent), decision, in: &session)
        }
    }

    /// Whether a session of an agent who is gone is to be taken away: it is unanswered, and no
    /// person gave it to them knowing that they were gone.
    func isNeglected(_ session: Session, by desk: Int) -> Bool {
        if session.isAnswered, !session.awaitsColleague { return false }
        if session.isOutOfReach || session.isSnoozed { return false }
        guard session.isByHand else { return true }
        // Who was never there was given it by somebody who knew.
        guard let since = desks[desk].account.offlineSince else { return false }
        return session.assignedAt! < since
    }

    /// Its agent is gone: it is routed anew, at its old place. Where nobody has room it waits for
    /// whoever has first. That may be the same agent, who did not leave it unanswered by will.
    mutating func reroute(_ session: inout Session, from agent: AgentID) {
        release(&session)
        noteLost(session, by: agent, because: .gone)
        let slot = roomSlots[session.project]!
        let decision = arrive(&session, cause: .gone, in: slot)
        record(.rerouted(from: agent, because: .gone), decision, in: &session)
    }
}
