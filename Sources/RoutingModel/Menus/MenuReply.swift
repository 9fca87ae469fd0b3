import Wire

/// A customer's message, as far as the current step needs it.
package struct MenuReply: Hashable, Sendable {
    /// A button whose label the message is.
    package enum Label: UInt8, Hashable, Sendable, Coded {
        case back = 0
        case skip = 1
        /// A Back or Skip that the current step does not offer.
        case outdated = 2

        /// The button's `MenuPress.choice`.
        package var choice: Int64? {
            switch self {
            case .back: MenuPress.back
            case .skip: MenuPress.skip
            case .outdated: nil
            }
        }
    }

    /// Telegram's ID of the message.
    package var messageID: Int64
    /// Whether it has the form that the step's question asks for.
    package var isValid: Bool
    /// The value for the profile; nil if it is invalid or moderation withholds it.
    package var value: Text?
    /// The two meanings of a number that is invalid because it is ambiguous; otherwise empty.
    package var readings: [Text] = []
    /// Nil for other messages.
    package var label: Label?

    package init(messageID: Int64, isValid: Bool, value: Text? = nil) {
        (self.messageID, self.isValid, self.value) = (messageID, isValid, value)
    }
}

/// Shows which messages were written after a question (level 5). Telegram numbers the messages of
/// both sides of a chat in one ascending sequence.
package struct QuestionReceipt: Hashable, Sendable {
    /// Telegram's ID of the question; nil until Telegram has confirmed it.
    package var messageID: Int64?
    /// The messages that arrived before the confirmation. An answer can be among them, because it
    /// can overtake Telegram's response.
    package var held: [MenuReply] = []

    package init(messageID: Int64? = nil, held: [MenuReply] = []) {
        (self.messageID, self.held) = (messageID, held)
    }

    /// The most messages that are held. Older ones remain in the history only.
    package static let mostHeld = 8
}

extension QuestionReceipt: Coded {
    package var forJournal: QuestionReceipt {
        var held = held
        for place in held.indices { (held[place].value, held[place].readings) = (nil, []) }
        return QuestionReceipt(messageID: messageID, held: held)
    }

    package func encode(into writer: inout ByteWriter) {
        writer.put(messageID)
        writer.put(held)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(messageID: try r.take(), held: try r.take())
    }
}

extension MenuReply: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(messageID)
        writer.put(isValid)
        writer.put(value)
        writer.put(readings)
        writer.put(label)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(messageID: try r.take(), isValid: try r.take(), value: try r.take())
        (readings, label) = (try r.take(), try r.take())
    }
}
