import Routing
import Wire

/// Agents on their phones.
extension Workload {
    /// An agent leaves the console for their phone, opens a session there, or loses the device.
    func actOnPhone(_ project: ProjectID) throws {
        guard let view, var settings = view.state.project(project)?.settings else { return }
        let place = Int(cluster.chance.number(0...Int64(agents.count - 1)))
        let agent = agents[place]
        if settings.phoneAvailabilityMilliseconds == nil || cluster.chance.happens(permille: 30) {
            settings.pushNotifications = true
            settings.phoneAvailabilityMilliseconds = cluster.chance.pick([2_000, 60_000])
            settings.phoneOpenMilliseconds = PhoneWatch.openMilliseconds
            return try submit(.updateProject(project, by: agents[0], settings))
        }
        guard let device = view.state.pushDevices(of: agent).first else {
            let hash = [UInt8](repeating: UInt8(33 + place), count: 32)
            let registration = PushRegistration(endpointHash: hash, service: 1, sealed: [1])
            return try submit(.push(.register(agent, tokenHash: hash, registration)))
        }
        switch cluster.chance.number(0...19) {
        case 0: try submit(.push(.remove(device.id, by: agent)))
        case 1...8:
            let seconds: UInt32 = cluster.chance.pick([0, 1, 2, 2, 2, 60])
            try submit(.phone(.setAvailable(agent, seconds: seconds)))
            // A phone gets a session only while no console can take it.
            let leaving = cluster.chance.happens(permille: 600) ? agents : [agent]
            try submit(
                .closeConnections(node: 1, incarnation: 5, leaving.map { UInt64($0.rawValue) }))
        case 9...12: try message(project)
        case 13...14: try loseSignal(agent, in: project)
        default:
            let unopened = view.state.openSessions(of: agent).last {
                view.state.opening(of: view.state.session($0)!).isAwaited
            }
            guard let unopened, cluster.chance.happens(permille: 210) else { return }
            try submit(.phone(.opened(unopened, by: agent)))
        }
    }

    /// The agents who have a console open: all but those who are absent or on their phones.
    var agentsAtConsoles: [AgentID] {
        let agents = agents.filter { !absentAgents.contains($0) }
        guard cluster.faults.phones > 0, let view else { return agents }
        let time = view.time
        return agents.filter { view.state.phoneUntil(of: $0, at: time) == nil }
    }
}
