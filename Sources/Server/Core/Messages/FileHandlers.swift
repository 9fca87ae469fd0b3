import APIModels
import Base
import Bots
import HTTP
import HTTPService
import Routing
import Storage
import Wire

/// `GET /api/v1/sessions/{id}/messages/{ordinal}/file`: the file in a message, from Telegram
/// through this node, for whoever sees the session. The bot's token stays here.
struct FileHandlers: Handlers {
    let context: APIContext
    let botFiles: BotFiles

    func addRoutes(to routes: Routes) {
        routes.api(.get, "/sessions/*/messages/*/file", scope: .read, file)
    }

    /// Neither a sign-out nor an erasure could remove a copy from the browser's disk.
    private static let fileCaching = "no-store"
    fileprivate static let fileVary = "Cookie, Authorization"

    /// What of a message is asked for.
    private struct WantedFile {
        var id: Text
        var name: Text

        /// The bytes behind a file ID never change.
        var entityTag: String {
            var digest = Digest64()
            digest.absorb(id.utf8)
            return "\"\(String(digest.value, radix: 16))\""
        }

        /// Whether the request's `If-None-Match` names this file.
        func isKnown(to request: HTTPRequest) -> Bool {
            [entityTag, "W/" + entityTag, "*"].contains {
                request.headers.hasToken("If-None-Match", $0)
            }
        }
    }

    private func file(_ call: APICall) throws(Problem) {
        let (session, from) = try call.readableSession()
        let ordinal = try call.ordinal(1)
        let size = call.parameter("size") ?? "large"
        guard size == "large" || size == "thumbnail" else {
            throw .invalidParameter("size", .choice, "must be large or thumbnail.")
        }
        try call.hold(quotas.downloads)
        call.read { reader throws(StorageError) in
            try reader.item(ordinal, of: session)
        } completion: { item throws(Problem) in
            guard let wanted = item?.file(isThumbnail: size == "thumbnail") else { throw .noFile }
            fetch(WantedFile(id: wanted.id, name: wanted.name), of: session, from, call)
        }
    }

    private func fetch(
        _ wanted: WantedFile, of session: SessionID, _ from: SessionID, _ call: APICall
    ) {
        guard let project = (state.session(session)?.project).flatMap({ state.project($0) }),
            let token = secrets.botToken(of: project)
        else { return call.respond(Problem.fileRefused(StoredReason.text(StoredReason.noToken))) }
        if wanted.isKnown(to: call.exchange.request) {
            let headers: HTTPHeaders = [
                "ETag": wanted.entityTag, "Cache-Control": Self.fileCaching, "Vary": Self.fileVary,
            ]
            return call.exchange.respond(HTTPResponse(status: 304, headers: headers))
        }
        guard !call.exchange.isFrontFull else { return call.respond(Problem.overloaded) }
        // The Bot API client has its own timeouts, and waiting for it is not idleness.
        call.exchange.suspendIdleTimeout()
        let ranges = ByteRange.requested(
            by: call.exchange.request, entityTag: Text(wanted.entityTag))
        let request = BotFiles.Request(
            wanted.id, token: token, agent: call.caller.agent, seeks: !ranges.isEmpty,
            exchange: call.exchange)
        botFiles.open(request) { result in
            switch result {
            case .success(let source):
                let file = Relay(
                    source: source, wanted: wanted, ranges: ranges, session: session, from: from)
                relay(file, call)
            case .failure(let failure):
                let isVisible = state.canRead(call.caller.agent, session, from: from)
                call.respond(isVisible ? Problem.file(failure) : Problem.notFound)
            }
        }
    }

    /// A file on its way to a client.
    private struct Relay {
        var source: any FileSource
        var wanted: WantedFile
        var ranges: [ByteRange]
        var session: SessionID
        var from: SessionID
        /// The head and length of a 206 response, once the first part has shown the file's type.
        var partial: (response: HTTPResponse, byteCount: Int)?
    }

    /// Sends the next part. After the first part, an error response aborts the connection.
    private func relay(_ file: Relay, _ call: APICall) {
        file.source.read { result in
            // The caller may have lost access to the session since the previous part.
            guard state.canRead(call.caller.agent, file.session, from: file.from) else {
                return call.respond(Problem.notFound)
            }
            switch result {
            case .failure(let failure): call.respond(Problem.file(failure))
            case .success(let part): send(part, of: file, call)
            }
        }
    }

    private func send(_ part: FilePart, of file: Relay, _ call: APICall) {
        let exchange = call.exchange
        let next: () -> Void = { relay(file, call) }
        if exchange.isStreaming { return exchange.send(part.bytes, then: part.isLast ? nil : next) }
        guard !exchange.isFrontFull else { return call.respond(Problem.overloaded) }
        if file.partial == nil, let length = file.source.byteCount {
            switch ByteRange.select(file.ranges, of: length) {
            case .whole: break
            case .part(let range): return seek(to: range, of: length, file, first: part, call)
            case .unsatisfiable:
                exchange.addHeader("Content-Range", "bytes */\(length)")
                return call.respond(Problem.rangeNotSatisfiable(length))
            }
        }
        var response = file.partial?.response ?? fileResponse(file.wanted, first: part, call)
        response.body = part.bytes
        if part.isLast { return exchange.respond(response) }
        exchange.hold(bytes: file.source.bufferBytes)
        exchange.begin(
            response, byteCount: file.partial?.byteCount ?? file.source.byteCount, then: next)
    }

