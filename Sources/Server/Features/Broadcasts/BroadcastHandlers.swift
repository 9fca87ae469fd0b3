import APIModels
import HTTP
import NodeRuntime
import Routing
import Storage

/// A project's broadcasts, for members with the Broadcast permission.
struct BroadcastHandlers: Handlers {
    let context: APIContext
    let moderation: TextModeration
    let audiences: Audiences

    /// The most customers on a page of a list.
    private static let maxRecipients = 200
    /// How far `startAt` may lie in the past when a broadcast is started, for clocks that differ.
    private static let lateStartMilliseconds: Int64 = 60_000

    func addRoutes(to routes: Routes) {
        let path = "/projects/*/broadcasts"
        routes.api(.get, path, scope: .read) { call throws(Problem) in
            let project = try broadcastingProject(call).id
            let list = API.BroadcastList(
                index: "\(appliedIndex)", menu: state.activeMenu(of: project))
            call.respond(list, with: state.broadcasts(of: project).reversed()) {
                API.BroadcastView($0, in: state)
            }
        }
        routes.api(.post, path, scope: .manage) { call throws(Problem) in
            try saveBroadcast(nil, call)
        }
        routes.api(.get, path + "/*", scope: .read) { call throws(Problem) in
            respondBroadcast(try broadcast(call).id, call)
        }
        routes.api(.put, path + "/*", scope: .manage) { call throws(Problem) in
            try saveBroadcast(try broadcast(call), call)
        }
        routes.api(.delete, path + "/*", scope: .manage) { call throws(Problem) in
            let id = try broadcast(call).id
            call.perform(
                .broadcast(.remove(id, by: call.caller.agent)), refused: { problem($0, of: id) })
        }
        routes.api(.get, path + "/*/estimate", scope: .read, estimate)
        routes.api(.post, path + "/*/start", scope: .manage, hasBody: false, startBroadcast)
        routes.api(.post, path + "/*/pause", scope: .manage, hasBody: false) {
            call throws(Problem) in
            let id = try broadcast(call).id
            submit(.pause(id, by: call.caller.agent), for: id, call)
        }
        routes.api(.post, path + "/*/resume", scope: .manage, hasBody: false) {
            call throws(Problem) in
            let broadcast = try broadcast(call)
            moderate(broadcast.content, in: broadcast.project, call) {
                submit(.resume(broadcast.id, by: call.caller.agent), for: broadcast.id, call)
            }
        }
        routes.api(.post, path + "/*/cancel", scope: .manage, hasBody: false) {
            call throws(Problem) in
            let id = try broadcast(call).id
            submit(.cancel(id, by: call.caller.agent), for: id, call)
        }
        routes.api(.post, path + "/*/trial", scope: .manage, sendTrial)
        routes.api(.get, path + "/*/customers", scope: .read, listRecipients)
        routes.api(.get, "/projects/*/broadcast-links", scope: .read) { call throws(Problem) in
            let project = try broadcastingProject(call).id
            let links = state.links.filter { $0.lifecycle != .deleted && $0.leads(to: project) }
            try call.respondPage(links, id: { $0.id.rawValue }) { state.named($0.id) }
        }
    }

