extension String {
    /// This URL without credentials, and with `/…` in place of any path and query. Any of these
    /// can be the secret that lets a caller post to it. No setting accepts a URL with the ellipsis,
    /// so one that was read and is written back cannot replace the real one.
    package var withoutURLSecrets: String {
        let start = firstRange(of: "://")?.upperBound ?? startIndex
        let authority = self[start...].prefix { !"/?#".contains($0) }
        let host = authority.lastIndex(of: "@").map { authority[$0...].dropFirst() } ?? authority
        let rest = self[authority.endIndex...]
        return String(self[..<start]) + String(host) + (rest.count > 1 ? "/…" : String(rest))
    }
}
