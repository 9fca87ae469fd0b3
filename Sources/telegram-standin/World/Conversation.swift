import Wire

/// The messages of one chat: a customer's with the bot or with a Business account, or a group's.
final class Conversation {
    /// In a group, the member who acted last.
    var customer: Customer
    let group: Group?
    let account: BusinessAccount?
    /// The rows of the reply keyboard that the customer sees.
    private(set) var keyboard: JSONValue?
    /// Whether the customer's app hides that keyboard after a press.
    private(set) var isKeyboardOneTime = false
    /// The message that the customer's app is set to reply to, until the customer writes.
    private(set) var forcedReply: Int64?
    unowned let bot: Bot
    /// Whether the customer has ever written to the bot; before that it may not write.
    var isStarted = false
    var isBlocked = false
    /// In the order of their numbers; the oldest are dropped past a bound.
    private(set) var messages: [ChatMessage] = []
    /// What the bot is shown to be doing, the latest last.
    private(set) var actions: [Text] = []
    /// The topic of the latest action.
    private(set) var actionTopic: Int64?
    /// The topics that exist.
    private(set) var topics: Set<Int64> = []
    var rate: RateBucket
    /// Told whenever the bot writes.
    var onBotMessage: ((ChatMessage) -> Void)?

    /// The most messages kept.
    static let maxMessages = 2000
    /// The most actions kept.
    static let maxActions = 100

    init(customer: Customer, bot: Bot, group: Group? = nil, account: BusinessAccount? = nil) {
        self.customer = customer
        self.group = group
        self.account = account
        self.bot = bot
        let world = bot.world
        rate = RateBucket(world.options.chatRate, now: world.clock.machineSeconds)
    }

    /// The chat as the Bot API shows it.
    var chatJSON: JSONValue { group?.json ?? customer.chatJSON }

    /// The Bot API's `AcceptedGiftTypes`.
    static func giftTypes(accepted: Bool) -> JSONValue {
        let kinds: [Text] = [
            "unlimited_gifts", "limited_gifts", "unique_gifts", "premium_subscription",
            "gifts_from_channels",
        ]
        return .object(kinds.map { .init($0, .bool(accepted)) })
    }

    /// The number of the next message.
    func takeMessageID() -> Int64 {
        group?.takeMessageID() ?? account?.takeMessageID() ?? bot.takeMessageID()
    }

    /// The thread of a reply to this message. Only supergroups that are not forums have threads.
    func thread(ofReplyTo id: Int64?) -> Int64? {
        guard let group, group.isSupergroup, !group.isForum else { return nil }
        return id.flatMap(message).map { $0.thread ?? $0.id }
    }

    /// Notifies the bot of a new or edited message if Telegram would; returns the update's ID.
    private func announce(_ message: ChatMessage, isEdit: Bool) -> Int64? {
        let prefix = isEdit ? "edited_" : ""
        if let account {
            return account.push(Text(prefix + "business_message"), message.json(in: self), in: self)
        }
        if group?.delivers(message) == false { return nil }
        return bot.push(
            Text(prefix + "message"), message.json(in: self), queue: group?.id ?? customer.id,
            lifetime: 86_400)
    }

    /// The message with this number.
    func message(_ id: Int64) -> ChatMessage? { index(of: id).map { messages[$0] } }

    private func index(of id: Int64) -> Int? {
        messages.lastIndex { $0.id == id && !$0.isDeleted }
    }

    /// Adds a message at the end.
    func append(_ message: ChatMessage) {
        messages.append(message)
        if messages.count > Self.maxMessages { messages.removeFirst(Self.maxMessages / 10) }
        if message.isFromBot { onBotMessage?(message) }
    }

    /// Applies the markup of a new message of the bot to the customer's app.
    func show(_ markup: ReplyMarkup, of message: Int64) {
        switch markup {
        case .keyboard(let rows, let isOneTime):
            (keyboard, isKeyboardOneTime, forcedReply) = (rows, isOneTime, nil)
        case .removeKeyboard: (keyboard, forcedReply) = (nil, nil)
        case .forceReply: (keyboard, forcedReply) = (nil, message)
        case .inline, .none: break
        }
    }

    /// Changes a message in place; nil when there is none of this number.
    func change(_ id: Int64, _ change: (inout ChatMessage) -> Void) -> ChatMessage? {
        guard let index = index(of: id) else { return nil }
        change(&messages[index])
        return messages[index]
    }

    /// Notes what the bot is shown to be doing.
    func note(action: Text, topic: Int64?) {
        actionTopic = topic
        actions.append(action)
        if actions.count > Self.maxActions { actions.removeFirst() }
    }

    // MARK: What the customer does

    /// The circumstances of a message that the bot receives.
    struct Envelope {
        var topic: Int64?
        /// When it was written; nil for now.
        var date: Int64?
        var fields: [JSONValue.Member] = []
        var makesUpdate: Bool = true
        /// The author; nil for the chat's `customer`.
        var sender: Customer?
        var senderChat: SenderChat?
        var isFromBot: Bool = false
        var isService: Bool = false
    }

