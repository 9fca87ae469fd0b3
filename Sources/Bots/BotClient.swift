import Base
import Crypto
import HTTP
import HTTPService
import Telegram
import Transport
import Wire

/// Calls to the Bot API. Loop's thread only.
///
/// Bots share the client's connections by `ConnectionShares`; a call waits in its bot's own queue.
///
/// A call's response is always the Bot API's JSON, in valid UTF-8. Any other is a `Failure`.
///
/// A token is part of a call's path and goes nowhere else: not into a log, not into an error.
final class BotClient {
    /// Why there is no answer, in words for people.
    typealias Failure = ServiceClient.Failure
    /// Told once per call.
    typealias Completion = ServiceClient.Completion

    /// Bounds of a client.
    enum Limits {
        /// Calls of one bot that wait for a connection; further ones are refused.
        static let waiting = 1000
        /// Connections of one bot in the main pool: its messages, checkups and webhook changes.
        static let perBot = DeliveryScheduler.Limits.callsPerBot + 4
    }

    private struct Call {
        /// Nil for a download.
        var method: StaticString?
        var request: HTTPRequest
        var begin: (() -> Bool)?
        var onBody: ServiceClient.BodyReceiver?
        /// Whether the response goes to a bot program, which gets a slow 429 as it is.
        var isRelayed = false
        var completion: Completion
    }

    private let service: ServiceClient
    private let jsonHeaders: HTTPHeaders
    /// The size of a sibling's pool, as a multiple of one bot's limit.
    private let siblingScale: Int
    /// By token, as is `waiting`.
    private var shares: ConnectionShares<Text>
    private var waiting: [Text: [Call]] = [:]
    private var isDispatching = false
    /// Shared with the siblings.
    private(set) var activity = BotActivity()
    /// Receives each finished call's method, seconds and result. Later siblings inherit it.
    var onCall: ((StaticString, Double, Result<HTTPResponse, Failure>) -> Void)?

    /// The connections of all bots together.
    var maxConnections: Int { shares.total }

    init(_ service: ServiceClient, _ shares: ConnectionShares<Text>, siblingScale: Int) {
        self.service = service
        jsonHeaders = ["Host": service.url.authority, "Content-Type": "application/json"]
        self.shares = shares
        self.siblingScale = siblingScale
    }

    /// A client of the same server with connections of its own, so that what it does holds up
    /// nothing of this one's. It uses the same proxy. `maxConnections` is the limit of one bot; all
    /// bots get up to `scale` times as many. For `stall`, see `ServiceClient.Limits`.
    func sibling(
        maxConnections: Int, scale: Int = .max, answerBytes: Int, answer: Duration = .seconds(30),
        stall: Duration? = nil
    ) -> BotClient {
        let total = maxConnections * min(scale, siblingScale)
        var limits = ServiceClient.Limits(connections: total)
        (limits.answer, limits.answerBytes, limits.stall) = (answer, answerBytes, stall)
        let sibling = BotClient(
            service.sibling(limits: limits),
            ConnectionShares(total: total, perBot: maxConnections), siblingScale: siblingScale)
        (sibling.onCall, sibling.activity) = (onCall, activity)
        return sibling
    }

    /// Sends a request without a token over a new connection. Completes with nil if the Bot API
    /// itself responds, and else with the reason. The caller keeps the result until then.
    func probe(within timeout: Duration, completion: @escaping (String?) -> Void) -> ServiceClient {
        var limits = ServiceClient.Limits(connections: 1)
        (limits.connect, limits.answer, limits.answerBytes) = (timeout, timeout, 64 << 10)
        let headers: HTTPHeaders = ["Host": service.url.authority, "Connection": "close"]
        let target = Array(service.url.path.utf8) + BotMethod.getMe.target(token: "0")
        let prober = service.sibling(limits: limits)
        prober.send(HTTPRequest(method: .get, target: target, headers: headers, body: [])) {
            switch $0 {
            case .failure(.notSent(let reason)), .failure(.lost(let reason)): completion(reason)
            case .success(let response):
                completion(BotActivity.isFromBotAPI($0) ? nil : "HTTP status \(response.status)")
            }
        }
        return prober
    }

    /// Tests the way to a bot's data centre. Completes with nil after any response but a server
    /// error, and else with the reason.
    func probeDataCentre(token: Text, completion: @escaping (Text?) -> Void) {
        call(.getMyCommands, token: token) { result in
            switch result {
            case .failure(.notSent(let reason)), .failure(.lost(let reason)):
                completion(Text(reason))
            case .success(let response):
                guard case .unavailable(let reason) = response.botAnswer else {
                    return completion(nil)
                }
                completion(reason)
            }
        }
    }

    private func send(_ call: Call, token: Text) {
        if waiting[token] == nil, shares.hasRoom(for: token) { return start(call, token: token) }
        guard waiting[token, default: []].count < Limits.waiting else {
            return call.completion(.failure(.notSent("too many calls to the Bot API are waiting")))
        }
        waiting[token, default: []].append(call)
        shares.enqueue(token)
    }

    private func start(_ call: Call, token: Text) {
        shares.take(for: token)
        let completion = call.completion
        var call = call
        call.completion = { [weak self] result in
            self?.shares.release(for: token)
            completion(result)
            self?.dispatch()
        }
        sendMeasured(call, token: token)
    }

