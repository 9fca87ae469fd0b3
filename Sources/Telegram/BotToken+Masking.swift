import Wire

// How tokens are kept out of logs and responses.
extension BotToken {
    /// The text with the secret of every token in it replaced by `***`.
    ///
    /// A token is recognised by its form, and whatever stands after `/bot` in a path is taken for
    /// one. A secret that stands alone has no form, so pass the bot's token if it is known.
    public static func redacted(_ text: Text, knowing token: Text? = nil) -> Text {
        var search = SecretSearch(text)
        if let token { search.hideSecret(of: token) }
        search.hideTokens()
        return search.result
    }

    /// The text with only this token's secret replaced by `***`, even a part of it, and even in
    /// another case, in percent-encoding, in Base64 or in hexadecimal.
    public static func hidingSecret(of token: Text, in text: Text) -> Text {
        var search = SecretSearch(text)
        search.hideSecret(of: token)
        return search.result
    }
}

/// Finds secrets in the percent-decoded form of a text, and hides them in the text as it is.
private struct SecretSearch {
    /// A shorter part of a secret is left, because it could be an ordinary word.
    private static let minPartBytes = 12
    /// Telegram issues no shorter secret.
    private static let minSecretBytes = 8
    private static let colon = UInt8(ascii: ":")

    private let original: [UInt8]
    private var bytes: [UInt8] = []
    /// Where the spelling of each of `bytes` ends in `original`.
    private var ends: [Int] = []
    private var isHidden: [Bool] = []

    init(_ text: Text) {
        original = text.utf8
        for (place, byte) in original.enumerated() {
            bytes.append(byte)
            ends.append(place + 1)
            // A decoded byte can be part of another escape, as in `%253A`.
            while bytes.count >= 3, bytes[bytes.count - 3] == UInt8(ascii: "%"),
                let high = Hex.value(of: bytes[bytes.count - 2]),
                let low = Hex.value(of: bytes[bytes.count - 1])
            {
                bytes.removeLast(3)
                ends.removeLast(3)
                bytes.append(high << 4 | low)
                ends.append(place + 1)
            }
        }
        isHidden = bytes.map { _ in false }
    }

    var result: Text {
        var shown: [UInt8] = []
        for place in bytes.indices {
            if !isHidden[place] {
                shown += original[(place == 0 ? 0 : ends[place - 1])..<ends[place]]
            } else if place == 0 || !isHidden[place - 1] {
                shown += Array("***".utf8)
            }
        }
        return Text(shown)
    }

    mutating func hideSecret(of token: Text) {
        let secret = Array(token.utf8.drop { $0 != Self.colon }.dropFirst())
        guard secret.count >= Self.minSecretBytes else { return }
        // In Base64, a secret has three spellings, depending on the bytes before it.
        let base64 = (0..<3).map { Base64URL.encode(Array(secret.dropFirst($0))) }
        let length = min(Self.minPartBytes, secret.count)
        var parts: Set<ArraySlice<UInt8>> = []
        for form in [secret, Hex.encode(secret)] + base64 where form.count >= length {
            let folded = form.map(Self.folded)
            for start in 0...(folded.count - length) {
                parts.insert(folded[start..<(start + length)])
            }
        }
        let text = bytes.map(Self.folded)
        for start in 0..<max(0, text.count - length + 1)
        where parts.contains(text[start..<(start + length)]) {
            hide(start..<(start + length))
        }
    }

    /// Makes letter cases and the two Base64 alphabets equal.
    private static func folded(_ byte: UInt8) -> UInt8 {
        if byte == UInt8(ascii: "+") { return UInt8(ascii: "-") }
        if byte == UInt8(ascii: "/") { return UInt8(ascii: "_") }
        return byte.isAlphanumeric ? byte | 0x20 : byte
    }

    mutating func hideTokens() {
        for place in bytes.indices {
            if let range = pathToken(at: place) ?? secret(ofTokenAt: place) { hide(range) }
        }
    }

    private mutating func hide(_ range: Range<Int>) {
        for place in range { isHidden[place] = true }
    }

    /// The token of a `/bot<token>` that starts here, unless its secret is already hidden.
    private func pathToken(at place: Int) -> Range<Int>? {
        let prefix = "/bot".utf8
        guard bytes[place...].starts(with: prefix) else { return nil }
        let token = bytes[(place + prefix.count)...].prefix {
            $0.isURLSafe || $0 == Self.colon || $0 == UInt8(ascii: "*")
        }
        return token.contains(Self.colon) && !isHidden[token.endIndex - 1] ? token.indices : nil
    }

    /// The secret of a token that starts here, at the first of its digits.
    private func secret(ofTokenAt place: Int) -> Range<Int>? {
        guard place == 0 || !bytes[place - 1].isDigit else { return nil }
        let number = bytes[place...].prefix { $0.isDigit }
        guard number.count >= 3, bytes[number.endIndex...].first == Self.colon else { return nil }
        let secret = bytes[(number.endIndex + 1)...].prefix { $0.isURLSafe }
        return secret.count >= Self.minSecretBytes ? secret.indices : nil
    }
}
