/// Telegram's message numbers as Roundhouse stores them.
///
/// They start again when a basic group becomes a supergroup. An offset keeps the basic group's
/// apart, so that no edit, quote or reaction can reach a message of the other chat.
public enum MessageNumber {
    /// Telegram's numbers have 31 bits.
    private static let basicGroupOffset: Int64 = 10_000_000_000
    /// The chat IDs of supergroups are below these.
    package static let basicGroupIDs: ClosedRange<Int64> = -999_999_999_999 ... -1

    /// The stored form of a number in the chat with this Telegram ID; 0 stays 0.
    public static func stored(_ id: Int64, inChat chatID: Int64) -> Int64 {
        basicGroupIDs.contains(chatID) && (1..<basicGroupOffset).contains(id)
            ? id + basicGroupOffset : id
    }

    /// Telegram's number in a chat; nil if the message is from before the group's upgrade.
    public static func atTelegram(_ stored: Int64, inChat chatID: Int64) -> Int64? {
        guard stored > basicGroupOffset else { return stored }
        return basicGroupIDs.contains(chatID) ? stored - basicGroupOffset : nil
    }

    /// Only whether a stored number is a basic group's, for which an edit can be refused.
    static func forJournal(_ stored: Int64) -> Int64 {
        stored > basicGroupOffset ? basicGroupOffset + 1 : 0
    }
}

extension InboundMessage {
    /// Converts the numbers of a message that arrived from the chat with this Telegram ID.
    public mutating func storeNumbers(inChat chatID: Int64) {
        messageID = MessageNumber.stored(messageID, inChat: chatID)
        extras.replyTo = MessageNumber.stored(extras.replyTo, inChat: chatID)
    }
}
