// The reply target moves no session. It records results and alerts managers. Timers store only
// their start, so a change of the target or the hours applies to every wait without visiting any.
extension RoutingState {
    /// When a session's reply target runs out; nil if none runs.
    public func replyDeadline(of session: Session) -> LogTime? {
        guard let slot = roomSlots[session.project], let start = session.targetStart else {
            return nil
        }
        return rooms[slot].deadline(ofTargetFrom: start)
    }

    /// Changes whenever a project's `replyDeadline`s may have moved.
    public func replyTargetRevision(of project: ProjectID) -> String? {
        guard let slot = roomSlots[project],
            let target = rooms[slot].project.settings.replyTargetMilliseconds
        else { return nil }
        return "\(target)-\(rooms[slot].clock.at.milliseconds)"
    }

    /// Starts or pauses the timer of a session that is about to be stored.
    func runTargetTimer(of session: inout Session, in slot: Int) {
        let hasTarget = rooms[slot].project.settings.replyTargetMilliseconds != nil
        if session.targetTimer?.isMissed == true, hasTarget || !level.has(.agingSessions) { return }
        guard hasTarget else { return session.targetTimer = nil }
        let reading = rooms[slot].businessTime(at: now.time)
        guard let elapsed = elapsedTarget(of: session, in: slot) else {
            if session.targetStart != nil { session.targetTimer = .running(start: reading) }
            return
        }
        session.targetTimer =
            session.targetStart == nil
            ? .paused(elapsed: elapsed) : .running(start: reading - elapsed)
    }

    /// The business time that a wait has used; nil if its timer has not started or has run out.
    private func elapsedTarget(of session: Session, in slot: Int) -> Int64? {
        let start: Int64?
        switch session.targetTimer {
        case .running(let reading): start = reading
        case nil: start = rooms[slot].unanswered[session.id]?.targetStart
        case .paused(let elapsed): return elapsed
        case .missed: return nil
        }
        let reading = rooms[slot].businessTime(at: now.time)
        return start.map { max(0, reading - max($0, rooms[slot].clock.targetFrom)) }
    }

    /// Records whether an answer is in time, unless the miss is already recorded.
    mutating func judgeAnswer(_ session: inout Session, by agent: AgentID?) {
        let slot = roomSlots[session.project]!
        guard let target = rooms[slot].project.settings.replyTargetMilliseconds,
            session.targetTimer?.isMissed != true
        else { return }
        // One entry handles a limited number of deadlines, so this one may have passed unnoticed.
        guard elapsedTarget(of: session, in: slot) ?? 0 < target else { return miss(&session) }
        let result = ReplyTargetResult(since: session.waitStart, isMet: true, agent: agent)
        record(.replyTarget(result), in: &session)
    }

    /// Sets the deadline of the first target to run out in a project.
    mutating func scheduleTarget(_ slot: Int) {
        let first = rooms[slot].unanswered.running.first
        expiries.set(
            .replyTarget(rooms[slot].project.id),
            first.flatMap { rooms[slot].deadline(ofTargetFrom: $0.start) })
    }

    /// The first target of a project has run out.
    mutating func endTarget(_ project: ProjectID) {
        guard let first = rooms[roomSlots[project]!].unanswered.running.first else { return }
        var session = sessions[first.session]!
        miss(&session)
        store(session)
    }

    private mutating func miss(_ session: inout Session) {
        session.targetTimer = .missed(index: now.index)
        let result = ReplyTargetResult(since: session.waitStart, isMet: false, agent: session.owner)
        record(.replyTarget(result), in: &session)
        didMissReplyTarget(session)
    }
}

extension ProjectRoom {
    /// When a target that began at a reading runs out; nil if the project has no target.
    fileprivate func deadline(ofTargetFrom start: Int64) -> LogTime? {
        project.settings.replyTargetMilliseconds.flatMap {
            moment(ofBusinessTime: max(start, clock.targetFrom) + $0)
        }
    }
}
