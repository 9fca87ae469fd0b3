import Assignment
import Wire

// Keeps a project's `FairShare` and its `Backlog` up to date (level 7). The policy is in the module
// `Assignment`.
extension RoutingState {
    /// The mode, the settings or the members have changed. Leaving the mode forgets its state.
    mutating func updateFairShare(in slot: Int) {
        guard rooms[slot].project.settings.mode == .fairShare else {
            guard rooms[slot].fairShare != nil else { return }
            rooms[slot].fairShare = nil
            return noteFairShare(slot)
        }
        var fairShare = rooms[slot].fairShare ?? FairShare()
        fairShare.update(for: rooms[slot].team)
        rooms[slot].fairShare = fairShare
        noteFairShare(slot)
    }

    /// Charges the lead of a decision that has a `share` to its agent.
    mutating func countLead(_ choice: Router.Choice, _ session: inout Session, in slot: Int) {
        let (agent, team) = (choice.decision.chosen!, rooms[slot].team)
        let isClaim = choice.decision.way == .named
        // An agent who claims is there, even if they are not receiving.
        if isClaim {
            beginWorkingDay(in: slot)
            beginBacklogPeriod(in: slot)
        }
        if isInPresentBacklog(session.lead.backlog, in: slot) {
            let group = Backlog.Group(session.pool, OwnAgents(session.lead), in: team)
            rooms[slot].fairShare!.backlog.count(for: agent, in: group)
        }
        if isClaim, !rooms[slot].isStaffed {
            rooms[slot].fairShare!.backlog.lastStaffedAt = now.time
        }
        rooms[slot].fairShare!.count(
            choice.decision.share!, for: team.positions[agent]!, tier: choice.tier,
            isClaim: isClaim, in: team)
        session.lead.count(for: agent)
        noteFairShare(slot)
    }

    /// A member is present, so they are not on leave.
    mutating func noteWorking(_ agent: AgentID, in slot: Int) {
        guard let position = rooms[slot].team.positions[agent],
            rooms[slot].fairShare?.notePresence(of: position) == true
        else { return }
        noteFairShare(slot)
    }

    /// Begins a working day if the team is back after a night. That must come before the night's
    /// leads are shared.
    mutating func noteTeamReturn(in slot: Int) {
        guard rooms[slot].fairShare != nil, !rooms[slot].isStaffed, staffing(of: slot) == .staffed
        else { return }
        beginWorkingDay(in: slot)
    }

    private mutating func beginWorkingDay(in slot: Int) {
        guard !rooms[slot].isStaffed, rooms[slot].fairShare!.beginsDay(at: now.time) else { return }
        let (team, timers) = (rooms[slot].team, rooms[slot].timers)
        rooms[slot].fairShare!.beginDay(in: team) { timers.attendance(of: $0).absentSince == nil }
        noteFairShare(slot)
    }

    private mutating func noteFairShare(_ slot: Int) {
        draft.fairShares.note(slot)
        scheduleBacklog(in: slot)
    }

    mutating func writeFairShares() {
        for slot in draft.fairShares {
            draft.applied.write(
                .fairShare, rooms[slot].project.id.rawValue, as: rooms[slot].fairShare?.encoded())
        }
        draft.fairShares.removeAll(keepingCapacity: true)
    }

    /// Log time was set back.
    mutating func resetFairShare(in slot: Int) {
        guard rooms[slot].fairShare != nil else { return }
        rooms[slot].fairShare!.cap(at: now.time)
        noteFairShare(slot)
    }
}

// MARK: The backlog

extension RoutingState {
    /// When a waiting session's backlog is released; nil unless it is in one whose period runs.
    public func backlogEnd(of session: Session) -> LogTime? {
        guard let slot = roomSlots[session.project],
            isInPresentBacklog(session.lead.backlog, in: slot)
        else { return nil }
        return expiries[.backlog(session.project)]
    }

    /// A session that has just opened must wait. It joins the backlog if nobody is receiving.
    mutating func joinBacklog(_ session: inout Session, in slot: Int) {
        guard let id = rooms[slot].fairShare?.backlog.id, staffing(of: slot) != .staffed else {
            return
        }
        if id == 0 {
            let reading = level.has(.backlogShifts) ? rooms[slot].businessTime(at: now.time) : nil
            rooms[slot].fairShare!.backlog.open(at: now.index, businessTime: reading)
            noteFairShare(slot)
        }
        session.lead.backlog = rooms[slot].fairShare!.backlog.id
    }

    func isInPresentBacklog(_ id: Int64, in slot: Int) -> Bool {
        id != 0 && id == rooms[slot].fairShare?.backlog.id
    }

