import Routing
import Telegram
import Wire

extension BotFailure.Kind {
    /// What it says of the customer; nil: nothing.
    var unreachable: Unreachable? {
        switch self {
        case .blockedByUser: .blockedBot
        case .userDeactivated: .deactivated
        case .chatNotFound: .chatNotFound
        case .forbidden: .notAllowed
        case .unauthorized, .notFound, .conflict, .messageTooLong, .messageEmpty, .migrated,
            .badRequest:
            nil
        }
    }
}

extension ReplyObstacle {
    /// The obstacle that Telegram's refusal of a call names, if any.
    package init?(_ failure: BotFailure, in kind: ChatKind, isDeletion: Bool) {
        let description = failure.description.string
        let known: [(part: String, obstacle: ReplyObstacle)] =
            switch kind {
            case .bot: []
            case .business: Self.businessErrors
            case .group: Self.groupErrors
            }
        // The refusal of a link quotes its URL, which can have any word.
        guard !failure.isAboutEntities,
            let found = known.first(where: { description.contains($0.part) })?.obstacle
        else { return nil }
        self = found == .noReplyRight && isDeletion ? .noDeleteRight : found
    }

    private static let businessErrors: [(part: String, obstacle: ReplyObstacle)] = [
        ("BUSINESS_PEER_USAGE_MISSING", .windowClosed), ("BUSINESS_PEER_INVALID", .paused),
        ("BUSINESS_CONNECTION_", .disconnected), ("business connection not found", .disconnected),
        ("BOT_ACCESS_FORBIDDEN", .noReplyRight),
    ]

    private static let groupErrors: [(part: String, obstacle: ReplyObstacle)] = [
        ("bot was kicked", .botRemoved), ("bot is not a member", .botRemoved),
        ("group chat was deleted", .botRemoved), ("CHANNEL_PRIVATE", .botRemoved),
        ("TOPIC_CLOSED", .topicClosed), ("TOPIC_DELETED", .topicDeleted),
        ("thread not found", .topicDeleted), ("rights to send", .cannotWrite),
        ("CHAT_WRITE_FORBIDDEN", .cannotWrite), ("CHAT_SEND_", .cannotWrite),
        ("CHAT_RESTRICTED", .cannotWrite), ("USER_BANNED_IN_CHANNEL", .cannotWrite),
    ]
}
