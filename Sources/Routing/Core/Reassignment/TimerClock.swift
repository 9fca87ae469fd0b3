import Assignment
import Wire

/// The clock of a project's reassignment timers (level 7). It runs while somebody could take a
/// session over, so the first agent of the morning does not inherit everybody's sessions at once.
struct TimerClock: Equatable, Sendable {
    /// What decides whether the clock runs.
    enum Staffing {
        /// A member who takes part in routing is present.
        case staffed
        /// Nobody is, although the project is open.
        case unstaffed
        /// The project holds its sessions, is archived, or is closed with nobody present.
        case closed
    }

    var time = StoppingClock()
    /// Since when the project has been `unstaffed`.
    var unstaffedSince: LogTime?
    /// The reading at which the limit for absent agents was turned on.
    var absenceStart: Int64 = 0
    var holds = HoldHistory()

    mutating func update(_ staffing: Staffing, at now: LogTime) {
        _ = time.run(staffing == .staffed, at: now)
        unstaffedSince = staffing == .unstaffed ? unstaffedSince ?? now : nil
    }

    /// When a countdown would run out if the clock had not stopped for lack of staff; nil unless it
    /// has. `pausedStart` dates a countdown that began while it stood.
    func unstaffedEnd(of countdown: TimerPolicy.Countdown, pausedStart: LogTime) -> LogTime? {
        guard let unstaffedSince else { return nil }
        let start = max(unstaffedSince, pausedStart)
        return start.adding(milliseconds: countdown.start + countdown.limit - time.elapsed)
    }
}

extension TimerClock: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(time)
        writer.put(unstaffedSince)
        writer.put(absenceStart)
        writer.put(holds)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            time: try reader.take(), unstaffedSince: try reader.take(),
            absenceStart: try reader.take(), holds: try reader.take())
    }
}

extension Attendance: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(absentSince)
        writer.put(offlineSince)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(absentSince: try reader.take(), offlineSince: try reader.take())
    }
}

// Keeps the clocks and the members' attendance up to date. Both follow only from stored state and
// from triggers, so a node that has just loaded its rows finds nothing else to change.
extension RoutingState {
    /// An agent's presence may have changed.
    mutating func notePresence(of desk: Int) {
        guard level.has(.unifiedReassignment) else { return runWatches(of: desk) }
        for slot in desks[desk].rooms { updateAttendance(of: desk, in: slot) }
    }

    /// Why an agent could not answer in a project now; empty if they could.
    func absence(of desk: Int, in slot: Int) -> Reasons {
        if phones[desks[desk].account.id]?.until(in: rooms[slot].project.id) != nil { return [] }
        let grace = rooms[slot].project.settings.hiddenGraceMilliseconds
        return desks[desk].absence(at: now.time, graceMilliseconds: grace).reasons
    }

    mutating func updateAttendance(of desk: Int, in slot: Int) {
        guard level.has(.unifiedReassignment) else { return }
        let agent = desks[desk].account.id
        var attendance = rooms[slot].timers.attendance(of: agent)
        let reasons = absence(of: desk, in: slot)
        attendance.update(
            reasons, at: reasons == .idle ? idleStart(of: desk, in: slot) : timerReading(in: slot))
        keep(rooms[slot].team.member(agent) == nil ? .unseen : attendance, of: agent, in: slot)
        updateShift(of: agent, isPresent: reasons.isEmpty, in: slot)
        // Even with the same attendance, the agent may have taken to their phone or left it.
        if rooms[slot].timers.hasTimers(agent) { scheduleTimers(of: agent, in: slot) }
    }

    /// An agent who has become idle has been absent since their last activity.
    private func idleStart(of desk: Int, in slot: Int) -> Int64 {
        let limit = rooms[slot].project.settings.timers.goneMilliseconds ?? 0
        let last = rooms[slot].timers.clock.time.reading(at: desks[desk].activity.at)
        return max(last, timerReading(in: slot) - limit)
    }

