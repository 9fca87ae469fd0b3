import Wire

extension Command {
    /// Whether the command means something at a level.
    public func isKnown(at level: FeatureLevel) -> Bool {
        if case .raiseLevel = self { return self.level <= level }
        // Any other that this release has is of its newest level at most: no need to look closer.
        return level >= .newest || self.level <= level
    }

    /// Whether the command is taken at a level.
    public func isTaken(at level: FeatureLevel) -> Bool {
        if case .raiseLevel = self { return true }
        return isKnown(at: level)
    }
}

extension RoutingState {
    /// Raises the level, one after the other, each with its migration. What is so already is done.
    mutating func raise(to target: FeatureLevel) -> Outcome {
        precondition(target <= .newest, "the replica stops before a level that it does not know")
        while level < target {
            level = level.next
            migrate()
            draft.scalars.note(.level)
        }
        return .done(id: Int64(level.rawValue))
    }

    /// What the level just reached needs from what is there. The work is bounded: rows of earlier
    /// levels are read for ever and written in the new form when they change next.
    private mutating func migrate() {
        if level.introduces(.retentionTotals) { beginTotals() }
        if level.introduces(.featureSwitches) {
            for project in projects { didChangeFeatureUse(in: project.id) }
        }
        if level.introduces(.sessionChangeTimes) { restartChangeTimes() }
        if level.introduces(.unifiedReassignment) { beginReassignmentTimers() }
        if level.introduces(.hoursHistory) {
            for slot in rooms.indices where rooms[slot].project.settings.hours != nil {
                recordHours(slot)
            }
        }
        if level.introduces(.onlineTime) { beginOnlineTime() }
        if level.introduces(.sessionTimers) { beginTimers() }
        if level.introduces(.parallelEvents) { didChangeEventOrder() }
        if level.introduces(.protectiveDefaults) {
            for slot in rooms.indices { migrateToEighth(slot) }
        }
        didRaiseLevel()
    }

    /// Gives a project the defaults that protect waiting customers, and starts the new timers.
    private mutating func migrateToEighth(_ slot: Int) {
        rooms[slot].project.settings.adoptProtectiveDefaults()
        changed(slot)
        for member in rooms[slot].team.members {
            // The time in which the customers have waited so far says nothing about their agents.
            noteActivity(of: member.agent)
            updateAttendance(of: member.agentIndex, in: slot)
        }
        scheduleTimers(in: slot)
        beginCovers(in: slot)
    }

    /// Nothing but accounts: a cluster that nobody uses yet has nothing to migrate, and nobody who
    /// would want to go back.
    public var isUnused: Bool { rooms.isEmpty }
}
