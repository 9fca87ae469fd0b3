// The work that follows archiving and deleting, spread over log entries. The list of pending
// cleanups is derived from the rows, so it survives restarts without being stored.
extension RoutingState {
    /// What one log entry may still do. The last step of each kind may overdraw its budget.
    private struct Budget {
        /// Sessions to complete.
        var sessions = 64
        /// Members of the projects whose lists are rewritten.
        var members = FieldLimits.members
        /// Outgoing webhooks to remove, plus their queued deliveries.
        var deliveries = 1000
    }

    /// Everything with a pending cleanup, ascending.
    var neededCleanups: [Archivable] {
        let all: [Archivable] =
            rooms.map { .project($0.project.id) } + desks.map { .agent($0.account.id) }
        return all.filter(needsCleanup).sorted()
    }

    /// Whether an archived project has open sessions or undelivered replies, a deleted project has
    /// outgoing webhooks, or a deleted agent is a member of a project.
    private func needsCleanup(_ target: Archivable) -> Bool {
        let state = lifecycle(of: target)
        switch target {
        case .project(let id):
            return (state != .active && openCount(in: id) + botSessionCount(in: id) > 0)
                || (state != .active && !undelivered[.project(id)].isEmpty)
                || (state == .deleted && hasQueuesLeft(in: id))
        case .link: return false
        case .agent(let id): return state == .deleted && !desks[deskSlots[id]!].rooms.isEmpty
        }
    }

    /// Call after a change of the lifecycle.
    mutating func scheduleCleanup(of target: Archivable) {
        cleanups.removeAll { $0 == target }
        guard needsCleanup(target) else { return }
        cleanups.insert(target, at: cleanups.firstIndex { $0 > target } ?? cleanups.count)
    }

    /// Does one entry's share of the pending cleanups.
    mutating func cleanUp() {
        var budget = Budget()
        for target in cleanups {
            switch target {
            case .project(let id):
                completeSessions(in: roomSlots[id]!, &budget.sessions)
                giveUpUndelivered(in: id, &budget.sessions)
                if lifecycle(of: target) == .deleted { removeQueues(of: id, &budget.deliveries) }
            case .link: break
            case .agent(let id): removeMemberships(of: deskSlots[id]!, &budget.members)
            }
        }
    }

    /// Call at the end of an entry.
    mutating func forgetFinishedCleanups() { cleanups = cleanups.filter(needsCleanup) }

    private mutating func completeSessions(in slot: Int, _ budget: inout Int) {
        guard budget > 0 else { return }
        let (project, by) = (rooms[slot].project.id, rooms[slot].project.archivedBy)
        var ids = waiting(in: project, limit: budget)
        // An owner may have left the member list a moment ago, so all agents are searched.
        for desk in desks.indices {
            var after = SessionID(.min)
            while ids.count < budget, let id = desks[desk].firstOpen(in: project, after: after) {
                ids.append(id)
                after = id
            }
        }
        ids += botSessions[project]?.open.ascending(limit: budget - ids.count) ?? []
        budget -= ids.count
        for id in ids {
            var session = sessions[id]!
            complete(&session, by: by, in: slot)
            store(session)
        }
    }

    private mutating func removeMemberships(of desk: Int, _ budget: inout Int) {
        while budget > 0, let slot = desks[desk].rooms.first {
            let project = rooms[slot].project
            budget -= project.members.count
            let members = project.members.filter { lifecycle(of: .agent($0.agent)) != .deleted }
            let outcome = setMembers(project.id, by: nil, members, handOver: nil)
            precondition(outcome.isDone, "a part of a valid member list is valid")
            noteChange(by: .setMembers(project.id, by: nil, members))
        }
    }

    /// Traps if an archived or deleted object has more than its state allows. For tests.
    func checkLifecycles() {
        precondition(cleanups == neededCleanups, "a cleanup is lost or never ends")
        for project in projects where project.lifecycle == .deleted {
            precondition(project.settings.sealedToken.isEmpty)
            precondition(project.settings.sealedSecret.isEmpty && project.intake == IntakeState())
            precondition(frontDoor.points[project.id] == nil)
        }
        for account in agents where account.isDeleted {
            precondition(!account.isActive && !account.isAdmin && account.passwordHash.isEmpty)
            precondition(!logins.values.contains(account.id))
            precondition(!tokens.values.contains { $0.agent == account.id })
            precondition(records.preferences[account.id] == nil)
            precondition(records.personalReplies[account.id] == nil)
        }
        for each in linkList {
            let holder = link(code: each.settings.code)!
            precondition(each.lifecycle == .deleted || holder.id == each.id, "a shared code")
        }
    }
}
