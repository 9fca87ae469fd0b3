import Wire

/// A person's account that is connected to a bot, and the account's chats with other people.
final class BusinessAccount {
    let owner: Customer
    unowned let bot: Bot
    /// The owner's connections, the current one last. Only that one can be enabled.
    private(set) var connections: [Connection] = []
    /// By the other person's ID. They are separate from those people's chats with the bot.
    private(set) var chats: [Int64: Conversation] = [:]
    /// The people in whose chats the owner has paused the bot.
    var paused: Set<Int64> = []
    /// When each person last wrote, in seconds since 1970.
    var lastIncoming: [Int64: Int64] = [:]
    /// The newest message of each chat that the bot has marked as read.
    var readUpTo: [Int64: Int64] = [:]
    /// Telegram numbers the messages of all private chats of an account together.
    private var nextMessageID: Int64 = 1

    /// How long after a person's message the bot may act in their chat.
    static let windowSeconds: Int64 = 86_400

    /// The rights that concern messages, named as in the Bot API.
    enum Right: String, CaseIterable {
        case reply = "can_reply"
        case read = "can_read_messages"
        case deleteSent = "can_delete_sent_messages"
        case deleteAll = "can_delete_all_messages"
    }

    struct Connection {
        let id: Text
        let date: Int64
        /// Nil while the connection is disabled.
        var rights: Set<Right>?
    }

    init(owner: Customer, bot: Bot) {
        self.owner = owner
        self.bot = bot
    }

    var connectionID: Text { connections.last?.id ?? "" }

    /// The chat with a person, created if necessary.
    func chat(with person: Customer) -> Conversation {
        let chat = chats[person.id] ?? Conversation(customer: person, bot: bot, account: self)
        chats[person.id] = chat
        return chat
    }

    func takeMessageID() -> Int64 {
        defer { nextMessageID += 1 }
        return nextMessageID
    }

    /// Replaces the current connection with one that has a new ID.
    func addConnection(rights: Set<Right>) {
        if !connections.isEmpty { connections[connections.count - 1].rights = nil }
        let id = Text("bc-\(bot.world.newQueryID())")
        connections.append(Connection(id: id, date: bot.world.clock.unixTime, rights: nil))
        setRights(rights)
    }

    /// Changes the current connection and notifies the bot. Nil disables the connection.
    func setRights(_ rights: Set<Right>?) {
        guard let index = connections.indices.last else { return }
        connections[index].rights = rights
        bot.push(
            "business_connection", json(connections[index]), queue: owner.id &+ 10 << 33,
            lifetime: 86_400)
    }

    /// The connection as the Bot API shows it. Rights that were not granted are omitted.
    func json(_ connection: Connection) -> JSONValue {
        let rights = connection.rights.map { granted in
            JSONValue.object(
                Right.allCases.filter(granted.contains).map { .init(Text($0.rawValue), true) })
        }
        return JSONValue(present: [
            "id": .text(connection.id), "user": owner.userJSON, "user_chat_id": .int(owner.id),
            "date": .int(connection.date), "is_enabled": .bool(rights != nil),
            "can_reply": .bool(connection.rights?.contains(.reply) == true), "rights": rights,
        ])
    }

    /// Whether the person has written within the last 24 hours.
    func isWindowOpen(for person: Int64) -> Bool {
        lastIncoming[person].map { bot.world.clock.unixTime - $0 < Self.windowSeconds } ?? false
    }

    /// Queues an update about a chat, unless the connection is disabled or the chat is paused.
    @discardableResult
    func push(_ kind: Text, _ value: JSONValue, in chat: Conversation) -> Int64? {
        let person = chat.customer.id
        guard connections.last?.rights != nil, !paused.contains(person) else { return nil }
        bot.knownUsers.insert(person)
        return bot.push(kind, value, queue: person &+ 11 << 33, lifetime: 86_400)
    }

    /// The owner or the other person deletes messages. The update does not say who did.
    func delete(_ ids: [Int64], in chat: Conversation) {
        for id in ids { _ = chat.change(id) { $0.isDeleted = true } }
        let value: JSONValue = [
            "business_connection_id": .text(connectionID), "chat": chat.chatJSON,
            "message_ids": .array(ids.map { .int($0) }),
        ]
        push("deleted_business_messages", value, in: chat)
    }
}
