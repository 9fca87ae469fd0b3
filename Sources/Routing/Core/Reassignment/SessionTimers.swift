import Assignment
import Wire

// Starts and schedules the timers of single sessions (level 7). `Reassignment.swift` has what
// happens when one runs out.
extension RoutingState {
    /// When a session moves to a colleague unless its agent returns; nil unless they were warned,
    /// or while the project's clock stands.
    public func reassignmentTime(of session: Session) -> LogTime? {
        guard session.waitsForAgent else { return nil }
        return session.timer.warnedAt.flatMap { deadline(of: .warned, from: $0, in: session) }
    }

    /// When one of an assigned session's timers moves it if nothing changes.
    func deadline(of timer: TimerPolicy.Timer, from start: Int64, in session: Session) -> LogTime? {
        guard let slot = roomSlots[session.project], let agent = session.owner,
            let countdown = timerPolicy(in: slot).countdown(
                of: timer, from: start, rooms[slot].timers.attendance(of: agent),
                engagement(of: agent, in: slot))
        else { return nil }
        switch countdown.action {
        case .move, .markIdle: return rooms[slot].timers.clock.time.moment(of: countdown.due)
        case .alert, .warn, .resume: return nil
        }
    }

    /// What is due first among an agent's sessions in a project.
    func nextStep(of agent: AgentID, in slot: Int) -> ProjectTimers.Step? {
        rooms[slot].timers.nextStep(
            of: agent, timerPolicy(in: slot), engagement(of: agent, in: slot))
    }

    func timerPolicy(in slot: Int) -> TimerPolicy {
        // Passing the settings as a whole would copy them for every timed session.
        TimerPolicy(
            rooms[slot].project.settings.timers,
            movesWhenAway: rooms[slot].project.settings.reassignWhenAway,
            overdue: rooms[slot].project.settings.reassignOverdue
                ? rooms[slot].project.settings.replyTargetMilliseconds : nil,
            unopened: rooms[slot].project.settings.phoneOpenMilliseconds,
            absenceStart: rooms[slot].timers.clock.absenceStart)
    }

    /// A person has chosen a session's agent. If that agent is absent, the choice stands until the
    /// customer writes again or a missed reply target moves the session.
    func noteChosenByHand(_ session: inout Session, in slot: Int) {
        session.forgetNeglect(byHand: level.has(.sessionTimers))
        guard level.has(.unifiedReassignment) else { return }
        session.timer.isOnHold =
            rooms[slot].timers.attendance(of: session.owner!).absentSince != nil
    }

    /// The time of a session's agent begins now.
    @inline(__always) func startTimer(of session: inout Session, in slot: Int) {
        let clock = rooms[slot].timers.clock.time
        session.timer.start = clock.reading(at: now.time)
        session.timer.pausedStart = clock.since == nil ? now.time : nil
    }

    /// The customer begins to wait for their agent, who gets the full time. An agent who went
    /// offline while they had the session has been using that time since then.
    func restartTimer(of session: inout Session) {
        guard level.has(.unifiedReassignment), let agent = session.owner else { return }
        let slot = roomSlots[session.project]!
        startTimer(of: &session, in: slot)
        (session.timer.warnedAt, session.timer.expired) = (nil, nil)
        session.timer.isOutOfMoves = false
        guard let offline = rooms[slot].timers.attendance(of: agent).offlineSince,
            let left = desks[deskSlots[agent]!].account.offlineSince, session.assignedAt! <= left,
            !session.timer.isOnHold, !session.awaitsFirstReply, !session.isReminder
        else { return }
        (session.timer.start, session.timer.pausedStart) = (offline, nil)
    }

    /// Brings the index up to date with a session that is being stored.
    mutating func indexTimers(of session: borrowing Session, in slot: Int) {
        indexAge(of: session, in: slot)
        let lateCount = rooms[slot].timers.late.count
        if lateCount > 0, rooms[slot].timers.isRedirected(session) { noteDrain(slot) }
        let (old, new) = rooms[slot].timers.update(session)
        if let old, old != new { scheduleTimers(of: old, in: slot) }
        if let new { scheduleTimers(of: new, in: slot) }
        if lateCount != rooms[slot].timers.late.count || session.timer.expired != nil {
            scheduleRestrictions(in: slot)
        }
    }

    mutating func scheduleTimers(of agent: AgentID, in slot: Int) {
        guard level.has(.unifiedReassignment) else { return }
        timerDeadlines.set(
            Membership(agent: agent, project: rooms[slot].project.id),
            nextStep(of: agent, in: slot)?.time)
    }

    mutating func scheduleTimers(in slot: Int) {
        for agent in rooms[slot].timers.agents { scheduleTimers(of: agent, in: slot) }
        scheduleAging(in: slot)
    }

    /// Level 7 was reached. The countdowns of the earlier levels end, and every timer starts now.
    mutating func beginReassignmentTimers() {
        endLegacyTimers()
        for slot in rooms.indices {
            for member in rooms[slot].team.members {
                updateAttendance(of: member.agentIndex, in: slot)
            }
            scheduleOpening(slot)
            noteStaffing(slot)
        }
        for agent in phones.keys.sorted() {
            var phone = phones[agent]!
            for place in phone.unopened.indices {
                phone.unopened[place].due = nil
                var session = sessions[phone.unopened[place].session]!
                session.timer.openStart = 0
                store(session)
            }
            keep(phone, of: agent)
        }
    }

    /// Traps if a project's timers disagree with its members' presence. For tests.
    func checkTimers(in slot: Int) {
        let timers = rooms[slot].timers
        guard level.has(.unifiedReassignment) else {
            return precondition(timers.clock == TimerClock())
        }
        for agent in timers.agents {
            let key = Membership(agent: agent, project: rooms[slot].project.id)
            precondition(
                timerDeadlines[key] == nextStep(of: agent, in: slot)?.time)
        }
        precondition(timers.attendances.keys.allSatisfy { rooms[slot].team.member($0) != nil })
        // A state that was loaded and has applied nothing yet knows no time.
        guard now.index > 0 else { return }
        for member in rooms[slot].team.members {
            var attendance = timers.attendance(of: member.agent)
            attendance.update(absence(of: member.agentIndex, in: slot), at: timerReading(in: slot))
            precondition(attendance == timers.attendance(of: member.agent), "outdated attendance")
        }
        var clock = timers.clock
        clock.update(staffing(of: slot), at: now.time)
        clock.holds.update(isHeld: heldUntil(slot, at: now.time) != nil, at: now.time)
        precondition(clock == timers.clock, "a timer clock that should have started or stopped")
    }

    /// The session is answered, or no longer its owner's.
    mutating func unwatch(_ session: inout Session) {
        session.isReplyPaused = false
        guard let reading = session.replyDue, let owner = session.owner else { return }
        session.replyDue = nil
        if !level.has(.unifiedReassignment) { removeFromWatch(session, of: owner, due: reading) }
    }
}

/// An agent in one project.
struct Membership: Hashable, Comparable, Sendable {
    var agent: AgentID
    var project: ProjectID

    static func < (a: Membership, b: Membership) -> Bool {
        a.agent != b.agent ? a.agent < b.agent : a.project < b.project
    }
}

extension Membership: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(agent)
        writer.put(project)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init(agent: try reader.take(), project: try reader.take())
    }
}
