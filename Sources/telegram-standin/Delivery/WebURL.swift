import Foundation
import Wire

/// A web address taken apart.
struct WebURL: Equatable {
    let isSecure: Bool
    /// Without the brackets of an IPv6 address.
    let host: String
    let port: UInt16
    /// Path and query, at least "/".
    let target: String
    /// `user:password`; empty when there is none.
    let userInfo: String

    /// The parts of a URL; without a scheme HTTPS is meant. Nil when it is none.
    init?(_ url: Text) {
        let text = url.string.contains("://") ? url.string : "https://" + url.string
        guard text.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7f }),
            let parts = URLComponents(string: text), let scheme = parts.scheme?.lowercased(),
            scheme == "http" || scheme == "https",
            let name = parts.encodedHost?.trimmingCharacters(in: ["[", "]"]), !name.isEmpty,
            let number = UInt16(exactly: parts.port ?? (scheme == "https" ? 443 : 80)), number > 0
        else { return nil }
        (isSecure, host, port) = (scheme == "https", name, number)
        let path = parts.percentEncodedPath
        target = (path.isEmpty ? "/" : path) + (parts.percentEncodedQuery.map { "?" + $0 } ?? "")
        userInfo = [parts.percentEncodedUser, parts.percentEncodedPassword].compactMap { $0 }
            .joined(separator: ":")
    }

    /// The value of `Host`: with the port unless the scheme implies it.
    var hostField: String {
        let name = host.contains(":") ? "[\(host)]" : host
        return port == (isSecure ? 443 : 80) ? name : "\(name):\(port)"
    }
}
