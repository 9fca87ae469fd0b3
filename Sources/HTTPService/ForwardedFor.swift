import Transport

/// Who asks, by what proxies say in `X-Forwarded-For`.
enum ForwardedFor {
    /// The client of a request that came from `peer`: all lines of the field are one list, in their
    /// order, and it is read from the right. Each proxy adds the address that it saw, in the last
    /// line or in one of its own, so only what a trusted one added counts: the first address that
    /// is not trusted itself is the client, and nothing left of it is looked at. What is no address
    /// ends the walk: then the client is the last one that was told, the proxy itself if none was.
    static func client(
        _ lines: [[UInt8]], peer: SocketAddress, trusted: [IPRange]
    ) -> SocketAddress {
        var client = peer
        for line in lines.reversed() {
            var end = line.count
            while end > 0 {
                guard trusted.covers(client) else { return client }
                let comma = line[..<end].lastIndex(of: UInt8(ascii: ",")) ?? -1
                let hop = line[(comma + 1)..<end]
                end = comma
                guard let last = hop.lastIndex(where: { !isBlank($0) }) else { continue }
                let text = String(decoding: hop[...last].drop(while: isBlank), as: UTF8.self)
                guard let address = address(text) else { return client }
                client = address
            }
        }
        return client
    }

    private static func isBlank(_ byte: UInt8) -> Bool { byte == 0x20 || byte == 0x09 }

    /// An address as proxies write it, with or without a port: `192.0.2.1`, `192.0.2.1:80`,
    /// `2001:db8::1`, `[2001:db8::1]`, `[2001:db8::1]:80`.
    private static func address(_ text: String) -> SocketAddress? {
        if let plain = SocketAddress(ip: text, port: 0) { return plain }
        if text.hasPrefix("["), text.hasSuffix("]") {
            let inner = text.dropFirst().dropLast()
            return inner.contains(":") ? SocketAddress(ip: String(inner), port: 0) : nil
        }
        return SocketAddress(text)
    }
}
