import Wire

extension RoutingState {
    /// A node has resolved a project's hours. Those of other hours than the present ones are too
    /// late.
    mutating func resolveHours(
        _ id: ProjectID, _ hours: Hours, _ times: OpenTimes
    ) -> Outcome {
        guard let slot = roomSlots[id] else { return .refused(.notFound) }
        guard rooms[slot].project.settings.hours == hours else { return .refused(.wrongState) }
        guard times.spans.count <= OpenTimes.limit, times.isAscending else {
            return .refused(.invalid("hours"))
        }
        keep(times, in: slot)
        recordHours(slot)
        return .done(id: id.rawValue)
    }

    /// The hours are others, and no node has resolved them yet. A project that was closed stays so
    /// for the moment that it takes: what is held must not go out because somebody edits.
    mutating func forgetHours(_ slot: Int, wasHeld: Bool) {
        let holds = rooms[slot].project.settings.hours?.outside == .hold
        let end = now.time.adding(milliseconds: OpenTimes.resolvingMilliseconds)
        keep(
            level.has(.holdWhileHoursResolve) && wasHeld && holds
                ? OpenTimes(spans: [], end: end) : nil, in: slot)
    }

    private mutating func keep(_ times: OpenTimes?, in slot: Int) {
        guard rooms[slot].openTimes != times else { return }
        storeBusinessTime(slot)
        rooms[slot].openTimes = times
        scheduleTarget(slot)
        scheduleBacklog(in: slot)
        draft.openTimes.note(slot)
        scheduleOpening(slot)
        noteDrain(slot)
        noteStaffing(slot)
    }

    /// Until when the sessions of a project are held; nil: they are not.
    func heldUntil(_ slot: Int, at time: LogTime) -> LogTime? {
        guard rooms[slot].project.settings.hours?.outside == .hold else { return nil }
        return rooms[slot].openTimes?.opens(after: time)
    }

    /// When a project will open or close next. Below level 7, that matters only if it holds
    /// sessions.
    mutating func scheduleOpening(_ slot: Int) {
        guard rooms[slot].openTimes != nil || triggers.count > 0 else { return }
        let holds = rooms[slot].project.settings.hours?.outside == .hold
        let next =
            holds || level.has(.unifiedReassignment)
            ? rooms[slot].openTimes?.nextTurn(after: now.time) : nil
        triggers.set(.opening(rooms[slot].project.id), next)
    }

    /// The hours of a project, and what the log knows of them.
    public func openTimes(of project: ProjectID) -> OpenTimes? {
        roomSlots[project].flatMap { rooms[$0].openTimes }
    }
}
