import APIModels
import Routing

/// The lists of an agent's inbox.
struct SessionListHandlers: Handlers {
    let context: APIContext

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/sessions", scope: .read, listSessions)
        routes.api(.get, "/session-counts", scope: .read, countSessions)
    }

    private func listSessions(_ call: APICall) throws(Problem) {
        let limit = try call.pageLimit
        let agent = call.caller.agent
        var projects = state.projects(seenBy: agent)
        if let text = call.parameter("project") {
            guard let number = Int64(text), projects.contains(ProjectID(number)) else {
                throw .notFound
            }
            projects = [ProjectID(number)]
        }
        if let filter = try SessionFilter(call) {
            return try listFiltered(by: filter, in: projects, limit, call)
        }
        if call.parameter("state") != nil { return try listBotSessions(projects, limit, call) }
        let list = call.parameter("list") ?? "mine"
        if ["mine", "snoozed", "waiting"].contains(list) {
            return try listOpen(list, projects, limit, call)
        }
        guard ["completed", "all", "alerted", "undelivered"].contains(list) else {
            throw .invalidParameter(
                "list", .choice,
                "must be mine, snoozed, waiting, completed, all, alerted or undelivered, "
                    + "not \(list).")
        }
        let start = try call.idCursor.map { SessionID($0) }
        let page = newest(list, projects, limit, before: start, of: agent)
        respondPage(page, next: page.count == limit ? page.last.map { "\($0)" } : nil, call)
    }

    /// A page of the bots' open sessions, or of those completed without a person, newest first.
    private func listBotSessions(
        _ projects: [ProjectID], _ limit: Int, _ call: APICall
    ) throws(Problem) {
        guard call.parameter("state") == "bot" else {
            throw .invalidParameter(
                "state", .choice, "must be bot.", hint: "Select other sessions with list.")
        }
        let list = call.parameter("list")
        guard list == nil || list == "completed" else {
            throw .invalidParameter("list", .choice, "must be completed or absent with state=bot.")
        }
        let page = state.botSessions(
            seenBy: call.caller.agent, in: projects, open: list == nil, completed: list != nil
        ).newest(before: try call.idCursor.map { SessionID($0) }, limit: limit)
        respondPage(page, next: page.count == limit ? page.last.map { "\($0)" } : nil, call)
    }

    /// The length of each of the caller's lists, by project.
    private func countSessions(_ call: APICall) {
        struct Counts: Encodable {
            var project: String
            var mine, snoozed, waiting, completed, all, alerted: Int
            var bot, undelivered: Int?
        }
        let agent = call.caller.agent
        call.respond(items: state.projects(seenBy: agent), next: nil) { project -> Counts in
            let counts = state.sessionCounts(seenBy: agent, in: project)
            let undelivered = state.undeliveredCount(for: agent, in: project)
            return Counts(
                project: "\(project)", mine: counts.mine, snoozed: counts.snoozed,
                waiting: counts.waiting, completed: counts.completed, all: counts.all,
                alerted: counts.alerted, bot: counts.bot > 0 ? counts.bot : nil,
                undelivered: undelivered > 0 ? undelivered : nil)
        }
    }

    /// The sessions of a list that an agent sees, newest first.
    private func newest(
        _ list: String, _ projects: [ProjectID], _ limit: Int, before: SessionID?, of agent: AgentID
    ) -> [SessionID] {
        if list == "undelivered" {
            return state.undeliveredSessions(for: agent, in: projects, before: before, limit: limit)
        }
        guard list == "alerted" else {
            return state.sessions(seenBy: agent, in: projects, completedOnly: list == "completed")
                .newest(before: before, limit: limit)
        }
        let found = projects.filter { state.permissions(of: agent, in: $0).contains(.manage) }
            .flatMap { state.alerted(in: $0, before: before, limit: limit) }
        return Array(found.sorted(by: >).prefix(limit))
    }

    /// A page of the caller's snoozed sessions, the next to wake first; of the queues, in order; or
    /// of the caller's other open sessions, newest activity first.
    private func listOpen(
        _ list: String, _ projects: [ProjectID], _ limit: Int, _ call: APICall
    ) throws(Problem) {
        let (agent, after) = (call.caller.agent, try call.placeCursor)
        if list == "snoozed" {
            return respondPage(of: state.snoozedSessions(of: agent), in: projects, limit, call) {
                guard let snooze = $0.snooze else { return nil }
                let place = QueuePlace(since: snooze.until, session: $0.id)
                return after.map { place > $0 } ?? true ? place : nil
            }
        }
        let served = projects.filter {
            state.seesAllSessions(agent, of: $0)
                || state.permissions(of: agent, in: $0).contains(.reply)
        }
        if list == "waiting" {
            let ids = served.flatMap { state.waiting(in: $0, after: after, limit: limit) }
            return respondPage(of: ids, in: served, limit, call) {
                $0.state == .unassigned ? $0.queuePlace : nil
            }
        }
        let ids = state.activeSessions(of: agent)
        respondPage(of: ids, in: served, limit, isDescending: true, call) {
            let activity = QueuePlace(since: $0.last?.at ?? $0.openedAt, session: $0.id)
            return after.map { activity < $0 } ?? true ? activity : nil
        }
    }

    /// Responds with the first sessions in the order of `place`, which is nil for one to leave out.
    /// Nothing limits an agent's open sessions, so they are compared in slices.
    private func respondPage(
        of ids: [SessionID], in projects: [ProjectID], _ limit: Int, isDescending: Bool = false,
        _ call: APICall, place: @escaping (Session) -> QueuePlace?
    ) {
        let wanted = Set(projects)
        var unread = ids[...]
        var best: [QueuePlace] = []
        func keepOnePage() {
            best = Array((isDescending ? best.sorted(by: >) : best.sorted()).prefix(limit))
        }
        call.inSlices {
            guard let id = unread.popFirst() else { return false }
            if let session = state.session(id), wanted.contains(session.project),
                let place = place(session)
            {
                best.append(place)
            }
            if best.count > 2 * APICall.maxPageItems { keepOnePage() }
            return true
        } completion: {
            keepOnePage()
            let last = best.count == limit ? best.last : nil
            respondPage(
                best.map(\.session), next: last.map { "\($0.since.milliseconds)-\($0.session)" },
                call)
        }
    }

    func respondPage(_ ids: [SessionID], next: String?, _ call: APICall) {
        call.borrow(listed: ids) {
            // A session may have changed hands since it was listed.
            let sessions = ids.filter { state.canSee(call.caller.agent, $0) }.compactMap(
                state.session)
            call.respond(items: sessions, next: next) {
                state.view($0, for: call.caller.agent, at: logTime)
            }
        }
    }
}
