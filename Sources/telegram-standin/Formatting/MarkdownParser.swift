/// Reads a text whose `parse_mode` is the legacy Markdown, in which entities do not nest.
enum MarkdownParser {
    private static let markers = "_*`["

    static func parse(_ source: String) throws(BadRequest) -> FormattedText {
        var input = TextScanner(source)
        var output = FormattedText()
        while !input.isAtEnd {
            guard input.peek().isOne(of: markers) else {
                if input.peek(1).isOne(of: markers) { input.skip("\\") }
                output.append(input.take())
                continue
            }
            let (opening, start) = (input.position, output.length)
            let (kind, closer) = readOpening(&input)
            while !input.isAtEnd, !input.sees(closer) { output.append(input.take()) }
            let closing = input.position
            guard input.skip(closer) else {
                let offset = input.byteOffset(of: opening)
                throw BadRequest("Can't find end of the entity starting at byte offset \(offset)")
            }
            if kind != nil || start == output.length {
                output.format(from: start, as: kind)
            } else if input.skip("(") {
                output.format(from: start, as: .target(input.take(until: ")")))
                input.take()
            } else {
                // The label is the URL. TDLib reads it from a buffer that it is overwriting with
                // the output, which garbles the URL.
                let buffer = output.text.utf8 + source.utf8.dropFirst(output.text.utf8.count)
                let label = buffer[
                    input.byteOffset(of: opening + 1)..<input.byteOffset(of: closing)]
                output.format(from: start, as: .target(String(decoding: label, as: UTF8.self)))
            }
        }
        return output
    }

    /// The kind is nil for a link.
    private static func readOpening(
        _ input: inout TextScanner
    ) -> (kind: Entity.Kind?, closer: String) {
        if input.skip("```") { return (.pre(language: input.takeCodeLanguage()), "```") }
        return switch input.take() {
        case "_": (.italic, "_")
        case "*": (.bold, "*")
        case "`": (.code, "`")
        default: (nil, "]")
        }
    }
}

extension TextScanner {
    /// Reads what may follow the opening of a code block: a language, and one line break.
    mutating func takeCodeLanguage() -> String {
        var rest = self
        var language = rest.take(until: Unicode.Scalar.spaces + "`")
        if rest.isAtEnd || rest.peek() == "`" { language = "" } else { self = rest }
        _ = skip("\r\n") || skip("\n\r") || skip("\n") || skip("\r")
        return language
    }
}
