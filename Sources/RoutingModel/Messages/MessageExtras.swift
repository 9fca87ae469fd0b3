import Wire

/// What goes along with a customer's text from the second level on.
public struct MessageExtras: Hashable, Sendable {
    private struct Parts: Hashable, Sendable {
        var entities: [TextEntity] = []
        var attachment = Attachment()
        var album: Text = ""
        var replyTo: Int64 = 0
        var enclosure: Enclosure?
        var context: MessageContext?

        var hasMore: Bool { !album.isEmpty || replyTo != 0 || enclosure != nil }
        var isEmpty: Bool { entities.isEmpty && attachment.isEmpty && !hasMore && context == nil }
    }
    /// Most messages have none, and each is copied a dozen times on its way.
    private enum Box: Hashable, Sendable {
        case none
        indirect case some(Parts)
    }
    private var box = Box.none
    private var parts: Parts {
        get { if case .some(let parts) = box { parts } else { Parts() } }
        set { box = newValue.isEmpty ? .none : .some(newValue) }
    }

    /// How the text or caption is to look.
    public var entities: [TextEntity] {
        get { isEmpty ? [] : parts.entities }
        set { parts.entities = newValue }
    }
    /// What is told of the file.
    public var attachment: Attachment {
        get { parts.attachment }
        set { parts.attachment = newValue }
    }
    /// Telegram's name of the album that the message is a part of; empty: it is part of none.
    public var album: Text {
        get { isEmpty ? "" : parts.album }
        set { parts.album = newValue }
    }
    /// Telegram's number of the message that this one answers; 0: it answers none.
    public var replyTo: Int64 {
        get { parts.replyTo }
        set { parts.replyTo = newValue }
    }
    /// The place or the person that the message consists of.
    public var enclosure: Enclosure? {
        get { isEmpty ? nil : parts.enclosure }
        set { parts.enclosure = newValue }
    }

    /// When and where it was written, and whose words it repeats; nil if none of that is set.
    public var context: MessageContext? {
        get { isEmpty ? nil : parts.context }
        set { parts.context = newValue?.isEmpty == false ? newValue : nil }
    }

    /// The topic of the context, without a copy of the context; 0 outside topics.
    package var topic: Int64 { isEmpty ? 0 : parts.context?.topic ?? 0 }

    /// The kind of chat in which it was written.
    public var chatKind: ChatKind { isEmpty ? .bot : parts.context?.chatKind ?? .bot }

    /// Whom the message is meant for.
    public var addressing: MessageContext.Addressing {
        isEmpty ? .unchecked : parts.context?.addressing ?? .unchecked
    }

    /// The author of the context.
    public var author: Author? { isEmpty ? nil : parts.context?.author }

    /// The sender's phone number, if the message is their own contact.
    public var ownPhoneNumber: Text? {
        guard case .contact(let person) = enclosure, person.isOwn else { return nil }
        return person.phoneNumber
    }

    /// The longest name of an album that is kept, in bytes.
    public static let maxAlbumBytes = 64

    /// Whether there is nothing.
    public var isEmpty: Bool { if case .none = box { true } else { false } }
    /// Whether there is more than a look and a file.
    var hasMore: Bool { !isEmpty && parts.hasMore }

    /// None.
    public init() {}

    /// Extras of these parts; entities that do not lie within the text are left out.
    public init(
        entities: [TextEntity] = [], of text: Text = "", attachment: Attachment = Attachment(),
        album: Text = "", replyTo: Int64 = 0, enclosure: Enclosure? = nil
    ) {
        let units = entities.isEmpty ? 0 : text.utf16Units
        parts = Parts(
            entities: Array(entities.filter { $0.fits(units) }.prefix(TextEntity.limit)),
            attachment: attachment, album: album.prefix(bytes: Self.maxAlbumBytes),
            replyTo: replyTo, enclosure: enclosure)
    }
}

/// The look and the file; the rest follows where the tag before says so.
extension MessageExtras: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(entities)
        writer.put(attachment)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        parts = Parts(entities: try reader.take(), attachment: try reader.take())
        if isEmpty { throw WireError(.badValue("extras"), offset: start) }
    }
}

/// All extras, where there is more than a look and a file.
struct WholeExtras: Coded {
    var extras: MessageExtras
    init(_ extras: MessageExtras) { self.extras = extras }

    func encode(into writer: inout ByteWriter) {
        writer.put(extras.entities)
        writer.put(extras.attachment)
        writer.text(extras.album)
        writer.put(extras.replyTo)
        writer.put(extras.enclosure)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        extras = MessageExtras()
        extras.entities = try reader.take()
        extras.attachment = try reader.take()
        extras.album = try reader.text()
        extras.replyTo = try reader.take()
        extras.enclosure = try reader.take()
    }
}

