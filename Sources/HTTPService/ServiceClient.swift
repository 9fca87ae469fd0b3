import Base
import HTTP
import Transport

/// Requests to one server over a few kept connections, one at a time on each. Loop's thread only.
///
/// With `https` the chain and the host's name are verified, also through a proxy.
package final class ServiceClient {
    /// Bounds of a client.
    package struct Limits {
        /// Requests that wait for a connection before further ones are refused.
        var waiting = 10_000
        /// Until connected, TLS included.
        package var connect: Duration = .seconds(10)
        /// From a request to the end of its answer.
        package var answer: Duration = .seconds(30)
        /// For file transfers: how long a body may make no progress, in either direction. `answer`
        /// then covers only the wait between the delivered request and the response's first byte.
        package var stall: Duration?
        /// An unused connection is closed after this.
        package var idle: Duration = .seconds(20)
        /// Bytes of an answer.
        package var answerBytes = 4 << 20
        /// Whether an answer counts once its head is here, when the rest is too long or too late.
        package var isHeadEnough = false
        /// Connections at a time.
        package var connections: Int

        package init(connections: Int) { self.connections = connections }
    }

    /// Why there is no answer, in words for people.
    package enum Failure: Error, Hashable {
        /// The request certainly did not reach the server.
        case notSent(String)
        /// The request was sent; whether it was carried out is not known.
        case lost(String)
    }
    /// Told once per request.
    package typealias Completion = (Result<HTTPResponse, Failure>) -> Void
    /// Takes the head of a 200 response and the next bytes of its body. Returning false aborts the
    /// request. The completion's response contains only the rest of the body.
    package typealias BodyReceiver = (HTTPResponse, [UInt8]) -> Bool

    private struct Call {
        var request: HTTPRequest
        /// Asked when it has a connection and is about to be written: whether it is still wanted.
        var begin: (() -> Bool)?
        var onBody: BodyReceiver?
        var completion: Completion
    }

    private let loop: EventLoop
    package let url: ServiceURL
    /// What the server is called in messages.
    private let name: String
    private let tls: TLSClientContext?
    private let proxy: ProxyURL?
    private let resolver: Resolver
    private let limits: Limits
    private let permits: ((SocketAddress) -> Bool)?
    private var idle: [ServiceConnection] = []
    private var connections = 0
    /// How many of them are still being opened.
    private var opening = 0
    private var growth: LoopTimer?
    /// In a pool of this size, a connection usually becomes free sooner than a new one opens.
    private static let largePool = 32
    /// A large pool opens at most `growthStep` connections in this time. Handshakes are expensive,
    /// so opening one for every call in a burst would delay the responses and lengthen the burst.
    private static let growthInterval: Duration = .milliseconds(20)
    private static let growthStep = 4
    private var waiting: [Call] = []

    /// A client of the server at `url`; `tls` is needed when it is `https`. It talks only to
    /// addresses that `permits` says yes to. That holds through a proxy too; see `ProxyTunnel`.
    package init(
        loop: EventLoop, url: ServiceURL, name: String, tls: TLSClientContext?,
        proxy: ProxyURL? = nil, resolver: Resolver, limits: Limits,
        permits: ((SocketAddress) -> Bool)? = nil
    ) {
        self.loop = loop
        self.url = url
        self.name = name
        self.tls = tls
        self.proxy = proxy
        self.resolver = resolver
        self.limits = limits
        self.permits = permits
    }

    /// A client of the same server, with connections and limits of its own.
    package func sibling(limits: Limits) -> ServiceClient {
        ServiceClient(
            loop: loop, url: url, name: name, tls: tls, proxy: proxy, resolver: resolver,
            limits: limits, permits: permits)
    }

    /// Sends a request; the caller gives `Host`. `begin` is asked once it has a connection and is
    /// about to be written, which may be later, or never; after a no it is not sent.
    package func send(
        _ request: HTTPRequest, begin: (() -> Bool)? = nil, onBody: BodyReceiver? = nil,
        completion: @escaping Completion
    ) {
        let call = Call(request: request, begin: begin, onBody: onBody, completion: completion)
        while let connection = idle.popLast() {
            if connection.isReady {
                run(call, on: connection)
                return
            }
        }
        guard waiting.count < limits.waiting else {
            completion(.failure(.notSent("too many calls to \(name) are waiting")))
            return
        }
        waiting.append(call)
        grow()
    }

    private func grow() {
        guard connections < limits.connections else { return }
        guard connections >= Self.largePool else { return connect() }
        guard growth == nil, opening < waiting.count else { return }
        growth = loop.schedule(after: Self.growthInterval) { [weak self] in
            guard let self else { return }
            growth = nil
            for _ in 0..<Self.growthStep
            where opening < waiting.count && connections < limits.connections {
                connect()
            }
            if !waiting.isEmpty { grow() }
        }
    }

    /// Names the proxy in messages.
    private var route: String { proxy.map { " through the proxy \($0)" } ?? "" }

    private func dial(_ completion: @escaping (Result<Connection, TransportError>) -> Void) {
        let tls = url.isSecure ? tls : nil
        guard let proxy else {
            return loop.connect(
                host: url.host, port: url.port, resolver: resolver, tls: tls,
                timeout: limits.connect, permits: permits ?? { _ in true }, completion: completion)
        }
        ProxyTunnel(
            loop: loop, proxy: proxy, server: url, resolver: resolver, tls: tls,
            timeout: limits.connect, completion: completion
        ).open(permits: permits)
    }

    private func connect() {
        connections += 1
        opening += 1
        dial { [weak self] result in
            guard let self else {
                if case .success(let connection) = result { connection.close(afterFlush: false) }
                return
            }
            opening -= 1
            switch result {
            case .success(let connection):
                adopt(ServiceConnection(connection, limits, route: route))
            case .failure(let error):
                connections -= 1
                // Every waiting call would meet the same; their owners decide when to try again.
                let calls = waiting
                waiting = []
                let reason = "\(name) can't be reached\(route): \(error)"
                for call in calls { call.completion(.failure(.notSent(reason))) }
            }
        }
    }

    private func adopt(_ connection: ServiceConnection) {
        connection.onClosed = { [weak self, unowned connection] in
            guard let self else { return }
            connections -= 1
            // The connections that time out are at the front.
            if let place = idle.firstIndex(where: { $0 === connection }) { idle.remove(at: place) }
            if !waiting.isEmpty { grow() }
        }
        release(connection)
    }

    private func release(_ connection: ServiceConnection) {
        guard connection.isReady else { return }
        if waiting.isEmpty {
            idle.append(connection)
        } else {
            run(waiting.removeFirst(), on: connection)
        }
    }

    private func run(_ call: Call, on connection: ServiceConnection) {
        guard call.begin?() ?? true else {
            call.completion(.failure(.notSent("the call is not wanted any more")))
            return release(connection)
        }
        connection.send(call.request, onBody: call.onBody) { [weak self] result in
            call.completion(result)
            self?.release(connection)
        }
    }
}

