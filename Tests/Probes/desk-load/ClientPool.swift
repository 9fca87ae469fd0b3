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

    private let loop: EventLoop
    private let address: SocketAddress
    private let host: String
    private let tls: TLSClientContext
    private var idle: [Client] = []
    /// Connections that ended and are not replaced yet.
    private var missing = 0
    private var waiting: ArraySlice<(request: HTTPRequest, completion: Completion)> = []

    init(loop: EventLoop, address: SocketAddress, tls: TLSClientContext) {
        (self.loop, self.address, self.tls) = (loop, address, tls)
        host = address.description
    }

    /// Opens connections one after another. Real clients have processors of their own for
    /// handshakes, so the generator does them before the measurement.
    func open(_ count: Int, completion: @escaping () -> Void) {
        guard count > 0 else { return completion() }
        loop.connect(to: address, tls: tls) { [self] result in
            switch result {
            case .success(let connection): adopt(Client(connection))
            case .failure: waiting.popFirst()?.completion(nil)
            }
            dispatch()
            open(count - 1, completion: completion)
        }
    }

    /// Sends a request, adding its `Host` header.
    func send(_ request: HTTPRequest, completion: @escaping Completion) {
        var request = request
        request.headers.append("Host", host)
        waiting.append((request, completion))
        dispatch()
    }

    private func dispatch() {
        while !idle.isEmpty, let next = waiting.popFirst() {
            let client = idle.removeLast()
            client.completion = next.completion
            client.connection.write { client.machine.send(next.request, into: &$0) }
        }
    }

    private func adopt(_ client: Client) {
        idle.append(client)
        client.connection.idleTimeout = nil
        client.connection.onReceive = { [self] bytes in
            client.machine.receive(bytes)
            advance(client)
        }
        client.connection.onClosed = { [self] _ in
            idle.removeAll { $0 === client }
            client.completion.take()?(nil)
            missing += 1
            if missing == 1 { reopen() }
        }
    }

    /// A node closes all idle connections at the same moment, so they are replaced one by one.
    private func reopen() {
        open(1) { [self] in
            missing -= 1
            if missing > 0 { reopen() }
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
