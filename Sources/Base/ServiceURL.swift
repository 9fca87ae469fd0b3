import Foundation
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
        guard let url = URLComponents(string: text), url.percentEncodedUser == nil,
            url.percentEncodedQuery == nil, url.percentEncodedFragment == nil,
            // Foundation would escape the characters that a path must not have.
            text.hasSuffix(url.percentEncodedPath),
            let scheme = url.scheme?.lowercased(), scheme == "http" || scheme == "https",
            let name = url.encodedHost?.trimmingCharacters(in: ["[", "]"]), !name.isEmpty,
            let written = url.rangeOfPort == nil ? (scheme == "https" ? 443 : 80) : url.port,
            let number = UInt16(exactly: written), number > 0
        else { return nil }
        (isSecure, host, port) = (scheme == "https", name.lowercased(), number)
        path = url.percentEncodedPath
        while path.hasSuffix("/") { path.removeLast() }
    }
}
