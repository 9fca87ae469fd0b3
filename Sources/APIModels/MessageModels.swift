import Base
import Routing
import Wire

extension API {
    /// How a stretch of a text looks: a MessageEntity of the Bot API, counted in UTF-16 units.
    package struct Entity: Codable, Sendable {
        var type: String
        var offset: Int
        var length: Int
        /// Where a `text_link` leads.
        var url: String?
        /// The language of a `pre`.
        var language: String?
    }

    /// What is told of the file in a message.
    struct File: Encodable {
        var name: String?
        var mimeType: String?
        /// In bytes, as the sender's app says.
        var size: Int64?
        /// Whether there is a small picture of it.
        var hasThumbnail: Bool
    }
}

extension API {
    /// A place on the earth, in degrees (WGS 84).
    struct Location: Encodable {
        var latitude: Double
        var longitude: Double
        /// True when it follows its sender.
        var live: Bool?
        var title: String?
        var address: String?

        init(_ place: Routing.Location) {
            latitude = Double(place.latitude) / Double(Routing.Location.perDegree)
            longitude = Double(place.longitude) / Double(Routing.Location.perDegree)
            live = place.isLive ? true : nil
            title = place.title.unlessEmpty
            address = place.address.unlessEmpty
        }
    }

    /// A person, as somebody's telephone knows them.
    struct Contact: Encodable {
        var phoneNumber: String
        var firstName: String
        var lastName: String?

        init(_ person: ContactCard) {
            phoneNumber = person.phoneNumber.string
            firstName = person.firstName.string
            lastName = person.lastName.unlessEmpty
        }
    }
}

extension API {
    /// The first sender of a message that a customer forwards or replies to.
    struct Origin: Encodable {
        var type: String
        var name: String
        var username: String?
        var signature: String?
        var sentAt: String?

        init(_ origin: Routing.Origin) {
            type = origin.type.string
            name = origin.name.string
            username = origin.username.unlessEmpty
            signature = origin.signature.unlessEmpty
            sentAt = origin.sentAt?.text
        }
    }

    /// A message in another chat or topic that a customer replies to.
    struct ExternalReply: Encodable {
        var origin: Origin
        /// Its media in words; absent for a text.
        var summary: String?
    }
}

extension API.Entity {
    init(_ entity: TextEntity) {
        type = entity.kind.word.string
        offset = Int(entity.offset)
        length = Int(entity.length)
        if entity.kind == .textLink { url = entity.value.string }
        if entity.kind == .pre, !entity.value.isEmpty { language = entity.value.string }
    }
}

extension API.Entity {
    /// The entity as it is sent.
    fileprivate func checked() throws(Problem) -> TextEntity {
        guard let kind = TextEntity.Kind(word: Text(type)) else {
            let kinds = TextEntity.Kind.allCases.filter { $0 != .url }.map(\.word.string)
            throw .invalidField(
                "entities.type", .choice, "must be one of \(kinds.joined(separator: ", ")).")
        }
        guard let offset = UInt32(exactly: offset), let length = UInt32(exactly: length) else {
            throw .invalid(
                "The fields entities.offset and entities.length are out of bounds.", .range,
                field: offset < 0 || offset > UInt32.max ? "entities.offset" : "entities.length")
        }
        let value = kind == .textLink ? url?.unpadded : kind == .pre ? language : nil
        guard value?.utf8.count ?? 0 <= TextEntity.maxValueBytes else {
            throw .invalid(
                "The fields entities.url and entities.language must be at most "
                    + "\(TextEntity.maxValueBytes) bytes long.", .length,
                field: kind == .pre ? "entities.language" : "entities.url")
        }
        if kind == .textLink, let objection = TelegramText.objection(toLink: value ?? "") {
            throw .invalid(
                "An entity has an invalid URL: \"\(value ?? "")\" \(objection).", .format,
                field: "entities.url", hint: "Correct the address, or send it as plain text.")
        }
        return TextEntity(kind, offset, length, value: Text(value ?? ""))
    }
}

extension API {
    /// The entities of a text or caption, as Telegram accepts them.
    package static func checkedEntities(
        _ entities: [Entity], in text: Text
    ) throws(Problem) -> [TextEntity] {
        guard entities.count <= TextEntity.limit else {
            throw .invalid(
                "A message can have at most \(TextEntity.limit) entities.", .count,
                field: "entities")
        }
        let checked = try checkEach(of: entities, "entities") { entity throws(Problem) in
            try entity.checked()
        }
        return TelegramText.aligned(checked, in: text)
    }
}

extension API.Reply {
    /// Longest text: sixteen messages, the most of one reply, of 4,096 plain letters.
    static let maxTextBytes = 65_536

    /// The text, once its size is right; and how it is to look.
    package func checked() throws(Problem) -> (text: Text, entities: [TextEntity]) {
        let text = try API.checked(self.text, "text", 1...API.Reply.maxTextBytes)
        return (text, try API.checkedEntities(entities ?? [], in: text))
    }
}

extension [API.Entity] {
    /// Entities as the API shows them; nil when there are none.
    init?(shown entities: [TextEntity]) {
        if entities.isEmpty { return nil }
        self = entities.map(API.Entity.init)
    }
}

extension API.File {
    /// The file of a customer's message; nil when it has none.
    init?(_ fileID: Text, of kind: Text, _ facts: Attachment) {
        guard !fileID.isEmpty else { return nil }
        self.init(facts, hasThumbnail: !facts.thumbnailID.isEmpty || kind == "photo")
    }

    /// The file of an agent's message, which can be seen once it is sent.
    init(_ file: OutboundFile) {
        let isSmall = !file.attachment.thumbnailID.isEmpty || file.kind == .photo
        self.init(file.attachment, hasThumbnail: isSmall && !file.fileID.isEmpty)
    }

    private init(_ facts: Attachment, hasThumbnail: Bool) {
        self.hasThumbnail = hasThumbnail
        name = facts.name.unlessEmpty
        mimeType = facts.mimeType.unlessEmpty
        size = facts.size > 0 ? facts.size : nil
    }
}
