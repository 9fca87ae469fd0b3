import APIModels
import HTTP
import Routing
import Storage

/// What agents do with messages that they wrote: change, delete, resend and dismiss them.
struct MessageHandlers: Handlers {
    let context: APIContext
    let moderation: TextModeration

    func addRoutes(to routes: Routes) {
        routes.api(.put, "/sessions/*/messages/*", scope: .sessions) { call throws(Problem) in
            let body = try call.body(API.Reply.self)
            let (text, entities) = try body.checked()
            let revision = Revision.text(text, entities, original: try body.original?.checked())
            try revise(revision, isConfirmed: body.confirm ?? false, call)
        }
        routes.api(.delete, "/sessions/*/messages/*", scope: .sessions) { call throws(Problem) in
            try revise(.deletion, isConfirmed: true, call)
        }
        routes.api(.post, "/outbox/*/resend", scope: .sessions, hasBody: false) {
            call throws(Problem) in
            let id = try call.id(0, as: OutboxID.self)
            call.perform(.resend(id, by: call.caller.agent))
        }
        routes.api(.post, "/outbox/*/dismiss", scope: .sessions, hasBody: false) {
            call throws(Problem) in
            let id = try call.id(0, as: OutboxID.self)
            call.perform(.undelivered(.dismiss(id, by: call.caller.agent)))
        }
    }

    private func revise(_ wanted: Revision, isConfirmed: Bool, _ call: APICall) throws(Problem) {
        let session = try call.changeableSession()
        let ordinal = try call.ordinal(1)
        call.read { reader throws(StorageError) in
            (
                try reader.item(ordinal, of: session),
                try reader.row(.revision, major: session.rawValue, minor: ordinal)
            )
        } completion: { item, mark throws(Problem) in
            guard let item else { throw .notFound }
            let isDeleted = mark.flatMap { try? RevisionMark(value: $0) }?.isDeleted ?? false
            try revise(
                item, ordinal, isDeleted: isDeleted, in: session, wanted, isConfirmed: isConfirmed,
                call)
        }
    }

    private func revise(
        _ item: HistoryItem, _ ordinal: Int64, isDeleted: Bool, in session: SessionID,
        _ wanted: Revision, isConfirmed: Bool, _ call: APICall
    ) throws(Problem) {
        let agent = call.caller.agent
        guard case .outbound(let message) = item.what else { throw .notAMessage }
        guard message.agent == agent else { throw .notTheAuthor }
        var revision = wanted
        if message.file != nil, case .text(let caption, let entities, let original) = revision {
            revision = .caption(caption, entities, original: original)
        }
        if case .text(let text, _, _) = revision {
            try TelegramText.checkVisible(text, field: "text")
        }
        // A repetition under a key is answered by the cluster as the first one was.
        let isKeyed = call.exchange.request.header(APICall.keyHeader) != nil
        let isGone =
            isDeleted || message.state == .withdrawn
            || state.session(session)?.isDeleted(item) == true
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
        guard case .text(let text, let entities, _) = wanted else {
            return call.queue(command(nil), in: session, refused: refused)
        }
        try moderation.moderate(text, entities, in: session, isConfirmed: isConfirmed, call) {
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
