import Wire

/// Who first sent a message that a customer forwards or replies to (Bot API, "MessageOrigin").
public struct MessageOrigin: Hashable, Sendable {
    /// `user`, `hidden_user`, `chat` or `channel`.
    public var type: Text
    /// The person's name or the chat's title; may be empty.
    public var name: Text
    /// Without `@`; may be empty.
    public var username: Text
    /// The author's signature in a chat or channel; may be empty.
    public var signature: Text
    /// When the original was sent, in seconds since 1970; 0 if unknown.
    public var date: Int64

    /// Reads a `MessageOrigin` object.
    init(_ origin: JSONValue) {
        let sender = origin["sender_user"] ?? origin["sender_chat"] ?? origin["chat"] ?? .null
        type = origin.field("type")
        name = origin["sender_user_name"] == nil ? sender.name : origin.field("sender_user_name")
        username = sender.field("username")
        signature = origin.field("author_signature")
        date = origin["date"]?.int ?? 0
    }
}

/// The parts of a message that somebody other than the customer wrote.
public struct MessageReferences: Hashable, Sendable {
    /// The origin of a forwarded message.
    public var forwardedFrom: MessageOrigin?
    /// The origin of the message or story, in another chat or topic, that this one replies to.
    public var repliedOrigin: MessageOrigin?
    /// A summary of that message's media; empty for a text.
    public var repliedSummary: Text = ""
    /// The quoted part of the message that this one replies to; may be empty.
    public var quote: Text = ""

    /// The fields of a message that `read` understands.
    static let fields: [StaticString] = [
        "forward_origin", "external_reply", "reply_to_story", "quote",
    ]

    /// Takes in the value of one of `fields`.
    mutating func read(_ field: Text, _ value: JSONValue) {
        guard let members = value.members else { return }
        switch field {
        case "forward_origin": forwardedFrom = MessageOrigin(value)
        case "external_reply":
            repliedOrigin = MessageOrigin(value["origin"] ?? .null)
            let summary = members.lazy.compactMap { MessageSummary.ofMedia($0.name, $0.value) }
            repliedSummary = (summary.first ?? "").shortened(toBytes: UpdateLimits.quote)
        case "reply_to_story":
            repliedOrigin = MessageOrigin(["type": "chat", "chat": value["chat"] ?? .null])
            repliedSummary = "Story"
        default: quote = (value["text"]?.text ?? "").shortened(toBytes: UpdateLimits.quote)
        }
    }
}

extension JSONValue {
    /// A short text member; empty if it is missing or of another type.
    func field(_ key: String) -> Text {
        (self[key]?.text ?? "").shortened(toBytes: UpdateLimits.field)
    }

    /// The name of a user, or the title of a chat.
    var name: Text {
        guard self["title"] == nil else { return field("title") }
        return User(id: 0, firstName: field("first_name"), lastName: field("last_name")).name
    }
}
