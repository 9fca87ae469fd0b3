import Base
import Glibc
import HTTP
import Transport
import Wire

/// The REST API of one node, for the command line: one request after the other, each blocks until
/// it is answered.
final class AdminClient {
    /// Bounds of a request.
    enum Limits {
        /// Until connected, TLS included.
        static let connect: Duration = .seconds(5)
        /// From the request to the end of its answer; a webhook's registration waits for Telegram.
        static let answer: Duration = .seconds(60)
        /// The same for a what-if, which plays days of the log; another may be before it.
        static let whatIf: Duration = .seconds(600)
        /// The same for a file: the connection's write and idle timeouts end a stalled upload.
        static let file: Duration = .seconds(86_400)
        /// More than a head takes, and TLS adds to a body.
        static let overheadBytes = 1 << 20
        /// Bytes of an answer.
        static let answerBytes = 64 << 20
        /// Items on one page of a history.
        static let historyPage = 100
        /// Things on one page of a list.
        static let page = 200
    }

    /// The URL that the user gave, and the one in use.
    private let givenURL: ServiceURL
    private var url: ServiceURL
    private var base: String
    private let tls: TLSClientContext?
    private let loop: EventLoop
    private let resolver: Resolver
    /// What proves who asks: a header's name and value.
    private var proof: (name: String, value: String)?
    /// The password with which the client signed in; nil if it uses an API token.
    private(set) var password: String?
    /// Whether the account has a second factor.
    private(set) var hasSentCode = false
    /// The newest log index that an answer told. Behind a balancer the next node may not be there
    /// yet, and would not know the sign-in, or what was just made.
    private(set) var seen: UInt64 = 0

    /// A client; signs in where no token was given.
    init(_ settings: AdminSettings) throws {
        guard let url = ServiceURL(settings.url) else {
            throw AdminFailure("\(settings.url) is not a valid URL", code: EX_USAGE)
        }
        (givenURL, self.url) = (url, url)
        base = settings.url
        do {
            tls = url.isSecure ? try TLSClientContext(extraCAFile: settings.caFile) : nil
        } catch {
            throw AdminFailure("\(error)", code: EX_NOINPUT)
        }
        loop = try EventLoop()
        resolver = try Resolver(loop: loop)
        switch settings.identity {
        case .token(let token): proof = ("Authorization", "Bearer \(token)")
        case .signIn(let login, let password):
            do {
                try signIn(login, password, code: settings.code)
            } catch let failure as AdminFailure where failure.errorCode == "wrong_password" {
                guard let other = settings.otherPassword else { throw failure }
                try signIn(login, other, code: settings.code)
            }
        }
    }

    /// Sends the two-factor code only when the node asks for it. Without a code, it asks the
    /// user of a terminal for one.
    private func signIn(_ login: String, _ password: String, code: String?) throws {
        var fields: [JSONValue.Member] = [
            .init("login", .text(Text(login))), .init("password", .text(Text(password))),
        ]
        let answer: HTTPResponse
        do {
            answer = try exchange(.post, "/api/v1/sign-in", .object(fields))
        } catch let failure as AdminFailure where failure.errorCode == "code_required" {
            var code = code ?? ""
            if code.isEmpty, isatty(STDIN_FILENO) == 1 {
                code = Self.ask("Two-factor code or recovery code: ") ?? ""
            }
            guard !code.isEmpty else {
                throw AdminFailure(
                    "\(login) uses two-factor sign-in; pass a code with --otp CODE or in "
                        + "ROUNDHOUSE_OTP, or use an API token [code_required]", code: EX_NOPERM)
            }
            fields.append(.init("code", .text(Text(code))))
            answer = try exchange(.post, "/api/v1/sign-in", .object(fields))
            hasSentCode = true
        }
        guard let cookie = answer.header("Set-Cookie")?.string.prefix(while: { $0 != ";" }) else {
            throw AdminFailure("\(base) did not return a sign-in cookie", code: EX_PROTOCOL)
        }
        proof = ("Cookie", String(cookie))
        self.password = password
    }

    /// Writes a question to standard error and reads a line; nil at the end of the input.
    static func ask(_ question: String) -> String? {
        let bytes = Array(Terminal.escaped(question, keepingLineFeeds: true).utf8)
        // The answer can still be read if standard error is closed.
        _ = write(STDERR_FILENO, bytes, bytes.count)
        return readLine()
    }

    /// Ends the sign-in, if there is one, and the client.
    func close() {
        // One that is not ended ends by itself twelve hours after its last use.
        if password != nil { _ = try? exchange(.post, "/api/v1/sign-out", [:]) }
        loop.shutDown()
    }

    /// Asks for a document.
    func get(_ path: String) throws -> JSONValue { try document(exchange(.get, path, nil)) }

    /// Changes something; gives the document of the answer, null where it has none.
    @discardableResult
    func send(
        _ method: HTTPMethod, _ path: String, _ body: JSONValue,
        within limit: Duration = Limits.answer
    ) throws -> JSONValue {
        try document(exchange(method, path, body, within: limit))
    }

    /// Sends a file as it is.
    func upload(_ path: String, _ bytes: [UInt8], type: String) throws -> JSONValue {
        try document(exchange(.post, path, bytes, type: type, within: Limits.file))
    }

