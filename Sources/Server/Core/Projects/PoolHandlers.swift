import APIModels
import HTTP
import Routing

/// Named pools of a project, for its managers.
struct PoolHandlers: Handlers {
    let context: APIContext

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/projects/*/pools", scope: .read) { call throws(Problem) in
            let project = try call.managedProject()
            let pools = state.pools(of: project.id)
            try call.respondPage(pools, id: { $0.id.rawValue }, view: poolView)
        }
        routes.api(.get, "/projects/*/transfer-pools", scope: .read) { call throws(Problem) in
            let pools = state.pools(of: try call.visibleProject().id)
            call.respond(items: pools.filter(\.settings.acceptsTransfers), next: nil) {
                API.Named(id: "\($0.id)", name: $0.settings.name.string)
            }
        }
        routes.api(.post, "/projects/*/pools", scope: .manage, dryRun: true, createPool)
        routes.api(.get, "/pools/*", scope: .read) { call throws(Problem) in
            respondPool(try managedPool(call).id, status: 200, call)
        }
        routes.api(.put, "/pools/*", scope: .manage, dryRun: true, updatePool)
        routes.api(.delete, "/pools/*", scope: .manage) { call throws(Problem) in
            let pool = try managedPool(call)
            call.perform(.removePool(pool.id, by: call.caller.agent))
        }
    }

    private func poolView(_ pool: Pool) -> API.PoolView {
        API.PoolView(pool, members: state.members(of: pool).map(state.named), in: state)
    }

    private func managedPool(_ call: APICall) throws(Problem) -> Pool {
        try call.managed(state.pool(try call.id(0, as: PoolID.self)), in: \.project)
    }

    private func createPool(_ call: APICall) throws(Problem) {
        let project = try call.managedProject()
        let body = try call.body(API.PoolBody.self)
        guard let only = body.only else { throw .invalidField("only", .required, "is missing.") }
        var settings = PoolSettings(
            name: try API.checked(body.name, "name", 1...100),
            only: try API.within("only", only.rule()))
        try body.apply(to: &settings)
        call.submit(.createPool(by: call.caller.agent, project.id, settings)) { id in
            respondPool(PoolID(id), status: 201, call)
        }
    }

    private func updatePool(_ call: APICall) throws(Problem) {
        let pool = try managedPool(call)
        var settings = pool.settings
        try call.body(API.PoolBody.self).apply(to: &settings)
        call.submit(.updatePool(pool.id, by: call.caller.agent, settings)) { _ in
            respondPool(pool.id, status: 200, call)
        }
    }

    private func respondPool(_ id: PoolID, status: Int, _ call: APICall) {
        guard let pool = state.pool(id) else { return call.respond(Problem.notFound) }
        call.respond(poolView(pool), setting: Setting(.pool, of: id), status: status)
    }
}
