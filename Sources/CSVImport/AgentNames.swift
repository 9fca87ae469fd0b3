import Routing

/// Finds the dedicated agent whom a cell of a customer file names.
package struct AgentNames: Sendable {
    /// The cell that leaves a customer without a dedicated agent.
    private static let nobody = "(none)"

    /// In lower case. A name that several members share has nil.
    private var agents: [String: AgentID?] = [:]
    private var names: [AgentID: String] = [:]

    /// A login comes before an ID, and that before a name.
    package init(_ members: [Agent]) {
        for agent in members {
            names[agent.id] = agent.name.string
            let name = agent.name.string.lowercased()
            agents.updateValue(agents[name] == nil ? agent.id : nil, forKey: name)
        }
        for agent in members { agents["\(agent.id)"] = agent.id }
        for agent in members { agents[agent.login.string.lowercased()] = agent.id }
    }

    func agent(in cell: String) throws(RowFault) -> DedicatedAgent {
        guard cell.lowercased() != Self.nobody else { return .nobody }
        guard case let id?? = agents[cell.lowercased()] else { throw .unknownAgent }
        return .agent(id)
    }

    func name(of agent: DedicatedAgent) -> String { agent.id.flatMap { names[$0] } ?? Self.nobody }
}
