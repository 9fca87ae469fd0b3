import Wire

/// A customer's message, as far as the current step needs it.
struct MenuReply: Hashable, Sendable {
    /// Telegram's ID of the message.
    var messageID: Int64
    /// Whether it has the form that the step's question asks for.
    var isValid: Bool
    /// The value for the profile; nil if it is invalid or moderation withholds it.
    var value: Text?
}

/// Shows which messages were written after a question (level 5). Telegram numbers the messages of
/// both sides of a chat in one ascending sequence.
struct QuestionReceipt: Hashable, Sendable {
    /// Telegram's ID of the question; nil until Telegram has confirmed it.
    var messageID: Int64?
    /// The messages that arrived before the confirmation. An answer can be among them, because it
    /// can overtake Telegram's response.
    var held: [MenuReply] = []

    /// The most messages that are held. Older ones remain in the history only.
    static let mostHeld = 8
}

extension QuestionReceipt: Coded {
    var forJournal: QuestionReceipt {
        let held = held.map { MenuReply(messageID: $0.messageID, isValid: $0.isValid) }
        return QuestionReceipt(messageID: messageID, held: held)
    }

    func encode(into writer: inout ByteWriter) {
        writer.put(messageID)
        writer.put(held)
    }

    init(from r: inout ByteReader) throws(WireError) {
        self.init(messageID: try r.take(), held: try r.take())
    }
}

extension MenuReply: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(messageID)
        writer.put(isValid)
        writer.put(value)
    }

    init(from r: inout ByteReader) throws(WireError) {
        self.init(messageID: try r.take(), isValid: try r.take(), value: try r.take())
    }
}
