import Wire

/// A message that the bot sent, edited, deleted or tried to send in a private chat, as the
/// history keeps it.
public struct BotMessage: Hashable, Sendable {
    /// What the bot did.
    public enum Action: UInt8, Hashable, Sendable, CaseIterable {
        case sent = 0
        /// The item holds the whole message as it is after the edit.
        case edited = 1
        case deleted = 2
        /// Level 5: the call was refused, because a person had the chat. It has no `messageID`.
        case refused = 3
    }

    /// A button under the message, or of the reply keyboard that came with it.
    public struct Button: Hashable, Sendable {
        /// The label.
        public var text: Text
        /// The callback data; may be empty.
        public var data: Text
        /// The page or Mini App that the button opens; may be empty.
        public var url: Text

        /// A button of these parts.
        public init(text: Text, data: Text = "", url: Text = "") {
            (self.text, self.data, self.url) = (text, data, url)
        }
    }

    /// What the bot did.
    public var action: Action
    /// Telegram's number of the message in its chat.
    public var messageID: Int64
    /// `text`, `photo` and so on; `copy` if Telegram did not tell the content; empty for a
    /// deletion.
    public var kind: Text
    /// The text, the caption, or the summary of other content.
    public var text: Text
    /// The attachment; may be empty.
    public var fileID: Text = ""
    /// The entities, and the details of an attachment, album, reply or forward.
    public var extras = MessageExtras()
    /// The buttons, row by row.
    public var buttons: [[Button]] = []
    /// Whether the buttons replace the customer's keyboard, so that a press sends its label.
    public var isReplyKeyboard = false
    /// Whether this refusal reached the limit, so that the following ones are not recorded.
    public package(set) var isLastRefusal = false
    /// Level 5: when Telegram confirmed the edit that made this version.
    public var editedAt: LogTime?

    /// The `kind` of a message that was copied or forwarded without Telegram returning it.
    public static let copyKind: Text = "copy"

    /// A message without attachment or buttons.
    public init(_ action: Action, messageID: Int64, kind: Text = "", text: Text = "") {
        (self.action, self.messageID, self.kind, self.text) = (action, messageID, kind, text)
    }
}

extension BotMessage: Coded {
    private static let fields = ExtraFields<Self>([
        .init(1, \.fileID, default: ""), .init(2, \.extras.entities, default: []),
        .init(3, \.extras.attachment, default: Attachment()), .init(4, \.extras.album, default: ""),
        .init(5, \.extras.replyTo, default: 0), .init(6, \.extras.enclosure),
        .init(7, \.extras.context), .init(8, \.buttons, default: []),
        .init(9, \.isReplyKeyboard, default: false), .init(10, \.isLastRefusal, default: false),
        .init(11, \.editedAt),
    ])

    package func encode(into writer: inout ByteWriter) {
        writer.put(action)
        writer.put(messageID)
        writer.text(kind)
        writer.text(text)
        Self.fields.encode(self, into: &writer)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            try reader.takeCase(), messageID: try reader.take(), kind: try reader.take(),
            text: try reader.take())
        try Self.fields.decode(into: &self, from: &reader)
    }
}

extension BotMessage.Button: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.text(text)
        writer.text(data)
        writer.text(url)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(text: try reader.take(), data: try reader.take(), url: try reader.take())
    }
}