    private func seek(
        to range: Range<Int>, of length: Int, _ file: Relay, first: FilePart, _ call: APICall
    ) {
        var response = fileResponse(file.wanted, first: first, call)
        response.status = 206
        response.headers.append(
            "Content-Range", "bytes \(range.lowerBound)-\(range.upperBound - 1)/\(length)")
        var file = file
        file.partial = (response, range.count)
        file.source.seek(to: range)
        call.exchange.hold(bytes: file.source.bufferBytes)
        relay(file, call)
    }

    private func fileResponse(
        _ file: WantedFile, first: FilePart, _ call: APICall
    ) -> HTTPResponse {
        var response = call.downloadResponse(startingWith: first.bytes, named: file.name)
        response.headers.append("Cache-Control", Self.fileCaching)
        response.headers.append("Accept-Ranges", "bytes")
        response.headers.append("ETag", file.entityTag)
        return response
    }
}

/// How a file is named to browsers.
enum FileName {
    /// The value of `Content-Disposition` (RFC 6266): plain letters for all, and the name as it is,
    /// percent-encoded, for those who read it.
    static func attachment(_ name: Text) -> String {
        let leaf = name.utf8.split { $0 == 0x2f || $0 == 0x5c }.last.map(Array.init) ?? []
        let kept = leaf.filter { $0 >= 0x20 && $0 != 0x7f }
        guard !kept.isEmpty, UTF8Form.isValid(kept) else { return "attachment" }
        let plain = kept.map { isPlain($0) ? $0 : UInt8(ascii: "_") }
        let encoded = Text(URLEncoding.encode(kept) { isPlain($0) && $0 != 0x20 })
        let quoted = String(decoding: plain, as: UTF8.self)
        return "attachment; filename=\"\(quoted)\"; filename*=UTF-8''\(encoded)"
    }

    private static func isPlain(_ byte: UInt8) -> Bool {
        byte.isURLSafe || byte == 0x20 || byte == UInt8(ascii: ".")
    }
}

extension HistoryItem {
    /// The file in a message: its id with the project's bot and its name; nil: there is none.
    fileprivate func file(isThumbnail: Bool) -> (id: Text, name: Text)? {
        let (fileID, kind, facts): (Text, Text, Attachment)
        switch content {
        case .inbound(let message):
            (fileID, kind, facts) = (message.fileID, message.kind, message.extras.attachment)
        case .edited(let edited):
            (fileID, kind, facts) = (edited.fileID, edited.kind, edited.extras.attachment)
        case .bot(let message):
            (fileID, kind, facts) = (message.fileID, message.kind, message.extras.attachment)
        case .outbound(let message):
            guard let file = message.file else { return nil }
            (fileID, kind, facts) = (file.fileID, file.kind.word, file.attachment)
        default: return nil  // Nobody's file.
        }
        guard !fileID.isEmpty else { return nil }
        guard isThumbnail else { return (fileID, facts.name) }
        // A photo that has but one size is its own thumbnail.
        if facts.thumbnailID.isEmpty, kind == "photo" { return (fileID, "") }
        return facts.thumbnailID.isEmpty ? nil : (facts.thumbnailID, "")
    }
}

extension APICall {
    /// The head of a response with a user's file, which is never shown as a page of this site.
    func downloadResponse(startingWith bytes: [UInt8], named name: Text) -> HTTPResponse {
        var response = HTTPResponse(status: 200, contentType: FileType.of(bytes), body: [])
        response.headers.append("Content-Disposition", FileName.attachment(name))
        response.headers.append("Content-Security-Policy", "default-src 'none'; sandbox")
        response.headers.append("X-Content-Type-Options", "nosniff")
        response.headers.append("Cross-Origin-Resource-Policy", "same-origin")
        response.headers.append("Referrer-Policy", "no-referrer")
        response.headers.append("Vary", FileHandlers.fileVary)
        response.headers.append("Roundhouse-Index", "\(appliedIndex)")
        if context.usesTLS {
            response.headers.append("Strict-Transport-Security", "max-age=31536000")
        }
        return response
    }

    /// The number of a history item in the path.
    func ordinal(_ place: Int) throws(Problem) -> Int64 {
        guard let number = Int64(parts[place].string), number >= 0 else { throw .notFound }
        return number
    }
}

extension Problem {
    static let noFile = Problem(
        404, "not_found", "File not found",
        detail: "The message does not exist, or it has no file in the requested size.",
        hint: "Use the ordinal of an item in the session's history that has a file.")
    static let fileTooLarge = Problem(
        422, "file_too_large", "File too large",
        detail: "Telegram does not let bots download files larger than 20 MB.",
        hint: "Ask the customer for a smaller file, or for a link to it.")

    fileprivate static func rangeNotSatisfiable(_ length: Int) -> Problem {
        Problem(
            416, "range_not_satisfiable", "Range not satisfiable",
            detail: "The requested range contains none of the file's \(length) bytes.",
            hint: "Request a range that starts within the file, or omit the Range header.")
    }

    fileprivate static func file(_ failure: BotFiles.Failure) -> Problem {
        switch failure {
        case .busy: .overloaded
        case .tooLarge: .fileTooLarge
        case .badToken(let reason), .refused(let reason): .fileRefused(reason)
        }
    }

    /// Telegram does not give the file.
    static func fileRefused(_ reason: String) -> Problem {
        Problem(
            502, "telegram", "Telegram file download failed", detail: "Reason: \(reason).",
            hint: "Try again later. If the error persists, run the project's checkup: the token "
                + "may not belong to the bot that received the file.")
    }
}
