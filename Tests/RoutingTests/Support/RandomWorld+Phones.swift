import Testing
import Wire

@testable import Routing
@testable import RoutingModel

extension RandomWorld {
    /// Lets most projects assign sessions to phones from now on. It needs the newest level.
    mutating func allowPhones() {
        hasPhones = true
        for project in projects {
            var settings = world.state.project(project)!.settings
            randomizePhones(&settings)
            commit(.updateProject(project, by: nil, settings))
        }
        for agent in agents { commit(world.registration(of: agent)) }
    }

    mutating func randomizePhones(_ settings: inout ProjectSettings) {
        settings.pushNotifications = !dice.once(in: 10)
        settings.phoneAvailabilityMilliseconds = dice.pick([nil, 30_000, 600_000, 600_000, 600_000])
        settings.phoneOpenMilliseconds = dice.pick([nil, 3_000, 10_000, 120_000])
    }

    /// An agent becomes available on their phone, closes a page, opens a session or loses a device.
    mutating func usingPhone() -> Command {
        let agent = dice.pick(agents)
        guard let device = world.state.pushDevices(of: agent).first else {
            return world.registration(of: agent)
        }
        if dice.once(in: 30) { return .push(.remove(device.id, by: agent)) }
        if dice.once(in: 4), let session = world.state.openSessions(of: agent).last {
            return .phone(.opened(session, by: dice.once(in: 6) ? dice.pick(agents) : agent))
        }
        if world.state.phoneUntil(of: agent, at: world.time) == nil || dice.once(in: 8) {
            return .phone(.setAvailable(agent, seconds: dice.pick([0, 10, 30, 30, 600])))
        }
        let pages = agents.flatMap { [UInt64($0.rawValue) * 2, UInt64($0.rawValue) * 2 + 1] }
        if world.state.level >= .fifth, dice.once(in: 2) {
            return .phone(.connectionLost(incarnation: 11, number: dice.pick(pages)))
        }
        return .closeConnections(node: 1, incarnation: 11, pages)
    }
}

extension World {
    /// Registers a push device of an agent who is signed in.
    fileprivate func registration(of agent: AgentID) -> Command {
        let device = PushRegistration(endpointHash: cookie(agent), service: 1, sealed: [1])
        return .push(.register(agent, tokenHash: cookie(agent), device))
    }

    /// An agent signs in, registers a device and becomes available on it.
    mutating func takePhone(_ agent: AgentID, seconds: UInt32 = 3600) {
        signIn(agent)
        done(registration(of: agent))
        done(.phone(.setAvailable(agent, seconds: seconds)))
    }
}

extension Samples {
    static var phones: [Command] {
        [
            .phone(.setAvailable(AgentID(2), seconds: 300)),
            .phone(.opened(SessionID(40), by: AgentID(2))),
            .phone(.connectionLost(incarnation: 11, number: 7)),
        ]
    }
}
