import APIModels
import HTTP
import HTTPService
import NodeRuntime
import Routing
import Wire

/// A project's moderation rules.
extension APIServer {
    func addModerationRoutes(_ routes: inout Router) {
        api(.get, "/api/v1/projects/*/moderation", &routes) { server, call throws(Problem) in
            let id = try server.managedProject(call).id
            server.respondModeration(id, call)
        }
        api(.put, "/api/v1/projects/*/moderation", &routes) { server, call throws(Problem) in
            let id = try server.managedProject(call).id
            let body = try call.body(API.ModerationBody.self)
            let (rules, agent) = (try body.checked(), call.caller.agent)
            var command = Command.setModeration(id, by: agent, rules)
            // Below level 4 the wallet rule is always off, so turning it off needs no new command.
            if let wallets = try body.wallets?.checked(),
                wallets != WalletRule() || server.node.level >= .fourth
            {
                command = .moderation(.set(id, by: agent, rules, wallets))
            }
            call.submit(command) { _ in server.respondModeration(id, call) }
        }
    }

    private func respondModeration(_ id: ProjectID, _ call: APICall) {
        let setting = Setting(.moderation, of: id)
        call.respond(
            API.ModerationView(state.moderation(of: id), etag: state.etag(of: setting)),
            setting: setting)
    }
}
