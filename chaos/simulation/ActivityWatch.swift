import Routing
import Wire

/// Follows what agents do, for `WaitWatch`, and checks that none becomes idle too soon.
struct ActivityWatch {
    /// Touches and replies, which certainly count, by log time and by reading of the timer clock.
    private var sure: [AgentID: (time: LogTime, reading: Int64)] = [:]
    /// Those of the present entry. Its timers ran before its command.
    private var pending: [(AgentID, LogTime, Int64)] = []
    /// The reading of each agent's last entry that may have counted.
    private var possible: [AgentID: Int64] = [:]
    private var idle: Set<AgentID> = []

    func lastSure(of agent: AgentID) -> Int64 { sure[agent]?.reading ?? 0 }
    func lastPossible(of agent: AgentID) -> Int64 { possible[agent] ?? 0 }

    mutating func follow(
        _ command: Command, _ outcome: Outcome, _ applied: Applied, at time: LogTime, reading: Int64
    ) {
        if command == .resetTime { sure = [:] }
        if let agent = command.actor { possible[agent] = reading }
        if case .staff(_, let sender, _)? = command.inboundUpdate?.content, let agent = sender.agent
        {
            possible[agent] = reading
        }
        // A page may have become visible, or a phone's period may have ended.
        for case .agentChanged(let agent) in applied.events { possible[agent] = reading }
        guard case .done = outcome else { return }
        if let agent = command.answered?.by { pending.append((agent, time, reading)) }
        guard case .renewLeases(_, _, let leases) = command else { return }
        for lease in leases {
            guard let ago = lease.touchedMillisecondsAgo.map(Int64.init) else { continue }
            possible[lease.agent] = reading
            pending.append((lease.agent, time.adding(milliseconds: -ago), reading - ago))
        }
    }

    mutating func endEntry() {
        for (agent, time, reading) in pending { sure[agent] = (time, reading) }
        pending = []
    }

    /// `settings` are those before and after the entry.
    mutating func checkIdleAgents(
        of project: Project, _ settings: [ProjectSettings], in state: RoutingState, at time: LogTime
    ) throws(Violation) {
        for agent in project.members.map(\.agent) {
            let presence = state.presence(of: agent, in: project.id, at: time)
            if presence == .receiving { idle.remove(agent) }
            // An agent who is offline or hidden may be idle as well.
            guard presence != .receiving, idle.insert(agent).inserted, presence == .idle else {
                continue
            }
            let limit = settings.compactMap(\.timers.goneMilliseconds).min()
            guard let limit, sure[agent]?.time.adding(milliseconds: limit) ?? time <= time else {
                throw Violation("agent \(agent) counts as idle, although they have just acted")
            }
        }
    }
}
