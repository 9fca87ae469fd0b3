import Assignment

extension RoutingState {
    /// A new pool of a project. It begins at the project's cursor.
    mutating func createPool(
        by: AgentID?, _ project: ProjectID, _ settings: PoolSettings
    ) -> Outcome {
        guard let slot = roomSlots[project] else { return .refused(.notFound) }
        guard isManager(by, of: project) else { return .refused(.forbidden) }
        if let why = settings.refusal { return .refused(.invalid(why)) }
        guard rooms[slot].team.pools.count < Pool.limit else { return .refused(.invalid("pools")) }
        guard !rooms[slot].team.pools.contains(where: { $0.settings.name == settings.name }) else {
            return .refused(.alreadyExists)
        }
        let id = PoolID(now.index)
        poolRooms[id] = slot
        rooms[slot].team.pools.append(Pool(id: id, project: project, settings: settings))
        changedPool(id, in: slot)
        return .done(id: id.rawValue)
    }

    /// A pool's new settings; new decisions follow them, also about sessions that wait.
    mutating func updatePool(_ id: PoolID, by: AgentID?, _ settings: PoolSettings) -> Outcome {
        guard let slot = poolRooms[id] else { return .refused(.notFound) }
        guard isManager(by, of: rooms[slot].project.id) else { return .refused(.forbidden) }
        if let why = settings.refusal { return .refused(.invalid(why)) }
        let place = rooms[slot].team.poolIndex(id)!
        let sameName = rooms[slot].team.pools.first { $0.settings.name == settings.name }
        guard sameName == nil || sameName!.id == id else { return .refused(.alreadyExists) }
        rooms[slot].team.pools[place].settings = settings
        changedPool(id, in: slot)
        scheduleRestriction(id, in: slot)
        return .done(id: id.rawValue)
    }

    /// A pool is no more: what waited for it, and its links, have the whole project.
    mutating func removePool(_ id: PoolID, by: AgentID?) -> Outcome {
        guard let slot = poolRooms[id] else { return .refused(.notFound) }
        guard isManager(by, of: rooms[slot].project.id) else { return .refused(.forbidden) }
        poolRooms[id] = nil
        rooms[slot].team.pools.removeAll { $0.id == id }
        for key in rooms[slot].rotation.removeCursors(of: id) { draft.note(key, in: slot) }
        changedPool(id, in: slot)
        expiries.set(.restriction(id), nil)
        return .done(id: id.rawValue)
    }

    private mutating func changedPool(_ id: PoolID, in slot: Int) {
        draft.pools.note(id)
        changed(slot)
    }

    /// When a session that has waited since a moment is no longer restricted to a pool; nil if
    /// never or not yet known. The time for which the project holds its sessions does not count.
    func restrictionEnd(of id: PoolID, since start: LogTime, in slot: Int) -> LogTime? {
        guard let place = rooms[slot].team.poolIndex(id),
            let limit = rooms[slot].team.pools[place].settings.untilMilliseconds
        else { return nil }
        return rooms[slot].timers.clock.holds.moment(after: limit, since: start)
    }

    /// When the first session will have waited long enough for a pool to have the whole project.
    mutating func scheduleRestriction(_ id: PoolID, in slot: Int) {
        let first = firstWaiting(for: id, in: slot)
        expiries.set(
            .restriction(id),
            first.flatMap { restrictionEnd(of: id, since: $0.poolStart, in: slot) })
    }

    mutating func scheduleRestrictions(in slot: Int) {
        for pool in rooms[slot].team.pools { scheduleRestriction(pool.id, in: slot) }
    }

    /// A session has waited long enough for its pool: it waits on, for the whole project.
    mutating func endRestriction(_ id: PoolID) {
        let slot = poolRooms[id]!
        guard let first = firstWaiting(for: id, in: slot) else { return }
        var session = sessions[first.places.first!.session]!
        let isQueued = session.state == .unassigned
        if isQueued { rooms[slot].queue.remove(session) }
        session.leavePool()
        if isQueued { rooms[slot].queue.insert(session) }
        scheduleRestriction(id, in: slot)
        noteDrain(slot)
        store(session)
    }

    /// The class of the session that has waited longest for a pool.
    private func firstWaiting(for pool: PoolID, in slot: Int) -> WaitingQueue.Class? {
        rooms[slot].waitingClasses.lazy.filter { $0.kind.pool == pool }.min {
            ($0.poolStart, $0.places.first!) < ($1.poolStart, $1.places.first!)
        }
    }
}
