import APIModels
import HTTP
import Routing
import Wire

/// `POST /api/v1/dry-run`: runs the handler of another operation, but tries its command on a copy
/// of the state.
struct DryRunHandlers: Handlers {
    let context: APIContext
    /// The routes own this handler, and `APIServer` owns the routes.
    unowned let routes: Routes

    /// The most placeholder projects, pools or outgoing webhooks.
    private static let maxPlanned = 100

    func addRoutes(to routes: Routes) {
        routes.api(.post, "/dry-run", scope: [.read, .manage], dryRun)
    }

    private func dryRun(_ call: APICall) throws(Problem) {
        let verb = call.parameter("method") ?? ""
        let segments = (call.parameter("path") ?? "").split(separator: "/").map { Text(String($0)) }
        guard let (handler, parts) = routes.dryRun(of: verb, segments) else {
            throw .invalid(
                "The parameters method and path must name an operation that creates or changes an "
                    + "agent, project, pool, outgoing webhook or link.", .format, field: "path")
        }
        var planned = PlannedObjects()
        planned.agents = try call.number("agents", default: 0, in: 0...API.maxMembers)
        planned.projects = try call.number("projects", default: 0, in: 0...Self.maxPlanned)
        planned.pools = try managedProjects(in: "pools", call)
        planned.hooks = try managedProjects(in: "hooks", call)
        var trial = call
        (trial.parts, trial.dryRun) = (parts, planned)
        // The copy must not outlive this call: while it exists, changes of the state copy memory.
        context.dryRunState = state.assuming(planned)
        defer { context.dryRunState = nil }
        try handler(trial)
    }

    private func managedProjects(in parameter: Text, _ call: APICall) throws(Problem) -> [ProjectID]
    {
        let words = call.parameter(parameter)?.split(separator: ",") ?? []
        let ids = words.compactMap { Int64($0) }.map { ProjectID($0) }
        guard ids.count == words.count, ids.count <= Self.maxPlanned else {
            throw .invalidParameter(
                "\(parameter)", .format, "must list at most \(Self.maxPlanned) project IDs.")
        }
        guard ids.allSatisfy({ call.mayManage($0) }) else { throw .forbidden }
        return ids
    }
}
