import Wire

/// The checks and methods for calls with a `business_connection_id`.
///
/// The errors in capital letters come from Telegram itself, so the Bot API server's source does
/// not show when they occur.
extension MessageMethods {
    /// Runs `body` if the connection has this right in the request's chat.
    func inBusinessChat(needing right: BusinessAccount.Right, _ body: (Conversation) -> Reply)
        -> Reply
    {
        if arguments["chat_id"].isEmpty { return .bad("chat identifier is empty") }
        guard let person = arguments.int("chat_id") else {
            return .bad("chat identifier must be a valid Integer")
        }
        return withConnection { account, connection in
            if person <= 0 { return .bad("chat must be a private chat") }
            if person == account.owner.id { return .bad("messages must not be sent to self") }
            guard let rights = connection.rights else { return Self.disabledConnection }
            guard rights.contains(right) else { return Self.missingRight }
            guard let chat = account.chats[person], !account.paused.contains(person) else {
                return .bad("BUSINESS_PEER_INVALID")
            }
            guard account.isWindowOpen(for: person) else {
                return .bad("BUSINESS_PEER_USAGE_MISSING")
            }
            return body(chat)
        }
    }

    func getBusinessConnection() -> Reply {
        withConnection { account, connection in .ok(account.json(connection)) }
    }

    func readBusinessMessage() -> Reply {
        inBusinessChat(needing: .read) { chat in
            guard let id = arguments.int("message_id"), id > 0 else {
                return .bad("invalid message identifier specified")
            }
            let person = chat.customer.id
            if let account = chat.account, id > account.readUpTo[person] ?? 0 {
                account.readUpTo[person] = id
            }
            return .ok(true)
        }
    }

    /// The request names no chat, because message IDs are unique within the account.
    func deleteBusinessMessages() -> Reply {
        guard let ids = arguments.json("message_ids")?.elements?.map({ $0.int ?? 0 }) else {
            return .bad("message identifiers are not specified")
        }
        if ids.count > 100 { return .bad("too many message identifiers specified") }
        if ids.contains(where: { $0 <= 0 }) { return .bad("invalid message identifier specified") }
        return withConnection { account, connection in
            guard let rights = connection.rights else { return Self.disabledConnection }
            let found = account.chats.values.flatMap { chat in
                ids.compactMap(chat.message).map { (chat: chat, message: $0) }
            }
            let areOwn = found.allSatisfy(\.message.isFromBot)
            guard rights.contains(.deleteAll) || (rights.contains(.deleteSent) && areOwn) else {
                return Self.missingRight
            }
            if found.contains(where: { account.paused.contains($0.chat.customer.id) }) {
                return .bad("BUSINESS_PEER_INVALID")
            }
            for (chat, message) in found { _ = chat.change(message.id) { $0.isDeleted = true } }
            return .ok(true)
        }
    }

    /// The server remembers disabled and replaced connections, so those are found too.
    private func withConnection(
        _ body: (BusinessAccount, BusinessAccount.Connection) -> Reply
    ) -> Reply {
        let id = arguments["business_connection_id"]
        for account in bot.accounts.values {
            if let connection = account.connections.first(where: { $0.id == id }) {
                return body(account, connection)
            }
        }
        return .bad("business connection not found")
    }

    private static var disabledConnection: Reply { .bad("BUSINESS_CONNECTION_INVALID") }
    /// Telegram gives this error the code 403, which the Bot API server changes to 400.
    private static var missingRight: Reply { .bad("BOT_ACCESS_FORBIDDEN") }
}
