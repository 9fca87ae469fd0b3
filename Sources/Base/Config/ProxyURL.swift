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
    private static let maxSOCKSBytes = 255
    private static let malformed = Invalid(
        detail: "must be a proxy URL such as http://proxy.example:3128 or "
            + "socks5://user:password@proxy.example:1080, with percent-encoded credentials")

    /// `scheme://host:port`.
    public var description: String {
        "\(scheme.rawValue)://\(host.contains(":") ? "[\(host)]" : host):\(port)"
    }

    /// Parses `[scheme://][user[:password]@]host[:port][/]`. The default scheme is `http`.
    package init(_ text: String) throws(Invalid) {
        let typed = text.trimmingCharacters(in: .whitespacesAndNewlines)
        let whole = typed.contains("://") ? typed : "http://\(typed)"
        guard var url = URLComponents(string: whole, encodingInvalidCharacters: false) else {
            throw Self.malformed
        }
        switch url.scheme?.lowercased() {
        case "http": scheme = .http
        case "socks", "socks5", "socks5h": scheme = .socks5
        default: throw Invalid(detail: "has an unsupported scheme; use http:// or socks5://")
        }
        let (user, password) = (url.user ?? "", url.password ?? "")
        guard scheme != .socks5 || max(user.utf8.count, password.utf8.count) <= Self.maxSOCKSBytes
        else {
            throw Invalid(
                detail: "has a user name or password above the SOCKS5 limit of "
                    + "\(Self.maxSOCKSBytes) bytes")
        }
        if !(user + password).isEmpty { credentials = Credentials(user: user, password: password) }
        let hasPort = url.rangeOfPort != nil
        guard !hasPort || url.port != nil else { throw Self.malformed }
        (url.scheme, url.user, url.password) = ("http", nil, nil)
        guard let address = url.string.flatMap(ServiceURL.init), address.path.isEmpty else {
            throw Self.malformed
        }
        host = address.host
        port = hasPort || scheme == .http ? address.port : 1080
    }
}
