import Routing
import Telegram
import Wire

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

    /// What is wrong, in one sentence.
    package var text: String {
        switch self {
        case .switchedOff: "This kind of chat is turned off in the project."
        case .notApproved: "The account or group is no longer approved."
        case .disconnected: "The account's owner has disconnected the bot."
        case .noReplyRight: "The account's owner has not allowed the bot to reply."
        case .noDeleteRight: "The account's owner has not allowed the bot to delete messages."
        case .windowClosed:
            "Telegram allows replies only within 24 hours of the customer's last message."
        case .paused: "Telegram refused the last reply, because the bot is paused in this chat."
        case .botRemoved: "The bot is no longer in the group."
        case .cannotWrite: "The group does not allow the bot to send this."
        case .topicClosed: "The topic is closed."
        case .topicDeleted: "The topic was deleted."
        case .groupUpgraded: "The message is older than the group's upgrade to a supergroup."
        }
    }

    /// What to do about it.
    package var advice: String {
        switch self {
        case .switchedOff: "Ask a manager to turn it on under Accounts and groups."
        case .notApproved: "Ask a manager to approve it under Accounts and groups."
        case .disconnected: "Ask the owner to connect the bot again in Telegram's chatbot settings."
        case .noReplyRight, .noDeleteRight:
            "Ask the owner to allow it in Telegram's chatbot settings."
        case .windowClosed:
            "Wait until the customer writes again, or ask the account's owner to reply in Telegram."
        case .paused: "Ask the account's owner to resume the bot in this chat, then send again."
        case .botRemoved: "Ask a member of the group to add the bot again."
        case .cannotWrite: "Ask an administrator of the group to allow it, then send again."
        case .topicClosed: "Ask an administrator of the group to reopen the topic."
        case .topicDeleted: "Complete the session, or reply in another topic's session."
        case .groupUpgraded: "Send a new message instead."
        }
    }
}

extension Problem {
    /// The refusal of a reply, edit, deletion or resend.
    package init(_ obstacle: ReplyObstacle) {
        self = Problem(
            409, "cannot_reply", "Cannot write to this chat", detail: obstacle.text,
            hint: obstacle.advice)
        self.obstacle = obstacle.rawValue
    }
}
