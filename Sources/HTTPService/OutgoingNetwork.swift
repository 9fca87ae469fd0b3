import Base
import Transport

/// How a node reaches the servers that its users configure, such as webhook receivers.
package struct OutgoingNetwork {
    private let tls: TLSClientContext?
    private let resolver: Resolver
    private let proxy: ProxyURL?
    /// Whether servers may have loopback and private addresses.
    private let allowsPrivate: Bool

    package init(
        tls: TLSClientContext?, resolver: Resolver, proxy: ProxyURL?, allowsPrivate: Bool
    ) {
        self.tls = tls
        self.resolver = resolver
        self.proxy = proxy
        self.allowsPrivate = allowsPrivate
    }

    /// A client that checks the server's addresses when it connects. `name` is for its errors.
    package func client(
        of server: ServiceURL, name: String, limits: ServiceClient.Limits, loop: EventLoop
    ) -> ServiceClient {
        let isPublic: (SocketAddress) -> Bool = { $0.isPublic }
        return ServiceClient(
            loop: loop, url: server, name: name, tls: tls, proxy: proxy, resolver: resolver,
            limits: limits, permits: allowsPrivate ? nil : isPublic)
    }
}
