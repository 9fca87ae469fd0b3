import Wire

/// A text with `parse_mode` HTML, as plain text and entities. Only the common tags are supported.
struct HTMLText {
    private(set) var text = ""
    private(set) var entities: [JSONValue] = []

    private static let kinds: [Substring: Text] = [
        "b": "bold", "strong": "bold", "i": "italic", "em": "italic", "u": "underline",
        "s": "strikethrough", "code": "code", "pre": "pre", "a": "text_link",
        "blockquote": "blockquote", "tg-spoiler": "spoiler",
    ]
    private static let escapes: [(String, Character)] = [
        ("&lt;", "<"), ("&gt;", ">"), ("&amp;", "&"), ("&quot;", "\""), ("&#x27;", "'"),
    ]

    /// Nil if a tag is unknown or unbalanced.
    init?(_ html: String) {
        var open: [(name: Substring, tag: Substring, offset: Int, position: Int)] = []
        var rest = html[...]
        while let first = rest.first {
            guard first == "<" else {
                let escape = Self.escapes.first { rest.hasPrefix($0.0) }
                text.append(escape?.1 ?? first)
                rest.removeFirst(escape?.0.count ?? 1)
                continue
            }
            guard let end = rest.firstIndex(of: ">") else { return nil }
            let tag = rest[..<end].dropFirst()
            rest = rest[end...].dropFirst()
            guard tag.first == "/" else {
                open.append((tag.prefix { $0 != " " }, tag, text.utf16.count, entities.count))
                continue
            }
            guard let start = open.popLast(), start.name == tag.dropFirst(),
                let kind = Self.kinds[start.name]
            else { return nil }
            var members: [JSONValue.Member] = [
                .init("offset", .int(Int64(start.offset))),
                .init("length", .int(Int64(text.utf16.count - start.offset))),
                .init("type", .text(kind)),
            ]
            let quoted = start.tag.split { $0 == "\"" || $0 == "'" }.dropFirst().first
            if kind == "text_link" {
                members.append(.init("url", .text(Text(String(quoted ?? "")))))
            }
            entities.insert(.object(members), at: start.position)
        }
        guard open.isEmpty else { return nil }
    }
}
