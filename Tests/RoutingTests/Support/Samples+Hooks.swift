import Wire

@testable import Routing
@testable import RoutingModel

extension Samples {
    private static let hook = HookSettings(
        url: "https://crm.example/h", events: [.assigned, .clicked])
    private static let hookOff = HookSettings(
        url: "https://crm.example/h", events: [.assigned, .completed, .clicked], isEnabled: false)

    private static let hookWithContent = HookSettings(
        url: "https://crm.example/h", events: [.assigned, HookEvents(of: .messageReceived)],
        includesContent: true)

    static var hooks: [Command] {
        [
            .hooks(.createHook(by: AgentID(1), ProjectID(8), hook, sealedSecret: [9, 8, 7])),
            .hooks(.updateHook(HookID(90), by: nil, hookOff, sealedSecret: [])),
            .hooks(.removeHook(HookID(90), by: AgentID(1))), .hooks(.pingHook(HookID(90), by: nil)),
            .hooks(.passOverDelivery(300, of: HookID(90), by: AgentID(1))),
            .hooks(
                .finishDeliveries([
                    HookReport(hook: HookID(90), sequence: 300, failures: 0, result: .delivered),
                    HookReport(
                        hook: HookID(91), sequence: 301, failures: 2, result: .failed(reason: "500")
                    ),
                    HookReport(
                        hook: HookID(92), sequence: 302, failures: 0, result: .gone(reason: "410")),
                ])),
            .hooks(
                .finishDeliveries([
                    HookReport(
                        hook: HookID(90),
                        AttemptReport(
                            sequence: 300, failures: 0, result: .failed(reason: "500"), status: 500,
                            milliseconds: 12))
                ])),
            .hooks(.updateHook(HookID(90), by: nil, hookWithContent, sealedSecret: [])),
        ]
    }
}

extension HookReport {
    init(hook: HookID, sequence: Int64, failures: UInt32, result: AttemptResult) {
        self.init(hook: hook, AttemptReport(sequence: sequence, failures: failures, result: result))
    }
}
