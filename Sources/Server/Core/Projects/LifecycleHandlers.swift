import APIModels
import HTTP
import Routing
import Transport

/// Archives, restores and deletes projects, links and agents.
struct LifecycleHandlers: Handlers {
    let context: APIContext
    let projects: ProjectHandlers
    let links: LinkHandlers
    let agents: AgentHandlers

    private struct Body: Decodable {
        /// For a project: whether its open sessions may be completed.
        var confirm: Bool?
        /// For an agent: who gets the open sessions.
        var handOver: String?
    }

    /// How often, and at which interval, a deletion checks that the bot's webhook is removed.
    private static let webhookChecks = 50
    private static let webhookCheckInterval = Duration.milliseconds(100)

    func addRoutes(to routes: Routes) {
        addRoutes(under: "/projects/*", dryRun: true, to: routes) { call throws(Problem) in
            let project = try call.managedProject()
            guard call.caller.isAdmin else { throw .forbidden }
            return .project(project.id)
        }
        addRoutes(under: "/links/*", dryRun: true, to: routes) { call throws(Problem) in
            .link(try call.managedLink().id)
        }
        addRoutes(under: "/agents/*", dryRun: false, to: routes) { call throws(Problem) in
            guard call.caller.isAdmin else { throw .forbidden }
            return .agent(try call.id(0, as: AgentID.self))
        }
    }

    private func addRoutes(
        under path: String, dryRun: Bool, to routes: Routes,
        target: @escaping (APICall) throws(Problem) -> Archivable
    ) {
        routes.api(.post, path + "/archive", scope: .manage, dryRun: dryRun) {
            call throws(Problem) in
            let body = call.exchange.request.body.isEmpty ? Body() : try call.body(Body.self)
            try archive(try target(call), body, call)
        }
        routes.api(.post, path + "/restore", scope: .manage, hasBody: false, dryRun: dryRun) {
            call throws(Problem) in submit(.active, of: try target(call), call)
        }
        routes.api(.delete, path, scope: .manage) { call throws(Problem) in
            try delete(try target(call), call)
        }
    }

    private func archive(_ target: Archivable, _ body: Body, _ call: APICall) throws(Problem) {
        if case .project(let id) = target, state.lifecycle(of: target) == .active,
            state.openCount(in: id) > 0, body.confirm != true
        {
            throw .needsConfirmation(
                "Archiving completes the project's open sessions (\(state.openCount(in: id))).",
                hint: "Complete the sessions first, or repeat the request with \"confirm\": true "
                    + "(`roundhouse project archive --confirm`).")
        }
        submit(.archived, of: target, handOver: try call.successor(body.handOver), call)
    }

    private func delete(_ target: Archivable, _ call: APICall) throws(Problem) {
        guard state.lifecycle(of: target) != nil else { throw .notFound }
        guard call.parameter("confirm") == "true" else {
            throw .needsConfirmation(
                "Deleting cannot be undone.",
                hint: "Repeat the request with ?confirm=true (--confirm on the command line).")
        }
        deleteOnceDisconnected(target, checksLeft: Self.webhookChecks, call)
    }

    /// Deleting a project discards the token that the leader needs to remove the bot's webhook, so
    /// a deletion right after archiving waits briefly for that.
    private func deleteOnceDisconnected(_ target: Archivable, checksLeft: Int, _ call: APICall) {
        guard checksLeft > 0, case .project(let id) = target, let project = state.project(id),
            project.lifecycle == .archived, project.intake.pendingSync != nil,
            project.intake.syncFailure == nil
        else { return submit(.deleted, of: target, call) }
        _ = loop.schedule(after: Self.webhookCheckInterval) {
            guard !node.isRetired else { return call.respond(Problem.ending) }
            deleteOnceDisconnected(target, checksLeft: checksLeft - 1, call)
        }
    }

    private func submit(
        _ lifecycle: Lifecycle, of target: Archivable, handOver: AgentID? = nil, _ call: APICall
    ) {
        let command = Command.lifecycle(
            .setLifecycle(target, by: call.caller.agent, lifecycle, handOver: handOver))
        let check = lifecycle == .active ? restorationCheck(target) : nil
        call.submit(command, unless: check, refused: ProjectHandlers.botProblem) { _ in
            guard lifecycle != .deleted else { return call.respondNothing() }
            switch target {
            case .project(let id): projects.respondProject(id, call)
            case .link(let id): links.respondLink(id, call)
            case .agent(let id): agents.respondAgent(id, call)
            }
        }
    }

    private func restorationCheck(_ target: Archivable) -> APICall.Precheck? {
        switch target {
        case .project(let id): projects.botCheck(restoring: id)
        case .link, .agent: nil
        }
    }
}

extension APICall {
    /// The states that the parameter `status` selects in a list.
    func lifecycles(default standard: Set<Lifecycle>) throws(Problem) -> Set<Lifecycle> {
        guard let word = parameter("status") else { return standard }
        let found = Lifecycle.allCases.filter { word == "all" || word == $0.word }
        guard !found.isEmpty else {
            throw .invalidParameter("status", .choice, "must be active, archived, deleted or all.")
        }
        return Set(found)
    }
}