    private mutating func keep(_ attendance: Attendance, of agent: AgentID, in slot: Int) {
        guard attendance != rooms[slot].timers.attendance(of: agent) else { return }
        let stored = attendance == .unseen ? nil : attendance
        rooms[slot].timers.attendances[agent] = stored
        draft.applied.write(
            .attendance, rooms[slot].project.id.rawValue, agent.rawValue, as: stored?.encodedAlone()
        )
        noteStaffing(slot)
        if attendance.absentSince == nil { noteWorking(agent, in: slot) }
    }

    /// The present reading of a project's clock.
    func timerReading(in slot: Int) -> Int64 { rooms[slot].timers.clock.time.reading(at: now.time) }

    /// A project's members, hours or lifecycle may have started or stopped its clock.
    mutating func noteStaffing(_ slot: Int) {
        if level.has(.unifiedReassignment) { draft.staffing.note(slot) }
    }

    /// Starts or stops the clocks that `noteStaffing` has named.
    mutating func updateTimerClocks() {
        while let slot = draft.staffing.popLast() {
            let staffing = staffing(of: slot)
            updateBacklog(in: slot, isStaffed: staffing == .staffed)
            var clock = rooms[slot].timers.clock
            clock.update(staffing, at: now.time)
            clock.holds.update(isHeld: heldUntil(slot, at: now.time) != nil, at: now.time)
            keep(clock, in: slot)
        }
    }

    func staffing(of slot: Int) -> TimerClock.Staffing {
        guard rooms[slot].project.lifecycle == .active, heldUntil(slot, at: now.time) == nil else {
            return .closed
        }
        let isStaffed = rooms[slot].team.members.contains {
            $0.rules.isEmpty && rooms[slot].timers.attendance(of: $0.agent).absentSince == nil
        }
        if isStaffed { return .staffed }
        return rooms[slot].openTimes?.isOpen(at: now.time) == false ? .closed : .unstaffed
    }

    private mutating func keep(_ clock: TimerClock, in slot: Int) {
        guard clock != rooms[slot].timers.clock else { return }
        rooms[slot].timers.clock = clock
        draft.applied.write(.timerClock, rooms[slot].project.id.rawValue, as: clock.encodedAlone())
        scheduleTimers(in: slot)
        scheduleRestrictions(in: slot)
    }

    /// A project's settings have changed. New limits apply to the running timers.
    mutating func updateTimers(in slot: Int, after before: ProjectSettings) {
        guard level.has(.unifiedReassignment) else { return }
        var clock = rooms[slot].timers.clock
        let isOn = rooms[slot].project.settings.timers.goneMilliseconds != nil
        if isOn, before.timers.goneMilliseconds == nil {
            clock.absenceStart = timerReading(in: slot)
        }
        keep(clock, in: slot)
        scheduleTimers(in: slot)
    }

    /// A new leader took office, and the clocks leave out the time in which nobody could answer.
    /// That began when the last console's lease ended. Phones renew no lease, so with only phones
    /// it is taken to have begun with the project's newest timer.
    mutating func omitTimerOutage(lastLease: LogTime?) {
        for slot in rooms.indices {
            var clock = rooms[slot].timers.clock
            guard let start = lastLease ?? clock.time.moment(of: rooms[slot].timers.newestReading),
                start < now.time, clock.time.omit(from: start, until: now.time)
            else { continue }
            keep(clock, in: slot)
        }
    }

    /// Log time was set back, and the clocks with it.
    mutating func resetTimerClocks() {
        guard level.has(.unifiedReassignment) else { return }
        for slot in rooms.indices {
            var clock = rooms[slot].timers.clock
            clock.time.cap(at: now.time)
            clock.holds.cap(at: now.time)
            let reading = clock.time.reading(at: now.time)
            clock.unstaffedSince = clock.unstaffedSince.map { min($0, now.time) }
            clock.absenceStart = min(clock.absenceStart, reading)
            keep(clock, in: slot)
            for agent in rooms[slot].timers.attendances.keys.sorted() {
                let old = rooms[slot].timers.attendance(of: agent)
                let capped = Attendance(
                    absentSince: old.absentSince.map { min($0, reading) },
                    offlineSince: old.offlineSince.map { min($0, reading) })
                keep(capped, of: agent, in: slot)
            }
            scheduleTimers(in: slot)
            noteStaffing(slot)
        }
    }
}
