import Routing
import Wire

/// What Telegram shows to each customer. The cluster may not know that a message has arrived.
final class TelegramChats {
    /// One of the bot's messages.
    struct Message {
        /// Telegram's ID, from the same sequence as those of the customer's messages.
        var id: Int64
        var outbox: OutboxID
        var text: Text
        var keyboard: Keyboard?

        /// The buttons under it.
        var buttons: [BotMessage.Button] {
            if case .inline(let rows)? = keyboard { Array(rows.joined()) } else { [] }
        }

        /// Whether it asks for a rating.
        var asksForScore: Bool {
            buttons.contains { ButtonPress(data: $0.data)?.feature == .rating }
        }
    }

    private var chats: [TelegramID: [Message]] = [:]
    /// How many messages the bot has sent.
    private(set) var count: Int64 = 0

    /// The bot's messages to a customer, oldest first.
    subscript(user: TelegramID) -> [Message] { chats[user] ?? [] }

    /// Shows a message, unless it is there already. Returns the ID that it has in the chat.
    func show(_ message: Message, to user: TelegramID) -> Int64 {
        if let shown = self[user].last(where: { $0.outbox == message.outbox }) { return shown.id }
        chats[user, default: []].append(message)
        count += 1
        return message.id
    }
}
