import HTTP
import Routing
import Testing
import Transport
import Wire

@testable import Base
@testable import Deliveries
@testable import HTTPService

/// A destination that is ordered per chat and reads the body of each response.
private struct ChatDestination: ImmediateDestination {
    let loop: EventLoop
    let server: ServiceURL
    let store: ChatStore
    let traits = DestinationTraits(
        label: "chat", failureMessage: "failed", events: [], concurrency: 3, timeout: .seconds(60),
        maxBodyBytes: 100)

    var now: LogTime { LogTime(milliseconds: loop.now / 1_000_000) }
    var pendingKeys: [DeliveryKey] { store.keys }
    func keys(affectedBy event: Event) -> [DeliveryKey] { [] }
    func retryState(of key: DeliveryKey) -> RetryState { store.retryState(of: key) }
    func next(for key: DeliveryKey, after sequence: Int64) -> Int64? {
        store.next(for: key, after: sequence)
    }

    func request(for key: DeliveryKey, sequence: Int64) -> OutgoingRequest {
        OutgoingRequest(.post, server, target: "/\(key.endpoint)/\(key.ordering)/\(sequence)")
    }

    func interpret(_ response: HTTPResponse, for: DeliveryKey, sequence: Int64) -> AttemptResult {
        response.body == Array("ok".utf8) ? .delivered : .failed(reason: "not ok")
    }

    func commit(_ attempts: [FinishedAttempt], completion: @escaping (Bool) -> Void) {
        loop.later {
            store.apply(attempts, at: now)
            completion(true)
        }
    }
}

/// The queue over real sockets. The only servers are the test's own, on loopback.
@Suite struct DeliveryQueueTests {
    private final class Bench {
        let loop: EventLoop
        let front: HTTPFront
        /// The body of the response to a path; nil leaves the request unanswered.
        var answer: (String) -> String? = { _ in "ok" }
        var paths: [String] = []
        var isLeading = true
        private var unanswered: [Exchange] = []
        private var queues: [DeliveryQueue] = []

        init() throws {
            loop = try EventLoop()
            front = try HTTPFront(
                loop: loop, listen: try #require(SocketAddress(ip: "127.0.0.1", port: 0)), tls: nil,
                bounds: NodeLimits(), trustedProxies: [])
            front.onRequest = { [unowned self] exchange in
                paths.append(exchange.request.pathString)
                guard let text = answer(exchange.request.pathString) else {
                    return unanswered.append(exchange)
                }
                exchange.respond(
                    HTTPResponse(status: 200, contentType: "text/plain", body: Array(text.utf8)))
            }
        }

        /// Starts a queue for `store`, with one more delivery for each of `keys`.
        func start(_ store: ChatStore, _ keys: [DeliveryKey], allowsPrivate: Bool = true) throws {
            let destination = ChatDestination(
                loop: loop, server: try #require(ServiceURL("http://\(front.address)")),
                store: store)
            for key in keys { store.add(to: key, at: destination.now) }
            let network = OutgoingNetwork(
                tls: nil, resolver: try Resolver(loop: loop), proxy: nil,
                allowsPrivate: allowsPrivate)
            queues.append(
                DeliveryQueue(
                    destination, network: network, loop: loop, now: { destination.now },
                    isLeading: { [unowned self] in isLeading }))
        }

        /// Runs the loop until the condition holds, or for at most 30 seconds.
        func run(until condition: @escaping () -> Bool) {
            loop.onTurnEnd = { [loop] in if condition() { loop.stop() } }
            _ = loop.schedule(after: .seconds(30)) { [loop] in loop.stop() }
            loop.run()
            #expect(condition())
            isLeading = false
            front.close()
            loop.shutDown()
        }
    }

    private static func patient() -> ChatStore { ChatStore(pauses: [10], expiry: 3_600_000) }

