import Telegram
import Transport
import Wire

/// What Telegram refuses in a text and its entities. This shares no code with the node's checks,
/// so that tests compare two readings of Telegram's rules.
enum TextChecks {
    private static let kinds: [Text] = [
        "bold", "italic", "underline", "strikethrough", "spoiler", "code", "pre", "text_link",
        "text_mention", "custom_emoji", "blockquote", "expandable_blockquote", "date_time",
    ]
    /// Telegram finds these itself, and ignores them in a request.
    private static let ignoredKinds: [Text] = [
        "mention", "hashtag", "cashtag", "bot_command", "url", "email", "phone_number",
        "bank_card_number",
    ]
    private static let invisible: [ClosedRange<UInt32>] =
        [0...0x20, 0x2000...0x200f, 0x2028...0x202f, 0xe0000...0xe007f]
        + [0xa0, 0x30a, 0x333, 0x33f, 0x1680, 0x180e, 0x205f, 0x2800, 0x3000, 0xfeff, 0xfffc]
        .map { $0...$0 }

    /// The refusal of a request's text or caption; nil if there is none.
    static func problem(_ arguments: Arguments) -> Reply? {
        let text = arguments["text"]
        let isInvisible = text.string.unicodeScalars.allSatisfy { scalar in
            invisible.contains { $0.contains(scalar.value) }
        }
        if !text.isEmpty, isInvisible { return .bad("text must be non-empty") }
        return problem(in: text, arguments.json("entities"))
            ?? problem(in: arguments["caption"], arguments.json("caption_entities"))
    }

    /// The refusal of a text's entities; nil if there is none.
    static func problem(in text: Text, _ entities: JSONValue?) -> Reply? {
        let units = Array(text.string.utf16)
        for entity in entities?.elements ?? [] {
            let kind = Text(entity["type"]?.string ?? "")
            if ignoredKinds.contains(kind) { continue }
            guard kinds.contains(kind), let offset = entity["offset"]?.int.map({ Int($0) }),
                let length = entity["length"]?.int.map({ Int($0) })
            else { return .bad("can't parse MessageEntity: Unsupported type specified") }
            let url = entity["url"]?.string ?? ""
            if kind == "text_link", let reason = problem(inLink: url) {
                return .bad("entity URL '\(url)' is invalid: \(reason)")
            }
            guard (0...1_000_000).contains(offset), (0...1_000_000).contains(length) else {
                return .bad("receive an entity with incorrect offset or length")
            }
            if length == 0 { continue }
            guard offset + length <= units.count else {
                return .bad("entity beginning at UTF-16 offset \(offset) ends after the text")
            }
            if UTF16.isTrailSurrogate(units[offset]) {
                return .bad("entity begins in a middle of a UTF-16 symbol")
            }
            if UTF16.isLeadSurrogate(units[offset + length - 1]) {
                return .bad("entity ends in a middle of a UTF-16 symbol")
            }
        }
        return nil
    }

    private static func problem(inLink url: String) -> String? {
        // One character per byte, so that combining marks do not join a separator.
        let link = String(url.utf8.map { $0 < 0x80 ? Character(Unicode.Scalar($0)) : "x" })
            .lowercased()
        if ["tg:", "ton:", "tonsite:"].contains(where: link.hasPrefix) { return nil }
        let scheme = link.prefix { !":/?#@[]".contains($0) }
        var rest = link[...]
        if link.dropFirst(scheme.count).hasPrefix("://") {
            guard scheme == "http" || scheme == "https" else { return "Unsupported URL protocol" }
            rest = link.dropFirst(scheme.count + 3)
        }
        rest = rest.prefix { !"/?#".contains($0) }
        if let colon = rest.lastIndex(where: ":]@".contains), rest[colon] == ":" {
            let port = rest[colon...].dropFirst()
            guard port.allSatisfy(\.isNumber), (1...65535).contains(Int(port) ?? 0) else {
                return "Wrong port number specified in the URL"
            }
            rest = rest[..<colon]
        }
        let host = rest.split(separator: "@", omittingEmptySubsequences: false).last ?? ""
        if host.hasPrefix("["), host.hasSuffix("]") {
            let address = SocketAddress(ip: String(host.dropFirst().dropLast()), port: 1)
            return address != nil && host.contains(":") ? nil : "Wrong IPv6 address"
        }
        let user = rest.dropLast(host.count + 1).map { $0 == ":" ? "x" : $0 }
        for part in [Array(host), user] {
            let isAllowed = part.allSatisfy {
                $0.isLetter || $0.isNumber || "%.-_!$,~*'();&+=".contains($0)
            }
            guard isAllowed else { return "Disallowed character in URL host" }
            let escapes = part.split(separator: "%", omittingEmptySubsequences: false).dropFirst()
            guard escapes.allSatisfy({ $0.prefix(2).count(where: \.isHexDigit) == 2 }) else {
                return "Wrong percent-encoded symbol in URL host"
            }
        }
        return host.contains(".") && host != "." ? nil : "Wrong HTTP URL"
    }
}
