import APIModels
import Base
import Console
import HTTP
import HTTPService
import Jobs
import NodeRuntime
import Raft
import Storage
import Transport
import Wire

/// What bodies a route takes.
enum BodyType {
    /// JSON alone.
    case json
    /// Bytes of any type, but no form of a page.
    case anything
}

/// The route table and what every endpoint shares.
extension APIServer {
    /// Every route of the public listener but the two hot ones, webhooks and magic links.
    func addRoutes() {
        routes.add(.post, "/api/v1/sign-in") { [unowned self] exchange, _ in signIn(exchange) }
        api(.post, "/api/v1/sign-out", &routes) { server, call throws(Problem) in
            try server.signOut(call)
        }
        addMoveRoutes(&routes)
        addCancelRoutes(&routes)
        addPasswordLinkRoutes(&routes)
        api(.post, "/api/v1/bots/check", &routes) { server, call throws(Problem) in
            try server.checkBot(call)
        }
        addOwnAccountRoutes(&routes)
        routes.add(.get, "/api/v1/live") { [unowned self] exchange, _ in openLive(exchange) }
        addSessionRoutes(&routes)
        addFileRoutes(&routes)
        addUploadRoutes(&routes)
        addStoredFileRoutes(&routes)
        addMessageRoutes(&routes)
        addDeskRoutes(&routes)
        addMentionRoutes(&routes)
        addSnoozeRoutes(&routes)
        addModerationRoutes(&routes)
        addMenuRoutes(&routes)
        addSearchRoutes(&routes)
        addAdminRoutes(&routes)
        addPoolRoutes(&routes)
        addCheckupRoutes(&routes)
        addProgramStatusRoutes(&routes)
        addLinkRoutes(&routes)
        addLifecycleRoutes(&routes)
        addReportRoutes(&routes)
        addWhatIfRoutes(&routes)
        addNumberRoutes(&routes)
        addAuditRoutes(&routes)
        addBoardRoutes(&routes)
        addAssignmentRoutes(&routes)
        addRatingRoutes(&routes)
        addClusterRoutes(&routes)
        addCustomerRoutes(&routes)
        addProfileRoutes(&routes)
        addDataLossRoutes(&routes)
        addOutcomeRoutes(&routes)
        addCustomerListRoutes(&routes)
        addSegmentRoutes(&routes)
        addBroadcastRoutes(&routes)
        addExportRoutes(&routes)
        addTokenRoutes(&routes)
        addHookRoutes(&routes)
        addConversionRoutes(&routes)
        addTranslationSettingsRoutes(&routes)
        addTranslationRoutes(&routes)
        routes.add(.get, "/healthz") { [unowned self] exchange, _ in respondHealth(exchange) }
        routes.add(.get, "/readyz") { [unowned self] exchange, _ in respondReady(exchange) }
        addAssetRoutes(&routes)
    }

    /// Adds a route for signed-in agents.
    func api(
        _ method: HTTPMethod, _ pattern: String, _ routes: inout Router,
        takes type: BodyType = .json,
        _ body: @escaping (APIServer, APICall) throws(Problem) -> Void
    ) {
        let operation = "\(String(decoding: method.bytes, as: UTF8.self)) \(pattern)"
        if APIServer.dryRunOperations.contains(operation) { dryRunHandlers[operation] = body }
        let namesSession = pattern.hasPrefix("/api/v1/sessions/*")
        routes.add(method, pattern) { [unowned self] exchange, parts in
            whenNewEnough(exchange, about: parts.first) { [unowned self] result in
                do throws(Problem) {
                    let caller = try authorizedCaller(
                        exchange, method, pattern, known: result.get())
                    let call = APICall(
                        server: self, exchange: exchange, caller: caller, parts: parts)
                    if method != .get { try refuseCrossSite(exchange, takes: type, by: caller) }
                    try call.hold(quotas.requests)
                    exchange.charge(to: .account(caller.agent))
                    guard namesSession else { return try body(self, call) }
                    call.borrow(call.namedSessions) { () throws(Problem) in
                        try body(call.server, call)
                    }
                } catch {
                    refuse(exchange, error)
                }
            }
        }
    }

