import Bots
import HTTP
import HTTPService
import Jobs
import NodeRuntime
import Routing
import Transport
import Wire

/// `/api/telegram/bot<token>/<method>` and `/api/telegram/file/bot<token>/<path>`: the Bot API as
/// a bot program sees it. Every response is in Telegram's format, and the token is never logged.
final class BotAPIHandler: ContextUser {
    let context: APIContext
    let polls: ProgramPolls
    let history: ProgramHistory
    var gate = ProgramGate()
    private let calls: ProgramCalls
    private let abandoned: AbandonedCalls
    private let files: BotFiles
    /// Uploads, and the parts of downloads that a program has not read yet.
    private let memory = Quota("bytes", each: 192 << 20, total: 256 << 20)

    /// A larger body is parsed on a worker thread.
    private static let maxInlineBodyBytes = 32 << 10

    init(context: APIContext, calls: ProgramCalls, files: BotFiles) {
        (self.context, self.calls, self.files) = (context, calls, files)
        abandoned = AbandonedCalls(loop: context.loop)
        polls = ProgramPolls(node: context.node, loop: context.loop)
        history = ProgramHistory(node: context.node, loop: context.loop, log: context.log)
    }

    /// Answers a request for which `isBotAPICall` is true.
    func serveProgram(_ exchange: Exchange) {
        exchange.addHeader("Cache-Control", "no-store")
        authenticate(exchange, refuse: exchange.respond) { [self] bot, path in
            // The Bot API client and long polls have their own timeouts.
            exchange.suspendIdleTimeout()
            switch path.target {
            case .method(let name): serveMethod(name, of: bot, exchange)
            case .file(let file): serveFile(at: file, of: bot, exchange)
            }
        }
    }

    /// Reads a large or chunked body only for a known token, and while there is memory for it.
    func considerProgramBody(_ body: LargeBody) {
        let refuse = { [self] (response: HTTPResponse) in
            countProgramResponse(response.status, to: body.head.request, since: loop.now)
            body.refuse(response)
        }
        findBot(body.head, refuse: refuse) { [self] bot, _ in
            if body.isChunked { return body.take(charging: memory, to: bot.requester) }
            guard body.byteCount <= body.head.request.maxProgramBodyBytes else {
                return refuse(.botTooLarge)
            }
            guard let room = memory.take(body.byteCount, for: bot.requester) else {
                return refuse(.botRetry(afterSeconds: 1))
            }
            body.take(holding: room)
        }
    }

    func runMethod(
        in response: HTTPResponse, of project: ProjectID, completion: @escaping () -> Void
    ) {
        guard !response.body.isEmpty, let bot = state.project(project).flatMap(programBot),
            bot.isEnabled
        else { return completion() }
        var request = HTTPRequest(method: .post, target: "/", body: response.body)
        request.headers.append(["Content-Type"], from: response.headers)
        readArguments(of: request) { [self] arguments in
            // Telegram ignores these methods in a webhook's response.
            guard let arguments, let method = arguments["method"].flatMap(ProgramMethod.init),
                !method.name.hasPrefix("get"), UpdateMethod(rawValue: method.name) == nil
            else { return completion() }
            run(method, arguments, request, of: bot, client: nil) { [self] answer in
                if answer.status != 200 {
                    // Nobody else learns of this failure.
                    log.warning(
                        "the method in a bot program's webhook response failed",
                        ["project": .count(project.rawValue), "status": .count(answer.status)])
                }
                completion()
            }
        }
    }

    // MARK: Tokens

    private func authenticate(
        _ exchange: Exchange, refuse: @escaping (HTTPResponse) -> Void,
        _ proceed: @escaping (ProgramBot, ProgramPath) -> Void
    ) {
        var head = exchange.request
        head.body = []
        exchange.onStatus { [weak self, head, started = loop.now] in
            self?.countProgramResponse($0, to: head, since: started)
        }
        findBot(exchange, refuse: refuse, proceed)
    }

    private func countProgramResponse(_ status: Int, to request: HTTPRequest, since started: Int64)
    {
        guard let path = ProgramPath(request), request.method == .get || request.method == .post
        else { return }
        node.metrics.countResponse(
            method: request.method == .get ? "GET" : "POST", route: path.route, status: status,
            seconds: Double(EventLoop.clock() - started) / 1e9)
    }

