import Wire

/// Why a message cannot go to a customer in a Business account or a group. The raw values are codes
/// of the API.
public enum ReplyObstacle: String, Error, Hashable, Sendable, CaseIterable {
    /// The project's setting for this kind of chat is off.
    case switchedOff
    /// The chat's approval was revoked.
    case notApproved
    /// The account's owner disconnected the bot.
    case disconnected
    /// The account's owner has not allowed the bot to reply.
    case noReplyRight
    /// The account's owner has not allowed the bot to delete its messages.
    case noDeleteRight
    /// The customer has not written to the account for 24 hours.
    case windowClosed
    /// Telegram refused a message, because the account's owner paused or excluded the chat.
    case paused
    /// The bot is no longer in the group.
    case botRemoved
    /// The bot may not write in the group.
    case cannotWrite
    /// The forum topic is closed.
    case topicClosed
    /// The forum topic was deleted.
    case topicDeleted
    /// The message to edit or delete is older than the group's upgrade to a supergroup.
    case groupUpgraded

    /// Whether a message may be tried anyway, because Telegram does not announce its end.
    public var allowsAttempt: Bool { self == .paused || self == .cannotWrite }

    /// The reason of a refused command, and the beginning of a failed message's reason. These
    /// are part of the replicated state, so their spelling never changes.
    public var reason: Text {
        switch self {
        case .switchedOff: "this kind of chat is turned off"
        case .notApproved: "the chat is not approved"
        case .disconnected: "the account is disconnected"
        case .noReplyRight: "the bot may not reply for the account"
        case .noDeleteRight: "the bot may not delete for the account"
        case .windowClosed: "the 24-hour window is closed"
        case .paused: "the chat is paused"
        case .botRemoved: "the bot was removed from the group"
        case .cannotWrite: "the bot may not write in the group"
        case .topicClosed: "the topic is closed"
        case .topicDeleted: "the topic was deleted"
        case .groupUpgraded: "the group was upgraded"
        }
    }

    /// The obstacle that a stored reason begins with, if any.
    public init?(reason: Text) {
        guard let found = Self.allCases.first(where: { reason.utf8.starts(with: $0.reason.utf8) })
        else { return nil }
        self = found
    }
}
