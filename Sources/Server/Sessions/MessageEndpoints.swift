import APIModels
import Base
import Bots
import HTTP
import HTTPService
import NodeRuntime
import Routing
import Storage
import Transport
import Wire

/// What agents do with messages that they wrote: change and delete them.
extension APIServer {
    func addMessageRoutes(_ routes: inout Router) {
        api(.put, "/api/v1/sessions/*/messages/*", &routes) { server, call throws(Problem) in
            let body = try call.body(API.Reply.self)
            let (text, entities) = try body.checked()
            let change = WantedRevision(
                .text(text, entities, original: try body.original?.checked()),
                isConfirmed: body.confirm ?? false)
            try server.revise(change, call)
        }
        api(.delete, "/api/v1/sessions/*/messages/*", &routes) { server, call throws(Problem) in
            try server.revise(WantedRevision(.deletion), call)
        }
        api(.post, "/api/v1/sessions/*/typing", &routes) { server, call throws(Problem) in
            try server.tellTyping(call)
        }
    }

    /// Lets the customer see that the session's agent is typing; what fails here is not said.
    private func tellTyping(_ call: APICall) throws(Problem) {
        let id = try visibleSession(call)
        guard let session = state.session(id), session.owner == call.caller.agent else {
            throw .forbidden
        }
        call.respondNothing()
        guard session.state == .assigned, !session.isOutOfReach,
            let project = state.project(session.project),
            let token = secrets.open(project.settings.sealedToken, for: .botToken),
            typing.mayTell(id, now: loop.now)
        else { return }
        services.typing.show(in: session.user.rawValue, topic: session.topic, token: token)
    }

    /// What is to become of a message.
    private struct WantedRevision {
        var revision: Revision
        var isConfirmed: Bool

        init(_ revision: Revision, isConfirmed: Bool = true) {
            self.revision = revision
            self.isConfirmed = isConfirmed
        }
    }

    private func revise(_ wanted: WantedRevision, _ call: APICall) throws(Problem) {
        let session = try visibleSession(call)
        let ordinal = try call.ordinal(1)
        read(call) { reader throws(StorageError) in
            (
                try reader.row(.history, major: session.rawValue, minor: ordinal),
                try reader.row(.revision, major: session.rawValue, minor: ordinal)
            )
        } completion: { [self] history, mark in
            guard let history, let item = try? HistoryItem(value: history) else {
                return call.respond(Problem.notFound)
            }
            let isDeleted = mark.flatMap { try? RevisionMark(value: $0) }?.isDeleted ?? false
            do throws(Problem) {
                try revise(item, ordinal, isDeleted: isDeleted, in: session, wanted, call)
            } catch {
                call.respond(error)
            }
        }
    }

    private func revise(
        _ item: HistoryItem, _ ordinal: Int64, isDeleted: Bool, in session: SessionID,
        _ wanted: WantedRevision, _ call: APICall
    ) throws(Problem) {
        let agent = call.caller.agent
        guard case .outbound(let message) = item.what else { throw .notAMessage }
        guard message.agent == agent else { throw .notTheAuthor }
        var revision = wanted.revision
        if message.file != nil, case .text(let caption, let entities, let original) = revision {
            revision = .caption(caption, entities, original: original)
        }
        if case .text(let text, _, _) = revision {
            try TelegramText.checkVisible(text, field: "text")
        }
        // A repetition under a key is answered by the cluster as the first one was.
        let isKeyed = call.exchange.request.header(APICall.keyHeader) != nil
        let isGone = isDeleted || message.state == .withdrawn
        guard !isGone || isKeyed else { throw .alreadyDeleted }
        let command: (Verdict?) -> Command
        if state.outbox(message.outbox) != nil || message.state == .withdrawn {
            command = { [revision] in .reviseQueued(message.outbox, by: agent, revision, $0) }
        } else if case .sent(let messageID) = message.state {
            let sent = SentMessage(ordinal: ordinal, messageID: messageID, at: item.at)
            command = { [revision] in .revise(session, by: agent, sent, revision, $0) }
        } else {
            // It is on its way, or was given up with its session.
            throw .notRevisable
        }
        // It went between the look at it and the command.
        let refused: (Refusal) -> Problem? = {
            $0 == .wrongState || $0 == .notFound ? .notRevisable : nil
        }
        guard case .text(let text, let entities, _) = wanted.revision else {
            return call.queue(command(nil), in: session, refused: refused)
        }
        try moderate(text, entities, in: session, isConfirmed: wanted.isConfirmed, call) {
            call.queue(command($0), in: session, refused: refused)
        }
    }
}

extension Problem {
    static let notAMessage = Problem(
        404, "not_found", "Agent message not found",
        detail: "This history item is not a message written by an agent.",
        hint: "Use the ordinal of an agent's message.")
    static let notTheAuthor = Problem(
        403, "forbidden", "Not your message",
        detail: "Only the author of a message can edit or delete it.",
        hint: "Ask its author, or write another message.")
    static let alreadyDeleted = Problem(
        409, "wrong_state", "Message already deleted",
        detail: "The message was deleted, or withdrawn before it was sent.",
        hint: "Write a new message.")
    static let notRevisable = Problem(
        409, "wrong_state", "Message cannot be changed",
        detail: "The message is being sent, its delivery is uncertain, or it was abandoned.",
        hint: "Try again after the message is sent. If its delivery is uncertain, resend it first.")
}
