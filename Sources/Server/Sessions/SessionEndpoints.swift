import APIModels
import Base
import HTTP
import HTTPService
import NodeRuntime
import Reports
import Routing
import Storage
import Wire

/// What agents do with sessions: look, answer, claim, hand on, complete.
extension APIServer {
    /// Most items on a page of a list.
    static let maxPageItems = 200
    /// A page of a history ends early once its rows have this size.
    private static let maxHistoryBytes = 32 << 20

    func addSessionRoutes(_ routes: inout Router) {
        api(.get, "/api/v1/me", &routes) { server, call throws(Problem) in try server.me(call) }
        api(.put, "/api/v1/me/presence", &routes) { server, call throws(Problem) in
            let body = try call.body(API.Presence.self)
            call.submit(.setAway(call.caller.agent, body.away)) { _ in server.respondMe(call) }
        }
        api(.get, "/api/v1/sessions", &routes) { server, call throws(Problem) in
            try server.listSessions(call)
        }
        api(.get, "/api/v1/session-counts", &routes) { server, call throws(Problem) in
            server.countSessions(call)
        }
        api(.get, "/api/v1/sessions/*", &routes) { server, call throws(Problem) in
            server.respondWhole(try server.visibleSession(call), call)
        }
        api(.get, "/api/v1/sessions/*/history", &routes) { server, call throws(Problem) in
            try server.history(call)
        }
        api(.post, "/api/v1/sessions/*/reply", &routes) { server, call throws(Problem) in
            try server.reply(call)
        }
        change(
            "claim", &routes,
            finding: { server, call throws(Problem) in try server.contestedSession(call) }
        ) {
            .claim($0, by: $1, version: $2)
        }
        change("take-over", &routes) { .takeOver($0, by: $1, version: $2) }
        change("give-back", &routes) { .giveBack($0, by: $1, version: $2) }
        changeIfSeen("complete", &routes) { .complete($0, by: $1, version: $2, seen: $3) }
        changeIfSeen("return-to-bot", &routes) { .returnToBot($0, by: $1, version: $2, seen: $3) }
        change("reopen", &routes) { .reopen($0, by: $1, version: $2) }
        api(.post, "/api/v1/sessions/*/transfer", &routes) { server, call throws(Problem) in
            try server.transfer(call)
        }
        api(.post, "/api/v1/projects/*/customers/*/block", &routes) {
            server, call throws(Problem) in
            let project = try server.visibleProject(call).id
            let user = try call.id(1, as: TelegramID.self)
            let body = try call.body(API.Block.self)
            let version = try body.version.map { version throws(Problem) in
                try call.version(version)
            }
            let command = Command.bar(
                user, of: project, by: call.caller.agent, body.blocked, version: version)
            call.submit(command) { _ in call.respondNothing() }
        }
        api(.post, "/api/v1/outbox/*/resend", &routes) { server, call throws(Problem) in
            let id = try call.id(0, as: OutboxID.self)
            call.submit(.resend(id, by: call.caller.agent)) { _ in call.respondNothing() }
        }
        api(.post, "/api/v1/outbox/*/dismiss", &routes) { server, call throws(Problem) in
            let id = try call.id(0, as: OutboxID.self)
            call.submit(.undelivered(.dismiss(id, by: call.caller.agent))) { _ in
                call.respondNothing()
            }
        }
    }

    /// A route of a change that only carries the version it saw.
    private func change(
        _ verb: String, _ routes: inout Router,
        finding session: @escaping (APIServer, APICall) throws(Problem) -> SessionID = {
            server, call throws(Problem) in try server.visibleSession(call)
        },
        _ command: @escaping (SessionID, AgentID, UInt64) -> Command
    ) {
        api(.post, "/api/v1/sessions/*/\(verb)", &routes) { server, call throws(Problem) in
            let session = try session(server, call)
            let version = try call.version(try call.body(API.Versioned.self).version)
            call.submit(command(session, call.caller.agent, version)) { _ in
                server.respondSession(session, call)
            }
        }
    }