    package func route(_ exchange: Exchange) {
        let request = exchange.request
        if request.isBotAPICall { return serveProgram(exchange) }
        guard node.isVoter || !needsWholeState(request) else {
            if !admitGuest(exchange) { refuse(exchange, .joining) }
            return
        }
        if request.hasPathPrefix(APIServer.webhookPrefix) { return webhook(exchange) }
        if !preparedLinks.isEmpty, clickPrepared(exchange) { return }
        if admitGuest(exchange) { return }
        let segments = request.pathSegments.filter { !$0.isEmpty }
        let method = request.method == .head ? HTTPMethod.get : request.method
        switch routes.match(method, segments) {
        case .found(let handler, let name, let parts):
            exchange.onStatus { [weak self, started = loop.now] status in
                self?.metrics.countResponse(
                    method: String(decoding: method.bytes, as: UTF8.self), route: name,
                    status: status, seconds: Double(EventLoop.clock() - started) / 1e9)
            }
            handler(exchange, parts)
        case .methodNotAllowed(let allowed):
            refuseMethod(exchange, allowed)
        case .notFound:
            if method == .get, let first = segments.first, first != "api" {
                return click(exchange, path: segments)
            }
            refuse(exchange, .notFound)
        }
    }

    /// Answers with what went wrong, where there is no `APICall`.
    func refuse(_ exchange: Exchange, _ problem: Problem) {
        var response = problem.response
        addAnswerHeaders(&response)
        exchange.respond(response)
    }

    private func refuseMethod(_ exchange: Exchange, _ allowed: [HTTPMethod]) {
        let method = String(decoding: exchange.request.method.bytes, as: UTF8.self)
        var response = Problem(
            405, "method_not_allowed", "Method not allowed",
            detail: "This endpoint does not support \(method).",
            hint: "Use one of the methods in the Allow header."
        ).response
        response.headers.append(
            "Allow",
            allowed.map { String(decoding: $0.bytes, as: UTF8.self) }.joined(separator: ", "))
        addAnswerHeaders(&response)
        exchange.respond(response)
    }

    /// What every answer of the API carries.
    func addAnswerHeaders(_ response: inout HTTPResponse) {
        response.headers.append("Cache-Control", "no-store")
        response.headers.append("Roundhouse-Index", "\(appliedIndex)")
        addSecurityHeaders(&response)
    }

    /// Whether the answer can be wrong at a node that does not have everything yet: it would call
    /// a project or a link unknown and a signed-in agent a stranger.
    private func needsWholeState(_ request: HTTPRequest) -> Bool {
        switch routes.match(.get, request.pathSegments.filter { !$0.isEmpty }) {
        case .found(_, let name, _): return name.hasPrefix("/api/")
        case .methodNotAllowed, .notFound: return true
        }
    }

    /// What browsers are told about every page and answer of the console.
    func addSecurityHeaders(_ response: inout HTTPResponse) {
        let peers = node.peerURLs
        if let known = securityHeaders, known.peers == peers {
            return response.headers.append(contentsOf: known.headers)
        }
        var headers: HTTPHeaders = [
            "Content-Security-Policy": Asset.contentSecurityPolicy(asking: peers),
            "X-Content-Type-Options": "nosniff", "Referrer-Policy": "no-referrer",
        ]
        if configuration.publicListener.baseURL.hasPrefix("https://") {
            headers.append("Strict-Transport-Security", "max-age=31536000")
        }
        securityHeaders = (peers, headers)
        response.headers.append(contentsOf: headers)
    }

    // MARK: Live

    private func openLive(_ exchange: Exchange) {
        guard let origin = exchange.request.header("Origin"),
            isOwnOrigin(origin, exchange) || guestTicket(exchange.request) != nil
        else {
            return refuse(exchange, .crossSite)
        }
        whenCallerIsCertain(exchange) { [self] result in
            if case .failure(let problem) = result { return refuse(exchange, problem) }
            do throws(Problem) {
                openLive(exchange, for: try authorizedCaller(exchange, .get, "/api/v1/live"))
            } catch {
                refuse(exchange, error)
            }
        }
    }

