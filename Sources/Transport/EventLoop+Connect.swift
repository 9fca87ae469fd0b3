import CLinux
import Glibc

extension EventLoop {
    /// From now on, every lookup and connection fails with `.isolated`, except those for a
    /// cluster's own members: `connect(toFirstOf:)` and a resolver that `isForPeers`. Everything
    /// that a node sends to the outside passes here, so no feature needs a check of its own.
    public func isolate() { isIsolated = true }

    /// Opens a TCP (and TLS) connection. With TLS, `serverName` is what the certificate must name
    /// (the address when nil); `completion` comes after the handshake, on a later turn, exactly
    /// once. `timeout` covers both.
    public func connect(
        to address: SocketAddress, tls: TLSClientContext? = nil, serverName: String? = nil,
        timeout: Duration = .seconds(10), limits: ConnectionLimits = ConnectionLimits(),
        completion: @escaping (Result<Connection, TransportError>) -> Void
    ) {
        checkThread()
        guard !isIsolated else { return later { completion(.failure(.isolated)) } }
        _ = open(address, tls, serverName ?? address.ip, timeout, limits, completion)
    }

    /// Opens a connection to the first of a host's addresses that answers; see `ConnectionRace`.
    /// With a `context` it is one of mutual TLS, and the name in the peer's certificate is for the
    /// caller to check. `peer` names the other end in messages. `timeout` covers each attempt.
    /// Only for a cluster's own nodes, because `isolate` does not stop it.
    public func connect(
        toFirstOf addresses: [SocketAddress], as context: TLSPeerContext? = nil, peer: String,
        timeout: Duration, completion: @escaping (Result<Connection, TransportError>) -> Void
    ) {
        checkThread()
        let attempt: ConnectionRace.Attempt = { [self] address, done in
            let session = context?.session(isDialer: true, peer: peer)
            guard context == nil || session != nil else {
                return fail(.system(call: "SSL_new", errno: ENOMEM), done)
            }
            return open(address, session, timeout, ConnectionLimits(), done)
        }
        ConnectionRace(
            loop: self, addresses: addresses, host: peer, attempt: attempt, completion: completion
        ).start()
    }

    private func fail(
        _ error: TransportError, _ completion: @escaping ConnectionRace.Completion
    ) -> Connection? {
        later { completion(.failure(error)) }
        return nil
    }

    private func open(
        _ address: SocketAddress, _ tls: TLSClientContext?, _ serverName: String,
        _ timeout: Duration, _ limits: ConnectionLimits,
        _ completion: @escaping ConnectionRace.Completion
    ) -> Connection? {
        let session = tls?.session(serverName: serverName)
        guard tls == nil || session != nil else {
            return fail(.tls(.invalidServerName(serverName)), completion)
        }
        return open(address, session, timeout, limits, completion)
    }

    private func open(
        _ address: SocketAddress, _ session: TLSSession?, _ timeout: Duration,
        _ limits: ConnectionLimits, _ completion: @escaping ConnectionRace.Completion
    ) -> Connection? {
        let fd = linux_tcp_socket(address.family)
        guard fd >= 0 else { return fail(.system(call: "socket", errno: errno), completion) }
        let result = address.withSockaddr { Glibc.connect(fd, $0, $1) }
        guard result == 0 || errno == EINPROGRESS || errno == EINTR else {
            let code = errno
            Glibc.close(fd)
            return fail(.connect(address: address.description, errno: code), completion)
        }
        let connection = Connection(loop: self, fd: fd, remote: address, limits: limits)
        connection.start(connecting: session, timeout: timeout, completion: completion)
        return connection
    }

    /// Looks `host` up and connects to the first address that answers; see `ConnectionRace`. With
    /// TLS the certificate must name `host`. `timeout` covers everything. Addresses that `permits`
    /// is against are passed over, so what a name means in the end is what counts.
    public func connect(
        host: String, port: UInt16, resolver: Resolver, tls: TLSClientContext? = nil,
        timeout: Duration = .seconds(10), limits: ConnectionLimits = ConnectionLimits(),
        permits: @escaping (SocketAddress) -> Bool = { _ in true },
        completion: @escaping (Result<Connection, TransportError>) -> Void
    ) {
        guard !isIsolated else { return later { completion(.failure(.isolated)) } }
        let deadline = now.adding(timeout)
        resolver.resolve(host: host, port: port) { [self] result in
            switch result {
            case .failure(let error): completion(.failure(error))
            case .success(let all):
                let addresses = all.filter(permits)
                guard !addresses.isEmpty || all.isEmpty else {
                    return completion(.failure(.notPermitted(host: host)))
                }
                let attempt: ConnectionRace.Attempt = { [self] address, done in
                    open(address, tls, host, .nanoseconds(deadline - now), limits, done)
                }
                ConnectionRace(
                    loop: self, addresses: addresses, host: host, deadline: deadline,
                    attempt: attempt, completion: completion
                ).start()
            }
        }
    }
}
