import Wire

/// A Telegram update in the form in which a bot program receives it.
public struct ProgramUpdate: Hashable, Sendable {
    /// Decides whether an update is withheld from the program or dropped from a full backlog.
    public enum Role: UInt8, Sendable {
        /// A customer's message in a private chat.
        case message = 0
        /// A customer's edit or reaction in a private chat.
        case change = 1
        /// A press of one of the program's buttons in a private chat, or the message that such a
        /// button or a Mini App sends.
        case press = 2
        /// A step of a payment.
        case payment = 3
        /// Anything else, such as a group message or an inline query.
        case other = 4
    }

    /// The name of the update's field, such as `message`.
    public var kind: Text
    /// How the backlog treats the update.
    public var role: Role
    /// The chat's ID if there is a chat. Together with `kind`, it decides the `queue`.
    public var lane: Int64
    /// The person whose data the update holds, if it names one.
    public var user: TelegramID?
    /// The members of the JSON object except `update_id`, without the braces. Empty if the update
    /// is too large to store.
    public var fields: [UInt8]

    /// An update of these parts.
    public init(kind: Text, role: Role, lane: Int64, user: TelegramID?, fields: [UInt8]) {
        self.kind = kind
        self.role = role
        self.lane = lane
        self.user = user
        self.fields = fields
    }

    /// Whether the program gets the update only while the bot has the conversation.
    public var isConversation: Bool { role == .message || role == .change }

    /// Whether it is a customer's edit of a message in a private chat.
    var isEdit: Bool { isConversation && kind == "edited_message" }
}

/// An update in a program's backlog.
public struct QueuedUpdate: Hashable, Sendable {
    /// The `update_id` that the program sees. It is Telegram's, unless that would not ascend.
    public let id: Int64
    /// When the update was queued.
    public internal(set) var at: LogTime
    /// Whether a customer waits for the bot to react, and gets a person if it is unreachable.
    public internal(set) var awaitsAnswer: Bool
    /// The update.
    public internal(set) var update: ProgramUpdate
    /// When the webhook first failed to accept it (level 5).
    public internal(set) var failingSince: LogTime?
    /// Whether it failed again `unreachableSeconds` or more after that (level 5).
    public internal(set) var isOverdue = false

    /// Whether it is an expired press or a dropped message, which has no content and is no longer
    /// offered. It stays as the record of a waiting customer (level 5).
    public var isLapsed: Bool { update.fields.isEmpty }

    /// Whether it is a message that a person must see if the program does not get it.
    var isRequest: Bool { awaitsAnswer && update.kind != "callback_query" }

    /// The update as a JSON object.
    public var json: [UInt8] {
        Array("{\"update_id\":\(id),".utf8) + update.fields + [UInt8(ascii: "}")]
    }
}

extension ProgramUpdate: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(kind)
        writer.put(role)
        writer.put(lane)
        writer.put(user)
        writer.blob(fields)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            kind: try reader.take(), role: try reader.takeCase(), lane: try reader.take(),
            user: try reader.take(), fields: try reader.blob())
    }
}

extension QueuedUpdate {
    private static let extras = ExtraFields<QueuedUpdate>([
        .init(1, \.failingSince), .init(2, \.isOverdue, default: false),
    ])

    func encoded() -> [UInt8] {
        var writer = ByteWriter(capacity: 64 + update.fields.count)
        writer.put(at)
        writer.put(awaitsAnswer)
        writer.put(update)
        if failingSince != nil { Self.extras.encode(self, into: &writer) }
        return writer.bytes
    }

    init(id: Int64, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        self.init(
            id: id, at: try reader.take(), awaitsAnswer: try reader.take(),
            update: try reader.take())
        if reader.remaining > 0 { try Self.extras.decode(into: &self, from: &reader) }
        try reader.expectEnd()
    }
}
