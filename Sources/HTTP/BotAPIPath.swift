/// Recognises the paths at which bot programs call the Bot API: everything below `/api/telegram/`,
/// and Telegram's own `/bot<token>` and `/file/bot<token>` for libraries that take only a host.
enum BotAPIPath {
    /// Whether a request target, which may be incomplete, begins with such a path.
    static func begins(_ target: some Collection<UInt8>) -> Bool {
        func starts(_ bytes: some Collection<UInt8>, with prefix: StaticString) -> Bool {
            prefix.withUTF8Buffer { bytes.starts(with: $0) }
        }
        if starts(target, with: "/api/telegram/") { return true }
        let path = target.dropFirst(starts(target, with: "/file") ? "/file".utf8.count : 0)
        guard starts(path, with: "/bot") else { return false }
        // The token's colon tells it from a magic link such as /bot24.
        let rest = path.dropFirst("/bot".utf8.count).drop { (0x30...0x39).contains($0) }
        return rest.first == UInt8(ascii: ":") || starts(rest, with: "%3A")
            || starts(rest, with: "%3a")
    }
}
