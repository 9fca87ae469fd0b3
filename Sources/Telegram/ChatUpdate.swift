import Wire

/// An update of a Business account or a group.
///
/// `Update.decode` files these under `other`, and they are decoded in a second pass, so that
/// private chats do not pay for them. Like that decoder, this one ignores what it does not expect.
public enum ChatUpdate: Hashable, Sendable {
    /// An account was connected or disconnected, or changed the bot's rights.
    case connection(BusinessConnectionInfo)
    /// The bot's status in a group changed. `addedBy` is set if a person has just added it.
    case membership(ChatParty, BotStatus, addedBy: ChatParty?)
    /// A new or edited message, or a service message.
    case message(ChatMessage, isEdit: Bool)
    /// A member's reactions to a message in a group changed. `Reaction.user` is the member.
    case reaction(ChatParty, by: ChatParty, Reaction)
    /// Messages were deleted in a Business account's chat with a person.
    case deletion(ChatParty, connection: Text, messageIDs: [Int64])

    /// The bot's status in a group.
    public enum BotStatus: Hashable, Sendable {
        /// The bot may write.
        case member, administrator
        /// It is in the group, but may not write.
        case restricted
        /// It has left or was removed.
        case removed
    }

    /// The kinds of updates that a bot needs for Business accounts.
    public static let businessKinds: [Text] = [
        "business_connection", "business_message", "edited_business_message",
        "deleted_business_messages",
    ]

    /// The field of each kind that `Update.decode` gives to these updates.
    private static let fields: [Text: Text] = [
        "message/group": "message", "message/supergroup": "message",
        "edited_message/group": "edited_message", "edited_message/supergroup": "edited_message",
        "my_chat_member/group": "my_chat_member", "my_chat_member/supergroup": "my_chat_member",
        "message_reaction": "message_reaction",
    ]

    /// Decodes the body of an update that is `other(kind:)`. Nil unless it is of a Business
    /// account or a group; a channel's direct messages are neither.
    public init?(kind: Text, body: [UInt8]) {
        guard let field = Self.businessKinds.contains(kind) ? kind : Self.fields[kind] else {
            return nil
        }
        let root = LazyObject(
            JSONScanner(body, depthLimit: Update.depthLimit, itemLimit: UpdateLimits.items))
        let update: ChatUpdate? =
            switch field {
            case "business_connection": BusinessConnectionInfo(root[field]).map(Self.connection)
            case "deleted_business_messages": Self.deletion(LazyObject(root.scanner(at: field)))
            case "my_chat_member": Self.membership(root[field])
            case "message_reaction": Self.reaction(root[field])
            default:
                ChatMessage(root.scanner(at: field)).map {
                    .message($0, isEdit: field.utf8.starts(with: "edited_".utf8))
                }
            }
        guard let update else { return nil }
        self = update
    }

    /// The group's chat ID, the person in a Business chat, or the owner of a connection.
    public var chatID: Int64 {
        switch self {
        case .connection(let connection): connection.owner.id
        case .message(let message, _): message.chat.id
        case .membership(let chat, _, _), .reaction(let chat, _, _), .deletion(let chat, _, _):
            chat.id
        }
    }

    private static func deletion(_ object: LazyObject) -> ChatUpdate? {
        guard let connection = object["business_connection_id"].connectionID,
            let chat = ChatParty(object["chat"]), chat.id > 0
        else { return nil }
        let ids = (object["message_ids"].elements ?? []).compactMap(\.int).filter { $0 > 0 }
        guard !ids.isEmpty else { return nil }
        return .deletion(
            chat, connection: connection, messageIDs: Array(ids.prefix(UpdateLimits.deletedIDs)))
    }

    private static func membership(_ value: JSONValue) -> ChatUpdate? {
        guard let chat = ChatParty(value["chat"]), chat.isGroup,
            let new = status(of: value["new_chat_member"])
        else { return nil }
        let isAdded = new != .removed && status(of: value["old_chat_member"]) == .removed
        // An anonymous administrator appears as a bot.
        let person = ChatParty(value["from"]).flatMap { $0.isBot || $0.id < 0 ? nil : $0 }
        return .membership(chat, new, addedBy: isAdded ? person : nil)
    }

    private static func status(of member: JSONValue?) -> BotStatus? {
        switch member?["status"]?.string {
        case "creator", "administrator": .administrator
        case "member": .member
        case "restricted" where member?["is_member"]?.bool == false: .removed
        case "restricted": member?["can_send_messages"]?.bool == true ? .member : .restricted
        case "left", "kicked": .removed
        default: nil
        }
    }

    private static func reaction(_ value: JSONValue) -> ChatUpdate? {
        guard let chat = ChatParty(value["chat"]), chat.isGroup,
            let actor = ChatParty(value["actor_chat"] ?? value["user"]),
            let messageID = value["message_id"]?.int, messageID > 0
        else { return nil }
        let reaction = Reaction(
            user: actor.id, messageID: messageID, date: value["date"]?.int ?? 0,
            summary: MessageSummary.ofReaction(value["new_reaction"] ?? .null))
        return .reaction(chat, by: actor, reaction)
    }
}