/// One kept connection to a server: one call at a time.
private final class ServiceConnection {
    var onClosed: (() -> Void)?
    private let connection: Connection
    private let limits: ServiceClient.Limits
    private var machine: HTTPClientConnection
    private var completion: ServiceClient.Completion?
    /// The part of the request's body that has not been written yet.
    private var unsent: ArraySlice<UInt8> = []
    /// A larger body is written in parts, so that copying and encrypting it never stalls the loop.
    private static let partBytes = 256 << 10
    private var onBody: ServiceClient.BodyReceiver?
    /// The server closed first, so closing here was only the consequence.
    private var hasPeerFinished = false
    /// Runs while a transfer's request is on its way.
    private var progressTimer: LoopTimer?
    private static let progressInterval: Duration = .milliseconds(250)
    /// A proxy or a self-hosted server can accept a request long before it has forwarded it, and
    /// that progress is invisible. The wait for the response allows for forwarding at this rate.
    private static let forwardedBytesPerSecond = 32 << 10

    init(_ connection: Connection, _ limits: ServiceClient.Limits, route: String) {
        self.connection = connection
        self.limits = limits
        machine = HTTPClientConnection(limits: HTTPLimits(maxBodyBytes: limits.answerBytes))
        connection.idleTimeout = limits.idle
        if limits.stall != nil { connection.writeTimeout = nil }
        connection.onReceive = { bytes in
            if let stall = limits.stall {
                self.progressTimer?.cancel()
                connection.setDeadline(after: stall)
            }
            self.machine.receive(bytes)
            self.advance()
        }
        connection.onPeerFinished = {
            self.hasPeerFinished = true
            self.machine.peerClosed()
            self.advance()
            connection.close(afterFlush: false)
        }
        connection.onClosed = { reason in
            let completion = self.completion
            (self.completion, self.onBody) = (nil, nil)
            self.progressTimer?.cancel()
            self.onClosed?()
            if limits.isHeadEnough, let head = self.machine.head {
                completion?(.success(head))
            } else {
                let cause = self.hasPeerFinished && reason == .closedHere ? .closedByPeer : reason
                let text = "the connection\(route) ended before the answer: \(cause)"
                completion?(.failure(.lost(text)))
            }
        }
    }