    /// Reports the call to `onCall`, unless its caller withdraws it.
    private func sendMeasured(_ call: Call, token: Text) {
        let (method, completion, started) = (call.method, call.completion, EventLoop.clock())
        let isRelayed = call.isRelayed
        let isUpload = call.request.header("Content-Type")?.utf8.starts(with: "multipart/".utf8)
        var (isWanted, writtenAt) = (true, started)
        let begin = { [begin = call.begin] () -> Bool in
            (isWanted, writtenAt) = (begin?() ?? true, EventLoop.clock())
            return isWanted
        }
        let open = BotActivity.Call(activity)
        service.send(call.request, begin: begin, onBody: call.onBody) { [onCall] result in
            var result = result
            if method != nil, case .success(let response) = result {
                result = Self.accepted(response, isUpload: isUpload == true)
            }
            // An error can quote the request, and its description is stored and shown.
            if case .success(var response) = result, response.status >= 400 {
                response.body = BotToken.hidingSecret(of: token, in: Text(response.body)).utf8
                result = .success(response)
            }
            if !isRelayed, case .success(let response) = result, response.status == 429,
                response.botAnswer.hidesServerError(
                    after: .nanoseconds(EventLoop.clock() - writtenAt))
            {
                result = .success(.botUnavailable("Telegram failed for 7 seconds and gave up"))
            }
            if isWanted, let method {
                open.ended(result)
                onCall?(method, Double(EventLoop.clock() - started) / 1e9, result)
            }
            completion(result)
        }
    }

    /// The response to a call, unless something other than the Bot API wrote it. A gateway may have
    /// passed the call on first, so the outcome is then unknown.
    private static func accepted(
        _ response: HTTPResponse, isUpload: Bool
    ) -> Result<HTTPResponse, Failure> {
        var response = response
        response.body = UTF8Form.repaired(response.body)
        if BotAnswer.isFromBotAPI(status: response.status, body: response.body) {
            return .success(response)
        }
        // Whoever refuses a file for its size would do so for every recipient and attempt.
        if isUpload, response.status == 413 { return .success(.botTooLarge) }
        let reason = "HTTP status \(response.status) from a gateway instead of the Bot API"
        return .failure(.lost(reason))
    }

    /// Starts waiting calls, one per bot in turn.
    private func dispatch() {
        // A call that is no longer wanted completes inside `start`.
        guard !isDispatching else { return }
        isDispatching = true
        defer { isDispatching = false }
        while let token = shares.dequeue() {
            let call = waiting[token]!.removeFirst()
            if waiting[token]!.isEmpty { waiting[token] = nil } else { shares.enqueue(token) }
            start(call, token: token)
        }
    }

    /// Sends a file with the bot of this token; `form` is the upload's body with this boundary.
    /// The caller divides the connections, because an upload must not wait once it is confirmed.
    func upload(
        _ upload: BotUpload, form: [UInt8], boundary: Text, token: Text,
        completion: @escaping Completion
    ) {
        let request = formRequest(upload.target(token: token), form, boundary: boundary)
        let call = Call(method: upload.name, request: request, completion: completion)
        sendMeasured(call, token: token)
    }

    private func formRequest(_ target: [UInt8], _ form: [UInt8], boundary: Text) -> HTTPRequest {
        var headers: HTTPHeaders = ["Host": service.url.authority]
        headers.append("Content-Type", BotUpload.contentType(boundary: boundary))
        return HTTPRequest(
            method: .post, target: Array(service.url.path.utf8) + target, headers: headers,
            body: form)
    }

    /// Calls a method of the bot with this token; `begin` is asked when the call is about to be
    /// written, which is later where all connections are busy, whether it is still wanted.
    func call(
        _ method: BotMethod, token: Text, begin: (() -> Bool)? = nil,
        completion: @escaping Completion
    ) {
        let target = Array(service.url.path.utf8) + method.target(token: token)
        let request = HTTPRequest(
            method: .post, target: target, headers: jsonHeaders, body: method.body())
        send(
            Call(method: method.name, request: request, begin: begin, completion: completion),
            token: token)
    }

    /// Calls `setWebhook` and uploads the PEM certificate, if there is one.
    func setWebhook(
        _ settings: WebhookSettings, certificate: [UInt8]?, token: Text,
        completion: @escaping Completion
    ) {
        let method = BotMethod.setWebhook(settings)
        guard let certificate else { return call(method, token: token, completion: completion) }
        let boundary = BotUpload.boundary(SecureRandom.uint64(), SecureRandom.uint64())
        let form = settings.form(certificate: certificate, boundary: boundary)
        let request = formRequest(method.target(token: token), form, boundary: boundary)
        send(Call(method: method.name, request: request, completion: completion), token: token)
    }

    /// Sends a bot program's request, whose target is relative to the Bot API's URL. Metrics count
    /// it under one name, because the program chooses the method's. With `onBody` it is a download.
    func relay(
        _ request: HTTPRequest, token: Text, begin: @escaping () -> Bool,
        onBody: ServiceClient.BodyReceiver? = nil, completion: @escaping Completion
    ) {
        var headers = request.headers
        headers.append("Host", service.url.authority)
        let request = HTTPRequest(
            method: request.method, target: Array(service.url.path.utf8) + request.target,
            headers: headers, body: request.body)
        let call = Call(
            method: onBody == nil ? "botProgram" : nil, request: request, begin: begin,
            onBody: onBody, isRelayed: true, completion: completion)
        send(call, token: token)
    }

    /// Downloads the file under a path that `getFile` told.
    func download(
        _ path: Text, token: Text, begin: @escaping () -> Bool,
        onBody: @escaping ServiceClient.BodyReceiver, completion: @escaping Completion
    ) {
        let headers: HTTPHeaders = ["Host": service.url.authority]
        let target = Array(service.url.path.utf8) + BotMethod.fileTarget(token: token, path: path)
        let request = HTTPRequest(method: .get, target: target, headers: headers, body: [])
        send(
            Call(request: request, begin: begin, onBody: onBody, completion: completion),
            token: token)
    }
}
