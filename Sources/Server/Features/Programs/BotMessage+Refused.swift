import Bots
import Routing
import Wire

extension BotMessage {
    /// Telegram's 4,096 characters, unless most of them are markup or emoji.
    private static let maxRefusedBytes = 16 << 10
    private static let maxFileIDBytes = 256
    /// The items of an album.
    private static let maxMedia = 10
    /// Each item can have a thumbnail.
    private static let maxUploads = 2 * maxMedia

    /// The kinds of messages whose file is in the argument of the same name.
    private static let fileKinds: [Text] = [
        "photo", "video", "animation", "audio", "document", "voice", "video_note", "sticker",
    ]
    /// The other kinds, by method.
    private static let otherKinds: [String: Text] = [
        "sendmessage": "text", "editmessagetext": "text", "editmessagecaption": "text",
        "sendmediagroup": "media_group", "editmessagemedia": "media_group",
        "sendpaidmedia": "paid_media", "sendrichmessage": "rich_message",
        "editmessagelivelocation": "location", "editmessagechecklist": "checklist",
    ]
    /// The arguments that tell an agent what the message was about.
    private static let shownArguments: [Text] = [
        "title", "question", "text", "caption", "description", "address", "latitude", "longitude",
        "first_name", "last_name", "phone_number",
    ]
    /// The arguments whose content is nested in JSON.
    private static let nestedArguments: [Text] = ["rich_message", "checklist", "options"]
    /// The members of those arguments that only identify or format their content.
    private static let layoutMembers: Set<Text> = [
        "type", "id", "parse_mode", "text_parse_mode", "align", "valign", "style", "language",
        "custom_emoji_id",
    ]
    /// The arguments that name the original of a copy or forward. They are shown with their names.
    private static let sourceArguments: [Text] = ["from_chat_id", "message_id", "message_ids"]

    /// What a refused call would have shown, judged by its arguments. The text keeps its markup,
    /// and of an upload only the name is kept. Nil for a draft, which the final message repeats.
    init?(refused method: ProgramMethod, _ arguments: BotArguments) {
        guard method.sends || method.edits else { return nil }
        // The history shows a live photo as its still image.
        let methodName: String = method.name == "sendlivephoto" ? "sendphoto" : method.name
        let fileKind = Self.fileKinds.first {
            "send" + $0.string.filter { $0 != "_" } == methodName
        }
        let named = method.name.hasPrefix("send") ? Text(String(method.name.dropFirst(4))) : nil
        let kind = fileKind ?? Self.otherKinds[method.name] ?? named ?? Self.copyKind
        var lines = Self.shownArguments.compactMap { arguments[$0] }
        lines += Self.links(arguments.json("entities") ?? arguments.json("caption_entities"))
        for name in Self.nestedArguments {
            if let value = arguments.json(name) {
                lines += Self.texts(in: value)
            } else if let unparsed = arguments[name] {
                lines.append(unparsed)
            }
        }
        if arguments["from_chat_id"] != nil {
            lines += Self.sourceArguments.compactMap { name in
                arguments[name].map { Text("\(name.string): \($0.string)") }
            }
        }
        var fileID: Text = ""
        if let file = fileKind.flatMap({ arguments[$0] }) {
            if Self.isWebAddress(file) {
                lines.append(file)
            } else if file.utf8.count <= Self.maxFileIDBytes, !file.string.contains(":") {
                fileID = Text(file.string)
            }
        }
        if let media = arguments.json("media") {
            for item in (media.elements ?? [media]).prefix(Self.maxMedia) {
                if let caption = item["caption"]?.text { lines.append(caption) }
                lines += Self.links(item["caption_entities"])
                if let file = item["media"]?.text, !file.utf8.starts(with: "attach://".utf8) {
                    lines.append(file)
                }
            }
        }
        lines += arguments.uploadNames.prefix(Self.maxUploads)
        let text = lines.filter { !$0.isEmpty }
            .map { $0.prefix(bytes: Self.maxRefusedBytes).string }.joined(separator: "\n")
        self.init(
            .refused, messageID: 0, kind: kind,
            text: Text(text).shortened(toBytes: Self.maxRefusedBytes))
        self.fileID = fileID
        setButtons(arguments.json("reply_markup"))
    }

    /// The texts, links and files in a value, in order. The parser limits its depth.
    private static func texts(in value: JSONValue) -> [Text] {
        switch value {
        case .text(let text): return text.utf8.starts(with: "attach://".utf8) ? [] : [text]
        case .array(let elements): return elements.flatMap { Self.texts(in: $0) }
        case .object(let members):
            let content = members.filter { !Self.layoutMembers.contains($0.name) }
            return content.flatMap { Self.texts(in: $0.value) }
        case .null, .bool, .int, .number: return []
        }
    }

    /// The addresses of `text_link` entities, which the text does not contain.
    private static func links(_ entities: JSONValue?) -> [Text] {
        (entities?.elements ?? []).compactMap { $0["url"]?.text }
    }

    private static func isWebAddress(_ file: Text) -> Bool {
        file.utf8.starts(with: "https://".utf8) || file.utf8.starts(with: "http://".utf8)
    }
}
