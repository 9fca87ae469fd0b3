import APIModels
import Base
import Bots
import Crypto
import HTTP
import HTTPService
import NodeRuntime
import Raft
import Routing
import Telegram
import Wire

/// `POST /api/v1/sessions/{id}/files`: a photo or document for the session's customer. The body is
/// the file itself. This node keeps it until it is delivered; see docs/internals/telegram.md.
extension APIServer {
    func addUploadRoutes(_ routes: inout Router) {
        api(.post, APIServer.uploadPattern, &routes, takes: .anything) {
            server, call throws(Problem) in
            let bytes = call.exchange.request.body
            guard bytes.count > APICall.hashedBodyBytes,
                call.exchange.request.header(APICall.keyHeader) != nil
            else { return try server.sendFile(call) }
            call.offLoop {
                SHA256.hash(bytes)
            } completion: { hash throws(Problem) in
                var hashed = call
                hashed.bodyHash = hash
                try server.sendFile(hashed)
            }
        }
    }

    private static let uploadPattern = "/api/v1/sessions/*/files"

    /// Decides before a large body is read: only a file of who may send it here is.
    package func consider(_ body: LargeBody) {
        let request = body.head.request
        let segments = request.pathSegments.filter { !$0.isEmpty }
        guard request.method == .post, segments.count == 5,
            Array(segments.prefix(3)) == ["api", "v1", "sessions"], segments[4] == "files"
        else { return body.refuse(HTTPFront.tooLarge) }
        guard node.isVoter else { return refuse(body, .joining) }
        whenNewEnough(body.head, about: segments[3]) { [self] result in
            do throws(Problem) {
                try result.get()
                let caller = try authorizedCaller(body.head, .post, APIServer.uploadPattern)
                try refuseCrossSite(body.head, takes: .anything, by: caller)
                let call = APICall(
                    server: self, exchange: body.head, caller: caller, parts: [segments[3]])
                body.take(holding: try room(for: WantedUpload(call), body.byteCount, call))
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

    /// What the query says of a file.
    private struct WantedUpload {
        var kind: FileOffer.Kind
        var name: Text
        var mimeType: Text
        var caption: Text
        var entities: [TextEntity] = []
        var isConfirmed: Bool

        init(_ call: APICall) throws(Problem) {
            let request = call.exchange.request
            guard let kind = FileOffer.Kind(word: request.queryItem("kind") ?? "") else {
                throw .invalidParameter("kind", .choice, "must be photo or document.")
            }
            self.kind = kind
            name = request.queryItem("name") ?? ""
            let isShort = (1...FileOffer.maxNameBytes).contains(name.utf8.count)
            guard isShort, UTF8Form.isValid(name.utf8),
                !name.utf8.contains(where: { $0 < 0x20 || $0 == 0x7f || $0 == 0x2f || $0 == 0x5c })
            else {
                throw .invalidParameter(
                    "name", .length,
                    "must be 1 to \(FileOffer.maxNameBytes) bytes long and "
                        + "contain no slashes or control characters.")
            }
            let type = request.header("Content-Type")?.string.prefix { $0 != ";" && $0 != " " }
            mimeType = Text(String(type ?? "").lowercased())
            if !mimeType.isMediaType { mimeType = Text(FileType.unknown) }
            caption = request.queryItem("caption") ?? ""
            guard UTF8Form.isValid(caption.utf8) else {
                throw .invalidParameter("caption", .format, "must be UTF-8.")
            }
            let points = caption.utf8.count { $0 & 0xc0 != 0x80 }
            guard points <= FileOffer.captionLimit else {
                throw .invalid(
                    "A caption can have at most \(FileOffer.captionLimit) characters; this one has "
                        + "\(points).", .length, field: "caption",
                    hint: "Shorten the caption, or send it as a separate message.")
            }
            isConfirmed = request.queryItem("confirm") == "true"
            guard let told = request.queryItem("entities") else { return }
            guard let all = try? JSON.decode([API.Entity].self, from: told.utf8) else {
                throw .invalidParameter(
                    "entities", .format,
                    "must be a JSON array in the same format as a reply's entities.")
            }
            entities = try API.checkedEntities(all, in: caption)
        }
    }

    /// Room for a file that its sender may send; else why not.
    private func room(
        for wanted: WantedUpload, _ byteCount: Int, _ call: APICall
    ) throws(Problem) -> UploadShare {
        if let problem = node.outOfRoom { throw problem }
        guard node.level >= .second else { throw .needsLevel }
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

    private func sendFile(_ call: APICall) throws(Problem) {
        let wanted = try WantedUpload(call)
        let id = try contestedSession(call)
        let bytes = call.exchange.request.body
        let share: UploadShare
        if let known = call.exchange.room as? UploadShare, known.bytes == bytes.count {
            share = known
        } else {
            share = try room(for: wanted, bytes.count, call)
        }
        guard wanted.kind == .document || FileType.of(bytes).hasPrefix("image/") else {
            throw .noPicture
        }
        // With an unreadable header, Telegram decides; `FileSender` handles a rejection.
        let isPhoto =
            wanted.kind == .photo && bytes.count <= FileOffer.Kind.photo.maxBytes
            && ImageSize(of: bytes)?.fitsTelegramPhoto != false
        try moderate(
            wanted.caption, wanted.entities, in: id, isConfirmed: wanted.isConfirmed, call
        ) { [self] verdict in
            let key = services.fileSender.keep(bytes, share)
            var message = OutgoingMessage(
                id, by: call.caller.agent, text: wanted.caption, wanted.entities)
            message.verdict = verdict
            message.file = FileOffer(
                kind: isPhoto ? .photo : .document, name: wanted.name, mimeType: wanted.mimeType,
                size: Int64(bytes.count), holder: configuration.node.rawValue,
                incarnation: services.incarnation, key: key)
            // The outbox holds the file from here on, unless the request was refused or a retry.
            call.queue(
                message.command(at: node.level), in: id,
                settled: { [self] in services.fileSender.release(key) })
        }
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
    static let noPicture = Problem(
        422, "invalid", "Unsupported image format",
        detail: "A photo must be a JPEG, PNG, GIF or WebP image.",
        hint: "Send it as a document.", rule: .format)
}
