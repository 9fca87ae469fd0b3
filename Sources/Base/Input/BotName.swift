/// Bot usernames as people paste them.
package enum BotName {
    private static let hosts = ["t.me/", "telegram.me/", "telegram.dog/"]

    /// The username in `@name`, `t.me/name?start=x`, `name.t.me` or `tg://resolve?domain=name`.
    /// Other text is only trimmed; the caller validates the result.
    package static func extract(from pasted: String) -> String {
        var rest = Substring(pasted.bare)
        func skip(_ prefix: String) -> Bool {
            guard rest.prefix(prefix.count).lowercased() == prefix else { return false }
            rest = rest.dropFirst(prefix.count)
            return true
        }
        if skip("tg://resolve?domain=") { return String(rest.prefix { $0 != "&" }) }
        _ = skip("https://") || skip("http://")
        _ = skip("www.")
        let hasHost = hosts.contains(where: skip)
        _ = skip("@")
        var name = rest.prefix { $0 != "?" && $0 != "#" }
        if name.hasSuffix("/") { name.removeLast() }
        if hasHost { return String(name) }
        if name.suffix(5).lowercased() == ".t.me" { return String(name.dropLast(5)) }
        return String(rest)
    }
}
