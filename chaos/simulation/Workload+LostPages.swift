import Raft
import Routing
import Wire

/// Consoles that lose their connections while they are visible.
extension Workload {
    /// An agent's page is visible while a customer writes, and its connection is then lost.
    func loseSignal(_ agent: AgentID, in project: ProjectID) throws {
        let number = UInt64(agent.rawValue)
        func renew(shown: UInt64) throws {
            let lease = Lease(connection: number, agent: agent, isVisible: true, shownIndex: shown)
            try submit(.renewLeases(node: 1, incarnation: 5, [lease]))
        }
        try renew(shown: 0)
        try message(project)
        // Some pages report that they have shown nothing, and some everything.
        if cluster.chance.happens(permille: 400) {
            try renew(shown: cluster.chance.pick([1, .max]))
        }
        try submit(.phone(.connectionLost(incarnation: 5, number: number)))
    }
}

extension RoutingState {
    /// Whether one of an agent's connections says that its page is visible.
    func hasVisiblePage(_ agent: AgentID) -> Bool {
        connections(of: agent).contains { $0.hiddenSince == nil }
    }
}

extension Command {
    /// Whether the command can confirm that an agent's page has shown an entry. The workload
    /// numbers each connection after its agent.
    func mayConfirm(_ index: LogIndex, by agent: AgentID) -> Bool {
        if case .closeConnections(_, _, let numbers) = self {
            return numbers.contains(UInt64(agent.rawValue))
        }
        guard case .renewLeases(_, _, let leases) = self else { return false }
        return leases.contains {
            $0.agent == agent && ($0.shownIndex == 0 || $0.shownIndex >= index.rawValue)
        }
    }
}
