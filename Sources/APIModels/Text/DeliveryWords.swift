import Routing
import Telegram
import Wire

/// Why a message to a customer failed, by the reason that is kept, and what to do about it. The
/// codes are part of the API, so never renamed.
package struct DeliveryWords {
    /// What the reason means.
    let kind: BotFailure.Kind
    private let isWalletBlocked: Bool
    private let obstacle: ReplyObstacle?

    /// The words for a reason that `DeliveryState.failed` has.
    init(reason: Text) {
        kind = reason == StoredReason.noToken ? .unauthorized : BotFailure.Kind(reason: reason)
        isWalletBlocked = reason == WalletRule.failure
        obstacle = ReplyObstacle(reason: reason)
    }

    /// The code of the failure.
    var code: String {
        if let obstacle { return obstacle.rawValue }
        if isWalletBlocked { return "walletBlocked" }
        return switch kind {
        case .blockedByUser: Unreachable.blockedBot.word
        case .userDeactivated: Unreachable.deactivated.word
        case .chatNotFound: Unreachable.chatNotFound.word
        case .forbidden: Unreachable.notAllowed.word
        case .unauthorized, .notFound: "badToken"
        case .messageTooLong, .messageEmpty, .conflict, .migrated, .badRequest: "refused"
        }
    }

    /// What to do, in one or two sentences.
    var advice: String {
        if let obstacle { return obstacle.advice }
        if isWalletBlocked {
            return "Remove the address from the text or the customer's fields, or ask a manager "
                + "to approve it and send the message again."
        }
        return switch kind {
        case .blockedByUser:
            "The customer blocked the bot. Complete the session; the customer can return by "
                + "writing to the bot again."
        case .userDeactivated:
            "The customer's Telegram account is deactivated. Complete the session."
        case .chatNotFound:
            "The bot cannot write to this customer until the customer presses Start in its chat. "
                + "Complete the session for now."
        case .forbidden:
            "Telegram does not allow the bot to write to this customer. Ask a manager to check "
                + "that the customer wrote to this bot and that the bot is not restricted, then "
                + "send the message again."
        case .unauthorized, .notFound:
            "Ask a manager to set a new bot token in the project settings, then send the message "
                + "again."
        case .messageTooLong, .messageEmpty, .conflict, .migrated, .badRequest:
            "Fix the cause of the failure, then send the message again."
        }
    }
}

extension Unreachable {
    /// The API's word.
    package var word: String {
        switch self {
        case .blockedBot: "blockedBot"
        case .deactivated: "deactivated"
        case .chatNotFound: "chatNotFound"
        case .notAllowed: "notAllowed"
        }
    }
}
