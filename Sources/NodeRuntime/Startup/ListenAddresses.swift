import Base
import Glibc
import Transport

/// The IP addresses of a node's listeners. Names are looked up once, before the event loop runs.
package struct ListenAddresses {
    /// How long a starting node waits for its own name, which Kubernetes publishes only after the
    /// container has started.
    private static let waitSeconds = 30

    package let `public`: SocketAddress
    package let operations: SocketAddress
    package let peer: SocketAddress?

    /// With a log to report it in, waits for names that do not resolve yet.
    package init(_ configuration: NodeConfiguration, waitingWith log: Log? = nil) throws {
        self.public = try Self.resolve(configuration.publicListener.listen, log)
        operations = try Self.resolve(configuration.operationsListen, log)
        peer = try configuration.peerListen.map { try Self.resolve($0, log) }
        if let peer, let name = configuration.peerListen?.host, configuration.peerTLS == nil,
            !peer.isLoopback
        {
            throw ConfigurationError(
                file: "the configuration", path: "$.peer.listen",
                detail: "\(name) resolves to \(peer.ip), which is not a loopback address; peer "
                    + "connections over a network require `peer.tls`")
        }
    }

    /// Prefers IPv4, so that a listener on `localhost` is reachable at 127.0.0.1.
    private static func resolve(_ address: HostPort, _ log: Log?) throws -> SocketAddress {
        let deadline = EventLoop.clock() + Int64(waitSeconds) * 1_000_000_000
        var isLogged = false
        while true {
            do {
                let all = try address.resolve()
                return all.first { !$0.isIPv6 } ?? all[0]
            } catch {
                guard let log, EventLoop.clock() < deadline else { throw error }
                if !isLogged {
                    log.warning("waiting for a listen address", ["reason": .text("\(error)")])
                    log.flush()
                    isLogged = true
                }
                usleep(250_000)
            }
        }
    }
}
