import Routing
import Wire

extension ReplyObstacle {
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
