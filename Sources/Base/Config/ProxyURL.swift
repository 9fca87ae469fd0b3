import Foundation

/// An HTTP or SOCKS5 proxy. Its description omits the credentials, so it is safe to log.
public struct ProxyURL: Hashable, Sendable, CustomStringConvertible {
    /// The protocol that opens a tunnel.
    package enum Scheme: String, Sendable {
        case http
        case socks5
    }
    /// A user name and password, percent-decoded.
    package struct Credentials: Hashable, Sendable {
        package var user: String
        package var password: String
    }
    /// Why a text is not a proxy URL. It never quotes the text, which may contain a password.
    package struct Invalid: Error {
        package var detail: String
    }

    package var scheme: Scheme
    /// A name or an IP address, without brackets.
    package var host: String
    package var port: UInt16
    package var credentials: Credentials?

    /// SOCKS5 gives the user name and the password one length byte each.
    private static let maxSOCKSCredentialBytes = 255

    /// `scheme://host:port`.
    public var description: String {
        "\(scheme.rawValue)://\(host.contains(":") ? "[\(host)]" : host):\(port)"
    }

    /// Parses `[scheme://][user[:password]@]host[:port][/]`. The default scheme is `http`.
    package init(_ text: String) throws(Invalid) {
        var rest = Substring(text.trimmingCharacters(in: .whitespacesAndNewlines))
        scheme = .http
        if let separator = rest.range(of: "://") {
            switch rest[..<separator.lowerBound].lowercased() {
            case "http": break
            case "socks", "socks5", "socks5h": scheme = .socks5
            default:
                throw Invalid(detail: "has an unsupported scheme; use http:// or socks5://")
            }
            rest = rest[separator.upperBound...]
        }
        if let at = rest.lastIndex(of: "@") {
            credentials = try Self.credentials(rest[..<at], for: scheme)
            rest = rest[rest.index(after: at)...]
        }
        guard let address = ServiceURL("http://\(rest)"), address.path.isEmpty else {
            throw Invalid(
                detail: "must be a proxy URL such as http://proxy.example:3128 or "
                    + "socks5://user:password@proxy.example:1080")
        }
        let hasPort = rest.reversed().prefix { $0 != "]" }.contains(":")
        host = address.host
        port = hasPort || scheme == .http ? address.port : 1080
    }

    private static func credentials(
        _ text: Substring, for scheme: Scheme
    ) throws(Invalid) -> Credentials? {
        guard !text.isEmpty else { return nil }
        let colon = text.firstIndex(of: ":") ?? text.endIndex
        guard let user = String(text[..<colon]).removingPercentEncoding,
            let password = String(text[colon...].dropFirst()).removingPercentEncoding
        else {
            throw Invalid(
                detail: "has an invalid percent escape in its credentials; write % as %25")
        }
        let longest = max(user.utf8.count, password.utf8.count)
        guard scheme != .socks5 || longest <= maxSOCKSCredentialBytes else {
            throw Invalid(
                detail: "has a user name or password above the SOCKS5 limit of "
                    + "\(maxSOCKSCredentialBytes) bytes")
        }
        return Credentials(user: user, password: password)
    }
}
