import Telegram
import Wire

/// A text or a caption with its entities.
struct FormattedText {
    private(set) var scalars: [Unicode.Scalar] = []
    /// The length in UTF-16 units.
    private(set) var length = 0
    var entities: [Entity] = []

    /// The longest text that the server parses, in bytes.
    private static let maxBytes = 1 << 15
    /// The largest offset or length of an entity.
    private static let maxOffset = 1_000_000

    var text: Text { Text(String(scalars: scalars)) }

    mutating func append(_ scalar: Unicode.Scalar) {
        scalars.append(scalar)
        length += UTF16.width(scalar)
    }

    mutating func append(_ text: String) { for scalar in text.unicodeScalars { append(scalar) } }

    /// Formats everything from this offset on, if there is a kind and anything to format.
    mutating func format(from start: Int, as kind: Entity.Kind?) {
        guard let kind, start < length else { return }
        entities.append(Entity(kind: kind, start: start, end: length))
    }

    /// The text from this offset on.
    func text(from start: Int) -> String {
        String(decoding: String(scalars: scalars).utf16.dropFirst(start), as: UTF16.self)
    }

    /// The array of entities for the Bot API; nil if there are none.
    func entitiesJSON(in world: World) -> JSONValue? {
        entities.isEmpty ? nil : .array(entities.map { $0.json(in: world) })
    }
}

// MARK: Reading a call

extension FormattedText {
    /// The text of a call as Telegram stores it.
    init(textOf arguments: Arguments) throws(BadRequest) {
        if arguments["text"].isEmpty { throw BadRequest("message text is empty") }
        try self.init(arguments["text"], arguments["parse_mode"], arguments.json("entities"))
        if scalars.allSatisfy(Self.isInvisible) { throw BadRequest("text must be non-empty") }
        if scalars.count > MessageText.limit { throw BadRequest("message is too long") }
    }

    /// The caption of a call as Telegram stores it.
    init(captionOf arguments: Arguments) throws(BadRequest) {
        try self.init(
            arguments["caption"], arguments["parse_mode"], arguments.json("caption_entities"))
        if scalars.count > MessageText.captionLimit {
            throw BadRequest("message caption is too long")
        }
    }

    private init(_ source: Text, _ parseMode: Text, _ list: JSONValue?) throws(BadRequest) {
        if source.utf8.count > Self.maxBytes { throw BadRequest("text is too long") }
        if !UTF8Form.isValid(source.utf8) { throw BadRequest("text must be encoded in UTF-8") }
        let mode = parseMode.string.asciiLowercased
        if source.isEmpty || mode.isEmpty || mode == "none" {
            self.init()
            append(source.string)
            for json in list?.elements ?? [] {
                if let entity = try Entity(json) { entities.append(entity) }
            }
        } else {
            self = try Self.parse(source.string, mode: mode)
        }
        for index in entities.indices { try entities[index].check() }
        try checkRanges()
        clean()
        trim()
    }

    private static func parse(_ source: String, mode: String) throws(BadRequest) -> FormattedText {
        do {
            switch mode {
            case "html": return try HTMLParser.parse(source)
            case "markdown": return try MarkdownParser.parse(source)
            case "markdownv2": return try MarkdownV2Parser.parse(source)
            default: break
            }
        } catch {
            throw BadRequest("can't parse entities: \(error.reason)")
        }
        throw BadRequest("unsupported parse_mode")
    }

    /// Nests the entities, and refuses one that splits a surrogate pair or lies beyond the text.
    private mutating func checkRanges() throws(BadRequest) {
        guard !entities.isEmpty else { return }
        for entity in entities {
            for (name, value) in [("offset", entity.start), ("length", entity.end - entity.start)]
            where !(0...Self.maxOffset).contains(value) {
                throw BadRequest("receive an entity with incorrect \(name) \(value)")
            }
        }
        entities = entities.nested()
        var (units, bytes) = (0, 0)
        for scalar in scalars {
            units += UTF16.width(scalar)
            bytes += UTF8.width(scalar)
            guard UTF16.width(scalar) == 2 else { continue }
            let place = "in a middle of a UTF-16 symbol at byte offset \(bytes)"
            if let entity = entities.last(where: { $0.end == units - 1 }) {
                throw BadRequest("entity beginning at UTF-16 offset \(entity.start) ends \(place)")
            }
            if entities.contains(where: { $0.start == units - 1 }) {
                throw BadRequest("entity begins \(place)")
            }
        }
        let place = "after the end of the text at UTF-16 offset"
        if let entity = entities.first(where: { $0.start > length }) {
            throw BadRequest("entity begins \(place) \(entity.start)")
        }
        if let entity = entities.last(where: { $0.end > length }) {
            throw BadRequest(
                "entity beginning at UTF-16 offset \(entity.start) ends \(place) \(entity.end)")
        }
    }
}

// MARK: Cleaning

extension FormattedText {
    /// A label or a URL after the cleaning that every string gets.
    static func cleaned(_ string: String) -> String {
        var text = FormattedText()
        text.append(string)
        text.clean()
        return String(scalars: text.scalars)
    }

    /// Removes carriage returns and a few marks, and turns other control characters into spaces.
    private mutating func clean() {
        var result = FormattedText()
        // The new offset for each old one.
        var offsets = [0]
        for scalar in scalars {
            switch scalar.value {
            case 0x0d, 0x2028...0x202e, 0x030a, 0x0333, 0x033f: break
            case 0..<0x0a, 0x0b..<0x20: result.append(" " as Unicode.Scalar)
            default: result.append(scalar)
            }
            offsets += repeatElement(result.length, count: UTF16.width(scalar))
        }
        // In a run of direction marks, only the last one stays a mark.
        for index in result.scalars.indices.dropLast()
        where result.scalars[index...index + 1].allSatisfy({ $0.value | 1 == 0x200f }) {
            result.scalars[index] = "\u{200c}"
        }
        result.entities =
            entities.map { Entity(kind: $0.kind, start: offsets[$0.start], end: offsets[$0.end]) }
            .nested()
        self = result
    }

    /// Removes spaces and line breaks at the end, and at the start up to the first entity.
    private mutating func trim() {
        func isBlank(_ scalar: Unicode.Scalar) -> Bool { scalar == " " || scalar == "\n" }
        while let last = scalars.last, isBlank(last) {
            scalars.removeLast()
            length -= 1
        }
        entities.removeAll { [length] in $0.start >= length }
        let dropped = scalars.prefix(entities.first?.start ?? length).prefix(while: isBlank).count
        entities = entities.map {
            Entity(kind: $0.kind, start: $0.start - dropped, end: min($0.end, length) - dropped)
        }.sorted(by: Entity.precedes)
        scalars.removeFirst(dropped)
        length -= dropped
    }

    private static func isInvisible(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0x0a, 0x20, 0xa0, 0x1680, 0x180e, 0x2000...0x200f, 0x202f, 0x205f, 0x2800, 0x3000,
            0xfeff, 0xfffc, 0xe0000...0xe007f:
            true
        default: false
        }
    }
}