    /// The right token is accepted before the rate limit is consulted, so wrong ones from the same
    /// address cannot lock a program out.
    private func findBot(
        _ exchange: Exchange, refuse: @escaping (HTTPResponse) -> Void,
        _ proceed: @escaping (ProgramBot, ProgramPath) -> Void
    ) {
        guard let path = ProgramPath(exchange.request) else { return refuse(.botNotFound) }
        guard exchange.request.method == .get || exchange.request.method == .post else {
            var response = HTTPResponse.botError(405, "Method Not Allowed: use GET or POST")
            response.headers.append("Allow", "GET, POST")
            return refuse(response)
        }
        guard node.isServing else {
            return refuse(.botUnavailable("this node is still catching up"))
        }
        let admit = { (bot: ProgramBot) in
            if bot.isEnabled { proceed(bot, path) } else { refuse(.programIsOff) }
        }
        if let bot = programBot(token: path.token) { return admit(bot) }
        guard gate.allowsFailure(from: exchange.clientAddress, now: loop.now) else {
            return refuse(.botRetry(afterSeconds: 60 / Int(ProgramGate.Limits.failuresPerMinute)))
        }
        // Libraries stop for good after a 401, so it must not come from an outdated state.
        context.whenCurrent(exchange) { [self] result in
            if let bot = programBot(token: path.token) { return admit(bot) }
            switch result {
            case .success: refuse(.botError(401, "Unauthorized"))
            case .failure: refuse(.botUnavailable("the cluster cannot check the token now"))
            }
        }
    }

    private func programBot(token: Text) -> ProgramBot? {
        gate.bot(token: token) {
            let all = node.state.projects.sorted { $0.lifecycle < $1.lifecycle }
                .compactMap { programBot(of: $0) }
            return all.filter(\.isEnabled) + all.filter { !$0.isEnabled }
        }
    }

    /// An archived project still serves its program, which may have a backlog to fetch.
    private func programBot(of project: Project) -> ProgramBot? {
        guard project.lifecycle != .deleted else { return nil }
        return secrets.botToken(of: project).map {
            ProgramBot(
                project: project.id, token: $0, isEnabled: project.settings.botProgram.enabled)
        }
    }

    // MARK: Files

    /// A self-hosted Bot API server serves no files, so its directory comes first.
    private func serveFile(at path: [UInt8], of bot: ProgramBot, _ exchange: Exchange) {
        let decoded = Text(URLEncoding.decode(path))
        files.openLocal(at: decoded, token: bot.token, for: bot.requester) { [self] result in
            switch result {
            case .success(let file)?: LocalProgramFile(file, exchange).start()
            case .failure(.busy)?: exchange.respond(.botRetry(afterSeconds: 1))
            // Telegram's own server, or a web server in front, may have the file.
            case .failure?, nil:
                ProgramDownload(exchange, quota: memory, bot: bot).start(path: path, through: calls)
            }
        }
    }

    // MARK: Methods

    private func serveMethod(_ name: Text, of bot: ProgramBot, _ exchange: Exchange) {
        let request = exchange.request
        guard request.body.count <= request.maxProgramBodyBytes else {
            return exchange.respond(.botTooLarge)
        }
        guard (request.header("Content-Encoding") ?? "identity") == "identity" else {
            return exchange.respond(
                .botError(415, "Unsupported Media Type: send the body without compression"))
        }
        readArguments(of: request) { [self] arguments in
            guard let arguments else { return exchange.respond(.botRetry(afterSeconds: 1)) }
            guard let method = ProgramMethod(name.isEmpty ? arguments["method"] ?? "" : name) else {
                return exchange.respond(.botNotFound)
            }
            guard let own = UpdateMethod(rawValue: method.name) else {
                polls.noteCall(of: bot.project)
                return runOnce(method, arguments, of: bot, exchange)
            }
            guard !arguments.isMalformed else { return exchange.respond(.botMalformed) }
            let call = ProgramCall(project: bot.project, arguments: arguments, exchange: exchange)
            serve(own, call)
        }
    }

    /// A sending call that repeats an abandoned one gets that one's result.
    private func runOnce(
        _ method: ProgramMethod, _ arguments: BotArguments, of bot: ProgramBot, _ exchange: Exchange
    ) {
        let request = exchange.request
        guard method.sends, !arguments.isMalformed else {
            return run(
                method, arguments, request, of: bot, client: exchange, respond: exchange.respond)
        }
        abandoned.run(
            AbandonedCalls.Key(bot.project, method: method.name, arguments: arguments),
            hasClientGone: { exchange.hasClientFinished },
            send: { [self] respond in
                run(method, arguments, request, of: bot, client: exchange, respond: respond)
            }, respond: exchange.respond)
    }

    /// Completes with nil if the worker thread has too much to do.
    private func readArguments(
        of request: HTTPRequest, completion: @escaping (BotArguments?) -> Void
    ) {
        let read: @Sendable () -> BotArguments? = {
            BotArguments(
                query: request.query ?? [], contentType: request.header("Content-Type") ?? "",
                body: request.body)
        }
        guard request.body.count > Self.maxInlineBodyBytes else { return completion(read()) }
        if !workers.queries.submit(on: loop, read, completion: completion) { completion(nil) }
    }

