import Wire

/// A customer's reaction to a message in a private chat (Bot API, "MessageReactionUpdated").
public struct Reaction: Hashable, Sendable {
    /// The customer.
    public var user: Int64
    /// The message that the customer reacted to.
    public var messageID: Int64
    /// Seconds since 1970, by Telegram's clock; 0 if unknown.
    public var date: Int64
    /// The customer's reactions after the change, in words.
    public var summary: Text

    static func decode(_ json: inout JSONScanner) throws(WireError) -> Update.Content {
        let value = try json.value()
        let chat = Chat(
            id: value["chat"]?["id"]?.int ?? 0, type: value["chat"]?.field("type") ?? "")
        guard chat.isPrivate, let messageID = value["message_id"]?.int else {
            return .other(kind: "message_reaction")
        }
        return .reaction(
            Reaction(
                user: chat.id, messageID: messageID, date: value["date"]?.int ?? 0,
                summary: MessageSummary.ofReaction(value["new_reaction"] ?? .null)))
    }
}
