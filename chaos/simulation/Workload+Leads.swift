import Routing
import Wire

/// Fair shares, dedicated agents, head starts and transfers to pools.
extension Workload {
    func actForLeads(_ project: ProjectID) throws {
        guard let view, let known = view.state.project(project) else {
            return
        }
        if known.settings.mode != .fairShare || cluster.chance.happens(permille: 20) {
            return try setLeadRules(known)
        }
        switch cluster.chance.number(0...19) {
        case 0:
            var members = known.members
            for place in members.indices {
                members[place].weight = cluster.chance.pick([1, 50, 100, 100, 1000])
            }
            try submit(.setMembers(project, by: agents[0], members))
        case 1:
            // The whole team leaves, so that a backlog forms.
            try submit(
                .closeConnections(node: 1, incarnation: 5, agents.map { UInt64($0.rawValue) }))
            for _ in 0..<4 { try write(project, as: user) }
        case 2:
            guard let link = link.flatMap(view.state.link) else { return }
            var terms = link.terms
            terms.headStartSeconds = cluster.chance.pick([0, 1, 3600])
            try submit(.editLink(link.id, by: agents[0], version: nil, link.settings, terms))
        case 3...4:
            guard let (session, _) = owned() else { return }
            var change = ProfileChange()
            change.dedicatedAgent =
                cluster.chance.happens(permille: 200) ? .nobody : .agent(somebody)
            let chat = Chat(project: project, user: session.user)
            try submit(.profile(.change(chat, by: agents[0], change)))
        case 5...9: try transferLead(view.state.pools(of: project).first, in: project)
        default: try write(project, as: user)
        }
    }

    private func setLeadRules(_ project: Project) throws {
        var settings = project.settings
        settings.mode = cluster.chance.happens(permille: 900) ? .fairShare : .roundRobin
        settings.backlogMilliseconds = cluster.chance.pick([0, 10, 10, 100, 1_000])
        settings.dedicatedAgents = cluster.chance.happens(permille: 700)
        try submit(.updateProject(project.id, by: agents[0], settings))
    }

    private func transferLead(_ pool: Pool?, in project: ProjectID) throws {
        guard let pool, pool.settings.acceptsTransfers else {
            let settings = PoolSettings(
                name: "billing", only: MemberRule(agents: [somebody, somebody]),
                untilMilliseconds: cluster.chance.pick([nil, 300]), acceptsTransfers: true)
            return try submit(
                pool.map { .updatePool($0.id, by: agents[0], settings) }
                    ?? .createPool(by: agents[0], project, settings))
        }
        guard let (session, owner) = owned() else { return }
        let target: TransferCommand.Target =
            cluster.chance.happens(permille: 700)
            ? .pool(pool.id) : .dedicatedAgent(somebody, isConfirmed: true)
        try submit(
            .transfer(session.id, by: owner, to: target, version: session.version, remark: "r"))
    }
}
