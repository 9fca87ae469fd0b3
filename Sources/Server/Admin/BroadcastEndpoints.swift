import APIModels
import Base
import HTTP
import HTTPService
import NodeRuntime
import Routing
import Wire

/// A project's broadcasts, for members with the Broadcast permission.
extension APIServer {
    /// How far `startAt` may lie in the past when a broadcast is started, for clocks that differ.
    private static let lateStartMilliseconds: Int64 = 60_000

    func addBroadcastRoutes(_ routes: inout Router) {
        api(.get, "/api/v1/projects/*/broadcasts", &routes) { server, call throws(Problem) in
            let project = try server.broadcastingProject(call).id
            let list = API.BroadcastList(
                index: "\(server.appliedIndex)", menu: server.state.activeMenu(of: project))
            call.respond(list, with: server.state.broadcasts(of: project).reversed()) {
                API.BroadcastView($0, in: server.state)
            }
        }
        api(.post, "/api/v1/projects/*/broadcasts", &routes) { server, call throws(Problem) in
            try server.saveBroadcast(nil, call)
        }
        api(.get, "/api/v1/projects/*/broadcasts/*", &routes) { server, call throws(Problem) in
            server.respondBroadcast(try server.broadcast(call).id, call)
        }
        api(.put, "/api/v1/projects/*/broadcasts/*", &routes) { server, call throws(Problem) in
            try server.saveBroadcast(try server.broadcast(call), call)
        }
        api(.delete, "/api/v1/projects/*/broadcasts/*", &routes) { server, call throws(Problem) in
            let id = try server.broadcast(call).id
            call.submit(
                .broadcast(.remove(id, by: call.caller.agent)),
                refused: { server.problem($0, of: id) }, done: { _ in call.respondNothing() })
        }
        api(.get, "/api/v1/projects/*/broadcasts/*/estimate", &routes) {
            server, call throws(Problem) in
            let broadcast = try server.broadcast(call)
            let filter = try server.audience(of: broadcast)
            try call.hold(server.quotas.scans)
            server.estimateBroadcast(call, project: broadcast.project, filter: filter) {
                call.respond(
                    API.Estimate(
                        recipients: $0.recipients, excluded: $0.excluded, seconds: $0.seconds))
            }
        }
        api(.post, "/api/v1/projects/*/broadcasts/*/start", &routes) {
            server, call throws(Problem) in
            try server.startBroadcast(call)
        }
        api(.post, "/api/v1/projects/*/broadcasts/*/pause", &routes) {
            server, call throws(Problem) in
            let id = try server.broadcast(call).id
            server.submit(.pause(id, by: call.caller.agent), for: id, call)
        }
        api(.post, "/api/v1/projects/*/broadcasts/*/resume", &routes) {
            server, call throws(Problem) in
            let broadcast = try server.broadcast(call)
            server.moderate(broadcast.content, in: broadcast.project, call) {
                server.submit(.resume(broadcast.id, by: call.caller.agent), for: broadcast.id, call)
            }
        }
        api(.post, "/api/v1/projects/*/broadcasts/*/cancel", &routes) {
            server, call throws(Problem) in
            let id = try server.broadcast(call).id
            server.submit(.cancel(id, by: call.caller.agent), for: id, call)
        }
        api(.post, "/api/v1/projects/*/broadcasts/*/trial", &routes) {
            server, call throws(Problem) in
            try server.sendTrial(call)
        }
    }

    private func broadcastingProject(_ call: APICall) throws(Problem) -> Project {
        let project = try visibleProject(call)
        guard state.mayBroadcast(call.caller.agent, in: project.id) else { throw .forbidden }
        return project
    }

    private func broadcast(_ call: APICall) throws(Problem) -> Broadcast {
        let project = try broadcastingProject(call).id
        guard let broadcast = state.broadcast(try call.id(1, as: BroadcastID.self)),
            broadcast.project == project
        else { throw .notFound }
        return broadcast
    }

    private func saveBroadcast(_ old: Broadcast?, _ call: APICall) throws(Problem) {
        let project = try broadcastingProject(call).id
        let before = old?.content
        call.decodeOffLoop(API.BroadcastBody.self) { body throws(Problem) in
            try body.content(replacing: before)
        } completion: { [self] content throws(Problem) in
            guard state.segment(content.segment, of: project) != nil else { throw .unknownSegment }
            try checkFileAndSteps(of: content, in: project)
            moderate(content, in: project, call) { [self] in
                call.submit(
                    .broadcast(.save(old?.id, in: project, by: call.caller.agent, content)),
                    refused: { [self] refusal in old.flatMap { problem(refusal, of: $0.id) } },
                    done: { [self] id in
                        respondBroadcast(BroadcastID(id), status: old == nil ? 201 : 200, call)
                    })
            }
        }
    }