    /// A route of a change that may also carry the log index up to which its caller has read.
    private func changeIfSeen(
        _ verb: String, _ routes: inout Router,
        _ make: @escaping (SessionID, AgentID, UInt64, Int64) -> SeenCommand
    ) {
        api(.post, "/api/v1/sessions/*/\(verb)", &routes) { server, call throws(Problem) in
            let session = try server.visibleSession(call)
            let body = try call.body(APICall.SeenBody.self)
            let version = try call.version(body.version)
            let command = try call.command(ifSeen: body.seen) {
                make(session, call.caller.agent, version, $0)
            }
            call.submit(command) { _ in server.respondSession(session, call) }
        }
    }

    private func me(_ call: APICall) throws(Problem) { respondMe(call) }

    func respondMe(_ call: APICall) {
        guard
            var me = state.me(
                call.caller.agent, node: "\(configuration.node)",
                nodes: [configuration.publicListener.baseURL] + node.peerURLs,
                index: "\(appliedIndex)",
                at: logTime)
        else { return call.respond(Problem.notSignedIn) }
        me.hasLocalFiles = configuration.telegram.filesDirectory != nil
        me.isRehearsal = loop.isIsolated ? true : nil
        me.preferences = preferences(of: call.caller)
        let agent = call.caller.agent
        let projects = state.projects(seenBy: agent).compactMap(state.project)
        call.respond(me, filling: "projects", with: projects) { [self] in
            state.view($0, for: agent, at: logTime)
        }
    }

    /// The session in the path, if the caller may see it.
    func visibleSession(_ call: APICall) throws(Problem) -> SessionID {
        let id = try call.id(0, as: SessionID.self)
        guard state.session(id) != nil, state.canSee(call.caller.agent, id) else {
            throw .notFound
        }
        return id
    }

    /// The session in the path, if the caller may read it: they see it, or (`from`) a later one of
    /// the same customer, with which its history is shown.
    func readableSession(_ call: APICall) throws(Problem) -> (id: SessionID, from: SessionID) {
        guard let text = call.parameter("from") else {
            let id = try visibleSession(call)
            return (id, id)
        }
        let id = try call.id(0, as: SessionID.self)
        guard let number = Int64(text), number > 0 else {
            throw .invalidParameter("from", .format, "must be a session ID.")
        }
        guard state.canRead(call.caller.agent, id, from: SessionID(number)) else {
            throw .notFound
        }
        return (id, SessionID(number))
    }

    /// The session in the path, if the caller could have claimed it a moment ago. Somebody else may
    /// have been faster, and this node knows it already: then the log says who it was.
    func contestedSession(_ call: APICall) throws(Problem) -> SessionID {
        let id = try call.id(0, as: SessionID.self)
        if state.canContest(call.caller.agent, id, at: logTime) { return id }
        // A repetition under an idempotency key gets its first answer.
        guard try call.earlierOutcome != nil else { throw .notFound }
        return id
    }

    /// Answers with a session, or with nothing when the change put it out of the caller's sight.
    func respondSession(_ id: SessionID, _ call: APICall) {
        guard let session = state.session(id), state.canSee(call.caller.agent, id) else {
            return call.respondNothing()
        }
        let view = state.view(session, for: call.caller.agent, at: logTime)
        call.respond(view, version: view.version)
    }

    /// Answers with a session, its newest decision, and what keeps it waiting.
    private func respondWhole(_ id: SessionID, _ call: APICall) {
        guard let ordinal = state.session(id)?.decisionOrdinal else {
            return respondWhole(id, decision: nil, ordinal: nil, call)
        }
        read(call, skipsLost: true) { reader throws(StorageError) in
            try reader.row(.history, major: id.rawValue, minor: ordinal)
        } completion: { [self] row in
            var decision: API.Decision?
            if let row, let item = try? HistoryItem(value: row), let found = item.decision {
                decision = state.view(found, index: item.index, at: item.at)
            }
            respondWhole(id, decision: decision, ordinal: ordinal, call)
        }
    }

