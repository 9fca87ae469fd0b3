import Assignment

// Gives the `Router` its inputs. The policy itself is in the module `Assignment`.
extension RoutingState {
    /// Asks the router about a session. This changes nothing; `carryOut` does.
    func decide(_ request: AssignmentRequest, in slot: Int) -> Router.Choice {
        router(for: request, in: slot).decide(request)
    }

    func router(for request: borrowing AssignmentRequest, in slot: Int) -> Router {
        let time = request.moment.time
        var settings = RoutingSettings(rooms[slot].project, level: level)
        settings.isHeld = heldUntil(slot, at: time) != nil
        var limit: Backlog.Limit?
        if isInPresentBacklog(request.backlog, in: slot) {
            let group = Backlog.Group(request.pool, request.ownAgents, in: rooms[slot].team)
            limit = backlogLimit(for: group, in: slot, at: time)
        }
        return Router(
            team: rooms[slot].team,
            statuses: rooms[slot].team.members.map { status(of: $0, in: slot, at: time) },
            settings: settings, rotation: rooms[slot].rotation, fairShare: rooms[slot].fairShare,
            backlogLimit: limit)
    }

    /// One member, with the reasons against them for the sessions of a pool, or of any pool.
    func assess(
        _ member: Team.Member, pool: UInt64 = .max, in slot: Int, at time: LogTime
    ) -> Candidate {
        Eligibility(RoutingSettings(rooms[slot].project, level: level))
            .assess(member, status(of: member, in: slot, at: time), pool: pool)
    }

    @inline(__always)
    private func status(of member: Team.Member, in slot: Int, at time: LogTime) -> AgentStatus {
        let index = member.agentIndex
        var status = AgentStatus()
        status.open = desks[index].busyCount
        status.openInProject = desks[index].busyCount(in: rooms[slot].project.id)
        status.openLimit = desks[index].account.openLimit
        status.lastAssignment = desks[index].load.lastIndex
        let ownRate = desks[index].account.newPerMinute
        let projectRate = rooms[slot].project.settings.newPerMinute
        if ownRate > 0 || projectRate > 0 {
            status.rateLimit = desks[index].load.reachedLimit(
                ofAccount: ownRate, orProject: projectRate, rooms[slot].project.id, at: time)
        }
        (status.absence, status.absentSince) = desks[index].absence(
            at: time, graceMilliseconds: rooms[slot].project.settings.hiddenGraceMilliseconds)
        if usesPhones(slot), reliesOnPhone(index, in: slot, at: time) {
            status.reliesOnPhone = true
            status.hasUnopenedSessions = phones[member.agent]!.isFull
        }
        return status
    }
}