    /// The customer sends something: the update goes to the bot.
    func customerSends(
        _ content: ChatMessage.Content, text: Text = "", replyTo: Int64? = nil,
        mediaGroup: Text? = nil, envelope: Envelope = Envelope()
    ) -> (message: ChatMessage, update: Int64?) {
        if isBlocked { setBlocked(false) }
        isStarted = true
        forcedReply = nil
        // Telegram reports a refund as a message from the bot.
        var message = ChatMessage(
            id: takeMessageID(),
            isFromBot: envelope.isFromBot || content.kind == "refunded_payment",
            date: envelope.date ?? bot.world.clock.unixTime,
            content: content, text: text, entities: ChatMessage.commands(in: text, content),
            replyTo: replyTo, mediaGroup: mediaGroup, topic: envelope.topic,
            fields: envelope.fields, sender: envelope.sender ?? customer,
            senderChat: envelope.senderChat, thread: thread(ofReplyTo: replyTo),
            isService: envelope.isService)
        if let account, message.sender === customer {
            account.lastIncoming[customer.id] = message.date
        }
        if content.kind == "forum_topic_created" {
            message.topic = message.id
            topics.insert(message.id)
        }
        append(message)
        return (message, envelope.makesUpdate ? announce(message, isEdit: false) : nil)
    }

    /// The customer presses Start, perhaps on a link with a payload.
    func customerStarts(
        _ payload: Text = "", envelope: Envelope = Envelope()
    ) -> (message: ChatMessage, update: Int64?) {
        let command = payload.isEmpty ? "/start" : "/start \(payload)"
        return customerSends(.text, text: Text(command), envelope: envelope)
    }

    /// The customer changes a message: its text or caption, and what it consists of if that is
    /// given.
    func customerEdits(
        _ id: Int64, text: Text, content: ChatMessage.Content? = nil
    ) -> (message: ChatMessage, update: Int64?)? {
        // The owner of a Business account can also edit what the bot wrote in their name.
        guard account != nil || message(id)?.isFromBot == false else { return nil }
        let date = bot.world.clock.unixTime
        let changed = change(id) {
            $0.text = text
            if let content { $0.content = content }
            $0.entities = ChatMessage.commands(in: text, $0.content)
            $0.editDate = date
        }
        return changed.map { ($0, announce($0, isEdit: true)) }
    }

    /// The customer deletes a topic with its messages. Telegram does not notify the bot.
    func deleteTopic(_ topic: Int64) -> Bool {
        for index in messages.indices where messages[index].topic == topic {
            messages[index].isDeleted = true
        }
        return topics.remove(topic) != nil
    }

    /// The customer replaces their reactions to a message; returns the update's ID, if any.
    func customerReacts(to message: ChatMessage, with emoji: [JSONValue]) -> Int64? {
        let reactions = JSONValue.array(emoji.map { ["type": "emoji", "emoji": $0] })
        _ = change(message.id) { $0.reactions = reactions }
        let value: JSONValue = [
            "chat": chatJSON, "message_id": .int(message.id), "user": customer.userJSON,
            "date": .int(bot.world.clock.unixTime), "old_reaction": message.reactions,
            "new_reaction": reactions,
        ]
        return bot.push("message_reaction", value, queue: customer.id &+ 8 << 33, lifetime: 86_400)
    }

    /// The customer presses a button under a message of the bot. As with Telegram, the data need
    /// not be a button's, and a message that was deleted meanwhile is reported as inaccessible.
    func customerPresses(_ id: Int64, data: Text) -> (query: Text, update: Int64?)? {
        guard let message = messages.last(where: { $0.id == id }), message.isFromBot else {
            return nil
        }
        let shown: JSONValue =
            message.isDeleted
            ? ["message_id": .int(id), "chat": chatJSON, "date": 0] : message.json(in: self)
        let query = bot.world.newQueryID()
        let now = bot.world.clock.seconds
        bot.openCallbacks = bot.openCallbacks.filter { $0.value > now }
        bot.openCallbacks[query] = now + 150
        let value: JSONValue = [
            "id": .text(query), "from": customer.userJSON, "message": shown,
            "chat_instance": .text(Text("\(customer.id &* 7_919 &+ bot.id)")),
            "data": .text(data),
        ]
        let update = bot.push(
            "callback_query", value, queue: customer.id &+ 3 << 33, lifetime: 150)
        return (query, update)
    }

    /// The customer blocks or unblocks the bot; the number of the update, if it changes anything.
    @discardableResult
    func setBlocked(_ blocked: Bool) -> Int64? {
        guard blocked != isBlocked else { return nil }
        isBlocked = blocked
        func member(_ banned: Bool) -> JSONValue {
            banned
                ? ["user": bot.userJSON, "status": "kicked", "until_date": 0]
                : ["user": bot.userJSON, "status": "member"]
        }
        let value: JSONValue = [
            "chat": customer.chatJSON, "from": customer.userJSON,
            "date": .int(bot.world.clock.unixTime), "old_chat_member": member(!blocked),
            "new_chat_member": member(blocked),
        ]
        return bot.push("my_chat_member", value, queue: customer.id &+ 5 << 33, lifetime: 86_400)
    }
}
