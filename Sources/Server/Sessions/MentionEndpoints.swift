import APIModels
import HTTP
import HTTPService
import NodeRuntime
import Routing
import Storage
import Wire

/// Team notes and the mentions in them.
extension APIServer {
    private struct TeamNoteBody: Decodable {
        var text: String
        var mentions: [String]?
    }

    func addMentionRoutes(_ routes: inout Router) {
        api(.post, "/api/v1/sessions/*/remarks", &routes) { server, call throws(Problem) in
            try server.addTeamNote(call)
        }
        api(.get, "/api/v1/sessions/*/viewers", &routes) { server, call throws(Problem) in
            let viewers = server.state.viewers(of: try server.visibleSession(call))
            call.respond(items: viewers, next: nil) { server.state.named($0) }
        }
        api(.get, "/api/v1/me/mentions", &routes) { server, call throws(Problem) in
            server.listMentions(call)
        }
        api(.delete, "/api/v1/me/mentions/*", &routes) { _, call throws(Problem) in
            guard let index = Int64(call.parts[0].string), index > 0 else { throw .notFound }
            call.submit(.mentions(.markRead(call.caller.agent, index: index))) { _ in
                call.respondNothing()
            }
        }
    }

    private func addTeamNote(_ call: APICall) throws(Problem) {
        let session = try visibleSession(call)
        let body = try call.body(TeamNoteBody.self)
        let text = try API.checked(body.text, "text", 1...PrivateNote.maxBytes)
        try API.checkCount(body.mentions, "mentions", most: Mention.maxPerNote)
        var colleagues: [AgentID] = []
        for (place, id) in (body.mentions ?? []).enumerated() {
            guard let number = Int64(id), number > 0 else {
                throw .invalidField("mentions[\(place)]", .format, "must be an agent ID.")
            }
            if !colleagues.contains(AgentID(number)) { colleagues.append(AgentID(number)) }
        }
        let author = call.caller.agent
        let command: Command =
            colleagues.isEmpty
            ? .addRemark(session, by: author, text: text)
            : .mentions(.mention(session, by: author, text: text, colleagues: colleagues))
        call.submit(
            command,
            refused: { [self] in
                $0 == .invalid("mentions") ? cannotMention(colleagues, in: session) : nil
            },
            done: { call.respond(API.Written(index: "\($0)"), status: 201) })
    }

    /// Names only members of the project, because not everybody may see the list of accounts.
    private func cannotMention(_ colleagues: [AgentID], in session: SessionID) -> Problem {
        let project = state.project(of: session).flatMap(state.project)
        let who = colleagues.first { !state.canSee($0, session) }.map { id in
            project?.members.contains { $0.agent == id } == true
                ? state.named(id).name : "Agent \(id)"
        }
        return .invalid(
            "\(who ?? "A mentioned agent") cannot see this session, so the note was not saved.",
            .reference, field: "mentions",
            hint: "Remove the mention, or ask a manager to give that agent the View permission.")
    }

    private func listMentions(_ call: APICall) {
        let agent = call.caller.agent
        let unread = state.unreadMentions(of: agent)
        read(call, skipsLost: true) { reader throws(StorageError) in
            var notes: [(mention: Mention, item: HistoryItem)] = []
            for mention in unread {
                let row = try reader.row(
                    .history, major: mention.session.rawValue, minor: mention.ordinal)
                if let row, let item = try? HistoryItem(value: row) {
                    notes.append((mention, item))
                }
            }
            return notes
        } completion: { [self] notes in
            // Access may have ended while the notes were read.
            let current = Set(state.unreadMentions(of: agent))
            let views = notes.filter { current.contains($0.mention) }
                .compactMap { state.view($0.mention, of: $0.item) }
            call.respond(items: views, next: nil) { $0 }
        }
    }
}
