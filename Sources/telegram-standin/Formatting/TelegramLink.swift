import Glibc

/// TDLib's rules for the URL of a link or a button. They share no code with the node's checks, so
/// that tests compare two readings of these rules.
enum TelegramLink {
    /// The URL as Telegram stores it. `subject` begins the error, as in "entity".
    static func checked(
        _ url: String, of subject: String, needsHTTPS: Bool = false
    ) throws(BadRequest) -> String {
        do {
            return try normalized(url, needsHTTPS: needsHTTPS)
        } catch {
            throw BadRequest("\(subject) URL '\(url)' is invalid: \(error.reason)")
        }
    }

    /// The user whom a link of the form `tg://user?id=7` mentions.
    static func user(in url: String) -> Int64? {
        let id = parameters(of: url.asciiLowercased, host: "user").first { $0.name == "id" }
        return id?.value.exactInteger.flatMap { Entity.userIDs.contains($0) ? $0 : nil }
    }

    /// The query of a `tg:` link with this host. It is empty for any other URL.
    static func parameters(of url: String, host: String) -> [(name: String, value: String)] {
        var scanner = TextScanner(url)
        guard scanner.take(until: ":").asciiLowercased == "tg", scanner.skip(":") else { return [] }
        scanner.skip("//")
        guard scanner.take(until: "/?").asciiLowercased == host,
            scanner.skip("?") || scanner.skip("/?")
        else { return [] }
        return scanner.take(until: "#").unicodeScalars.split(separator: "&").map { pair in
            let name = pair.prefix { $0 != "=" }
            return (String(name), String(pair.dropFirst(name.count + 1)))
        }
    }

    private static func normalized(_ url: String, needsHTTPS: Bool) throws(BadRequest) -> String {
        var scanner = TextScanner(url)
        let scheme = scanner.take(until: ":").asciiLowercased
        let opensApp = ["tg", "ton", "tonsite"].contains(scheme) && scanner.skip(":")
        scanner.skip("//")
        let parts = try Parts(opensApp ? scanner.take { _ in true } : url)
        if needsHTTPS, opensApp || parts.scheme != "https" {
            throw BadRequest("Only HTTPS links are allowed")
        }
        guard opensApp else {
            guard parts.isIPv6 || parts.host.unicodeScalars.contains(".") else {
                throw BadRequest("Wrong HTTP URL")
            }
            let user = parts.user.isEmpty ? "" : parts.user + "@"
            let port = parts.port.map { ":\($0)" } ?? ""
            return "\(parts.scheme ?? "http")://\(user)\(parts.host)\(port)/\(parts.path)"
        }
        guard parts.scheme == nil, parts.user.isEmpty, parts.port == nil, !parts.isIPv6 else {
            throw BadRequest(scheme == "tg" ? "Wrong tg URL" : "Wrong ton URL")
        }
        let signs = scheme == "tonsite" ? "-_." : "-_"
        guard
            parts.host.unicodeScalars.allSatisfy({ $0.isASCIIAlphanumeric || $0.isOne(of: signs) })
        else { throw BadRequest("Unallowed characters in URL host") }
        let slash = parts.path.unicodeScalars.first == "?" ? "" : "/"
        return "\(scheme)://\(parts.host)\(slash)\(parts.path)"
    }

    /// `[scheme://][user@]host[:port][/path]`.
    private struct Parts {
        var scheme: String?
        var user = ""
        var host = ""
        var port: UInt16?
        /// With the query and the fragment, and without the first slash.
        var path = ""

        var isIPv6: Bool { host.unicodeScalars.first == "[" && host.unicodeScalars.last == "]" }

        init(_ url: String) throws(BadRequest) {
            var scanner = TextScanner(url)
            let name = scanner.take(until: ":/?#@[]").asciiLowercased
            if scanner.skip("://") {
                guard name == "http" || name == "https" else {
                    throw BadRequest("Unsupported URL protocol")
                }
                scheme = name
            } else {
                scanner = TextScanner(url)
            }
            try read(authority: Array(scanner.take(until: "/?#").unicodeScalars)[...])
            scanner.skip("/")
            var rest = scanner.scalars[scanner.position...]
            while rest.last?.isOne(of: Unicode.Scalar.spaces) == true { rest.removeLast() }
            for scalar in rest {
                let hex = { String(scalar.value + 0x100, radix: 16, uppercase: true).dropFirst() }
                path += scalar > " " ? String(scalar) : "%\(hex())"
            }
        }

        private mutating func read(authority: ArraySlice<Unicode.Scalar>) throws(BadRequest) {
            var rest = authority
            if let colon = rest.lastIndex(where: { $0.isOne(of: ":]@") }), rest[colon] == ":",
                colon > 0
            {
                let digits = String(scalars: rest[(colon + 1)...].drop { $0 == "0" })
                port = digits.exactInteger.flatMap(UInt16.init(exactly:))
                if port == nil { throw BadRequest("Wrong port number specified in the URL") }
                rest = rest[..<colon]
            }
            if let at = rest.lastIndex(of: "@") {
                user = String(scalars: rest[..<at])
                rest = rest[(at + 1)...]
            }
            host = String(scalars: rest).asciiLowercased
            if host.isEmpty { throw BadRequest("URL host is empty") }
            if host == "." { throw BadRequest("Host is invalid") }
            guard isIPv6 else {
                try Self.check(host, named: "host", allowing: "")
                return try Self.check(user, named: "userinfo", allowing: ":")
            }
            var address = in6_addr()
            guard inet_pton(AF_INET6, String(scalars: rest.dropFirst().dropLast()), &address) == 1
            else { throw BadRequest("Wrong IPv6 address specified in the URL") }
        }

        private static func check(
            _ part: String, named name: String, allowing more: String
        ) throws(BadRequest) {
            var scanner = TextScanner(part)
            while !scanner.isAtEnd {
                let scalar = scanner.take()
                if scalar == "%" {
                    guard (0...1).allSatisfy({ scanner.peek($0).properties.isASCIIHexDigit }) else {
                        throw BadRequest("Wrong percent-encoded symbol in URL \(name)")
                    }
                } else if scalar.isASCII, !scalar.isASCIIAlphanumeric,
                    !scalar.isOne(of: ".-_!$,~*'();&+=" + more)
                {
                    throw BadRequest("Disallowed character in URL \(name)")
                }
            }
        }
    }
}
