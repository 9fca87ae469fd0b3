import HTTP
import Transport
import Wire

/// A visible browser tab: reads the live feed, and reloads its list when the node says so.
final class Console {
    /// Longer frames cannot be `refresh`, and are only searched for markers.
    private static let shortFrameBytes = 64
    private static let page = Array(
        #"{"type":"page","visible":true,"notifications":"granted","shown":"0"}"#.utf8)

    let plan: Plan.Console
    private(set) var isConnected = false
    /// Whether the feed has mentioned any conversation.
    private(set) var wasNotified = false
    private(set) var reloads = 0
    private(set) var frames = 0
    private unowned let load: DeskLoad
    private var handshake: HTTPClientConnection? = HTTPClientConnection()
    private var socket = WebSocketConnection(role: .client, limits: .init(maxMessageBytes: 4 << 20))
    private let nonce = (0..<16).map { _ in UInt8.random(in: 0...255) }
    /// Receives nil at the first message, or else the reason for the failure.
    private var onOpened: ((String?) -> Void)?

    init(_ plan: Plan.Console, load: DeskLoad) { (self.plan, self.load) = (plan, load) }

    /// Connects once. A console that loses its connection stays disconnected.
    func open(completion: @escaping (String?) -> Void) {
        onOpened = completion
        load.loop.connect(to: load.addresses[plan.node], tls: load.tls) { [self] result in
            switch result {
            case .success(let connection): upgrade(connection)
            case .failure(let error): onOpened.take()?("\(error)")
            }
        }
    }

    /// Calls the API as this console's account, at this console's node.
    func call(
        _ method: HTTPMethod, _ target: String, key: String? = nil, body: String = "",
        completion: @escaping (HTTPResponse) -> Void
    ) {
        var headers = headers
        if !body.isEmpty { headers.append("Content-Type", "application/json") }
        if let key { headers.append("Idempotency-Key", key) }
        let request = HTTPRequest(
            method: method, target: "/api/v1/" + target, headers: headers, body: Array(body.utf8))
        load.send(request, over: load.browsers[plan.node], completion: completion)
    }

    private var headers: HTTPHeaders {
        ["Cookie": plan.cookie, "Origin": "https://" + load.plan.nodes[plan.node]]
    }

    private func upgrade(_ connection: Connection) {
        let request = WebSocketHandshake.request(
            target: "/api/v1/live", host: load.plan.nodes[plan.node], nonce: nonce, headers: headers
        )
        connection.write { handshake?.send(request, into: &$0) }
        connection.onReceive = { [self] bytes in
            do {
                try receive(bytes, on: connection)
            } catch {
                onOpened.take()?("\(error)")
                connection.close(afterFlush: false)
            }
        }
        connection.onClosed = { [self] reason in
            isConnected = false
            onOpened.take()?("\(reason)")
        }
    }

    private func receive(_ bytes: UnsafeRawBufferPointer, on connection: Connection) throws {
        if handshake == nil {
            socket.receive(bytes)
        } else {
            handshake?.receive(bytes)
            guard let response = try handshake?.nextResponse() else { return }
            guard response.status == 101 else {
                throw LoadError(description: "status \(response.status): \(Text(response.body))")
            }
            try WebSocketHandshake.check(response, nonce: nonce)
            socket.receive(handshake?.takeUpgradedBytes() ?? [])
            handshake = nil
            isConnected = true
            send(.text(Console.page), on: connection)
        }
        while let event = try socket.next() {
            if let reply = socket.reply(to: event) { send(reply, on: connection) }
            if case .text(let frame) = event { read(frame) }
        }
    }

    private func send(_ event: WebSocketEvent, on connection: Connection) {
        connection.write { socket.send(event, mask: .random(in: 0...UInt32.max), into: &$0) }
    }

    private func read(_ frame: [UInt8]) {
        frames += 1
        onOpened.take()?(nil)
        if frame.count <= Console.shortFrameBytes {
            if (try? JSONValue.parse(frame))?["type"]?.text == "refresh" { reload() }
            return
        }
        if plan.isManager && wasNotified { return }
        notice(frame) { (try? JSONValue.parse(frame))?["session"] }
    }

    /// Passes the markers in a frame or a listed session to their conversations.
    private func notice(_ bytes: [UInt8], session: () -> JSONValue?) {
        Marker.forEach(in: bytes) { marker in
            wasNotified = true
            guard !plan.isManager else { return }
            load.conversation(marker.conversation)?.shown(marker.round, on: self, session: session)
        }
    }

    private func reload() {
        reloads += 1
        call(.get, "me") { _ in }
        call(.get, "sessions?list=\(plan.isManager ? "all" : "mine")") { [self] response in
            guard !plan.isManager else { return }
            for session in (try? JSONValue.parse(response.body))?["items"]?.elements ?? [] {
                notice(session.serialized()) { session }
            }
        }
    }
}
