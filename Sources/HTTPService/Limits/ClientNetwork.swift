import Transport
import Wire

/// The unit of per-address limits: an IPv4 address, or the /64 of an IPv6 address, because one
/// IPv6 host can use every address of its /64.
package struct ClientNetwork: Hashable {
    /// The text of an IPv4 address, or a colon followed by the bytes of an IPv6 prefix.
    package let bytes: [UInt8]

    private static let colon = UInt8(ascii: ":")
    /// 64:ff9b::/96, in which a NAT64 gateway presents all IPv4 clients (RFC 6052).
    private static let nat64: [UInt8] = [0, 0x64, 0xff, 0x9b, 0, 0, 0, 0, 0, 0, 0, 0]

    /// The network of an address in the form of `Exchange.clientAddress`.
    package init(_ address: Text) {
        guard address.utf8.contains(Self.colon),
            let whole = SocketAddress(ip: address.string, port: 0)?.addressBytes
        else {
            bytes = address.utf8
            return
        }
        bytes = [Self.colon] + whole.prefix(whole.starts(with: Self.nat64) ? 16 : 8)
    }

    private init(bytes: [UInt8]) { self.bytes = bytes }

    /// The /48 that contains an IPv6 /64: what a provider commonly gives to one customer.
    package var site: ClientNetwork? {
        guard bytes.count == 9, bytes[0] == Self.colon else { return nil }
        return ClientNetwork(bytes: Array(bytes.prefix(7)))
    }
}
