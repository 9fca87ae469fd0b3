/// Recognises the paths at which bot programs call the Bot API: everything below `/api/telegram/`,
/// and Telegram's own `/bot<token>` and `/file/bot<token>` for libraries that take only a host.
enum BotAPIPath {
    /// Whether a request target, which may be incomplete, begins with such a path.
    static func begins(_ target: some Collection<UInt8>) -> Bool {
        if target.starts(with: "/api/telegram/".utf8) { return true }
        let path = target.dropFirst(target.starts(with: "/file".utf8) ? "/file".utf8.count : 0)
        guard path.starts(with: "/bot".utf8) else { return false }
        // The token's colon tells it from a magic link such as /bot24.
        let rest = path.dropFirst("/bot".utf8.count).drop { (0x30...0x39).contains($0) }
        return rest.first == UInt8(ascii: ":") || rest.starts(with: "%3A".utf8)
            || rest.starts(with: "%3a".utf8)
    }
}
