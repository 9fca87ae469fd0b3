import Base
import Transport

/// Opens one connection to a server through a proxy. TLS runs inside the tunnel and is verified
/// against the server's name. Loop's thread only.
struct ProxyTunnel {
    let loop: EventLoop
    let proxy: ProxyURL
    let server: ServiceURL
    let tls: TLSClientContext?
    /// For each of the three steps: connecting, the proxy's handshake and the TLS handshake.
    let timeout: Duration
    /// Called once, on a later turn.
    let completion: (Result<Connection, TransportError>) -> Void

    func open(resolver: Resolver) {
        loop.connect(host: proxy.host, port: proxy.port, resolver: resolver, timeout: timeout) {
            result in
            switch result {
            case .success(let connection): negotiate(on: connection)
            case .failure: completion(result)
            }
        }
    }

    private func negotiate(on connection: Connection) {
        var handshake = ProxyHandshake(proxy: proxy, server: server)
        var refusal: String?
        connection.setDeadline(after: timeout)
        connection.onClosed = { reason in
            completion(.failure(.tunnel(detail: refusal ?? "\(reason)")))
        }
        connection.onReceive = { bytes in
            switch handshake.receive(Array(bytes)) {
            case .wait: break
            case .send(let next): connection.write(next)
            case .established: handOver(connection)
            case .failed(let reason):
                refusal = reason
                connection.close(afterFlush: false)
            }
        }
        connection.write(handshake.greeting)
    }

    private func handOver(_ connection: Connection) {
        guard connection.isOpen else { return connection.close(afterFlush: false) }
        connection.onReceive = nil
        connection.onClosed = nil
        connection.setDeadline(after: nil)
        guard let tls else { return completion(.success(connection)) }
        connection.startTLS(tls, serverName: server.host, timeout: timeout, completion: completion)
    }
}