    /// The limit for the backlog's leads of a group; nil if nothing is held.
    func backlogLimit(for group: Backlog.Group, in slot: Int, at time: LogTime) -> Backlog.Limit? {
        let terms = backlogTerms(in: slot, at: time)
        guard let backlog = rooms[slot].fairShare?.backlog,
            let start = backlog.start(under: terms, now: time)
        else { return nil }
        let length = rooms[slot].project.settings.backlogMilliseconds
        let expected = Shift.expected(among: rooms[slot].shifts, from: start, length: length)
        let team = rooms[slot].team
        let waiting = rooms[slot].queue.classes.filter {
            $0.kind.terms.backlog == backlog.id
                && Backlog.Group($0.kind.pool, $0.kind.terms.ownAgents, in: team) == group
        }.map { ($0.kind.terms.ownAgents, $0.places.count) }
        return backlog.limit(in: group, waiting: waiting, team, expected: expected)
    }

    /// Whether an agent has had their share of the backlog's sessions with a pool and these terms.
    func hasHadShare(
        _ agent: AgentID, of pool: PoolID?, _ terms: WaitingQueue.Terms, in slot: Int,
        at time: LogTime
    ) -> Bool {
        guard isInPresentBacklog(terms.backlog, in: slot), !terms.ownAgents.contains(agent),
            let member = rooms[slot].team.member(agent)
        else { return false }
        let group = Backlog.Group(pool, terms.ownAgents, in: rooms[slot].team)
        return backlogLimit(for: group, in: slot, at: time)?.isReached(by: member) ?? false
    }

    /// The project's staffing or hours may have changed. Call it before its timer clock follows.
    mutating func updateBacklog(in slot: Int, isStaffed: Bool) {
        guard let before = rooms[slot].fairShare?.backlog else { return }
        if rooms[slot].isStaffed, !isStaffed {
            let (timers, reading) = (rooms[slot].timers, timerReading(in: slot))
            rooms[slot].fairShare!.teamLeaves(
                at: now.time, reading: reading, attendance: timers.attendance)
            noteFairShare(slot)
        }
        if isStaffed { beginWorkingDay(in: slot) }
        if isStaffed || before.periodStart != nil { beginBacklogPeriod(in: slot) }
        if rooms[slot].fairShare!.backlog != before { noteFairShare(slot) }
    }

    private mutating func beginBacklogPeriod(in slot: Int) {
        let terms = backlogTerms(in: slot, at: now.time)
        rooms[slot].fairShare!.backlog.beginPeriod(under: terms, now: now.time)
    }

    /// With a reply target, the first lead is held for at most half of it, which leaves its agent
    /// the other half.
    private func backlogTerms(in slot: Int, at time: LogTime) -> Backlog.Terms {
        var deadline: LogTime?
        if level.has(.backlogShifts),
            let target = rooms[slot].project.settings.replyTargetMilliseconds
        {
            let start = max(
                rooms[slot].fairShare?.backlog.firstWait ?? 0, rooms[slot].clock.targetFrom)
            deadline = rooms[slot].moment(ofBusinessTime: start + target / 2)
        }
        return Backlog.Terms(
            length: rooms[slot].project.settings.backlogMilliseconds,
            opening: openingTime(in: slot, at: time), deadline: deadline)
    }

    /// Notes whether a member is present, for the mode `fairShare`.
    mutating func updateShift(of agent: AgentID, isPresent: Bool, in slot: Int) {
        var shift: Shift?
        if level.has(.backlogShifts), rooms[slot].fairShare != nil,
            rooms[slot].team.member(agent) != nil
        {
            shift = rooms[slot].shifts[agent] ?? Shift()
            shift?.update(isPresent: isPresent, at: now.time)
        }
        if shift == Shift() { shift = nil }
        guard shift != rooms[slot].shifts[agent] else { return }
        rooms[slot].shifts[agent] = shift
        draft.applied.write(
            .shift, rooms[slot].project.id.rawValue, agent.rawValue, as: shift?.encodedAlone())
    }

    /// The start of the present business hours, or else of the next. Nil if the project has none,
    /// or is open around the clock.
    private func openingTime(in slot: Int, at time: LogTime) -> LogTime? {
        guard let times = rooms[slot].openTimes else { return nil }
        if let next = times.opens(after: time) { return next }
        guard let span = times.spans.last(where: { $0.from <= time }), time < span.to,
            span.to < span.from.adding(milliseconds: 86_400_000)
        else { return nil }
        // A manager may have opened early by changing the hours.
        return max(span.from, rooms[slot].timers.clock.holds.lastEnd(at: time) ?? span.from)
    }

    mutating func scheduleBacklog(in slot: Int) {
        let end = rooms[slot].fairShare?.backlog.periodStart.map {
            backlogTerms(in: slot, at: now.time).end(after: $0)
        }
        expiries.set(.backlog(rooms[slot].project.id), end)
    }

    mutating func endBacklogPeriod(of project: ProjectID) {
        let slot = roomSlots[project]!
        rooms[slot].fairShare!.backlog.close()
        noteFairShare(slot)
        noteDrain(slot)
    }
}

extension ProjectRoom {
    /// Whether a member was present when the timer clock was last updated.
    fileprivate var isStaffed: Bool { timers.clock.time.since != nil }
}
