import Wire

/// A formatted range of a text, in UTF-16 units.
struct Entity {
    /// The formatting, with what it needs besides its range.
    enum Kind: Equatable {
        case bold, italic, underline, strikethrough, spoiler
        case code
        case pre(language: String)
        case link(String)
        case mention(user: Int64)
        case customEmoji(Int64)
        case date(unixTime: Int64, format: String)
        case quote(isExpandable: Bool)

        /// The kinds that may overlap any other, because Telegram can cut them into pieces.
        static let styles: [Kind] = [.bold, .italic, .underline, .strikethrough, .spoiler]

        /// The type in the Bot API, and the order among entities of one range, outermost first.
        var traits: (type: Text, rank: Int) {
            switch self {
            case .quote(let isExpandable):
                (isExpandable ? "expandable_blockquote" : "blockquote", 0)
            case .pre(let language): ("pre", language.isEmpty ? 2 : 1)
            case .code: ("code", 3)
            case .date: ("date_time", 4)
            case .link: ("text_link", 5)
            case .mention: ("text_mention", 5)
            case .bold: ("bold", 6)
            case .italic: ("italic", 7)
            case .underline: ("underline", 8)
            case .strikethrough: ("strikethrough", 9)
            case .spoiler: ("spoiler", 10)
            case .customEmoji: ("custom_emoji", 11)
            }
        }

        var isQuote: Bool { if case .quote = self { true } else { false } }

        /// Whether no style may be inside it.
        var isVerbatim: Bool { ["pre", "code", "date_time"].contains(traits.type) }

        /// What a link in HTML or Markdown becomes. An invalid URL there only loses its formatting.
        static func target(_ url: String) -> Kind? {
            TelegramLink.user(in: url).map(Kind.mention)
                ?? (try? TelegramLink.checked(url, of: "entity")).map(Kind.link)
        }

        /// A date with its format in Telegram's order; nil if the format is invalid.
        static func date(_ unixTime: Int64, writtenAs format: String) -> Kind? {
            if format.asciiLowercased == "r" { return .date(unixTime: unixTime, format: "r") }
            guard format.unicodeScalars.allSatisfy({ $0.isOne(of: "wWdDtT") }) else { return nil }
            let letters = ["wW", "dD", "tT"].compactMap { $0.first(where: format.contains) }
            return .date(unixTime: unixTime, format: String(letters.map { $0 == "W" ? "w" : $0 }))
        }
    }

    var kind: Kind
    var start: Int
    var end: Int

    /// The IDs that a user can have.
    static let userIDs: Range<Int64> = 1..<1 << 40

    /// The order of a message's entities: by start, and outer ones first.
    static func precedes(_ a: Entity, _ b: Entity) -> Bool {
        (a.start, b.end, a.kind.traits.rank) < (b.start, a.end, b.kind.traits.rank)
    }

    /// The entity as the Bot API shows it.
    func json(in world: World) -> JSONValue {
        var members: [JSONValue.Member] = [
            .init("offset", .int(Int64(start))), .init("length", .int(Int64(end - start))),
            .init("type", .text(kind.traits.type)),
        ]
        switch kind {
        case .bold, .italic, .underline, .strikethrough, .spoiler, .code, .quote, .pre(""): break
        case .pre(let language): members.append(.init("language", .text(Text(language))))
        case .link(let url): members.append(.init("url", .text(Text(url))))
        case .mention(let user): members.append(.init("user", world.customer(user).userJSON))
        case .customEmoji(let id): members.append(.init("custom_emoji_id", .text(Text("\(id)"))))
        case .date(let unixTime, let format):
            members.append(.init("unix_time", .int(unixTime)))
            members.append(.init("date_time_format", .text(Text(format))))
        }
        return .object(members)
    }
}

extension Entity {
    /// Telegram finds these itself, and ignores them in a request.
    private static let ignoredTypes: [Text] = [
        "mention", "hashtag", "cashtag", "bot_command", "url", "email", "phone_number",
        "bank_card_number",
    ]

    /// An entity of a request; nil if it is of an ignored type.
    init?(_ json: JSONValue) throws(BadRequest) {
        func number(_ name: String, in object: JSONValue?) throws(BadRequest) -> Int64 {
            guard let value = object?[name]?.int ?? object?[name]?.string?.exactInteger else {
                throw Self.malformed("Can't find field \"\(name)\"")
            }
            return value
        }
        guard json.members != nil else { throw Self.malformed("expected an Object") }
        start = Int(Int32(clamping: try number("offset", in: json)))
        end = start + Int(Int32(clamping: try number("length", in: json)))
        let type = json["type"]?.text ?? ""
        if Self.ignoredTypes.contains(type) { return nil }
        switch type {
        case "pre": kind = .pre(language: json["language"]?.string ?? "")
        case "text_link":
            guard let url = json["url"]?.string else {
                throw Self.malformed("Can't find field \"url\"")
            }
            kind = .link(url)
        case "text_mention": kind = .mention(user: try number("id", in: json["user"]))
        case "custom_emoji": kind = .customEmoji(try number("custom_emoji_id", in: json))
        case "date_time":
            let format = json["date_time_format"]?.string ?? ""
            guard let date = Kind.date(try number("unix_time", in: json), writtenAs: format) else {
                throw Self.malformed("Invalid date-time format specified")
            }
            kind = date
        default:
            let plain =
                Kind.styles + [.code, .quote(isExpandable: false), .quote(isExpandable: true)]
            guard let found = plain.first(where: { $0.traits.type == type }) else {
                throw Self.malformed("Unsupported type specified")
            }
            kind = found
        }
    }

    /// Refuses a URL, an ID or a date that is invalid, and normalises the rest.
    mutating func check() throws(BadRequest) {
        switch kind {
        case .bold, .italic, .underline, .strikethrough, .spoiler, .code, .quote: break
        case .pre(let language): kind = .pre(language: FormattedText.cleaned(language))
        case .link(let written):
            let url = FormattedText.cleaned(written)
            if let user = TelegramLink.user(in: url) { return kind = .mention(user: user) }
            kind = .link(try TelegramLink.checked(url, of: "entity"))
        case .mention(let user):
            if !Self.userIDs.contains(user) { throw BadRequest("user not found") }
        case .customEmoji(let id):
            if id == 0 { throw BadRequest("invalid custom emoji identifier specified") }
        case .date(let unixTime, _): if unixTime <= 0 { throw BadRequest("invalid date specified") }
        }
    }

    private static func malformed(_ reason: String) -> BadRequest {
        BadRequest("can't parse MessageEntity: \(reason)")
    }
}
