import Assignment
import Wire

/// What tells an agent who works from one who has left their console open (level 8).
struct Activity: Equatable, Sendable {
    /// The agent's last touch or action. It is recorded only while a customer waits for them.
    var at = LogTime(milliseconds: 0)
    /// Since when the first-reply timer has taken sessions from the agent, who has done nothing.
    var ignoringSince: LogTime?
    /// Whether the agent is absent until their next touch or action.
    var isIdle = false
}

extension Activity: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(at)
        writer.put(ignoringSince)
        writer.put(isIdle)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            at: try reader.take(), ignoringSince: try reader.take(), isIdle: try reader.take())
    }
}

extension RoutingState {
    /// Whether a touch would end an agent's idleness or its warning, and so cannot wait for the
    /// next renewal of their lease.
    public func awaitsTouch(of agent: AgentID) -> Bool {
        guard level.has(.idleAgents), let desk = deskSlots[agent] else { return false }
        return desks[desk].activity.isIdle
            || slotsWithTimers(of: desk).contains {
                rooms[$0].timers.isWarned(agent)
                    && rooms[$0].timers.attendance(of: agent).absentSince == nil
            }
    }

    /// An agent has touched a console, acted on a session or written in Telegram.
    mutating func noteActivity(of agent: AgentID, millisecondsAgo: Int64 = 0) {
        guard level.has(.idleAgents), let desk = deskSlots[agent] else { return }
        let (old, slots) = (desks[desk].activity, slotsWithTimers(of: desk))
        guard old.isIdle || old.ignoringSince != nil || !slots.isEmpty else { return }
        keep(Activity(at: max(old.at, now.time.adding(milliseconds: -millisecondsAgo))), of: desk)
    }

    mutating func markIdle(_ agent: AgentID) {
        let desk = deskSlots[agent]!
        keep(Activity(at: desks[desk].activity.at, isIdle: true), of: desk)
        updateTimerClocks()
    }

    /// An agent has missed the first reply of a customer who has waited for them since `start`.
    /// That timer is usually the shorter one, so without this an unattended console would go on
    /// delaying one new customer after another.
    mutating func noteIgnoring(by agent: AgentID, since start: LogTime, in slot: Int) {
        guard case .active = engagement(of: agent, in: slot),
            rooms[slot].timers.attendance(of: agent).absentSince == nil,
            let limit = rooms[slot].project.settings.timers.goneMilliseconds
        else { return }
        let desk = deskSlots[agent]!
        var activity = desks[desk].activity
        let since = activity.ignoringSince ?? max(start, activity.at)
        guard now.time < since.adding(milliseconds: limit) else { return markIdle(agent) }
        activity.ignoringSince = since
        keep(activity, of: desk)
    }

    /// An agent's activity as the timers of a project see it.
    func engagement(of agent: AgentID, in slot: Int) -> Engagement {
        guard level.has(.idleAgents), phones[agent]?.until(in: rooms[slot].project.id) == nil
        else { return .exempt }
        let (activity, clock) = (desks[deskSlots[agent]!].activity, rooms[slot].timers.clock.time)
        if activity.isIdle { return .idle }
        return clock.since == nil ? .exempt : .active(at: clock.reading(at: activity.at))
    }

    mutating func keep(_ activity: Activity, of desk: Int) {
        let (old, agent) = (desks[desk].activity, desks[desk].account.id)
        guard activity != old else { return }
        desks[desk].activity = activity
        draft.applied.write(
            .activity, agent.rawValue, as: activity == Activity() ? nil : activity.encodedAlone())
        if activity.isIdle != old.isIdle { changePresence(of: desk) { _ in } }
        for slot in slotsWithTimers(of: desk) { scheduleTimers(of: agent, in: slot) }
    }

    private func slotsWithTimers(of desk: Int) -> [Int] {
        desks[desk].openCounts.compactMap { open in
            let slot = roomSlots[open.project]!
            return rooms[slot].timers.hasTimers(desks[desk].account.id) ? slot : nil
        }
    }
}
