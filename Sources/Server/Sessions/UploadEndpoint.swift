import APIModels
import Base
import Bots
import HTTP
import HTTPService
import NodeRuntime
import Raft
import Routing
import Wire

/// `POST /api/v1/sessions/{id}/files`: a file or an album for the session's customer. This node
/// keeps the body until it is delivered; see docs/internals/telegram.md.
extension APIServer {
    func addUploadRoutes(_ routes: inout Router) {
        api(.post, APIServer.uploadPattern, &routes, takes: .anything) {
            server, call throws(Problem) in
            try call.withBodyHash(server.sendFiles)
        }
    }

    private static let uploadPattern = "/api/v1/sessions/*/files"

    /// Decides before a large body is read: only a file of who may send it here is.
    package func consider(_ body: LargeBody) {
        let request = body.head.request
        if request.isBotAPICall { return considerProgramBody(body) }
        let segments = request.pathSegments.filter { !$0.isEmpty }
        guard request.method == .post, segments.count == 5,
            Array(segments.prefix(2)) == ["api", "v1"], segments[4] == "files",
            segments[2] == "sessions" || segments[2] == "projects"
        else { return body.refuse(HTTPFront.tooLarge) }
        guard node.isVoter else { return refuse(body, .joining) }
        let isForStore = segments[2] == "projects"
        whenNewEnough(body.head, about: segments[3]) { [self] result in
            do throws(Problem) {
                _ = try result.get()
                let pattern = isForStore ? APIServer.storedFilesPattern : APIServer.uploadPattern
                let caller = try authorizedCaller(body.head, .post, pattern)
                try refuseCrossSite(body.head, takes: .anything, by: caller)
                let call = APICall(
                    server: self, exchange: body.head, caller: caller, parts: [segments[3]])
                let share =
                    isForStore
                    ? try roomToStore(body.byteCount, call)
                    : try room(for: WantedUpload(call), body.byteCount, call)
                body.take(holding: share)
            } catch {
                refuse(body, error)
            }
        }
    }

    private func refuse(_ body: LargeBody, _ problem: Problem) {
        var response = problem.response
        addAnswerHeaders(&response)
        for (name, value) in guestHeaders(body.head.request) {
            response.headers.append(name, value)
        }
        body.refuse(response)
    }

    /// Room for a file that its sender may send; else why not.
    private func room(
        for wanted: WantedUpload, _ byteCount: Int, _ call: APICall
    ) throws(Problem) -> UploadShare {
        if let problem = node.outOfRoom { throw problem }
        guard node.level >= wanted.level else { throw .needsLevel }
        let id = try call.id(0, as: SessionID.self)
        try checkSender(of: id, call)
        guard byteCount > 0 else {
            throw .invalid("The body is empty; send the file's contents as the body.", .length)
        }
        guard byteCount <= FileOffer.Kind.document.maxBytes else { throw .uploadTooLarge }
        guard let share = services.fileSender.room.share(of: byteCount, for: call.caller.agent)
        else {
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
        let id = try contestedSession(call)
        let bytes = call.exchange.request.body
        let share: UploadShare
        if let known = call.exchange.room as? UploadShare, known.bytes == bytes.count {
            share = known
        } else {
            share = try room(for: wanted, bytes.count, call)
        }
        let files = try wanted.files(in: bytes)
        var message = OutgoingMessage(
            id, by: call.caller.agent, text: wanted.caption, wanted.entities)
        message.original = wanted.original
        try quote(wanted.replyTo, in: message, call) { [self] message throws(Problem) in
            try moderate(
                message.text, message.entities, fileNames: files.map(\.name), in: id,
                isConfirmed: wanted.isConfirmed, call
            ) { [self] verdict in
                var message = message
                message.verdict = verdict
                queue(message, with: files, share, call)
            }
        }
    }

    private func queue(
        _ message: OutgoingMessage, with files: [UploadedFile], _ share: UploadShare,
        _ call: APICall
    ) {
        let offers = files.map { file in
            var offer = FileOffer(
                kind: file.kind, name: file.name, mimeType: file.mimeType,
                size: Int64(file.bytes.count), holder: configuration.node.rawValue,
                incarnation: services.incarnation, key: services.fileSender.keep(file.bytes, share))
            if file.kind.isPlayed { offer.playback = file.playback }
            return offer
        }
        var message = message
        (message.file, message.moreFiles) = (offers.first, Array(offers.dropFirst()))
        // The outbox holds the files from here on, unless the request was refused or a retry.
        call.queue(
            message.command(at: node.level), in: message.session,
            settled: { [self] in for offer in offers { services.fileSender.release(offer.key) } })
    }
}

extension Problem {
    static let uploadTooLarge = Problem(
        413, "too_large", "File too large",
        detail: "A file can be at most \(FileOffer.Kind.document.maxBytes >> 20) MB.",
        hint: "Make it smaller, or send a link to it.")
    static let noRoomForFiles = Problem(
        503, "overloaded", "Too many pending uploads",
        detail: "This node has reached its limit of unsent files, in total or for this account. "
            + "Nothing was sent.",
        hint: "Try again in a moment, or use another node.")
}