    /// Each change that might release a waiting session costs a decision among all members, so
    /// they are tried in slices.
    private func respondWhole(
        _ id: SessionID, decision: API.Decision?, ordinal: Int64?, _ call: APICall
    ) {
        let possible = state.possibleReleases(of: id, at: logTime)
        var untried = possible.tried[...]
        var found: [Release] = []
        call.inSlices { [self] in
            guard let idea = untried.popFirst() else { return false }
            if state.wouldRelease(idea, id, at: logTime) { found.append(idea) }
            return true
        } completion: { [self] in
            // Decided anew meanwhile: that decision is wanted.
            guard state.session(id)?.decisionOrdinal == ordinal else {
                return respondWhole(id, call)
            }
            respondWhole(id, decision: decision, releases: (found, possible.areAll), call)
        }
    }

    /// The session is shown as it is now, which is what the answer's index says: reading state.db
    /// takes a while, and what changed meanwhile has been told to the consoles.
    private func respondWhole(
        _ id: SessionID, decision: API.Decision?, releases: (found: [Release], areAll: Bool),
        _ call: APICall
    ) {
        guard let session = state.session(id), state.canSee(call.caller.agent, id) else {
            return call.respond(Problem.notFound)
        }
        var view = state.view(session, for: call.caller.agent, at: logTime)
        view.decision = decision
        if session.state == .unassigned, let answer = state.question(id, at: logTime) {
            view.blockers = answer.candidates.map { state.view($0, chosen: nil) }
            view.waiting = state.waitingView(session, answer: answer, at: logTime)
            // Waiting does not help in a project that never opens.
            let hours = state.project(session.project)?.settings.hours
            let neverOpens = hours?.outside == .hold && hours?.week.isEmpty == true
            view.releases = releases.found
                .filter { if case .time = $0 { !neverOpens } else { true } }.map(state.view)
            view.triedAll = releases.areAll
        }
        call.respond(view, version: view.version)
    }

