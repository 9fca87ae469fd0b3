import Transport

/// The parts of an `http` or `https` base URL that a client needs.
package struct ServiceURL: Hashable, Sendable {
    /// Whether it is `https`.
    package var isSecure: Bool
    /// The host as it goes into `Host` and into the certificate check, without brackets.
    package var host: String
    /// The port, written or the scheme's own.
    package var port: UInt16
    /// The path before the method, without a final slash; may be empty.
    package var path: String

    /// What `Host` says.
    package var authority: String {
        let name = host.contains(":") ? "[\(host)]" : host
        return port == (isSecure ? 443 : 80) ? name : "\(name):\(port)"
    }

    /// Scheme, host and port, as a browser writes them in `Origin`.
    package var webOrigin: String { (isSecure ? "https://" : "http://") + authority }

    /// What `normalized` accepts, for error messages.
    package static let expectation =
        "must be an http or https URL such as https://support.example, without a user name, query "
        + "or fragment"

    /// A typed URL without surrounding whitespace, default port and trailing slash, and with scheme
    /// and host in lower case; nil if it is not a base URL.
    package static func normalized(_ typed: String) -> String? {
        guard var url = ServiceURL(typed.unquoted) else { return nil }
        if url.host.contains(":") {
            guard let address = SocketAddress(ip: url.host, port: url.port) else { return nil }
            url.host = address.ip
        }
        let isPlain = url.host.allSatisfy { $0.isLetter || $0.isNumber || "-._:".contains($0) }
        return isPlain ? url.webOrigin + url.path : nil
    }

    /// Reads `scheme://host[:port][/path]`; nil for anything else (userinfo, query, fragment).
    package init?(_ text: String) {
        var rest = Substring(text)
        if rest.prefix(8).lowercased() == "https://" {
            isSecure = true
            rest = rest.dropFirst(8)
        } else if rest.prefix(7).lowercased() == "http://" {
            isSecure = false
            rest = rest.dropFirst(7)
        } else {
            return nil
        }
        guard !rest.contains(where: { "?#@ \\".contains($0) }), rest.utf8.allSatisfy({ $0 > 32 })
        else { return nil }
        let slash = rest.firstIndex(of: "/") ?? rest.endIndex
        var authority = rest[..<slash]
        var path = String(rest[slash...])
        while path.hasSuffix("/") { path.removeLast() }
        self.path = path
        if authority.hasPrefix("[") {
            guard let end = authority.firstIndex(of: "]") else { return nil }
            host = String(authority[authority.index(after: authority.startIndex)..<end])
            authority = authority[authority.index(after: end)...]
        } else {
            let colon = authority.firstIndex(of: ":") ?? authority.endIndex
            host = String(authority[..<colon])
            authority = authority[colon...]
        }
        if authority.isEmpty {
            port = isSecure ? 443 : 80
        } else {
            guard authority.hasPrefix(":"), let number = UInt16(authority.dropFirst()), number > 0
            else { return nil }
            port = number
        }
        guard !host.isEmpty else { return nil }
        host = host.lowercased()
    }
}