    /// Carries out any method but those about updates. A webhook's response has no `client`.
    private func run(
        _ method: ProgramMethod, _ arguments: BotArguments, _ request: HTTPRequest,
        of bot: ProgramBot, client: Exchange?, respond: @escaping (HTTPResponse) -> Void
    ) {
        if let refusal = refusalOfCustomerNumber(in: arguments) { return respond(refusal) }
        guard method.name != "requestagent" else {
            return requestAgent(arguments, in: bot.project, respond: respond)
        }
        guard method.name != "takebackchat" else {
            return takeBackChat(arguments, in: bot.project, respond: respond)
        }
        guard method.name != "setcustomerprofile" else {
            return setCustomerProfile(arguments, in: bot.project, respond: respond)
        }
        let query = (request.query.map { [UInt8(ascii: "?")] + $0 } ?? [])
            .flatMap { $0 < 0x80 ? [$0] : URLEncoding.encode([$0]) }
        var relayed = HTTPRequest(
            method: request.method,
            target: Array("/bot\(bot.token)/\(method.written)".utf8) + query, body: request.body)
        relayed.headers.append(["Content-Type"], from: request.headers)
        let call = ProgramCalls.Call(relayed, token: bot.token) {
            client?.hasClientFinished ?? false
        } refusal: { [self] in
            method.speaks ? refusalToSpeak(method, arguments, in: bot.project) : nil
        } completion: { [self] response in
            let (project, messages) = (bot.project, BotMessage.all(by: method, arguments, response))
            // A record marks its message as known to the program, so a hidden one must get none.
            let mayBeHidden = method.keepsContent
            for (user, message) in messages where !mayBeHidden {
                history.record(message, in: Chat(project: project, user: user))
            }
            recordInServedChat(method, arguments, response, in: project)
            disclose(response.relayed, to: method, for: arguments.customer, in: project) { [self] in
                for (user, message) in messages
                where mayBeHidden && !state.isUnshared(message.messageID, by: user, in: project) {
                    history.record(message, in: Chat(project: project, user: user))
                }
                respond($0)
            }
        }
        // Telegram sells a higher rate to a bot that asks for it.
        if method.isRateLimited, !arguments.bool("allow_paid_broadcast") {
            calls.send(call, withinBudgetOf: bot.project)
        } else {
            calls.send(call)
        }
    }

    /// A 400, because libraries take a 403 to mean that the customer has blocked the bot. The
    /// history tells the agent what the customer did not get.
    private func refusalToSpeak(
        _ method: ProgramMethod, _ arguments: BotArguments, in project: ProjectID
    ) -> HTTPResponse? {
        if let refusal = refusalToAnswer(arguments, in: project) { return refusal }
        guard state.project(project)?.settings.botProgram.duringHandover == .refuse,
            let user = arguments.customer, state.isWithPerson(Chat(project: project, user: user))
        else { return nil }
        let chat = Chat(project: project, user: user)
        if let message = BotMessage(refused: method, arguments),
            state.recordsRefusal(message, in: chat)
        {
            history.record(message, in: chat)
        }
        return .botError(400, "Bad Request: an agent has this conversation")
    }
}

extension BotArguments {
    /// The customer of the private chat that the call addresses. A chat of a connected business
    /// account has a customer's ID too, but is not the bot's.
    var customer: TelegramID? {
        guard !isForBusinessAccount, let id = int("chat_id"), id > 0,
            !TelegramID(id).isOfConnectedChat
        else { return nil }
        return TelegramID(id)
    }

    var isForBusinessAccount: Bool { self["business_connection_id"]?.isEmpty == false }
}

extension HTTPRequest {
    /// Only a multipart body can hold files.
    fileprivate var maxProgramBodyBytes: Int {
        let isMultipart = header("Content-Type")?.string.lowercased().hasPrefix("multipart/")
        return isMultipart == true ? HTTPFront.maxProgramBodyBytes : BotArguments.maxTextBytes
    }
}

extension HTTPHeaders {
    /// Copies the named fields that `other` has.
    mutating func append(_ names: [String], from other: HTTPHeaders) {
        for name in names {
            if let value = other.first(name) { append(name, value) }
        }
    }
}

extension HTTPResponse {
    /// Libraries retry a 502, but stop for good after a 401.
    static var programIsOff: HTTPResponse {
        botUnavailable("the bot program is turned off in the project's settings")
    }

    static var botMalformed: HTTPResponse {
        botError(400, "Bad Request: can't parse the request's body")
    }

    /// Telegram's response with only the headers that describe its body. It shares an origin with
    /// the console, so a browser must not run a customer's file.
    var relayed: HTTPResponse {
        var response = HTTPResponse(
            status: status,
            headers: ["X-Content-Type-Options": "nosniff", "Content-Security-Policy": "sandbox"],
            body: body)
        response.headers.append(
            [
                "Content-Type", "Content-Disposition", "Content-Range", "Accept-Ranges", "ETag",
                "Last-Modified", "Retry-After",
            ], from: headers)
        return response
    }
}
