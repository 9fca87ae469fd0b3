import Wire

/// A `rich_message` (Bot API, "RichMessage"), flattened into text with entities.
///
/// Blocks and spans are read by the fields that they have rather than by type, so the text of a
/// type that Telegram adds later is kept too. The scanner's limits bound the size of the tree.
struct RichMessage {
    private var bytes: [UInt8] = []
    /// The length of `bytes` in UTF-16 units.
    private var units: Int64 = 0
    /// What separates the next text from the previous one.
    private var separator: Text = ""
    private var entityValueBytes = 0
    /// The formatting, in no particular order.
    private(set) var entities: [MessageEntity] = []
    /// The first file. The text names every file.
    private(set) var file: FoundFile?
    /// Whether the text exceeded `UpdateLimits.richText`.
    private(set) var isTruncated = false

    /// The text of all blocks.
    var text: Text { Text(bytes) }

    init(_ message: JSONValue) { write(blocks: message) }

    private static let mediaFields: [String] = [
        "photo", "video", "animation", "audio", "voice_note", "document", "location",
    ]

    // MARK: Blocks

    private mutating func write(blocks parent: JSONValue) {
        for (place, block) in parent.all("blocks").enumerated() {
            if place > 0 { breakLine() }
            write(block: block)
        }
    }

    private mutating func write(block: JSONValue) {
        guard !isTruncated else { return }
        let start = nextOffset
        if let summary = block["summary"] {
            write(span: summary)
            mark("bold", from: start)
            breakLine()
        }
        // An expandable quote of one paragraph repeats it in `text`, for older programs.
        let repeatsBlocks =
            block.field("type") == "expandable_blockquote" && !block.all("blocks").isEmpty
        if !repeatsBlocks { write(content: block) }
        write(blocks: block)
        write(items: block.all("items"))
        write(rows: block.all("cells"))
        for button in block.all("buttons") {
            write(button: button)
            separate(" ")
        }
        write(mediaOf: block)
        if let caption = block["caption"] {
            breakLine()
            write(span: caption)
            write(creditOf: caption)
        }
        write(creditOf: block)
        switch block.field("type").string {
        case "divider": append("———")
        case "heading": mark("bold", from: start)
        case "pre": mark("pre", from: start, value: block.field("language"))
        case "blockquote", "expandable_blockquote", "pullquote": mark("blockquote", from: start)
        default: break
        }
    }

    private mutating func write(items: [JSONValue]) {
        for (place, item) in items.enumerated() {
            if place > 0 { breakLine() }
            let label = item.field("label")
            append(label.isEmpty ? "•" : label)
            separate(" ")
            if item["has_checkbox"]?.bool == true {
                append(item["is_checked"]?.bool == true ? "☑" : "☐")
                separate(" ")
            }
            write(blocks: item)
        }
    }

    private mutating func write(rows: [JSONValue]) {
        for row in rows {
            for (column, cell) in (row.elements ?? []).enumerated() {
                if column > 0 { append(" | ") }
                let start = nextOffset
                write(content: cell)
                if cell["is_header"]?.bool == true { mark("bold", from: start) }
            }
            breakLine()
        }
    }

    private mutating func write(mediaOf block: JSONValue) {
        for field in Self.mediaFields {
            guard let media = block[field], let name = MessageSummary.ofMedia(Text(field), media)
            else { continue }
            append(Text("[\(name)]"))
            guard file == nil, field != "location" else { continue }
            var json = JSONScanner(media.serialized())
            // A file that cannot be read is still named in the text.
            file = try? field == "photo" ? FoundFile.photo(&json) : FoundFile.decode(&json)
            if field == "photo" { file?.facts.mimeType = "image/jpeg" }
        }
    }

    private mutating func write(creditOf parent: JSONValue) {
        guard let credit = parent["credit"], !credit.isNull else { return }
        breakLine()
        append("— ")
        write(span: credit)
    }

    // MARK: Spans

    /// Writes a "RichText": a string, a list of spans, or an object around one.
    private mutating func write(span: JSONValue) {
        switch span {
        case .text(let text): append(text)
        case .array(let spans): for span in spans { write(span: span) }
        case .object:
            let start = nextOffset
            let type = span.field("type")
            // Without a mark, 10 to the power of 3 would read as 103.
            if type == "superscript" { append("^") }
            write(content: span)
            if let button = span["button"] { write(button: button) }
            switch type.string {
            case "bold", "italic", "underline", "strikethrough", "spoiler", "code":
                mark(type, from: start)
            case "marked": mark("underline", from: start)
            case "url": mark("text_link", from: start, value: span["url"]?.text ?? "")
            case "email_address", "phone_number": write(target: span.field(type.string))
            default: break
            }
        case .null, .bool, .int, .number: break
        }
    }

    private mutating func write(content parent: JSONValue) {
        if let text = parent["text"] ?? parent["expression"] ?? parent["alternative_text"] {
            write(span: text)
        }
    }

    /// Shows the address or number behind a link, unless the link's text already does.
    private mutating func write(target: Text) {
        guard !bytes.suffix(target.utf8.count).elementsEqual(target.utf8) else { return }
        append(Text(" (\(target))"))
    }

    private mutating func write(button: JSONValue) {
        let start = nextOffset
        append("[")
        write(content: button)
        append("]")
        if let url = button["url"]?.text { mark("text_link", from: start, value: url) }
    }

    // MARK: Output

    /// Where the next text will start, in UTF-16 units.
    private var nextOffset: Int64 { units + Int64(separator.utf8.count) }

    private mutating func breakLine() { separate("\n") }

    private mutating func separate(_ text: Text) {
        if !bytes.isEmpty { separator = text }
    }

    private mutating func append(_ text: Text) {
        guard !text.isEmpty, !isTruncated else { return }
        var added = Text(separator.utf8 + text.utf8)
        separator = ""
        let ellipsis = Array("…".utf8)
        let room = UpdateLimits.richText - ellipsis.count - bytes.count
        if added.utf8.count > room {
            added = Text(added.shortened(toBytes: room).utf8 + ellipsis)
            isTruncated = true
        }
        bytes += added.utf8
        units += Int64(MessageText.utf16Units(added))
    }

    /// Formats the text written since `start`. A link beyond the entity limits is spelled out, so
    /// that agents and moderation rules still see its URL.
    private mutating func mark(_ type: Text, from start: Int64, value: Text = "") {
        guard units > start else { return }
        guard entities.count < MessageEntity.limit,
            entityValueBytes + value.utf8.count <= UpdateLimits.entityValues
        else {
            if type == "text_link" { write(target: value) }
            return
        }
        entityValueBytes += value.utf8.count
        entities.append(
            MessageEntity(type: type, offset: start, length: units - start, value: value))
    }
}
