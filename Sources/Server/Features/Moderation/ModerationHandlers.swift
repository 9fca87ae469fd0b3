import APIModels
import Routing
import Wire

/// A project's moderation rules.
struct ModerationHandlers: Handlers {
    let context: APIContext

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/projects/*/moderation", scope: .read) { call throws(Problem) in
            respondModeration(try call.managedProject().id, call)
        }
        routes.api(.put, "/projects/*/moderation", scope: .manage, dryRun: true, setRules)
    }

    private func setRules(_ call: APICall) throws(Problem) {
        let id = try call.managedProject().id
        let body = try call.body(API.ModerationBody.self)
        let (rules, agent) = (try body.checked(), call.caller.agent)
        let wallets = try body.wallets?.checked()
        call.submit(.moderation(.set(id, by: agent, rules, wallets))) { _ in
            respondModeration(id, call)
        }
    }

    private func respondModeration(_ id: ProjectID, _ call: APICall) {
        let setting = Setting(.moderation, of: id)
        call.respond(
            API.ModerationView(state.moderation(of: id), etag: state.etag(of: setting)),
            setting: setting)
    }
}