    private func broadcastingProject(_ call: APICall) throws(Problem) -> Project {
        let project = try call.visibleProject()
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
        } completion: { given throws(Problem) in
            let content = try resolvingAudience(of: given, in: project)
            try checkFileAndSteps(of: content, in: project)
            moderate(content, in: project, call) {
                call.submit(
                    .broadcast(.save(old?.id, in: project, by: call.caller.agent, content)),
                    refused: { refusal in old.flatMap { problem(refusal, of: $0.id) } },
                    done: { id in
                        respondBroadcast(BroadcastID(id), status: old == nil ? 201 : 200, call)
                    })
            }
        }
    }

    /// Checks the audience. A filter gets the numbers of its tags, so that they can be renamed.
    private func resolvingAudience(of content: BroadcastContent, in project: ProjectID)
        throws(Problem) -> BroadcastContent
    {
        guard let filter = content.filter else {
            guard state.segment(content.segment, of: project) != nil else { throw .unknownSegment }
            return content
        }
        let (resolved, mismatch) = state.resolve(filter, in: project)
        if let mismatch { throw .invalid(mismatch, in: resolved) }
        var content = content
        content.filter = resolved
        return content
    }

    /// Like the project's list of customers, this needs the Manage permission.
    private func listRecipients(_ call: APICall) throws(Problem) {
        let broadcast = try broadcast(call)
        guard call.mayManage(broadcast.project) else { throw .forbidden }
        let list = try requestedList(of: broadcast, call)
        let limit = try call.number("limit", default: 50, in: 1...Self.maxRecipients)
        let after = try call.idCursor ?? 0
        guard let members = state.recipients(in: list, of: broadcast) else { throw .noLists }
        let (project, counted, index) = (
            broadcast.project, list.count(in: broadcast.progress), appliedIndex
        )
        let query = CustomerQuery(of: project, state.customerSchema(of: project), at: logTime)
        try call.hold(quotas.scans)
        call.readReport { store throws(StorageError) -> ([API.Recipient], Int64) in
            let (users, total) = members.page(after: after, limit: limit + 1)
            let records = try query.records(in: store, of: users)
            let items = users.map { user in
                let record = records.first { $0.user == user }
                return API.Recipient(
                    user, name: record?.name ?? "", username: record?.username ?? "",
                    session: record?.session)
            }
            return (items, total)
        } completion: { found, _ in
            let (items, total) = found
            let page = API.RecipientPage(
                index: "\(index)", next: items.count > limit ? items[limit - 1].telegramId : nil,
                total: total, unlisted: counted - total)
            call.respond(page, with: Array(items.prefix(limit))) { $0 }
        }
    }

    private func requestedList(of broadcast: Broadcast, _ call: APICall) throws(Problem)
        -> RecipientList
    {
        let pressed = RecipientList.pressed(0)
        guard let list = try call.choice("list", of: RecipientList.named + [pressed], \.word) else {
            throw .invalidParameter("list", .required, "is missing.")
        }
        guard list == pressed else { return list }
        let buttons = broadcast.content.buttons
        guard let place = call.parameter("button").flatMap({ Int($0) }),
            buttons.indices.contains(place), buttons[place].url.isEmpty
        else {
            throw .invalidParameter(
                "button", .reference, "must be the position, from 0, of a button without a URL.")
        }
        return .pressed(place)
    }

    private func estimate(_ call: APICall) throws(Problem) {
        let broadcast = try broadcast(call)
        let filter = try audience(of: broadcast)
        try call.hold(quotas.scans)
        audiences.estimate(filter, in: broadcast.project) { found in
            guard let found else { return call.respond(Problem.reportsBuilding) }
            call.respond(
                API.Estimate(
                    recipients: found.recipients, excluded: found.excluded, seconds: found.seconds))
        }
    }

    private func startBroadcast(_ call: APICall) throws(Problem) {
        let broadcast = try broadcast(call)
        let start = {
            submit(.start(broadcast.id, by: call.caller.agent), for: broadcast.id, call)
        }
        // The cluster refuses this, unless the request repeats the one that started it.
        guard broadcast.state == .draft else { return start() }
        _ = try audience(of: broadcast)
        try checkFileAndSteps(of: broadcast.content, in: broadcast.project)
        try TelegramButtons.check(broadcast.content)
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
        try TelegramButtons.check(broadcast.content)
        // A stranger's ID must not enter the log.
        guard state.latestSession(project: broadcast.project, user: user) != nil else {
            throw .invalid(
                "The project has no customer with this Telegram ID.", .reference,
                field: "telegramId", hint: "Write to the bot from that account first.")
        }
        moderate(broadcast.content, in: broadcast.project, call) {
            call.submit(
                .broadcast(.trial(broadcast.id, by: call.caller.agent, to: user)),
                refused: { problem($0, of: broadcast.id) },
                done: { call.respond(["sessionId": "\($0)"], status: 202) })
        }
    }

    /// The filter that selects a broadcast's customers, resolved in its project.
    private func audience(of broadcast: Broadcast) throws(Problem) -> CustomerFilter {
        let segment = state.segment(broadcast.content.segment, of: broadcast.project)
        let frozen = broadcast.state == .draft ? nil : broadcast.filter
        let own = broadcast.content.filter
        guard let filter = own ?? frozen ?? segment?.filter else { throw .unknownSegment }
        let (resolved, mismatch) = state.resolve(filter, in: broadcast.project)
        if let mismatch, own != nil { throw .outdatedFilter(mismatch, in: resolved) }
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
        moderation.refuseBlocked(
            content.outboundTexts + name, in: project, call, accepted: accepted)
    }

    private func submit(_ command: BroadcastCommand, for id: BroadcastID, _ call: APICall) {
        call.submit(
            .broadcast(command), refused: { problem($0, of: id) },
            done: { _ in respondBroadcast(id, call) })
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
    fileprivate static let noLists = Problem(
        409, "wrong_state", "No lists of recipients",
        detail: "This broadcast has not begun, began before release 0.4.0, or has lost its lists "
            + "to newer broadcasts.", hint: "Check the broadcast's hasLists first.")
}
