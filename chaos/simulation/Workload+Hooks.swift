import Routing
import Wire

extension Workload {
    /// A manager makes a hook or changes one, or the sender tells what became of deliveries.
    func hook(_ project: ProjectID) throws {
        guard let view else { return }
        let hooks = view.state.hooks(of: project)
        let events = HookEvents.all.subtracting(view.state.level >= .sixth ? [] : .ofCustomers)
        let settings = HookSettings(
            url: "https://crm.example/h",
            events: senderLevel >= .fourth ? events : [.assigned, .completed, .clicked],
            isEnabled: cluster.chance.happens(permille: 900),
            includesContent: senderLevel >= .fourth && cluster.chance.happens(permille: 700))
        guard let hook = hooks.first, cluster.chance.happens(permille: 800) else {
            return try submit(
                .hooks(.createHook(by: agents[0], project, settings, sealedSecret: [7])))
        }
        let waiting = view.state.deliveries(to: hook.id, after: 0, limit: 50)
        guard !waiting.isEmpty, cluster.chance.happens(permille: 800) else {
            return try submit(
                .hooks(.updateHook(hook.id, by: agents[0], settings, sealedSecret: [])))
        }
        let reports = waiting.map { delivery in
            let isDelivered = cluster.chance.happens(permille: 700)
            let attempt = AttemptReport(
                sequence: delivery.sequence, failures: hook.failures,
                result: isDelivered ? .delivered : .failed(reason: "500"),
                status: isDelivered ? 204 : 500, milliseconds: 20)
            return HookReport(hook: hook.id, attempt.limited(to: view.state.level))
        }
        try submit(.hooks(.finishDeliveries(reports)))
    }
}