    private func openLive(_ exchange: Exchange, for caller: Caller) {
        guard caller.scopes == nil else { return refuse(exchange, .needsScope) }
        guard services.live.count < configuration.limits.consoles, !node.isStopping,
            quotas.requests.take(for: .account(caller.agent)) != nil
        else {
            return refuse(exchange, .overloaded)
        }
        guard let ticket = quotas.consoles.take(for: .account(caller.agent)) else {
            let problem = Problem.accountLimit(
                "This account already has \(quotas.consoles.each) consoles open on this node.",
                hint: "Close a console tab, or raise limits.consolesPerAccount.")
            return refuse(exchange, problem)
        }
        do {
            var response = try WebSocketHandshake.response(to: exchange.request)
            if presentedTicket(exchange.request) != nil {
                response.headers.append("Sec-WebSocket-Protocol", APIServer.guestProtocol)
            }
            let after = exchange.request.queryItem("after").flatMap { UInt64($0.string) }
            let hidden = exchange.request.queryItem("hidden").map { UInt32($0.string) ?? 0 }
            guard let (connection, first) = exchange.upgrade(response) else { return }
            services.live.open(
                connection, first: first, caller: caller, requests: quotas.requests,
                after: after.map { LogIndex($0) },
                hiddenSeconds: hidden, ticket: ticket)
        } catch {
            exchange.respond(error.response)
        }
    }

    // MARK: Reading state.db

    /// Reads state.db on the query thread once it holds everything applied so far; a failure is
    /// answered here. With `skipsLost`, a corrupt row that no peer can repair reads as empty.
    func read<Value: Sendable>(
        _ call: APICall, skipsLost: Bool = false,
        _ body: @escaping @Sendable (StateReader) throws(StorageError) -> Value,
        completion: @escaping (Value) -> Void
    ) {
        let ticket = LoopBound((call, completion), loop: loop)
        stores.state.flush(through: appliedIndex) { [loop, weak self] isWritten in
            let server = self
            loop.post {
                let (call, completion) = ticket.take()
                guard isWritten, let server else { return call.respond(Problem.overloaded) }
                server.query(call, skipsLost: skipsLost, body, completion)
            }
        }
    }

    private func query<Value: Sendable>(
        _ call: APICall, skipsLost: Bool,
        _ body: @escaping @Sendable (StateReader) throws(StorageError) -> Value,
        _ completion: @escaping (Value) -> Void
    ) {
        let (reader, isTolerant) = (stores.reader, skipsLost && services.repair.isImpossible)
        call.offLoop { () -> Result<Value, StorageError> in
            do throws(StorageError) {
                return .success(isTolerant ? try reader.toleratingDamage(body) : try body(reader))
            } catch {
                return .failure(error)
            }
        } completion: { [self] result in
            switch result {
            case .success(let value): completion(value)
            case .failure(let error):
                log.error("failed to read state.db", ["reason": .text(error.description)])
                if error.kind == .corrupt || error.kind == .inputOutput {
                    services.repair.begin(error)
                }
                if skipsLost, !isTolerant, services.repair.isImpossible {
                    return query(call, skipsLost: true, body, completion)
                }
                call.respond(services.repair.isUnderWay ? Problem.repairing : .unreadable)
            }
        }
    }

    /// Answers with bytes that are written on the query thread: many would hold up the loop.
    func respondLarge(
        _ call: APICall, contentType: String = "application/json",
        _ body: @escaping @Sendable () -> [UInt8]
    ) {
        call.offLoop(body) { call.respond(bytes: $0, contentType: contentType) }
    }
}

extension Problem {
    static let unreadable = Problem(
        500, "storage", "Storage error",
        detail: "This node cannot read its database. The node's log has the details.",
        hint: "Use another node and notify an operator.")
    static let repairing = Problem(
        503, "repairing", "Repair in progress",
        detail: "The requested data is corrupt on this node's disk. The node is restoring it from "
            + "another node.",
        hint: "Use another node, or try again in a minute.")
}
