import Base
import Glibc
import Routing
import Wire

/// Telegram's checks of a message's text and links. They run before a message is accepted, because
/// a later refusal by Telegram reaches the agent when the conversation has moved on.
package enum TelegramText {
    /// Throws if Telegram would take the text, or one of the messages that it is split into, for
    /// empty. ASCII whitespace is not examined: the split drops it.
    package static func checkVisible(_ text: Text, field: String) throws(Problem) {
        guard hasInvisiblePart(text) else { return }
        throw .invalidField(
            field, .length, "would send a message of only invisible characters.",
            hint: "Write some text, or remove the invisible characters.")
    }

    static func hasInvisiblePart(_ text: Text) -> Bool {
        text.messageParts.contains { $0.string.unicodeScalars.allSatisfy(isEmpty) }
    }

    /// What TDLib's `clean_input_string` and `strip_empty_characters` remove or treat as a space.
    private static func isEmpty(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0...0x20, 0xa0, 0x030a, 0x0333, 0x033f, 0x1680, 0x180e, 0x2000...0x200f,
            0x2028...0x202f, 0x205f, 0x2800, 0x3000, 0xfeff, 0xfffc, 0xe0000...0xe007f:
            true
        default: false
        }
    }

    /// Why TDLib's `check_link` would refuse a URL, as the end of a sentence; nil if it would not.
    static func objection(toLink url: String) -> String? {
        guard Text(url).isWebAddress else { return "must start with http:// or https://" }
        let authority = Array(url.utf8).drop { $0 != UInt8(ascii: "/") }.dropFirst(2)
            .prefix { !"/?#".utf8.contains($0) }
        let at = authority.lastIndex(of: UInt8(ascii: "@"))
        var host = at.map { authority[($0 + 1)...] } ?? authority
        if let colon = host.lastIndex(where: ":]".utf8.contains), host[colon] == UInt8(ascii: ":") {
            let port = String(decoding: host[(colon + 1)...], as: UTF8.self)
            guard port.first?.isNumber == true, UInt16(port) ?? 0 > 0 else {
                return "has a port that is not a number from 1 to 65535"
            }
            host = host[..<colon]
        }
        if host.first == UInt8(ascii: "["), host.last == UInt8(ascii: "]") {
            var address = in6_addr()
            let text = String(decoding: host.dropFirst().dropLast(), as: UTF8.self)
            let isValid = !host.contains(0) && inet_pton(AF_INET6, text, &address) == 1
            return isValid ? nil : "has an invalid IPv6 address"
        }
        let user = authority[..<(at ?? authority.startIndex)]
        guard isAllowed(host), user.split(separator: UInt8(ascii: ":")).allSatisfy(isAllowed) else {
            return "has a character that is not allowed in a host or user name"
        }
        let name = String(decoding: host, as: UTF8.self).unicodeScalars.filter { !isEmpty($0) }
        return name.contains(".") && name.count > 1
            ? nil : "needs a host name with a dot, such as wiki.example.com"
    }

    private static func isAllowed(_ part: ArraySlice<UInt8>) -> Bool {
        part.indices.allSatisfy { index in
            let character = Character(Unicode.Scalar(part[index]))
            guard character == "%" else {
                return !character.isASCII || character.isLetter || character.isNumber
                    || ".-_!$,~*'();&+=".contains(character)
            }
            return part[(index + 1)...].prefix(2).count { isxdigit(Int32($0)) != 0 } == 2
        }
    }

    /// The entities with no boundary between the two UTF-16 units of a character. An entity grows
    /// to cover the character, unless it starts where another one ends.
    static func aligned(_ entities: [TextEntity], in text: Text) -> [TextEntity] {
        guard !entities.isEmpty else { return [] }
        let units = Array(text.string.utf16)
        func splitsPair(_ offset: Int) -> Bool {
            offset < units.count && UTF16.isTrailSurrogate(units[offset])
        }
        let ends = Set(entities.map { Int($0.offset) + Int($0.length) })
        return entities.compactMap { entity in
            // The state machine refuses an entity outside the text.
            guard entity.fits(units.count) else { return entity }
            var (start, end) = (Int(entity.offset), Int(entity.offset + entity.length))
            if splitsPair(start) { start += ends.contains(start) ? 1 : -1 }
            if splitsPair(end) { end += 1 }
            guard start < end else { return nil }
            return TextEntity(entity.kind, UInt32(start), UInt32(end - start), value: entity.value)
        }
    }
}
