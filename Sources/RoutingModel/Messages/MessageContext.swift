import Wire

/// When and where a customer wrote a message, and whose words it repeats. From level 3 on.
public struct MessageContext: Hashable, Sendable {
    /// Whether a message in a connected chat is meant for the other side.
    public enum Addressing: UInt8, CaseIterable, Sendable, Coded {
        /// The chat does not make that distinction.
        case unchecked = 0
        /// It mentions the bot or a colleague, or replies to one.
        case toTeam = 1
        /// Clients or colleagues talk among themselves, or an edit in any chat is taken for a
        /// reaction. It opens and answers nothing.
        case aside = 2
    }

    /// When the customer wrote a message that Telegram delivered late; nil if it came promptly.
    /// The flood limit, a Business account's 24 hours and the display use this time.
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
    /// The kind of chat. This and the following fields exist from level 5 on.
    public var chatKind = ChatKind.bot
    /// Who wrote a message in a group, or the owner of a Business account.
    public var author: Author?
    /// The Telegram ID of the author of the message that this one replies to; 0 if it is not noted.
    public var repliedAuthor: Int64 = 0
    /// The Telegram ID of the first sender of a forwarded message, or else of a shared contact; 0
    /// if it is not noted.
    public var forwardedAuthor: Int64 = 0
    /// The beginning of the message that this one replies to. This and the following fields exist
    /// from level 6 on.
    public var repliedText: Text = ""
    /// A digest of the file's `file_unique_id`, because its file ID can change; 0 without one.
    public var fileKey: UInt64 = 0
    /// Whom the message is meant for.
    public var addressing = Addressing.unchecked
    /// The Telegram ID of the person whose contact card or story a forward holds; 0 without one.
    public var forwardedSubject: Int64 = 0
    /// The same for the message that `repliedSummary` describes.
    public var repliedSubject: Int64 = 0
    /// The first sender's name, if this message replies to a forward that hides their account.
    public var repliedHiddenName: Text = ""
    /// When a Business account's customer wrote the message that they have edited.
    public var originalAt: LogTime?

    /// An empty context.
    public init() {}

    /// Whether nothing is set.
    public var isEmpty: Bool { self == MessageContext() }

    /// Whether it has a field that level 4 cannot encode.
    var hasChatFields: Bool {
        chatKind != .bot || author != nil || repliedAuthor != 0 || forwardedAuthor != 0
    }

    /// Whether it has a field that level 5 cannot encode.
    var hasExtraFields: Bool {
        !repliedText.isEmpty || fileKey != 0 || addressing != .unchecked || forwardedSubject != 0
            || repliedSubject != 0 || !repliedHiddenName.isEmpty || originalAt != nil
    }

    /// Its text for search and moderation. `repliedText` is left out, as the customer did not
    /// choose it.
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
    private static let extras = ExtraFields<MessageContext>([
        .init(1, \.repliedText, default: ""), .init(2, \.fileKey, default: 0),
        .init(3, \.addressing, default: .unchecked),
        .init(6, \.forwardedSubject, default: 0), .init(7, \.repliedSubject, default: 0),
        .init(8, \.repliedHiddenName, default: ""), .init(9, \.originalAt),
    ])

    package func encode(into writer: inout ByteWriter) {
        let isLonger = hasChatFields
        writer.u8((writtenAt == nil ? 0 : 1) | (hasExtraFields ? 2 : 0), isLonger: isLonger)
        if hasExtraFields { Self.extras.encode(self, into: &writer) }
        if let writtenAt { writer.put(writtenAt) }
        writer.put(topic)
        writer.put(forwardedFrom)
        writer.put(repliedOrigin)
        writer.text(repliedSummary)
        writer.text(quote)
        guard isLonger else { return }
        writer.u8(chatKind.rawValue)
        writer.put(author)
        writer.put(repliedAuthor)
        writer.put(forwardedAuthor)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        let (flags, isLonger) = try reader.u8OrLonger()
        guard flags <= 3 else { throw WireError(.badValue("message context"), offset: start) }
        let hasExtras = flags & 2 != 0
        if hasExtras { try Self.extras.decode(into: &self, from: &reader) }
        if flags & 1 != 0 { writtenAt = try LogTime(from: &reader) }
        topic = try reader.take()
        forwardedFrom = try reader.take()
        repliedOrigin = try reader.take()
        repliedSummary = try reader.text()
        quote = try reader.text()
        if isLonger {
            chatKind = try reader.takeCase()
            author = try reader.take()
            repliedAuthor = try reader.take()
            forwardedAuthor = try reader.take()
        }
        guard !isEmpty, isLonger == hasChatFields, hasExtras == hasExtraFields else {
            throw WireError(.badValue("message context"), offset: start)
        }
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
