import Wire

/// A person, bot, group or channel (Bot API, "User" or "Chat").
public struct ChatParty: Hashable, Sendable {
    /// Negative for groups and channels.
    public var id: Int64
    /// The full name or the title; may be empty.
    public var name: Text
    /// Without `@`; may be empty.
    public var username: Text
    /// The language of a person's app. A chat has none.
    public var language: Text
    /// Whether it is a bot.
    public var isBot: Bool
    /// Whether it is a group or supergroup, other than a channel's direct messages.
    public var isGroup: Bool
    /// Whether it is a group with topics.
    public var isForum: Bool

    /// Telegram's IDs have at most 52 bits and a sign.
    private static let idLimit: UInt64 = 1 << 52

    /// Nil without a valid ID.
    init?(_ value: JSONValue?) {
        guard let value, let id = value["id"]?.int, id != 0, id.magnitude < Self.idLimit else {
            return nil
        }
        (self.id, name, username) = (id, value.name, value.field("username"))
        language = value.field("language_code")
        isBot = value["is_bot"]?.bool ?? false
        isGroup =
            id < 0 && ["group", "supergroup", ""].contains(value.field("type"))
            && value["is_direct_messages"]?.bool != true
        isForum = value["is_forum"]?.bool ?? false
    }
}
