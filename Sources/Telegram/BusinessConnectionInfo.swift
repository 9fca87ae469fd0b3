import Wire

/// The link between a person's account and a bot (Bot API, "BusinessConnection").
public struct BusinessConnectionInfo: Hashable, Sendable {
    /// It changes when the owner connects the bot again.
    public var id: Text
    /// The account's owner.
    public var owner: ChatParty
    /// When the connection was made, in seconds since 1970.
    public var date: Int64
    /// False once the owner has disconnected the bot.
    public var isEnabled: Bool
    /// Whether the bot may send and edit messages.
    public var canReply: Bool
    /// Whether it may mark messages as read.
    public var canRead: Bool
    /// Whether it may delete its own messages.
    public var canDeleteSent: Bool
    /// Whether it may delete any message.
    public var canDeleteAll: Bool

    /// Reads an update's value or the result of `getBusinessConnection`; nil for anything else.
    public init?(_ value: JSONValue) {
        guard let id = value["id"]?.connectionID, let owner = ChatParty(value["user"]), owner.id > 0
        else { return nil }
        (self.id, self.owner, date) = (id, owner, value["date"]?.int ?? 0)
        isEnabled = value["is_enabled"]?.bool ?? false
        let rights = value["rights"] ?? .null
        // Servers before Bot API 9.0 have only the outer field.
        canReply = (rights["can_reply"] ?? value["can_reply"])?.bool ?? false
        canRead = rights["can_read_messages"]?.bool ?? false
        canDeleteSent = rights["can_delete_sent_messages"]?.bool ?? false
        canDeleteAll = rights["can_delete_all_messages"]?.bool ?? false
    }
}

extension JSONValue {
    /// The value as a connection's ID. A truncated ID would be useless, so a long one is nil.
    var connectionID: Text? {
        text.flatMap { (1...UpdateLimits.field).contains($0.utf8.count) ? $0 : nil }
    }
}
