/// Reads a text whose `parse_mode` is HTML.
struct HTMLParser {
    private var input: TextScanner
    private var output = FormattedText()
    private var open: [Tag] = []
    /// The language of the last entity, if that is code with a `language-` class.
    private var codeLanguage = ""
    private var hasSurrogate = false

    private struct Tag {
        let name: String
        let start: Int
        var attributes: [String: String] = [:]
    }

    private static let styles: [String: Entity.Kind] = [
        "b": .bold, "strong": .bold, "i": .italic, "em": .italic, "u": .underline,
        "ins": .underline, "s": .strikethrough, "strike": .strikethrough, "del": .strikethrough,
        "tg-spoiler": .spoiler, "span": .spoiler,
    ]
    private static let otherTags = ["a", "pre", "code", "blockquote", "tg-emoji", "tg-time"]
    private static let named: [String: UInt32] = [
        "lt": 0x3c, "gt": 0x3e, "amp": 0x26, "quot": 0x22,
    ]
    private static let nameEnd = Unicode.Scalar.spaces + ">"

    static func parse(_ source: String) throws(BadRequest) -> FormattedText {
        var parser = HTMLParser(input: TextScanner(source))
        while !parser.input.isAtEnd { try parser.readNext() }
        if let tag = parser.open.last {
            throw BadRequest("Can't find end tag corresponding to start tag \"\(tag.name)\"")
        }
        if parser.hasSurrogate {
            throw BadRequest(
                "Text contains invalid Unicode characters after decoding HTML entities, "
                    + "check for unmatched surrogate code units")
        }
        return parser.output
    }

    private mutating func readNext() throws(BadRequest) {
        let position = input.position
        if input.skip("</") {
            try readEndTag(at: position)
        } else if input.skip("<") {
            try readStartTag(at: position)
        } else {
            output.append(readCharacter())
        }
    }

    /// The next character. An unknown or invalid reference stays as it is written.
    private mutating func readCharacter() -> Unicode.Scalar {
        guard input.peek() == "&" else { return input.take() }
        var rest = input
        let code: UInt32?
        if rest.skip("&#x") || rest.skip("&#X") {
            code = UInt32(rest.take(while: \.properties.isASCIIHexDigit), radix: 16)
        } else if rest.skip("&#") {
            code = UInt32(rest.take(while: \.isASCIIDigit))
        } else {
            rest.take()
            code = Self.named[rest.take(while: \.isASCIILetter)]
        }
        guard let code, (1..<0x10ffff).contains(code), rest.position - input.position < 10 else {
            return input.take()
        }
        rest.skip(";")
        input = rest
        if Unicode.Scalar(code) == nil { hasSurrogate = true }
        return Unicode.Scalar(code) ?? "\u{fffd}"
    }

    private mutating func readStartTag(at position: Int) throws(BadRequest) {
        var tag = Tag(name: input.take(until: Self.nameEnd).asciiLowercased, start: output.length)
        if input.peek() == "\0" { throw failure("Unclosed start tag", at: position) }
        guard Self.styles[tag.name] != nil || Self.otherTags.contains(tag.name) else {
            throw failure("Unsupported start tag \"\(tag.name)\"", at: position)
        }
        while skipSpaces() != ">" { try readAttribute(of: &tag, at: position) }
        input.take()
        if tag.name == "span", tag.attributes["class"] != "spoiler" {
            throw failure("Tag \"span\" must have class \"tg-spoiler\"", at: position)
        }
        open.append(tag)
    }

    private mutating func readAttribute(of tag: inout Tag, at position: Int) throws(BadRequest) {
        let name = input.take(until: Self.nameEnd + "=/\"'")
        if name.isEmpty {
            throw failure("Empty attribute name in the tag \"\(tag.name)\"", at: position)
        }
        let hasValue = skipSpaces() == "=" && input.skip("=")
        if skipSpaces() == "\0" {
            throw failure("Unclosed start tag \"\(tag.name)\"", at: position)
        }
        guard hasValue else {
            if name == "expandable" { tag.attributes[name] = "" }
            return
        }
        var value = TextScanner(try readValue())
        if input.peek() == "\0" { throw failure("Unclosed start tag", at: position) }
        if name != "class" || value.skip(tag.name == "code" ? "language-" : "tg-") {
            tag.attributes[name] = value.take { _ in true }
        }
    }

    private mutating func readValue() throws(BadRequest) -> String {
        guard input.peek().isOne(of: "\"'") else {
            let position = input.position
            let token = input.take { $0.isASCIIAlphanumeric || $0.isOne(of: ".-") }
            guard input.peek().isOne(of: Self.nameEnd) else {
                throw failure("Unexpected end of name token", at: position)
            }
            return token.asciiLowercased
        }
        let quote = input.take()
        var value = ""
        while input.peek() != quote, input.peek() != "\0" {
            value.unicodeScalars.append(readCharacter())
        }
        input.skip(String(quote))
        return value
    }

    private mutating func readEndTag(at position: Int) throws(BadRequest) {
        guard let tag = open.popLast() else { throw failure("Unexpected end tag", at: position) }
        let name = input.take(until: Self.nameEnd).asciiLowercased
        guard skipSpaces() == ">" else { throw failure("Unclosed end tag", at: position) }
        input.take()
        guard name.isEmpty || name == tag.name else {
            throw BadRequest(
                failure("Unmatched end tag", at: position).reason
                    + ", expected \"</\(tag.name)>\", found \"</\(name)>\"")
        }
        guard tag.start < output.length, let kind = try kind(of: tag) else { return }
        let language = kind == .code ? tag.attributes["class"] ?? "" : ""
        defer { codeLanguage = language }
        // `pre` and `code` with a language around the same text are one entity, in either order.
        if let inner = output.entities.last, inner.start == tag.start, inner.end == output.length {
            let pre = Entity.Kind.pre(language: "")
            let shared =
                (kind, inner.kind) == (pre, .code)
                ? codeLanguage : inner.kind == pre ? language : ""
            guard shared.isEmpty else {
                return output.entities[output.entities.count - 1].kind = .pre(language: shared)
            }
        }
        output.format(from: tag.start, as: kind)
    }

    private func kind(of tag: Tag) throws(BadRequest) -> Entity.Kind? {
        switch tag.name {
        case "pre": return .pre(language: "")
        case "code": return .code
        case "blockquote": return .quote(isExpandable: tag.attributes["expandable"] != nil)
        case "a":
            let url = tag.attributes["href"] ?? ""
            return .target(url.isEmpty ? output.text(from: tag.start) : url)
        case "tg-emoji":
            guard let id = tag.attributes["emoji-id"]?.exactInteger, id != 0 else {
                throw BadRequest("Invalid custom emoji identifier specified")
            }
            return .customEmoji(id)
        case "tg-time":
            let digits = tag.attributes["unix"]?.unicodeScalars.prefix(while: \.isASCIIDigit)
            let time = Int64(digits.flatMap { Int32(String($0)) } ?? 0)
            guard let date = Entity.Kind.date(time, writtenAs: tag.attributes["format"] ?? "")
            else {
                throw BadRequest("Invalid date format used")
            }
            return time > 0 ? date : nil
        default: return Self.styles[tag.name]
        }
    }

    /// Returns the character after the spaces.
    private mutating func skipSpaces() -> Unicode.Scalar {
        input.take { $0 != "\0" && $0.isOne(of: Unicode.Scalar.spaces) }
        return input.peek()
    }

    private func failure(_ reason: String, at position: Int) -> BadRequest {
        BadRequest("\(reason) at byte offset \(input.byteOffset(of: position))")
    }
}
