import APIModels
import HTTP
import HTTPService
import NodeRuntime
import Routing
import Wire

/// `POST /api/v1/dry-run`: runs the handler of another operation, but tries its command on a copy
/// of the state. It is a route of its own so that an older node cannot mistake it for a change.
extension APIServer {
    /// The operations that can be tried. Their handlers change nothing except through
    /// `APICall.submit`.
    static let dryRunOperations: Set<String> = [
        "POST /api/v1/agents", "PUT /api/v1/agents/*", "POST /api/v1/projects",
        "PUT /api/v1/projects/*", "PUT /api/v1/projects/*/members", "PUT /api/v1/projects/*/desk",
        "PUT /api/v1/projects/*/moderation", "POST /api/v1/projects/*/pools", "PUT /api/v1/pools/*",
        "POST /api/v1/projects/*/hooks", "PUT /api/v1/hooks/*", "POST /api/v1/links",
        "PUT /api/v1/links/*", "POST /api/v1/projects/*/archive", "POST /api/v1/projects/*/restore",
        "POST /api/v1/projects/*/segments", "PUT /api/v1/projects/*/segments/*",
        "POST /api/v1/links/*/archive", "POST /api/v1/links/*/restore",
        "PUT /api/v1/projects/*/customer-schema",
        "POST /api/v1/projects/*/conversion-destinations",
        "PUT /api/v1/projects/*/conversion-destinations/*",
        "PUT /api/v1/projects/*/outcome-types", "PUT /api/v1/projects/*/translation",
        "PUT /api/v1/projects/*/menu/draft", "POST /api/v1/projects/*/menu/check",
    ]
    /// The most placeholder projects, pools or outgoing webhooks.
    private static let maxPlanned = 100

    func dryRun(_ call: APICall) throws(Problem) {
        let verb = call.parameter("method") ?? ""
        let segments = (call.parameter("path") ?? "").split(separator: "/").map { Text(String($0)) }
        guard
            case .found(_, let name, let parts) = routes.match(
                verb == "PUT" ? .put : .post, segments),
            let handler = dryRunHandlers["\(verb) \(name)"]
        else {
            throw .invalid(
                "The parameters method and path must name an operation that creates or changes an "
                    + "agent, project, pool, outgoing webhook or link.", .format, field: "path")
        }
        var planned = PlannedObjects()
        planned.agents = try call.number("agents", default: 0, in: 0...API.maxMembers)
        planned.projects = try call.number(
            "projects", default: 0, in: 0...Self.maxPlanned)
        planned.pools = try managedProjects(in: "pools", call)
        planned.hooks = try managedProjects(in: "hooks", call)
        var trial = call
        (trial.parts, trial.dryRun) = (parts, planned)
        // The copy must not outlive this call: while it exists, changes of the state copy memory.
        dryRunState = state.assuming(planned)
        defer { dryRunState = nil }
        try handler(self, trial)
    }

    private func managedProjects(in parameter: Text, _ call: APICall) throws(Problem) -> [ProjectID]
    {
        let words = call.parameter(parameter)?.split(separator: ",") ?? []
        let ids = words.compactMap { Int64($0) }.map { ProjectID($0) }
        guard ids.count == words.count, ids.count <= Self.maxPlanned else {
            throw .invalidParameter(
                "\(parameter)", .format, "must list at most \(Self.maxPlanned) project IDs.")
        }
        guard ids.allSatisfy({ mayManage(call.caller, $0) }) else { throw .forbidden }
        return ids
    }
}
