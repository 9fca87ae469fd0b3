import Routing
import Wire

/// Agents' devices and the sender of their notifications. Each step starts from any node's possibly
/// stale view, so results are reported twice and late.
extension Workload {
    /// One step.
    func actForPush(_ project: ProjectID) throws {
        guard let state = view?.state,
            var settings = state.project(project)?.settings
        else { return }
        guard settings.pushNotifications else {
            settings.pushNotifications = true
            return try submit(.updateProject(project, by: agents[0], settings))
        }
        let devices = state.pushDevices
        let device = devices.isEmpty ? nil : cluster.chance.pick(devices)
        switch (cluster.chance.number(0...19), device) {
        case (0, _): try submit(.push(.setKey(sealed: [1], replacing: [])))
        case (1, let device?): try submit(.push(.remove(device.id, by: somebody)))
        case (2, let device?): try submit(.push(.test(device.id, by: device.agent)))
        case (3, let device?):
            try loseSignal(device.agent, in: project)
        case (3...6, let device?):
            try submit(.closeConnections(node: 1, incarnation: 5, [UInt64(device.agent.rawValue)]))
        case (7...14, _?):
            try submit(.push(.finish(devices.compactMap { report(for: $0.id, in: state) })))
        default:
            let agent = somebody
            guard let signIn = state.signIns(of: agent).first else { return }
            let browser = UInt8(cluster.chance.number(1...8))
            let registration = PushRegistration(
                endpointHash: Array(repeating: browser, count: 32), service: 1, sealed: [7])
            try submit(.push(.register(agent, tokenHash: signIn.tokenHash, registration)))
        }
    }

    private func report(for id: PushDeviceID, in state: RoutingState) -> PushReport? {
        let queue = state.pushQueue(of: id)
        guard let notice = queue.notices.first else { return nil }
        let result: AttemptResult =
            cluster.chance.happens(permille: 50)
            ? .gone(reason: "410") : cluster.chance.pick([.delivered, .failed(reason: "500")])
        let attempt = AttemptReport(
            sequence: notice.sequence, failures: queue.retry.failures, result: result,
            milliseconds: 5)
        return PushReport(id, attempt)
    }
}
