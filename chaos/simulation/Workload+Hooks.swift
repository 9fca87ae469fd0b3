import Routing
import Wire

extension Workload {
    /// A manager makes a hook or changes one, or the sender tells what became of deliveries.
    func hook(_ project: ProjectID) throws {
        guard let view else { return }
        let hooks = view.state.hooks(of: project)
        let settings = HookSettings(
            url: "https://crm.example/h",
            events: cluster.chance.pick([.all, .all, [.assigned, .completed, .clicked]]),
            isEnabled: cluster.chance.happens(permille: 900),
            includesContent: cluster.chance.happens(permille: 700))
        guard let hook = hooks.first, cluster.chance.happens(permille: 800) else {
            return try submit(
                .hooks(.createHook(by: agents[0], project, settings, sealedSecret: [7])))
        }
        let waiting = view.state.deliveries(to: hook.id, after: 0, limit: 50)
        guard !waiting.isEmpty, cluster.chance.happens(permille: 800) else {
            return try submit(
                .hooks(.updateHook(hook.id, by: agents[0], settings, sealedSecret: [])))
        }
        let failures = [
            AttemptResult.failed(reason: "500"), .failed(reason: "-"), .gone(reason: "410"),
        ]
        // Different customers' events overtake each other.
        let ended = waiting.filter { _ in cluster.chance.happens(permille: 800) }
        let reports = ended.map { delivery in
            let isDelivered = cluster.chance.happens(permille: 700)
            let attempt = AttemptReport(
                sequence: delivery.sequence,
                failures: view.state.backoff(of: delivery, to: hook.id).failures,
                result: isDelivered ? .delivered : cluster.chance.pick(failures),
                status: isDelivered ? 204 : 500, milliseconds: 20)
            return HookReport(hook: hook.id, attempt)
        }
        try submit(.hooks(.finishDeliveries(reports)))
    }
}
