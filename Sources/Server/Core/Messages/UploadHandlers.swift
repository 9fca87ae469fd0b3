import APIModels
import Bots
import HTTP
import NodeRuntime
import Routing

/// `POST /api/v1/sessions/{id}/files`: a file or an album for the session's customer. This node
/// keeps the body until it is delivered; see docs/internals/telegram.md.
struct UploadHandlers: Handlers {
    let context: APIContext
    let replies: ReplyHandlers
    let fileSender: FileSender
    let incarnation: UInt64

    func addRoutes(to routes: Routes) {
        routes.api(.post, "/sessions/*/files", scope: .sessions, upload: admit) {
            call throws(Problem) in try call.withBodyHash(sendFiles)
        }
    }

    private func admit(_ byteCount: Int, _ call: APICall) throws(Problem) -> UploadShare {
        _ = try WantedUpload(call)
        return try room(for: byteCount, call)
    }

    /// Room for a file that its sender may send; else why not.
    private func room(for byteCount: Int, _ call: APICall) throws(Problem) -> UploadShare {
        if let problem = node.outOfRoom { throw problem }
        let id = try call.id(0, as: SessionID.self)
        try checkSender(of: id, call)
        guard byteCount > 0 else { throw .emptyUpload }
        guard byteCount <= FileOffer.Kind.document.maxBytes else { throw .uploadTooLarge }
        guard !node.isCutOffFromTelegram else { throw .telegramUnreachable }
        guard let share = fileSender.room.share(of: byteCount, for: call.caller.agent) else {
            throw .noRoomForFiles
        }
        return share
    }

    /// Who can't send anything there is told before a body is read. A repetition under a key is
    /// answered as the first one was, whatever became of the session: it takes the permission.
    private func checkSender(of id: SessionID, _ call: APICall) throws(Problem) {
        let agent = call.caller.agent
        guard call.exchange.request.header(APICall.keyHeader) != nil else {
            guard state.canContest(agent, id, at: logTime) else { throw .notFound }
            guard let refusal = state.refusalToReply(in: id, by: agent, at: logTime) else { return }
            throw call.problem(refusal, of: .reply(id, by: agent, text: ""))
        }
        guard let session = state.visible(id, to: agent) else { throw .notFound }
        let permissions = state.permissions(of: agent, in: session.project)
        guard call.caller.isAdmin || !permissions.isDisjoint(with: [.reply, .manage]) else {
            throw .forbidden
        }
    }

    private func sendFiles(_ call: APICall) throws(Problem) {
        let wanted = try WantedUpload(call)
        let id = try call.contestedSession()
        let bytes = call.exchange.request.body
        let share: UploadShare
        if let known = call.exchange.room as? UploadShare, known.bytes == bytes.count {
            share = known
        } else {
            share = try room(for: bytes.count, call)
        }
        let files = try wanted.files(in: bytes)
        var message = OutgoingMessage(
            id, by: call.caller.agent, text: wanted.caption, wanted.entities)
        message.original = wanted.original
        try replies.prepare(
            message, replyTo: wanted.replyTo, fileNames: files.map(\.name),
            isConfirmed: wanted.isConfirmed, call
        ) { queue($0, with: files, share, call) }
    }

    private func queue(
        _ message: OutgoingMessage, with files: [UploadedFile], _ share: UploadShare,
        _ call: APICall
    ) {
        let offers = files.map { file in
            var offer = FileOffer(
                kind: file.kind, name: file.name, mimeType: file.mimeType,
                size: Int64(file.bytes.count), holder: configuration.node.rawValue,
                incarnation: incarnation, key: fileSender.keep(file.bytes, share))
            if file.kind.isPlayed { offer.playback = file.playback }
            return offer
        }
        var message = message
        (message.file, message.moreFiles) = (offers.first, Array(offers.dropFirst()))
        // The outbox holds the files from here on, unless the request was refused or a retry.
        call.queue(
            .send(message), in: message.session,
            settled: { for offer in offers { fileSender.release(offer.key) } })
    }
}

extension Problem {
    static let emptyUpload = Problem.invalid(
        "The body is empty; send the file's contents as the body.", .length)
    static let uploadTooLarge = Problem(
        413, "too_large", "File too large",
        detail: "A file can be at most \(FileOffer.Kind.document.maxBytes >> 20) MB.",
        hint: "Make it smaller, or send a link to it.")
    static let noRoomForFiles = Problem(
        503, "overloaded", "Too many pending uploads",
        detail: "This node has reached its limit of unsent files, in total or for this account. "
            + "Nothing was sent.",
        hint: "Try again in a moment, or use another node.")
    static let telegramUnreachable = Problem(
        503, "telegram_unreachable", "Node cannot reach Telegram",
        detail: "This node cannot reach Telegram, so it accepts no files. Nothing was sent.",
        hint: "Upload the file through another node, and tell an operator.")
}
