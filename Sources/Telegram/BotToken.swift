import Wire

/// The form of bot tokens.
public enum BotToken {
    /// Whether this has the form of a token, `<number>:<secret>`, 80 bytes at most.
    public static func isValid(_ token: Text) -> Bool { botID(of: token) != nil }

    /// The length of the secret in the tokens that BotFather issues.
    private static let usualSecretBytes = 35
    private static let maxPastedBytes = 2048

    /// The token in pasted text; nil unless there is exactly one. The text may be a token with a
    /// `bot` prefix, quotes or line breaks, a Bot API URL, or BotFather's whole message.
    public static func extract(from pasted: Text) -> Text? {
        guard pasted.utf8.count <= maxPastedBytes else { return nil }
        let colon = UInt8(ascii: ":")
        let words = pasted.utf8.split { !$0.isURLSafe && $0 != colon }
        func token(_ bytes: some Collection<UInt8>) -> Text? {
            let hasPrefix = bytes.prefix(3).map { $0 | 0x20 }.elementsEqual("bot".utf8)
            let text = Text(Array(bytes.dropFirst(hasPrefix ? 3 : 0)))
            return isValid(text) ? text : nil
        }
        func secretBytes(of token: Text) -> Int { token.utf8.drop { $0 != colon }.count - 1 }
        func hasUsualLength(_ token: Text) -> Bool { secretBytes(of: token) == usualSecretBytes }
        // Outside a URL, only the length shows whether the next word continues the secret.
        let isURL = pasted.utf8.starts(with: "http".utf8)
        let found = Set(words.compactMap { token($0) }.filter { isURL || hasUsualLength($0) })
        if !found.isEmpty { return found.count == 1 ? found.first : nil }
        let parts = pasted.utf8.split { " \t\r\n\"'`".utf8.contains($0) }
        guard let joined = token(Array(parts.joined())), let last = parts.last else { return nil }
        let isSecretWhole = last.count >= secretBytes(of: joined)
        return hasUsualLength(joined) || isSecretWhole ? joined : nil
    }

    /// The bot's number, the first part of its token; nil when this is no token.
    public static func botID(of token: Text) -> Int64? {
        guard token.utf8.count <= 80, let colon = token.utf8.firstIndex(of: UInt8(ascii: ":")),
            token.utf8.first != UInt8(ascii: "0")
        else { return nil }
        let number = token.utf8[..<colon]
        let secret = token.utf8[(colon + 1)...]
        guard number.allSatisfy(\.isDigit), !secret.isEmpty, secret.allSatisfy(\.isURLSafe),
            let id = Int64(String(decoding: number, as: UTF8.self)), id > 0, id < 1 << 54
        else { return nil }
        return id
    }
}