    private func startBroadcast(_ call: APICall) throws(Problem) {
        let broadcast = try broadcast(call)
        let start = { [self] in
            submit(.start(broadcast.id, by: call.caller.agent), for: broadcast.id, call)
        }
        // The cluster refuses this, unless the request repeats the one that started it.
        guard broadcast.state == .draft else { return start() }
        _ = try audience(of: broadcast)
        try checkFileAndSteps(of: broadcast.content, in: broadcast.project)
        if let time = broadcast.content.startAt,
            time.adding(milliseconds: Self.lateStartMilliseconds) < logTime
        {
            throw .invalid(
                "The time in startAt has passed.", .range, field: "startAt",
                hint: "Choose a later time, or remove it to send now.")
        }
        moderate(broadcast.content, in: broadcast.project, call, accepted: start)
    }

    private func sendTrial(_ call: APICall) throws(Problem) {
        let broadcast = try broadcast(call)
        let user = try call.body(API.TrialBody.self).customer()
        // A stranger's ID must not enter the log.
        guard state.latestSession(project: broadcast.project, user: user) != nil else {
            throw .invalid(
                "The project has no customer with this Telegram ID.", .reference,
                field: "telegramId", hint: "Write to the bot from that account first.")
        }
        moderate(broadcast.content, in: broadcast.project, call) { [self] in
            call.submit(
                .broadcast(.trial(broadcast.id, by: call.caller.agent, to: user)),
                refused: { [self] in problem($0, of: broadcast.id) },
                done: { call.respond(["sessionId": "\($0)"], status: 202) })
        }
    }

    /// The filter that selects a broadcast's customers, resolved in its project.
    private func audience(of broadcast: Broadcast) throws(Problem) -> CustomerFilter {
        let segment = state.segment(broadcast.content.segment, of: broadcast.project)
        let frozen = broadcast.state == .draft ? nil : broadcast.filter
        guard let filter = frozen ?? segment?.filter else { throw .unknownSegment }
        let (resolved, mismatch) = state.resolve(filter, in: broadcast.project)
        if let mismatch { throw .outdatedSegment(mismatch, in: resolved, field: "segmentId") }
        return resolved
    }

    private func checkFileAndSteps(of content: BroadcastContent, in project: ProjectID)
        throws(Problem)
    {
        if let file = content.file {
            guard state.canUse(file, in: project) else {
                throw .invalidField("fileId", .reference, "must be a stored file of this project.")
            }
            guard content.isDocument || state.isPicture(file, in: project) else {
                throw .invalid(
                    "The file in fileId is not a JPEG, PNG or WebP picture.", .format,
                    field: "fileId", hint: "Send it as a document.")
            }
        }
        let menu = state.activeMenu(of: project)
        for (place, button) in content.buttons.enumerated()
        where !button.step.isEmpty && menu?.index(of: button.step) == nil {
            throw .invalidField(
                "buttons[\(place)].step", .reference, "must be a step of the published menu.")
        }
    }

    private func moderate(
        _ content: BroadcastContent, in project: ProjectID, _ call: APICall,
        accepted: @escaping () -> Void
    ) {
        let file = content.file.flatMap { state.storedFile($0, of: project) }
        let name = file.map { [(field: "fileId", text: $0.name)] } ?? []
        refuseBlocked(content.outboundTexts + name, in: project, call, accepted: accepted)
    }

    private func submit(_ command: BroadcastCommand, for id: BroadcastID, _ call: APICall) {
        call.submit(
            .broadcast(command), refused: { [self] in problem($0, of: id) },
            done: { [self] _ in respondBroadcast(id, call) })
    }

    private func respondBroadcast(_ id: BroadcastID, status: Int = 200, _ call: APICall) {
        guard let broadcast = state.broadcast(id) else { return call.respond(Problem.notFound) }
        call.respond(
            API.BroadcastView(broadcast, in: state), setting: Setting(.broadcast, of: id),
            status: status)
    }

    /// The problem for a refusal that has a meaning of its own for broadcasts.
    private func problem(_ refusal: Refusal, of id: BroadcastID) -> Problem? {
        if refusal == .invalid("telegramId") {
            return .invalid(
                "This customer has unsubscribed, is blocked or cannot be reached.", .state,
                field: "telegramId", hint: "Choose another customer.")
        }
        guard refusal == .wrongState, let word = state.broadcast(id)?.state.word else { return nil }
        return Problem(
            409, "wrong_state", "Invalid broadcast state",
            detail: "This action is not allowed for a broadcast in the state \(word).",
            hint: "Reload the broadcast.")
    }
}

extension Problem {
    fileprivate static let unknownSegment = Problem.invalidField(
        "segmentId", .reference, "must be the ID of a segment of this project.")
}
