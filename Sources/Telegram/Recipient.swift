import Wire

/// The chat that a call goes to, and the account that makes the call.
public struct Recipient: Hashable, Sendable, ExpressibleByIntegerLiteral {
    /// The `chat_id`.
    public let chat: Int64
    /// The `business_connection_id`; nil if the bot acts as itself.
    public let connection: Text?

    /// A recipient of these parts.
    public init(_ chat: Int64, connection: Text?) {
        (self.chat, self.connection) = (chat, connection)
    }

    /// One of the bot's own chats.
    public init(integerLiteral chat: Int64) { self.init(chat, connection: nil) }

    func write(into json: inout JSONWriter) {
        if let connection { json.field("business_connection_id", connection) }
        json.field("chat_id", chat)
    }
}
