/// A host name or an IP address, with a TCP port.
public struct HostPort: Hashable, Sendable, CustomStringConvertible {
    /// What `init` accepts, for error messages.
    public static let expectation = "a host name or IP address and a port"
    /// The longest name. With its port it fits the 255 bytes of a member's address.
    private static let maxHostBytes = 249
    private static let maxLabelBytes = 63

    /// A name in lower case, or an IP address without brackets.
    public let host: String
    /// The TCP port.
    public let port: UInt16

    /// An address that needs no lookup.
    public init(_ address: SocketAddress) {
        host = address.ip
        port = address.port
    }

    /// From `node1.example:7081`, `127.0.0.1:7081` or `[::1]:7081`.
    public init?(_ text: String) {
        if let address = SocketAddress(text) {
            self.init(address)
            return
        }
        guard let colon = text.lastIndex(of: ":"), Self.isName(text[..<colon]),
            let port = UInt16(text[text.index(after: colon)...])
        else { return nil }
        self.init(name: text[..<colon].lowercased(), port: port)
    }

    private init(name: String, port: UInt16) {
        host = name
        self.port = port
    }

    /// Underscores are allowed, because Compose uses them. A numeric last label is a mistyped IP
    /// address, which the system's resolver would complete: `10.0.1` would be 10.0.0.1.
    private static func isName(_ text: Substring) -> Bool {
        let labels = (text.hasSuffix(".") ? text.dropLast() : text)
            .split(separator: ".", omittingEmptySubsequences: false)
        return text.utf8.count <= maxHostBytes && labels.last?.allSatisfy(\.isNumber) == false
            && labels.allSatisfy { label in
                (1...maxLabelBytes).contains(label.utf8.count)
                    && label.allSatisfy {
                        $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-" || $0 == "_")
                    }
            }
    }

    /// The address, unless the host is a name.
    public var literal: SocketAddress? { SocketAddress(ip: host, port: port) }

    /// Whether the host is `0.0.0.0` or `::`, which a listener uses for all interfaces.
    public var isWildcard: Bool { host == "0.0.0.0" || host == "::" }

    /// The host's addresses, at least one. Blocks, so event loops use `Resolver` instead.
    public func resolve() throws(TransportError) -> [SocketAddress] {
        if let literal { return [literal] }
        return try lookUp(host, port)
    }

    /// The form that `init` reads.
    public var description: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }
}
