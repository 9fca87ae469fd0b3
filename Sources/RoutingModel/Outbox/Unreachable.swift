/// Why Telegram delivers nothing to a customer, as the last failed message told.
public enum Unreachable: UInt8, Hashable, Sendable, CaseIterable {
    /// The customer has blocked the bot.
    case blockedBot = 1
    /// The customer's account is gone.
    case deactivated = 2
    /// The customer has never started this bot, or there is no such chat.
    case chatNotFound = 3
    /// Telegram lets the bot not write there for another reason.
    case notAllowed = 4

    /// Whether nothing that the desk does helps, only the customer: such a session does not wait.
    public var isFinal: Bool {
        switch self {
        case .blockedBot, .deactivated: true
        case .chatNotFound, .notAllowed: false
        }
    }
}

extension Unreachable: Coded {}