    private func listSessions(_ call: APICall) throws(Problem) {
        let limit = try call.number("limit", default: 50, in: 1...APIServer.maxPageItems)
        let agent = call.caller.agent
        var projects = state.projects(seenBy: agent)
        if let text = call.parameter("project") {
            guard let number = Int64(text), projects.contains(ProjectID(number)) else {
                throw .notFound
            }
            projects = [ProjectID(number)]
        }
        if call.parameter("state") != nil { return try listBotSessions(projects, limit, call) }
        let list = call.parameter("list") ?? "mine"
        if list == "snoozed" {
            return listSnoozed(in: projects, limit: limit, after: try call.placeCursor, call)
        }
        if list == "mine" || list == "waiting" {
            projects = projects.filter {
                state.seesAllSessions(agent, of: $0)
                    || state.permissions(of: agent, in: $0).contains(.reply)
            }
            return listByPlace(
                isWaiting: list == "waiting", projects, limit, after: try call.placeCursor, call)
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
        call.respond(items: state.projects(seenBy: agent), next: nil) { [self] project -> Counts in
            let counts = state.sessionCounts(seenBy: agent, in: project)
            let undelivered = state.undeliveredCount(for: agent, in: project)
            return Counts(
                project: "\(project)", mine: counts.mine, snoozed: counts.snoozed,
                waiting: counts.waiting,
                completed: counts.completed, all: counts.all, alerted: counts.alerted,
                bot: counts.bot > 0 ? counts.bot : nil,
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

    /// A page of the caller's open sessions, newest activity first, or of the queues, in order.
    /// Nothing limits an agent's open sessions, so they are compared in slices.
    private func listByPlace(
        isWaiting: Bool, _ projects: [ProjectID], _ limit: Int, after: QueuePlace?, _ call: APICall
    ) {
        let agent = call.caller.agent
        let wanted = Set(projects)
        var unread = ArraySlice(
            isWaiting
                ? projects.flatMap { state.waiting(in: $0, after: after, limit: limit) }
                : state.activeSessions(of: agent))
        var best: [QueuePlace] = []
        func keepOnePage() {
            best = Array((isWaiting ? best.sorted() : best.sorted(by: >)).prefix(limit))
        }
        call.inSlices { [self] in
            guard let id = unread.popFirst() else { return false }
            guard let session = state.session(id), wanted.contains(session.project) else {
                return true
            }
            let activity = QueuePlace(since: session.last?.at ?? session.openedAt, session: id)
            if isWaiting {
                if session.state == .unassigned { best.append(session.queuePlace) }
            } else if after.map({ activity < $0 }) ?? true {
                best.append(activity)
            }
            if best.count > 2 * APIServer.maxPageItems { keepOnePage() }
            return true
        } completion: { [self] in
            keepOnePage()
            let last = best.count == limit ? best.last : nil
            respondPage(
                best.map(\.session),
                next: last.map { "\($0.since.milliseconds)-\($0.session)" }, call)
        }
    }

    func respondPage(_ ids: [SessionID], next: String?, _ call: APICall) {
        call.borrow(listed: ids) { [self] in
            // A session may have changed hands since it was listed.
            let sessions = ids.filter { state.canSee(call.caller.agent, $0) }.compactMap(
                state.session)
            call.respond(items: sessions, next: next) { [self] in
                state.view($0, for: call.caller.agent, at: logTime)
            }
        }
    }

    private func history(_ call: APICall) throws(Problem) {
        let (id, _) = try readableSession(call)
        let limit = try call.number("limit", default: 50, in: 1...APIServer.maxPageItems)
        let before = Int64(
            try call.number("before", default: .max, in: 1...Int.max))
        let last = before == .max ? Int64.max : before - 1
        let reading = call.caller.noteReader
        // What is told while state.db is read is newer than what is found there.
        let seen = appliedIndex
        read(call) { reader throws(StorageError) in
            let rows = try reader.history(of: id, in: 0...last, descending: true, limit: limit)
            var read: [(item: HistoryItem, ordinal: Int64, note: PrivateNote?)] = []
            var size = AnswerSize(most: APIServer.maxHistoryBytes)
            for row in rows where !size.isFull {
                size.add(row.value)
                guard let item = try? HistoryItem(value: row.value) else { continue }
                read.append((item, row.minor, try reader.note(of: item, for: reading)))
            }
            var numbers = MessageNumbers(read.map { ($0.item, $0.ordinal) })
            try numbers.lookFurther(in: id, reader)
            return (rows: read, numbers: numbers, size: size)
        } completion: { [self] read in
            let next = read.rows.count == limit || read.size.isFull ? read.rows.last?.ordinal : nil
            let session = state.session(id)
            let previous = session.flatMap(state.sessionBefore)
            let page = API.HistoryPage(
                index: "\(seen)", items: [], next: next.flatMap { $0 > 0 ? "\($0)" : nil },
                previous: previous.map { "\($0)" })
            call.respond(page, with: read.rows.reversed(), holding: read.size.bytes) {
                [self] row -> API.Item in
                var view = state.view(row.item, ordinal: row.ordinal, in: session)
                if let note = row.note { view.text = note.text.string }
                read.numbers.name(&view, of: row.item)
                return view
            }
        }
    }

    private func transfer(_ call: APICall) throws(Problem) {
        let session = try visibleSession(call)
        let body = try call.body(API.Transfer.self)
        var target: AgentID?
        if body.to != "any" {
            // Only managers see the list of accounts. For others an unknown id is refused like
            // any agent who is not a member.
            guard let number = Int64(body.to), number > 0,
                state.agent(AgentID(number)) != nil || !managesAnything(call.caller)
            else {
                throw .invalidField("to", .format, "must be an agent ID or \"any\".")
            }
            target = AgentID(number)
        }
        let version = try call.version(body.version)
        let remark = body.remark ?? ""
        guard remark.utf8.count <= 4096 else {
            throw .invalidField("remark", .length, "must be at most 4096 bytes long.")
        }
        let command = Command.transfer(
            session, by: call.caller.agent, to: target, version: version,
            remark: Text(remark), confirmed: body.confirm ?? false)
        call.submit(command) { [self] _ in respondSession(session, call) }
    }
}
