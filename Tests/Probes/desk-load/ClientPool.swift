import HTTP
import Transport

/// Keep-alive HTTPS connections to one node, with one request in flight on each. Requests wait in
/// order of arrival while all connections are busy.
final class ClientPool {
    /// Receives nil if the connection ended first.
    typealias Completion = (HTTPResponse?) -> Void

    private final class Client {
        let connection: Connection
        var machine = HTTPClientConnection(limits: HTTPLimits(maxBodyBytes: 16 << 20))
        var completion: Completion?

        init(_ connection: Connection) { self.connection = connection }
    }

    /// Handshakes are expensive for both sides, so a short queue must not start hundreds.
    private static let maxOpening = 2

    private let loop: EventLoop
    private let address: SocketAddress
    private let tls: TLSClientContext
    private let limit: Int
    private var idle: [Client] = []
    private var waiting: ArraySlice<(request: HTTPRequest, completion: Completion)> = []
    private var open = 0
    private var opening = 0

    /// Opens `warm` connections at once, and up to `limit` on demand.
    init(loop: EventLoop, address: SocketAddress, tls: TLSClientContext, warm: Int, limit: Int) {
        (self.loop, self.address, self.tls, self.limit) = (loop, address, tls, limit)
        for _ in 0..<warm { connect() }
    }

    /// Sends a request, adding its `Host` header.
    func send(_ request: HTTPRequest, completion: @escaping Completion) {
        var request = request
        request.headers.append("Host", address.description)
        waiting.append((request, completion))
        dispatch()
    }

    private func dispatch() {
        while !idle.isEmpty, let next = waiting.popFirst() {
            let client = idle.removeLast()
            client.completion = next.completion
            client.connection.write { client.machine.send(next.request, into: &$0) }
        }
        while opening < min(waiting.count, Self.maxOpening), open + opening < limit { connect() }
    }

    private func connect() {
        opening += 1
        loop.connect(to: address, tls: tls) { [self] result in
            opening -= 1
            switch result {
            case .success(let connection): adopt(Client(connection))
            case .failure: waiting.popFirst()?.completion(nil)
            }
            dispatch()
        }
    }

    private func adopt(_ client: Client) {
        open += 1
        idle.append(client)
        client.connection.idleTimeout = nil
        client.connection.onReceive = { [self] bytes in
            client.machine.receive(bytes)
            advance(client)
        }
        client.connection.onClosed = { [self] _ in
            open -= 1
            idle.removeAll { $0 === client }
            client.completion.take()?(nil)
            dispatch()
        }
    }

    private func advance(_ client: Client) {
        do {
            guard let response = try client.machine.nextResponse() else { return }
            let completion = client.completion.take()
            if client.machine.canSend {
                idle.append(client)
            } else {
                client.connection.close(afterFlush: false)
            }
            completion?(response)
            dispatch()
        } catch {
            client.connection.close(afterFlush: false)
        }
    }
}
