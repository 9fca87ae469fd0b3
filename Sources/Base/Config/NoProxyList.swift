import Foundation
import Transport

/// The value of `NO_PROXY`: servers that are reached without a proxy.
///
/// Entries are separated by commas or whitespace. An entry is `*`, a domain (which covers its
/// subdomains), an IP address or a CIDR range. Domains and addresses may have a port.
package struct NoProxyList {
    private let entries: [String]

    package init(_ text: String) {
        entries = text.lowercased().split { $0 == "," || $0.isWhitespace }.map(String.init)
    }

    /// Whether an entry covers the server. Names are compared as text and never resolved.
    package func contains(_ server: ServiceURL) -> Bool {
        entries.contains { Self.entry($0, covers: server) }
    }

    private static func entry(_ entry: String, covers server: ServiceURL) -> Bool {
        if entry == "*" { return true }
        let address = SocketAddress(ip: server.host, port: 0)
        if let range = IPRange(entry) { return address.map(range.contains) ?? false }
        guard !entry.contains("/"), let named = ServiceURL("http://\(entry)") else { return false }
        let hasPort = entry.reversed().prefix { $0 != "]" }.contains(":")
        guard !hasPort || named.port == server.port else { return false }
        if let address { return SocketAddress(ip: named.host, port: 0) == address }
        let domain = named.host.trimmingCharacters(in: CharacterSet(charactersIn: "*."))
        let host = server.host.lowercased().trimmingCharacters(in: CharacterSet(charactersIn: "."))
        return host == domain || host.hasSuffix("." + domain)
    }
}
