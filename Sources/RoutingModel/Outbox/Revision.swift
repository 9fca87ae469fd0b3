import Wire

/// What an agent makes of a message that they wrote.
public enum Revision: Hashable, Sendable {
    /// Another text in place of the old one.
    case text(Text, [TextEntity], original: OriginalText? = nil)
    /// Another caption in place of the old one.
    case caption(Text, [TextEntity], original: OriginalText? = nil)
    /// Nothing: it is deleted, or withdrawn before it goes.
    case deletion

    /// How long after it was sent Telegram lets a bot delete a message in a private chat.
    public static let deletableMilliseconds: Int64 = 48 * 3_600_000

    /// The agent's own words, if the new text is their translation (level 4).
    package var original: OriginalText? {
        switch self {
        case .text(_, _, let original), .caption(_, _, let original): original
        case .deletion: nil
        }
    }
}

/// A message that is at Telegram, as the history of its session tells it.
public struct SentMessage: Hashable, Sendable {
    /// Its item in the history.
    public var ordinal: Int64
    /// Telegram's number of it.
    public var messageID: Int64
    /// When it was written.
    public var at: LogTime

    /// A message of these parts.
    public init(ordinal: Int64, messageID: Int64, at: LogTime) {
        self.ordinal = ordinal
        self.messageID = messageID
        self.at = at
    }
}

/// What became of a message at Telegram after it was sent: the value of a revision row, whose key
/// is the session and the message's ordinal. No row: it is as it was sent.
public struct RevisionMark: Hashable, Sendable {
    /// The history item that tells of the last change that Telegram has made.
    public var ordinal: Int64
    /// Whether it is deleted.
    public var isDeleted: Bool

    /// A mark of these parts.
    public init(ordinal: Int64, isDeleted: Bool) {
        self.ordinal = ordinal
        self.isDeleted = isDeleted
    }

    /// The mark of a row.
    public init(value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        ordinal = try reader.take()
        isDeleted = try reader.bool()
        try reader.expectEnd()
    }

    package func encoded() -> [UInt8] {
        var writer = ByteWriter(capacity: 8)
        writer.put(ordinal)
        writer.bool(isDeleted)
        return writer.bytes
    }
}

extension Revision {
    /// Without its words; nil: it is refused for them.
    package var forJournal: Revision? {
        guard refusal == nil else { return nil }
        return switch self {
        case .deletion: .deletion
        // There is no file in the journal.
        case .text, .caption: .text("x", [])
        }
    }

    /// What speaks against its words; nil: nothing.
    package var refusal: Refusal? {
        if let objection = original?.objection { return .invalid(objection) }
        switch self {
        case .deletion: return nil
        case .text(let text, let entities, _):
            guard text.messageParts.count == 1 else {
                return .invalid("text of one message, 1 to 4096 characters")
            }
            return entities.objection(in: text).map { .invalid($0) }
        case .caption(let text, let entities, _):
            return (text.captionObjection ?? entities.objection(in: text)).map { .invalid($0) }
        }
    }
}

extension Revision: Coded {
    package func encode(into writer: inout ByteWriter) {
        switch self {
        case .text(let text, let entities, _):
            writer.u8(1, isLonger: original != nil)
            writer.put(text)
            writer.put(entities)
        case .deletion: writer.u8(2)
        case .caption(let text, let entities, _):
            writer.u8(3, isLonger: original != nil)
            writer.put(text)
            writer.put(entities)
        }
        if let original { writer.put(original) }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        let (tag, isLonger) = try reader.u8OrLonger()
        switch tag {
        case 1, 3:
            let (text, entities): (Text, [TextEntity]) = (try reader.take(), try reader.take())
            let original = isLonger ? try OriginalText(from: &reader) : nil
            self =
                tag == 1
                ? .text(text, entities, original: original)
                : .caption(text, entities, original: original)
        case 2 where !isLonger: self = .deletion
        default: throw reader.unknown(tag, at: start)
        }
    }
}

extension SentMessage: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(ordinal)
        writer.put(messageID)
        writer.put(at)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            ordinal: try reader.take(), messageID: try reader.take(), at: try reader.take())
    }
}