    /// Sends a file, and passes on each line of a response in JSON Lines as it arrives.
    func upload(
        _ path: String, _ bytes: [UInt8], type: String, onLine: @escaping (JSONValue) -> Void
    ) throws {
        var rest: [UInt8] = []
        let take = { (piece: [UInt8]) in
            rest += piece
            guard piece.contains(UInt8(ascii: "\n")) else { return }
            let lines = rest.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
            // The caller notices a response that lacks its last line.
            for line in lines.dropLast() { (try? JSONValue.parse(Array(line))).map(onLine) }
            rest = Array(lines[lines.count - 1])
        }
        take(try exchange(.post, path, bytes, type: type, within: Limits.file, onBody: take).body)
    }

    /// Sends further requests to the node whose turn it is after this many failures. The given URL
    /// takes its turn too, and a node that would be reached by another scheme takes none.
    func use(_ failures: Int, of nodes: [String]) {
        let others = nodes.compactMap { ServiceURL($0) }.filter {
            $0.isSecure == givenURL.isSecure && $0.webOrigin != givenURL.webOrigin
        }
        url = ([givenURL] + others)[failures % (others.count + 1)]
        base = url.webOrigin + url.path
    }

    /// All things of a list, page after page, at most `limit`.
    func items(_ path: String, limit: Int = .max) throws -> [JSONValue] {
        var items: [JSONValue] = []
        var cursor: String?
        repeat {
            var page = path + (path.contains("?") ? "&" : "?")
            page += "limit=\(min(Limits.page, limit - items.count))"
            if let cursor { page += "&cursor=\(cursor)" }
            let answer = try get(page)
            items += answer["items"]?.elements ?? []
            cursor = answer["next"]?.string
        } while cursor != nil && items.count < limit
        return items
    }

    private func document(_ response: HTTPResponse) throws -> JSONValue {
        if response.body.isEmpty { return .null }
        do {
            return try JSONValue.parse(response.body)
        } catch {
            throw AdminFailure("the response from \(base) is not valid JSON", code: EX_PROTOCOL)
        }
    }

    private func exchange(
        _ method: HTTPMethod, _ path: String, _ body: JSONValue?,
        within limit: Duration = Limits.answer
    ) throws -> HTTPResponse {
        try exchange(
            method, path, body?.serialized() ?? [], type: body == nil ? nil : "application/json",
            within: limit)
    }

    private func exchange(
        _ method: HTTPMethod, _ path: String, _ body: [UInt8], type: String?,
        within limit: Duration, onBody: (([UInt8]) -> Void)? = nil
    ) throws -> HTTPResponse {
        var headers = HTTPHeaders()
        headers.append("Host", url.authority)
        headers.append("Accept", "application/json")
        headers.append("User-Agent", "roundhouse/\(Roundhouse.version)")
        if let type { headers.append("Content-Type", type) }
        if let proof { headers.append(proof.name, proof.value) }
        if seen > 0 { headers.append(Agreed.atLeastHeader, "\(seen)") }
        let request = HTTPRequest(
            method: method, target: url.path + path, headers: headers, body: body)
        let response = try answer(to: request, within: limit, onBody: onBody)
        let index = response.header("Roundhouse-Index").flatMap { UInt64($0.string) }
        seen = max(seen, index ?? 0)
        guard (200...299).contains(response.status) else {
            let verb = String(decoding: method.bytes, as: UTF8.self)
            let shown = path.prefix { $0 != "?" }
            throw AdminFailure(response, of: "\(verb) \(base)\(shown)")
        }
        return response
    }

    /// `onBody` takes the body of a successful response in pieces. The result has only the rest.
    private func answer(
        to request: HTTPRequest, within limit: Duration, onBody: (([UInt8]) -> Void)?
    ) throws -> HTTPResponse {
        let (base, loop) = (base, loop)
        var outcome: Result<HTTPResponse, AdminFailure> = .failure(
            AdminFailure(
                "\(base): no response within \(limit); the request may still take effect",
                code: EX_TEMPFAIL))
        let timer = loop.schedule(after: limit) { loop.stop() }
        var open: Connection?
        loop.connect(
            host: url.host, port: url.port, resolver: resolver, tls: tls, timeout: Limits.connect
        ) { result in
            switch result {
            case .failure(let error):
                outcome = .failure(
                    AdminFailure("\(base) is unreachable: \(error)", code: EX_UNAVAILABLE))
                loop.stop()
            case .success(let connection):
                open = connection
                var machine = HTTPClientConnection(
                    limits: HTTPLimits(maxBodyBytes: Limits.answerBytes))
                let advance = {
                    do {
                        guard let response = try machine.nextResponse() else {
                            if let onBody, machine.head?.status == 200 {
                                onBody(machine.takeBody())
                            }
                            return
                        }
                        outcome = .success(response)
                    } catch {
                        outcome = .failure(
                            AdminFailure(
                                "invalid response from \(base): \(error)", code: EX_PROTOCOL))
                    }
                    loop.stop()
                }
                connection.onReceive = { bytes in
                    machine.receive(bytes)
                    advance()
                }
                connection.onPeerFinished = {
                    machine.peerClosed()
                    advance()
                }
                connection.onClosed = { reason in
                    if case .failure = outcome {
                        outcome = .failure(
                            AdminFailure(
                                "\(base) closed the connection before responding: \(reason)",
                                code: EX_TEMPFAIL))
                    }
                    loop.stop()
                }
                connection.maxPendingWriteBytes = request.body.count + Limits.overheadBytes
                connection.write { machine.send(request, into: &$0) }
            }
        }
        loop.run()
        timer.cancel()
        open?.onClosed = nil
        open?.close(afterFlush: false)
        return try outcome.get()
    }
}
