import Routing
import Wire

/// A team in a project whose settings nobody changes. Its storms last for hours, because the
/// default timers do.
struct UntouchedTeam {
    enum Mood: CaseIterable {
        /// Answers customers, and completes few sessions.
        case working
        /// Uses the console, but answers nobody.
        case browsing
        /// Has left the desk with the console on the screen.
        case unattended
        case screenLocked
        case atHome
    }

    var moods: [AgentID: Mood] = [:]
    /// When the leases were last renewed, in microseconds.
    var renewedAt: Int64 = .min / 2
}

extension Workload {
    /// One step, of which there is one every few seconds.
    func actUntouched(_ project: ProjectID) throws {
        if cluster.now - team.renewedAt > 10_000_000 { return try renewTeam() }
        switch cluster.chance.number(0...999) {
        case 0..<3:
            team.moods[somebody] = cluster.chance.pick(
                [.working, .browsing] + UntouchedTeam.Mood.allCases)
        case 3..<50: try message(project)
        case 50..<80: try send()
        case 80..<400: try answerSomebody()
        default: break
        }
    }

    private func renewTeam() throws {
        team.renewedAt = cluster.now
        let leases = agents.compactMap { agent -> Lease? in
            let mood = team.moods[agent] ?? .working
            var lease = Lease(
                connection: UInt64(agent.rawValue), agent: agent, isVisible: mood != .screenLocked)
            if mood == .working || mood == .browsing { lease.touchedMillisecondsAgo = 500 }
            return mood == .atHome ? nil : lease
        }
        try submit(.renewLeases(node: 1, incarnation: 5, leases))
    }

    private func answerSomebody() throws {
        guard let (session, owner) = owned(), team.moods[owner] ?? .working == .working,
            let time = view?.time
        else { return }
        let (id, version) = (session.id, session.version)
        if session.isReminder { return try submit(.phone(.opened(id, by: owner))) }
        if !session.isAnswered { return try submit(.reply(id, by: owner, text: "on it")) }
        switch cluster.chance.number(0...199) {
        case 0:
            try submit(
                .ifSeen(.complete(id, by: owner, version: version, seen: SeenCommand.nothing)))
        case 1:
            let until = time.adding(milliseconds: 600_000)
            try submit(.snoozing(.snooze(id, by: owner, version: version, until: until)))
        default: break
        }
    }
}