    @Test func `A failing key, a hanging key and a stuck endpoint hold up no other`() throws {
        let (bench, store) = (try Bench(), Self.patient())
        bench.answer = { path in
            if path.hasPrefix("/1/1/") { return "no" }
            return path.hasPrefix("/1/2/") || path.hasPrefix("/2/") ? nil : "ok"
        }
        let stuck = (1...5).map { chat($0, of: 2) }
        let rounds = (1...10).flatMap { _ in (1...5).map { chat($0) } }
        try bench.start(store, rounds + stuck)
        let calls = { (prefix: String) in bench.paths.filter { $0.hasPrefix(prefix) } }
        bench.run {
            (3...5).allSatisfy { store.next(for: chat($0), after: 0) == nil }
                && store.retryState(of: chat(1)).failures >= 3 && calls("/2/").count >= 3
                && !calls("/1/2/").isEmpty
        }
        for key in 3...5 {
            #expect(calls("/1/\(key)/") == (0..<10).map { "/1/\(key)/\(key + 5 * $0)" })
        }
        #expect(Set(calls("/1/1/")) == ["/1/1/1"])
        #expect(calls("/1/2/") == ["/1/2/2"])
        #expect(calls("/2/").count == 3)
    }

    @Test func `Each destination has its own backoff and expiry`() throws {
        let bench = try Bench()
        let slow = ChatStore(pauses: [3_600_000], expiry: 3_600_000)
        let quick = ChatStore(pauses: [10, 20], expiry: 200)
        bench.answer = { _ in "no" }
        try bench.start(slow, [chat(1)])
        try bench.start(quick, [chat(1, of: 2)])
        bench.run { quick.expired == [1] && slow.histories[1] != nil }
        #expect(bench.paths.count { $0 == "/1/1/1" } == 1 && slow.expired.isEmpty)
        let attempts = try #require(quick.histories[2]).attempts
        #expect(attempts.map(\.number) == Array(1...UInt32(attempts.count)))
        #expect(attempts.allSatisfy { $0.status == 200 && $0.result == .failed(reason: "not ok") })
        #expect(attempts.dropLast().allSatisfy { $0.retryAt != nil })
        #expect(attempts.last?.retryAt == nil)
    }

    @Test func `A body that the destination needs counts only within its limit`() throws {
        let (bench, store) = (try Bench(), Self.patient())
        bench.answer = { _ in String(repeating: "x", count: 101) }
        try bench.start(store, [chat(1)])
        bench.run { store.histories[1] != nil }
        let attempt = try #require(store.histories[1]?.attempts.first)
        #expect(attempt.status == nil && attempt.result != .delivered)
    }

    @Test func `A private address is not called`() throws {
        let (bench, store) = (try Bench(), Self.patient())
        try bench.start(store, [chat(1)], allowsPrivate: false)
        bench.run { store.histories[1] != nil }
        let reason = store.histories[1]?.attempts.first?.result.reason
        #expect(reason?.string.hasSuffix("an address that is not allowed") == true)
        #expect(bench.paths.isEmpty)
    }

    @Test func `A proxy is asked for the checked address, not for the name`() throws {
        let bench = try Bench()
        let proxy = try Listener(loop: bench.loop, host: "127.0.0.1", port: 0)
        var received = ""
        proxy.onAccept = { connection in
            connection.onReceive = { received += String(decoding: $0, as: UTF8.self) }
        }
        let port = bench.front.address.port
        let client = ServiceClient(
            loop: bench.loop, url: try #require(ServiceURL("http://localhost:\(port)")),
            name: "the server", tls: nil, proxy: try ProxyURL("http://\(proxy.address)"),
            resolver: try Resolver(loop: bench.loop), limits: .init(connections: 1),
            permits: { $0.ip == "127.0.0.1" })
        client.send(HTTPRequest(method: .post, target: "/", headers: ["Host": "a"], body: [])) {
            _ in
        }
        bench.run { received.utf8.contains(10) }
        withExtendedLifetime((client, proxy)) {}
        #expect(received.hasPrefix("CONNECT 127.0.0.1:\(port) HTTP/1.1"))
    }
}
