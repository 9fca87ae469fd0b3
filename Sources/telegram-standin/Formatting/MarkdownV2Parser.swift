/// Reads a text whose `parse_mode` is MarkdownV2.
struct MarkdownV2Parser {
    private var input: TextScanner
    private var output = FormattedText()
    private var open: [Span] = []
    private var isAtLineStart = true

    /// An entity whose end is still to come.
    private struct Span {
        let marker: Marker
        /// Where it begins in the input and in the output.
        let position: Int
        let start: Int
        var language = ""
    }

    /// What opens an entity. A marker comes before those that are its prefix.
    private enum Marker: String, CaseIterable {
        case underline = "__"
        case italic = "_"
        case bold = "*"
        case strikethrough = "~"
        case spoiler = "||"
        case pre = "```"
        case code = "`"
        case link = "["
        case emoji = "!["
        case quote = ">"
    }

    private static let reserved = "_*[]()~`>#+-=|{}.!\n"

    static func parse(_ source: String) throws(BadRequest) -> FormattedText {
        var parser = MarkdownV2Parser(input: TextScanner(source))
        while !parser.input.isAtEnd { try parser.readNext() }
        if parser.isInQuote { try parser.closeQuote() }
        if let span = parser.open.last { throw parser.unclosed(span) }
        return parser.output
    }

    private var isInQuote: Bool { open.contains { $0.marker == .quote } }

    private mutating func readNext() throws(BadRequest) {
        let isInCode = open.last?.marker == .code || open.last?.marker == .pre
        guard input.peek().isOne(of: isInCode ? "`" : Self.reserved) else {
            // A line break in code starts no quote, unless it is escaped.
            let breaksLine = input.sees("\\\n")
            let scalar = readCharacter()
            output.append(scalar)
            if scalar != "\r" { isAtLineStart = breaksLine }
            return
        }
        if input.peek() == "\n" {
            if isInQuote, input.peek(1) != ">" { return try closeQuote() }
            output.append(input.take())
            isAtLineStart = true
        } else if let span = open.last, skipEnd(of: span.marker) {
            open.removeLast()
            output.format(from: span.start, as: try kind(of: span))
        } else {
            try readOpening()
        }
    }

    private mutating func readCharacter() -> Unicode.Scalar {
        if (1...126).contains(input.peek(1).value) { input.skip("\\") }
        return input.take()
    }

    private mutating func readOpening() throws(BadRequest) {
        let position = input.position
        guard let marker = Marker.allCases.first(where: { input.sees($0.rawValue) }),
            marker != .quote || isAtLineStart
        else {
            throw BadRequest(
                "Character '\(input.peek())' is reserved "
                    + "and must be escaped with the preceding '\\'"
            )
        }
        input.skip(marker.rawValue)
        if marker == .quote, isInQuote { return }
        let language = marker == .pre ? input.takeCodeLanguage() : ""
        open.append(
            Span(marker: marker, position: position, start: output.length, language: language))
    }

    private mutating func skipEnd(of marker: Marker) -> Bool {
        switch marker {
        case .quote: false
        case .link, .emoji: input.skip("]")
        case .italic: !input.sees("__") && input.skip("_")
        case .underline, .bold, .strikethrough, .spoiler, .pre, .code: input.skip(marker.rawValue)
        }
    }

    /// Ends a quote at the end of its line, which belongs to it. `||` there makes it expandable.
    private mutating func closeQuote() throws(BadRequest) {
        var isExpandable = false
        if let span = open.last, span.marker == .spoiler {
            let rest = input.scalars[span.position + 2..<input.position]
            isExpandable = rest.isEmpty || rest == ["\r"] && !input.isAtEnd
            if isExpandable { open.removeLast() }
        }
        guard let span = open.popLast() else { return }
        guard span.marker == .quote else { throw unclosed(span) }
        if !input.isAtEnd { output.append(input.take()) }
        isAtLineStart = true
        output.format(from: span.start, as: .quote(isExpandable: isExpandable))
    }

    /// The kind of an entity that has just ended. This reads the URL that follows a link.
    private mutating func kind(of span: Span) throws(BadRequest) -> Entity.Kind? {
        switch span.marker {
        case .underline: return .underline
        case .italic: return .italic
        case .bold: return .bold
        case .strikethrough: return .strikethrough
        case .spoiler: return .spoiler
        case .pre: return .pre(language: span.language)
        case .code: return .code
        case .quote: return .quote(isExpandable: false)
        case .link: return .target(try readURL() ?? output.text(from: span.start))
        case .emoji:
            guard let url = try readURL() else {
                throw BadRequest("The entity must contain a tg://emoji or tg://time URL")
            }
            guard let kind = Self.emoji(in: url) ?? Self.date(in: url) else {
                throw BadRequest("Invalid tg://emoji or tg://time URL specified")
            }
            return kind
        }
    }

    private mutating func readURL() throws(BadRequest) -> String? {
        guard input.skip("(") else { return nil }
        let position = input.position
        var url = ""
        while !input.skip(")") {
            guard !input.isAtEnd else {
                let offset = input.byteOffset(of: position)
                throw BadRequest("Can't find end of a URL at byte offset \(offset)")
            }
            url.unicodeScalars.append(readCharacter())
        }
        return url
    }

    private static func emoji(in url: String) -> Entity.Kind? {
        let id = TelegramLink.parameters(of: url, host: "emoji").first { $0.name == "id" }
        return id?.value.exactInteger.flatMap { $0 == 0 ? nil : .customEmoji($0) }
    }

    private static func date(in url: String) -> Entity.Kind? {
        let parameters = TelegramLink.parameters(of: url, host: "time")
        guard let time = parameters.last(where: { $0.name == "unix" })?.value.exactInteger,
            (1...Int64(Int32.max)).contains(time)
        else { return nil }
        return .date(time, writtenAs: parameters.last { $0.name == "format" }?.value ?? "")
    }

    private func unclosed(_ span: Span) -> BadRequest {
        let name =
            switch span.marker {
            case .underline: "Underline"
            case .italic: "Italic"
            case .bold: "Bold"
            case .strikethrough: "Strikethrough"
            case .spoiler: "Spoiler"
            case .pre: span.language.isEmpty ? "Pre" : "PreCode"
            case .code: "Code"
            case .link: "TextUrl"
            case .emoji: "CustomEmoji"
            case .quote: "BlockQuote"
            }
        let offset = input.byteOffset(of: span.position)
        return BadRequest("Can't find end of \(name) entity at byte offset \(offset)")
    }
}
