import Wire

/// When and where a customer wrote a message, and whose words it repeats. From level 3 on.
public struct MessageContext: Hashable, Sendable {
    /// When the customer wrote a message that Telegram delivered late; nil if it came promptly.
    /// Only the flood limit and the display use this time.
    public var writtenAt: LogTime?
    /// The topic of the private chat; 0 outside topics.
    public var topic: Int64 = 0
    /// The origin of a forwarded message.
    public var forwardedFrom: Origin?
    /// The origin of the message, in another chat or topic, that this one replies to.
    public var repliedOrigin: Origin?
    /// A summary of that message's media; may be empty.
    public var repliedSummary: Text = ""
    /// The quoted part of the message that this one replies to; may be empty.
    public var quote: Text = ""

    /// An empty context.
    public init() {}

    /// Whether nothing is set.
    public var isEmpty: Bool { self == MessageContext() }

    /// All of its text, for search and moderation.
    public var words: Text {
        (forwardedFrom?.words ?? "").joined(repliedOrigin?.words ?? "").joined(repliedSummary)
            .joined(quote)
    }
}

/// The first sender of a message that a customer forwards or replies to.
public struct Origin: Hashable, Sendable {
    /// `user`, `hidden_user`, `chat` or `channel`.
    public var type: Text
    /// The person's name or the chat's title; may be empty.
    public var name: Text
    /// Without `@`; may be empty.
    public var username: Text
    /// The author's signature in a chat or channel; may be empty.
    public var signature: Text
    /// When the original was sent; nil if unknown.
    public var sentAt: LogTime?

    /// An origin of these parts.
    public init(type: Text, name: Text, username: Text, signature: Text, sentAt: LogTime?) {
        self.type = type
        self.name = name
        self.username = username
        self.signature = signature
        self.sentAt = sentAt
    }

    /// The name, username and signature.
    public var words: Text {
        name.joined(username.isEmpty ? "" : Text("@\(username)")).joined(signature)
    }
}

extension MessageContext: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(writtenAt)
        writer.put(topic)
        writer.put(forwardedFrom)
        writer.put(repliedOrigin)
        writer.text(repliedSummary)
        writer.text(quote)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        writtenAt = try reader.take()
        topic = try reader.take()
        forwardedFrom = try reader.take()
        repliedOrigin = try reader.take()
        repliedSummary = try reader.text()
        quote = try reader.text()
        if isEmpty { throw WireError(.badValue("message context"), offset: start) }
    }
}

extension Origin: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.text(type)
        writer.text(name)
        writer.text(username)
        writer.text(signature)
        writer.put(sentAt)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            type: try reader.text(), name: try reader.text(), username: try reader.text(),
            signature: try reader.text(), sentAt: try reader.take())
    }
}
