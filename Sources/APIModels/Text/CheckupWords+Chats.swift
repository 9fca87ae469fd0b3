import Routing
import Wire

// The checkup's findings about Business accounts and client groups.
extension CheckupWords {
    func tell(_ finding: Checkup.ChatFinding, in evidence: inout API.Evidence) {
        evidence.chat = finding.chat.flatMap(state.connectedChat).map {
            API.Named(id: "\($0.id)", name: $0.title.string)
        }
        let name = evidence.chat?.name ?? ""
        evidence.text =
            switch finding {
            case .served(let chats): "\(count(chats, "chat")) approved and connected."
            case .requests(let chats):
                "\(count(chats, "chat")) waiting for approval; their messages reach no agent."
            case .businessModeOff: "The bot cannot be connected to Business accounts."
            case .groupsNotAllowed: "The bot cannot be added to groups."
            case .privacyModeOn:
                "Privacy mode is on, so in groups the bot will get only commands and replies to it."
            case .privacyMode:
                "Privacy mode is on and the bot is not an administrator of \(name), so it gets "
                    + "only commands and replies to it."
            case .disconnected: "\(name) has disconnected the bot from their account."
            case .removed: "The bot was removed from \(name)."
            case .restricted: "The bot may not send messages in \(name)."
            case .cannotReply: "\(name) has not allowed the bot to reply to messages."
            case .missingRights(_, let rights):
                "\(name) has not allowed the bot to "
                    + rights.checkupWords.map(\.action).joined(separator: " or ") + "."
            case .answeredByBoth(let chats):
                "In \(count(chats, "chat")), both the bot program and the agents may answer."
            }
    }

    func fix(_ finding: Checkup.ChatFinding) -> String? {
        switch finding {
        case .served: nil
        case .requests: "Approve or decline each request on the Accounts and groups tab."
        case .businessModeOff:
            "In BotFather, open the bot's settings and turn on Secretary Mode (formerly Business "
                + "Mode)."
        case .groupsNotAllowed: "Send /setjoingroups to BotFather and choose Enable."
        case .privacyModeOn:
            "Send /setprivacy to BotFather and choose Disable before you add the bot to a group. "
                + "If it is already in a group, remove it and add it again."
        case .privacyMode:
            "Send /setprivacy to BotFather and choose Disable, then remove the bot from each group "
                + "and add it again. Alternatively, make the bot an administrator of the group."
        case .disconnected: "Ask the owner to connect the bot again, or decline the account."
        case .removed: "Add the bot to the group again, or decline the group."
        case .restricted: "Ask an administrator of the group to let the bot send messages."
        case .cannotReply, .missingRights:
            "Ask the owner to give the bot these permissions in Telegram, under Settings, Telegram "
                + "Business, Chatbots."
        case .answeredByBoth:
            "If only agents should answer there, change that on the Accounts and groups tab."
        }
    }
}

extension BusinessRights {
    /// The API's name and a description of each of these rights that the checkup reports.
    var checkupWords: [(name: String, action: String)] {
        (contains(.read) ? [("read", "mark messages as read")] : [])
            + (contains(.deleteSent) ? [("deleteSent", "delete its messages")] : [])
    }
}