/// Extras that have a context.
struct ContextExtras: Coded {
    var extras: MessageExtras
    init(_ extras: MessageExtras) { self.extras = extras }

    func encode(into writer: inout ByteWriter) {
        writer.put(WholeExtras(extras))
        writer.put(extras.context!)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        extras = try WholeExtras(from: &reader).extras
        extras.context = try MessageContext(from: &reader)
    }
}

/// Extras with or without a context.
struct AnyExtras: Coded {
    var extras: MessageExtras
    init(_ extras: MessageExtras) { self.extras = extras }

    func encode(into writer: inout ByteWriter) {
        writer.put(WholeExtras(extras))
        writer.put(extras.context)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        extras = try WholeExtras(from: &reader).extras
        extras.context = try reader.take()
    }
}

/// What a message consists of that is neither text nor file.
public enum Enclosure: Hashable, Sendable {
    /// A place; `location` or `venue`.
    case location(Location)
    /// A person; `contact`.
    case contact(ContactCard)

    /// Its words, by which it can be searched; may be empty.
    public var words: Text {
        switch self {
        case .location(let place): place.title.joined(place.address)
        case .contact(let person): person.firstName.joined(person.lastName)
        }
    }
}

extension Text {
    /// Two texts with a space between, or the one that is not empty.
    public func joined(_ other: Text) -> Text {
        if isEmpty || other.isEmpty { return isEmpty ? other : self }
        return Text(utf8 + [UInt8(ascii: " ")] + other.utf8)
    }
}

/// A place on the earth.
public struct Location: Hashable, Sendable {
    /// Degrees north, in ten-millionths.
    public var latitude: Int64
    /// Degrees east, in ten-millionths.
    public var longitude: Int64
    /// Whether it follows its sender.
    public var isLive: Bool
    /// The name of what is there; may be empty.
    public var title: Text
    /// Where that is, in words; may be empty.
    public var address: Text

    /// How many units a degree has.
    public static let perDegree: Int64 = 10_000_000
    /// The longest title and address kept, in bytes.
    public static let maxTextBytes = 255

    /// A place of these parts; long words are cut.
    public init(
        latitude: Int64, longitude: Int64, isLive: Bool = false, title: Text = "",
        address: Text = ""
    ) {
        self.latitude = latitude
        self.longitude = longitude
        self.isLive = isLive
        self.title = title.prefix(bytes: Self.maxTextBytes)
        self.address = address.prefix(bytes: Self.maxTextBytes)
    }
}

/// A person, as somebody's telephone knows them.
public struct ContactCard: Hashable, Sendable {
    /// As it was sent, mostly digits.
    public var phoneNumber: Text
    /// First name.
    public var firstName: Text
    /// Last name; may be empty.
    public var lastName: Text
    /// Whether it is the sender's own, so that Telegram vouches for the number (level 4).
    public var isOwn = false

    /// The longest name and number kept, in bytes.
    public static let maxTextBytes = 255

    /// A person of these parts; long words are cut.
    public init(phoneNumber: Text, firstName: Text, lastName: Text = "") {
        self.phoneNumber = phoneNumber.prefix(bytes: Self.maxTextBytes)
        self.firstName = firstName.prefix(bytes: Self.maxTextBytes)
        self.lastName = lastName.prefix(bytes: Self.maxTextBytes)
    }
}

extension Enclosure: Coded {
    package func encode(into writer: inout ByteWriter) {
        switch self {
        case .location(let place):
            writer.u8(1)
            writer.put(place.latitude)
            writer.put(place.longitude)
            writer.bool(place.isLive)
            writer.text(place.title)
            writer.text(place.address)
        case .contact(let person):
            writer.u8(person.isOwn ? 3 : 2)
            writer.text(person.phoneNumber)
            writer.text(person.firstName)
            writer.text(person.lastName)
        }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        let tag = try reader.u8()
        switch tag {
        case 1:
            var place = Location(latitude: try reader.take(), longitude: try reader.take())
            place.isLive = try reader.bool()
            place.title = try reader.text()
            place.address = try reader.text()
            self = .location(place)
        case 2, 3:
            var person = ContactCard(phoneNumber: "", firstName: "")
            person.isOwn = tag == 3
            person.phoneNumber = try reader.text()
            person.firstName = try reader.text()
            person.lastName = try reader.text()
            self = .contact(person)
        default: throw reader.unknown(tag, at: start)
        }
    }
}
