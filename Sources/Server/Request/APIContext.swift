import APIModels
import Base
import Console
import Crypto
import HTTP
import HTTPService
import Jobs
import NodeRuntime
import Replica
import Routing
import Transport

/// What all handlers of a node share: access to the node, authentication, the common quotas and the
/// headers of a response. It holds nothing that belongs to one feature. Loop's thread only.
final class APIContext {
    let node: NodeHandle
    let configuration: NodeConfiguration
    let loop: EventLoop
    let log: Log
    let stores: Stores
    let workers: Workers
    let repair: Repair
    let usesTLS: Bool
    let quotas = Quotas()
    let failedSignIns: FailedSignIns
    private(set) lazy var manual = ManualSite(context: self)
    /// Makes fingerprints of requests.
    private(set) var requestKey = HMACKey([])
    /// Replaces `state` while a handler is called for a dry run.
    var dryRunState: RoutingState?
    /// The security headers, and the peers' URLs for which they were built.
    private var securityHeaders: (peers: [String], headers: HTTPHeaders)?

    init(node: NodeHandle, services: NodeServices) {
        self.node = node
        configuration = services.configuration
        failedSignIns = FailedSignIns(node: node, services: services)
        (loop, log, usesTLS) = (services.loop, services.log, services.usesTLS)
        (stores, workers, repair) = (services.stores, services.workers, services.repair)
    }

    var state: RoutingState {
        _read {
            if let dryRunState { yield dryRunState } else { yield node.state }
        }
    }

    func keysChanged() { requestKey = HMACKey(node.secrets.active.requestKey) }

    /// Proposes a command and passes on its outcome; refuses the request if there is none. Unlike
    /// `APICall.submit`, it never stores a hash of the request, which may contain a password.
    func commit(
        _ command: Command, key: RequestKey? = nil, _ exchange: Exchange,
        _ applied: @escaping (Outcome) -> Void
    ) {
        if let refusal = node.refusalOfChanges { return refuse(exchange, refusal) }
        node.submit(command, key: key) { [self] answer in
            switch answer {
            case .applied(_, let outcome): applied(outcome)
            case .refused(.noRoom): refuse(exchange, .disksFull)
            case .refused(.overloaded): refuse(exchange, .overloaded)
            case .refused: refuse(exchange, .noQuorum)
            case .unknown, .readable: refuse(exchange, .unknownOutcome)
            }
        }
    }

    /// Responds with a problem.
    func refuse(_ exchange: Exchange, _ problem: Problem) { send(problem.response, to: exchange) }

    /// Sends a complete response with the API's headers.
    func send(_ response: consuming HTTPResponse, to exchange: Exchange) {
        addAnswerHeaders(&response)
        exchange.respond(response)
    }

    /// What every answer of the API carries.
    func addAnswerHeaders(_ response: inout HTTPResponse) {
        response.headers.append("Cache-Control", "no-store")
        response.headers.append("Roundhouse-Index", "\(node.appliedIndex)")
        addSecurityHeaders(&response)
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
}

extension HTTPResponse {
    static func json(_ value: some Encodable, status: Int = 200) -> HTTPResponse {
        HTTPResponse(status: status, contentType: "application/json", body: JSON.encode(value))
    }

    static func text(_ text: String, status: Int = 200) -> HTTPResponse {
        HTTPResponse(
            status: status, contentType: "text/plain; charset=utf-8", body: Array(text.utf8))
    }
}

extension APIContext: StateLender {
    func lendState(to body: (RoutingState) -> Void) {
        if let dryRunState { body(dryRunState) } else { node.lendState(to: body) }
    }
}
