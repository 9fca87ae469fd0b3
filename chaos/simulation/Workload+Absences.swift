import Routing
import Wire

/// Agents who stay absent for longer than the project's timers allow.
extension Workload {
    /// An agent leaves or returns, a customer writes again, or a manager changes the timers.
    func actForAbsences(_ project: ProjectID) throws {
        guard let view, let settings = view.state.project(project)?.settings else { return }
        if settings.hiddenGraceMilliseconds != 0 || cluster.chance.happens(permille: 8) {
            return try setTimers(settings, of: project)
        }
        let agent = somebody
        let number = UInt64(agent.rawValue)
        switch cluster.chance.number(0...39) {
        case 0:
            absentAgents.insert(agent)
            try submit(.closeConnections(node: 1, incarnation: 5, [number]))
        case 1:
            absentAgents.insert(agent)
            let lease = Lease(connection: number, agent: agent, isVisible: false)
            try submit(.renewLeases(node: 1, incarnation: 5, [lease]))
        case 2...3:
            absentAgents.remove(agent)
            inactiveAgents.remove(agent)
        case 10...11: inactiveAgents.insert(agent)
        case 4...9:
            guard let (session, _) = owned() else { return }
            try write(project, as: session.user)
        default: break  // The quiet lets timers run out.
        }
    }

    private func setTimers(_ old: ProjectSettings, of project: ProjectID) throws {
        var settings = old
        settings.hiddenGraceMilliseconds = 0
        settings.timers.firstReplyMilliseconds = cluster.chance.pick([nil, nil, 150, 600])
        settings.timers.firstReplyMoves = cluster.chance.pick([0, 2, 2, 5])
        settings.timers.goneMilliseconds = cluster.chance.pick([200, 200, 800])
        settings.reopenMilliseconds = cluster.chance.pick([0, 86_400_000])
        settings.preferPreviousAgent = cluster.chance.happens(permille: 500)
        settings.replyTargetMilliseconds = cluster.chance.pick([nil, 300])
        settings.reassignWhenAway = cluster.chance.happens(permille: 600)
        settings.reassignOverdue = cluster.chance.happens(permille: 500)
        try submit(.updateProject(project, by: agents[0], settings))
    }
}
