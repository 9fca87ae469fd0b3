import Routing
import Wire

/// Programs that use the API: a CRM that sends notices, and an assistant.
extension Workload {
    /// One step, from any node's possibly stale view.
    func actAsIntegration(_ project: ProjectID) throws {
        let open = owned()
        guard let (session, owner) = open, cluster.chance.happens(permille: 500) else {
            let user = open?.session.user ?? cluster.chance.pick(Self.clients)
            let customer = Chat(project: project, user: user)
            return try submit(.notice("shipped", to: customer, by: agents[0])) { [cluster] answer in
                cluster.note { "sending a notice to customer \(user): \(answer)" }
            }
        }
        if cluster.chance.happens(permille: 500) {
            let seen = cluster.chance.pick([nil, session.writtenIndex])
            return try submit(.suggest("try this", in: session.id, by: owner, seen: seen)) {
                [cluster] answer in
                cluster.note { "suggesting a reply in session \(session.id): \(answer)" }
            }
        }
        try submit(.send(OutgoingMessage(session.id, by: owner, text: "a colleague will help"))) {
            [self] _ in
            try? submit(.giveBack(session.id, by: owner, version: session.version))
        }
    }
}
