import Wire

@testable import Routing
@testable import RoutingModel

extension RandomWorld {
    mutating func randomizeLeads(_ settings: inout ProjectSettings) {
        if !dice.once(in: 5) { settings.mode = .fairShare }
        settings.backlogMilliseconds = dice.pick([0, 2000, 20_000, 1_800_000])
        settings.dedicatedAgents = !dice.once(in: 3)
    }

    /// Something about weights, dedicated agents, head starts or transfers to a pool.
    mutating func sharingLeads() -> Command {
        let (project, agent) = (dice.pick(projects), dice.pick(agents))
        let open = world.state.openSessions(of: agent) + world.state.waiting(in: project, limit: 3)
        let session = open.isEmpty ? nil : world.state.session(dice.pick(open))
        switch (dice.roll(1...12), session) {
        case (1, _):
            var settings = world.state.project(project)!.settings
            randomizeLeads(&settings)
            return .updateProject(project, by: nil, settings)
        case (2, _):
            var members = world.state.project(project)!.members
            for place in members.indices { members[place].weight = dice.pick([1, 50, 100, 1000]) }
            if !members.isEmpty { members[0].permissions.insert(.manage) }
            return .setMembers(project, by: nil, members)
        case (3, _):
            let link = world.state.link(dice.pick(links))!
            var terms = link.terms
            terms.headStartSeconds = dice.pick([0, 5, 86_400])
            return .editLink(link.id, by: nil, version: nil, link.settings, terms)
        case (4...5, _):
            let keys = agents.flatMap { [UInt64($0.rawValue) * 2, UInt64($0.rawValue) * 2 + 1] }
            return .closeConnections(node: 1, incarnation: 11, keys)
        case (6...7, let session?):
            var change = ProfileChange()
            change.dedicatedAgent = dice.once(in: 4) ? .nobody : .agent(dice.pick(agents))
            return .profile(.change(session.chat, by: nil, change))
        case (_, let session?):
            var target = TransferCommand.Target.dedicatedAgent(dice.pick(agents), isConfirmed: true)
            if var pool = world.state.pools(of: session.project).last, !dice.once(in: 3) {
                target = .pool(pool.id)
                guard pool.settings.acceptsTransfers else {
                    pool.settings.acceptsTransfers = true
                    return .updatePool(pool.id, by: nil, pool.settings)
                }
            }
            return .transfer(
                session.id, by: agent, to: target, version: session.version, remark: "r")
        default: return .advance
        }
    }
}

extension Samples {
    static var leads: [Command] {
        let (project, agent, session) = (ProjectID(8), AgentID(2), SessionID(40))
        var change = ProfileChange()
        change.dedicatedAgent = .agent(agent)
        return [
            .transfer(session, by: agent, to: .pool(PoolID(5)), version: 3, remark: "hi"),
            .transfer(
                session, by: agent, to: .dedicatedAgent(AgentID(3), isConfirmed: true), version: 3,
                remark: ""),
            .setMembers(project, by: nil, [Member(agent: agent, permissions: .reply, weight: 50)]),
            .profile(.change(Chat(project: project, user: TelegramID(5)), by: nil, change)),
        ]
    }
}