    var isReady: Bool { connection.isOpen && machine.canSend && completion == nil }

    func send(
        _ request: HTTPRequest, onBody: ServiceClient.BodyReceiver?,
        _ completion: @escaping ServiceClient.Completion
    ) {
        self.completion = completion
        self.onBody = onBody
        machine.streamsBody = onBody != nil
        connection.idleTimeout = nil
        connection.setDeadline(after: limits.answer)
        // After a timeout or a crash, the request must not arrive behind later ones.
        connection.setResetsOnClose(true)
        connection.write { machine.sendHead(of: request, into: &$0) }
        unsent = request.body[...]
        sendPart()
        if limits.stall != nil { watchProgress(bodyBytes: request.body.count, undelivered: nil) }
    }

    /// Moves the deadline whenever the peer has acknowledged more of the request. Writes are no
    /// measure of that, because the kernel buffers megabytes.
    private func watchProgress(bodyBytes: Int, undelivered before: Int?) {
        let undelivered = unsent.count + connection.unacknowledgedBytes
        guard undelivered > 0 else {
            let forwarding = Duration.seconds(bodyBytes / Self.forwardedBytesPerSecond)
            return connection.setDeadline(after: limits.answer + forwarding)
        }
        if undelivered != before { connection.setDeadline(after: limits.stall) }
        progressTimer = connection.loop.schedule(after: Self.progressInterval) { [weak self] in
            self?.watchProgress(bodyBytes: bodyBytes, undelivered: undelivered)
        }
    }

    private func passOnBody() {
        guard let onBody, let head = machine.head, head.status == 200 else { return }
        if !onBody(head, machine.takeBody()) { connection.close(afterFlush: false) }
    }

    private func sendPart() {
        connection.write { $0 += unsent.prefix(Self.partBytes) }
        unsent = unsent.count > Self.partBytes ? unsent.dropFirst(Self.partBytes) : []
        if !unsent.isEmpty { connection.whenDrained { self.sendPart() } }
    }

    private func advance() {
        do {
            guard let response = try machine.nextResponse() else { return passOnBody() }
            connection.setDeadline(after: nil)
            connection.setResetsOnClose(false)
            connection.idleTimeout = limits.idle
            let completion = self.completion
            (self.completion, onBody) = (nil, nil)
            // After an early response the rest of the body would precede the next request.
            if machine.shouldClose || !unsent.isEmpty { connection.close(afterFlush: false) }
            completion?(.success(response))
        } catch {
            connection.close(afterFlush: false)
        }
    }
}
