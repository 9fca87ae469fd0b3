import HTTP
import Transport
import Wire

/// A visible browser tab: reads the live feed, and reloads its list when the node says so.
///
/// It asks for the filtered stream, as the console does since release 0.3.0. An earlier node
/// ignores that, and is then asked no more. A manager shows the list of all sessions and one
/// conversation, and an agent opens each conversation that it answers.
final class Console {
    /// Longer frames cannot be `refresh` or `watching`, and are only searched for markers.
    private static let shortFrameBytes = 64
    /// The console keeps so many conversations up to date.
    private static let maxWatched = 30
    private static let page = Array(
        #"{"type":"page","visible":true,"notifications":"granted","shown":"0"}"#.utf8)

    let plan: Plan.Console
    /// The position among the managers' consoles; nil for an agent's.
    let manager: Int?
    private(set) var isConnected = false
    /// Whether the feed has mentioned any conversation.
    private(set) var wasNotified = false
    private(set) var reloads = 0
    private(set) var frames = 0
    private unowned let load: DeskLoad
    private let headers: HTTPHeaders
    private var connection: Connection?
    /// Whether the node has confirmed the filtered stream.
    private var isFiltered = false
    private var watched: [String] = []
    private var handshake: HTTPClientConnection? = HTTPClientConnection()
    private var socket = WebSocketConnection(role: .client, limits: .init(maxMessageBytes: 4 << 20))
    /// Receives nil at the first message, or else the reason for the failure.
    private var onOpened: ((String?) -> Void)?

    init(_ plan: Plan.Console, manager: Int?, load: DeskLoad) {
        (self.plan, self.manager, self.load) = (plan, manager, load)
        headers = ["Cookie": plan.cookie, "Origin": "https://" + load.plan.nodes[plan.node]]
    }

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

    /// Opens a conversation that the feed mentioned at a log index.
    func watch(_ session: String, after index: String?) {
        guard isFiltered else { return }
        if watched.count == Console.maxWatched { watched.removeFirst() }
        watched.append("\"\(session)\"")
        sendWatch(after: index)
    }

    private func sendWatch(after index: String?) {
        let sessions = watched.joined(separator: ",")
        let after = index.map { #","after":"\#($0)""# } ?? ""
        let text = #"{"type":"watch","sessions":[\#(sessions)],"all":\#(plan.isManager)\#(after)}"#
        if let connection { send(.text(Array(text.utf8)), on: connection) }
    }

    private func upgrade(_ connection: Connection) {
        self.connection = connection
        var all: HTTPHeaders = [
            "Host": load.plan.nodes[plan.node], "Upgrade": "websocket", "Connection": "Upgrade",
            "Sec-WebSocket-Version": "13", "Sec-WebSocket-Key": "dGhlIHNhbXBsZSBub25jZQ==",
        ]
        for field in headers { all.append(name: field.name, value: field.value) }
        let request = HTTPRequest(method: .get, target: "/api/v1/live", headers: all)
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
        if frames == 1 { sendWatch(after: nil) }
        onOpened.take()?(nil)
        if frame.count <= Console.shortFrameBytes {
            let type = (try? JSONValue.parse(frame))?["type"]?.text
            if type == "refresh" { reload() }
            if type == "watching" { isFiltered = true }
            return
        }
        notice(frame) { try? JSONValue.parse(frame) }
    }

    /// Passes the markers in a frame or a listed session to their conversations.
    private func notice(_ bytes: [UInt8], frame: () -> JSONValue?) {
        Marker.forEach(in: bytes) { marker in
            defer { wasNotified = true }
            guard let conversation = load.conversation(marker.conversation) else { return }
            guard let manager else {
                return conversation.shown(marker.round, on: self, frame: frame)
            }
            conversation.shown(marker.round, toManager: manager)
            if !wasNotified, let frame = frame(), let id = frame["session"]?["id"]?.string {
                watch(id, after: frame["index"]?.string)
            }
        }
    }

    private func reload() {
        reloads += 1
        call(.get, "me") { _ in }
        call(.get, "sessions?list=\(plan.isManager ? "all" : "mine")") { [self] response in
            for session in (try? JSONValue.parse(response.body))?["items"]?.elements ?? [] {
                notice(session.serialized()) { ["session": session] }
            }
        }
    }
}
