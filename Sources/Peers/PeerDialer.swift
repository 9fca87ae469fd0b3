import Transport

/// Opens connections to other nodes. A name is looked up again for every connection, and each of
/// its addresses is tried. Loop's thread only.
final class PeerDialer {
    /// Long enough for the system's resolver to fall back to another name server.
    private static let lookupTimeout: Duration = .seconds(30)
    /// Names whose resolver is kept: more than a cluster has members and `join` addresses.
    private static let maxNames = 64

    typealias Completion = (Result<Connection, TransportError>) -> Void

    /// Each name has its own thread, so that a slow lookup delays no other name.
    private struct Name {
        let resolver: Resolver
        var lookups = 0
    }

    private let loop: EventLoop
    private let certificates: PeerCertificates?
    private var names: [String: Name] = [:]

    init(loop: EventLoop, certificates: PeerCertificates?) {
        self.loop = loop
        self.certificates = certificates
    }

    /// Calls `completion` once, on a later turn. `peer` names the other end in messages.
    func connect(to target: HostPort, peer: String, completion: @escaping Completion) {
        if let address = target.literal {
            return connect(to: [address], of: target, peer: peer, completion: completion)
        }
        let name: Name
        do {
            name = try use(target.host)
        } catch {
            return loop.later { completion(.failure(error)) }
        }
        name.resolver.resolve(host: target.host, port: target.port) { [self] result in
            // The resolver answers only while it lives, and `names` may drop it.
            withExtendedLifetime(name) {}
            switch result {
            case .failure(let error): completion(.failure(error))
            case .success(let all):
                // A `join` name may list several nodes, this one included, so they take turns.
                let first = name.lookups % all.count
                let rotated = Array(all[first...] + all[..<first])
                connect(to: rotated, of: target, peer: peer, completion: completion)
            }
        }
    }

    /// Ends the resolvers' threads once their lookups have finished.
    func releaseResolvers() { names = [:] }

    private func use(_ host: String) throws(TransportError) -> Name {
        if let known = names[host] {
            names[host]?.lookups += 1
            return known
        }
        if names.count >= Self.maxNames { releaseResolvers() }
        let resolver = try Resolver(
            loop: loop, timeToLive: .zero, timeout: Self.lookupTimeout, threads: 1)
        resolver.isForPeers = true
        names[host] = Name(resolver: resolver, lookups: 1)
        return Name(resolver: resolver)
    }

    private func connect(
        to all: [SocketAddress], of target: HostPort, peer: String,
        completion: @escaping Completion
    ) {
        // Without TLS, a name must not lead off this machine.
        let permitted = all.filter { certificates != nil || $0.isLoopback }
        let none = TransportError.notPermitted(host: target.host)
        guard !permitted.isEmpty else { return loop.later { completion(.failure(none)) } }
        loop.connect(
            toFirstOf: permitted, as: certificates?.context, peer: peer,
            timeout: PeerLinks.patience, completion: completion)
    }
}
