import APIModels
import HTTP
import NodeRuntime
import Routing
import Storage
import Wire

/// What agents write about sessions for themselves and each other, and what a project's desk says
/// and files by.
struct DeskHandlers: Handlers {
    let context: APIContext
    let moderation: TextModeration

    func addRoutes(to routes: Routes) {
        routes.api(.post, "/sessions/*/notes", scope: .sessions, addNote)
        routes.api(.get, "/notes", scope: .read, listNotes)
        routes.api(.post, "/sessions/*/tags", scope: .sessions) { call throws(Problem) in
            let session = try call.changeableSession()
            let body = try call.body(API.TagsBody.self)
            try API.checkCount(body.add, "add", most: API.TagsBody.maxTags)
            try API.checkCount(body.remove, "remove", most: API.TagsBody.maxTags)
            let command = Command.setTags(
                session, by: call.caller.agent, add: (body.add ?? []).map { Text($0) },
                remove: (body.remove ?? []).map { Text($0) })
            call.submit(command, changing: session)
        }
        routes.api(.get, "/sessions/*/canned", scope: .read) { call throws(Problem) in
            let session = try call.visibleSession()
            // The customer's latest session has the profile.
            let latest = state.session(session).flatMap {
                state.latestSession(project: $0.project, user: $0.user)
            }
            call.borrow([latest ?? session]) { respondCanned(for: session, call) }
        }
        routes.api(.get, "/projects/*/desk", scope: .read) { call throws(Problem) in
            respondDesk(try call.managedProject().id, call)
        }
        routes.api(.put, "/projects/*/desk", scope: .manage, dryRun: true) { call throws(Problem) in
            let id = try call.managedProject().id
            let old = state.deskBook(of: id)
            var book = old
            try call.body(API.DeskBody.self).apply(to: &book) { state.canUse($0, in: id) }
            moderation.refuseWallets(inAutomatic: book.outboundTexts(notIn: old), of: id, call) {
                call.submit(.setDeskBook(id, by: call.caller.agent, book)) { _ in
                    respondDesk(id, call)
                }
            }
        }
    }

    private func respondCanned(for session: SessionID, _ call: APICall) {
        let (replies, placeholders) = state.cannedReplies(for: session, by: call.caller.agent)
        let project = state.session(session)?.project
        let own = call.caller.scopes == nil ? state.personalReplies(of: call.caller.agent) : []
        let all = own.map { ($0.content, true) } + replies.map { ($0, false) }
        call.respond(items: all, next: nil) { (reply, isPersonal) -> API.Canned in
            var view = API.Canned(reply, text: reply.text.filled(placeholders)) { file in
                project.flatMap { state.storedFile(file, of: $0) }
            }
            view.isPersonal = isPersonal ? true : nil
            return view
        }
    }

    private func respondDesk(_ id: ProjectID, _ call: APICall) {
        let setting = Setting(.desk, of: id)
        call.respond(
            API.DeskView(
                state.deskBook(of: id),
                waitMilliseconds: state.expectedWaitMilliseconds(in: id),
                etag: state.etag(of: setting), file: { state.storedFile($0, of: id) }),
            setting: setting)
    }

    private func addNote(_ call: APICall) throws(Problem) {
        let session = try call.changeableSession()
        let body = try call.body(API.Reply.self)
        let text = try API.checked(body.text, "text", 1...PrivateNote.maxBytes)
        call.submit(.addNote(session, by: call.caller.agent, text: text)) { index in
            call.respond(API.Written(index: "\(index)"), status: 201)
        }
    }

    /// The caller's own notes, newest first, also on sessions that went out of their sight.
    private func listNotes(_ call: APICall) throws(Problem) {
        let limit = try call.pageLimit
        let before = try call.number("cursor", default: Int.max, in: 1...Int.max)
        guard let author = call.caller.noteReader else { throw .needsScope }
        call.read { reader throws(StorageError) in
            try reader.rows(
                .note, major: author.rawValue, minorIn: 0...Int64(before - 1), descending: true,
                limit: limit)
        } completion: { rows in
            let notes = rows.compactMap { row in
                try? PrivateNote(author: author, index: row.minor, value: row.value)
            }
            let next = rows.count == limit ? rows.last.map { "\($0.minor)" } : nil
            call.borrow(listed: notes.map(\.session)) {
                call.respond(items: notes, next: next) { note in
                    let session =
                        state.canSee(author, note.session) ? state.session(note.session) : nil
                    return API.NoteView(note, customer: session?.name)
                }
            }
        }
    }
}

extension StateReader {
    /// The private note that a history item tells of, if the reading agent wrote it.
    func note(of item: HistoryItem, for agent: AgentID?) throws(StorageError) -> PrivateNote? {
        guard let agent, case .noted(by: agent, change: _) = item.what else { return nil }
        let row = try row(.note, major: agent.rawValue, minor: item.index)
        return row.flatMap { try? PrivateNote(author: agent, index: item.index, value: $0) }
    }
}

extension RoutingState {
    /// A project's canned replies, and the values of their placeholders in a session.
    func cannedReplies(
        for id: SessionID, by agent: AgentID
    ) -> (replies: [CannedReply], placeholders: [Placeholder]) {
        guard let session = session(id), let project = project(session.project) else {
            return ([], [])
        }
        let placeholders = [
            Placeholder("customer", session.name),
            Placeholder("agent", self.agent(agent)?.name ?? ""),
            Placeholder("project", project.settings.name),
        ]
        return (deskBook(of: project.id).canned, placeholders + profilePlaceholders(for: session))
    }
}
