/// An IP address or a CIDR range. An IPv4 address mapped into IPv6 counts as IPv4.
public struct IPRange: Hashable, Sendable {
    private let isIPv6: Bool
    private let network: UInt128
    private let mask: UInt128

    /// From `10.0.0.1`, `10.0.0.0/8`, `fd00::/8` or `::ffff:10.0.0.0/104`.
    public init?(_ text: String) {
        let parts = text.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
        guard let address = SocketAddress(ip: String(parts[0]), port: 0) else { return nil }
        let writtenBits = parts[0].contains(":") ? 128 : 32
        guard let prefix = parts.count == 2 ? UInt8(parts[1]).map({ Int($0) }) : writtenBits,
            (0...(address.isIPv6 ? 128 : 32)).contains(writtenBits - prefix)
        else { return nil }
        isIPv6 = address.isIPv6
        mask = UInt128.max << (writtenBits - prefix)
        network = address.number & mask
    }

    /// Whether the address is in the range. Allocates nothing.
    public func contains(_ address: SocketAddress) -> Bool {
        address.isIPv6 == isIPv6 && address.number & mask == network
    }
}

extension [IPRange] {
    /// Whether the address is in any of the ranges.
    public func covers(_ address: SocketAddress) -> Bool { contains { $0.contains(address) } }
}
