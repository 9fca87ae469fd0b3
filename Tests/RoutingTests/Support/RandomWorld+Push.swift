import Wire

@testable import Routing
@testable import RoutingModel

extension PushRegistration {
    /// The subscription of the browser with this number.
    init(browser: Int) {
        self.init(
            endpointHash: [UInt8](repeating: UInt8(browser), count: 32), service: 1, sealed: [7, 7])
    }
}

extension RandomWorld {
    /// An agent changes a device, or the leader reports attempts.
    mutating func pushing() -> Command {
        let (agent, devices) = (dice.pick(agents), world.state.pushDevices)
        let device = devices.isEmpty ? nil : dice.pick(devices)
        switch (dice.roll(1...10), device) {
        case (1, _): return .push(.setKey(sealed: [1, 2], replacing: []))
        case (2, let device?): return .push(.remove(device.id, by: agent))
        case (3, let device?): return .push(.test(device.id, by: device.agent))
        case (4...6, _?): return .push(.finish(devices.map { report(for: $0.id) }))
        default:
            return .push(
                .register(
                    agent, tokenHash: world.cookie(agent),
                    PushRegistration(browser: dice.roll(1...8)),
                    replacing: dice.once(in: 4) ? device?.id : nil))
        }
    }

    private mutating func report(for id: PushDeviceID) -> PushReport {
        let attempt = AttemptReport(
            sequence: world.state.pushQueue(of: id).notices.first?.sequence ?? 1,
            failures: UInt32(dice.roll(0...1)),
            result: dice.once(in: 8)
                ? .gone(reason: "410") : dice.pick([.delivered, .failed(reason: "500")]),
            milliseconds: dice.once(in: 2) ? nil : 5)
        return PushReport(id, attempt, retryAfterSeconds: dice.pick([0, 60]))
    }
}

extension Samples {
    static var push: [Command] {
        let (id, agent) = (PushDeviceID(9), AgentID(2))
        let registration = PushRegistration(
            endpointHash: [2], service: 3, sealed: [4], name: "a", showsText: true, language: .zh)
        let attempt = AttemptReport(sequence: 3, failures: 1, result: .gone(reason: "e"))
        return [
            .push(.setKey(sealed: [7], replacing: [6])),
            .push(.register(agent, tokenHash: [1], registration, replacing: id)),
            .push(.remove(id, by: agent)), .push(.test(id, by: agent)),
            .push(.finish([PushReport(id, attempt, retryAfterSeconds: 7)])),
        ]
    }
}
