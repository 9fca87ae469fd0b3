import APIModels
import Base
import HTTP
import HTTPService
import NodeRuntime
import Routing
import Wire

/// Snoozing and waking sessions.
extension APIServer {
    private struct SnoozeBody: Decodable {
        var version: Int64?
        var seen: String?
        var until: String
    }

    func addSnoozeRoutes(_ routes: inout Router) {
        api(.post, "/api/v1/sessions/*/snooze", &routes) { server, call throws(Problem) in
            let session = try server.visibleSession(call)
            let body = try call.body(SnoozeBody.self)
            guard let until = RFC3339.milliseconds(body.until) else {
                throw .invalidField(
                    "until", .format,
                    "must be a time such as 2026-12-31T09:00:00Z or 2026-12-31T09:00:00+01:00.")
            }
            let version = try call.version(body.version)
            let command = try call.command(ifSeen: body.seen) {
                .snooze(
                    session, by: call.caller.agent, version: version, seen: $0,
                    until: LogTime(milliseconds: until))
            }
            call.submit(command) { _ in server.respondSession(session, call) }
        }
        api(.post, "/api/v1/sessions/*/wake", &routes) { server, call throws(Problem) in
            let session = try server.visibleSession(call)
            let version = try call.version(try call.body(API.Versioned.self).version)
            call.submit(.snoozing(.wake(session, by: call.caller.agent, version: version))) { _ in
                server.respondSession(session, call)
            }
        }
    }

    /// A page of the caller's snoozed sessions, the next to wake first. Nothing limits their
    /// number, so they are read in slices.
    func listSnoozed(in projects: [ProjectID], limit: Int, after: QueuePlace?, _ call: APICall) {
        let agent = call.caller.agent
        let wanted = Set(projects)
        var unread = state.snoozedSessions(of: agent)[...]
        var first: [QueuePlace] = []
        call.inSlices { [self] in
            guard let id = unread.popFirst() else { return false }
            guard let session = state.session(id), wanted.contains(session.project),
                let snooze = session.snooze
            else { return true }
            let place = QueuePlace(since: snooze.until, session: id)
            if after.map({ place > $0 }) ?? true { first.append(place) }
            if first.count > 2 * APIServer.maxPageItems {
                first = Array(first.sorted().prefix(limit))
            }
            return true
        } completion: { [self] in
            let page = first.sorted().prefix(limit)
            let last = page.count == limit ? page.last : nil
            respondPage(
                page.map(\.session).filter { state.canSee(agent, $0) },
                next: last.map { "\($0.since.milliseconds)-\($0.session)" }, call)
        }
    }
}
