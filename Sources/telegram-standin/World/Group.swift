import Wire

/// A basic group, a supergroup or a forum, as one bot sees it.
final class Group {
    let id: Int64
    let isSupergroup: Bool
    let creator: Customer
    unowned let bot: Bot
    var title: Text
    var isForum = false
    var linkedChannel: Int64?
    /// The closed topics, which can include `generalTopic`.
    var closedTopics: Set<Int64> = []
    var sendLimit = GroupSendLimit()
    /// The supergroup that has replaced this basic group.
    private(set) var successor: Group?
    private(set) var people: [Int64: Membership]
    private(set) var botMembership = Membership.left
    /// The bot's privacy mode when it was added. A later change has no effect on this group.
    private var isPrivacyModeOn = true
    /// Message 1 records the creation of a supergroup.
    private var nextMessageID: Int64 = 2
    private(set) lazy var chat = Conversation(customer: creator, bot: bot, group: self)

    /// The number of a forum's General topic, which the Bot API neither shows nor accepts.
    static let generalTopic: Int64 = 1
    /// The chat IDs of supergroups and channels are below this.
    static let supergroupBase: Int64 = -1_000_000_000_000

    init(id: Int64, title: Text, isSupergroup: Bool, creator: Customer, bot: Bot) {
        self.id = id
        self.title = title
        self.isSupergroup = isSupergroup
        self.creator = creator
        self.bot = bot
        people = [creator.id: .creator]
    }

    /// The chat as messages show it.
    var json: JSONValue {
        guard isSupergroup else {
            return [
                "id": .int(id), "title": .text(title), "type": "group",
                "all_members_are_administrators": true,
                "accepted_gift_types": Conversation.giftTypes(accepted: false),
            ]
        }
        return JSONValue(present: [
            "id": .int(id), "title": .text(title), "is_forum": isForum ? .bool(true) : .none,
            "type": "supergroup",
        ])
    }

    /// A basic group shares its message numbers with the bot's private chats.
    func takeMessageID() -> Int64 {
        guard isSupergroup else { return bot.takeMessageID() }
        defer { nextMessageID += 1 }
        return nextMessageID
    }

    /// Whether Telegram sends this message to the bot.
    func delivers(_ message: ChatMessage) -> Bool {
        guard botMembership.isPresent else { return false }
        if !isPrivacyModeOn || botMembership.administers || message.isService { return true }
        if message.replyTo.flatMap(chat.message)?.isFromBot == true { return true }
        guard ChatMessage.commands(in: message.text, message.content) != nil else { return false }
        let command = message.text.string.prefix { !$0.isWhitespace }.split(separator: "@")
        return command.count == 1 || command[1].lowercased() == bot.username.string.lowercased()
    }

    // MARK: Members

    /// The Bot API's `ChatMember` for a person or the bot.
    func memberJSON(_ user: Int64) -> JSONValue {
        user == bot.id
            ? botMembership.json(user: bot.userJSON, inSupergroup: isSupergroup)
            : (people[user] ?? .left).json(
                user: bot.world.customer(user).userJSON, inSupergroup: isSupergroup)
    }

    /// Makes a person a member without an update, as if they had joined before the bot.
    func admit(_ person: Customer) {
        if people[person.id]?.isPresent != true { people[person.id] = .member }
        bot.knownUsers.insert(person.id)
    }

    /// Changes a person's status. Only a bot that is an administrator gets `chat_member`.
    func setMembership(_ new: Membership, of person: Customer, by actor: Customer) {
        let old = people[person.id] ?? .left
        guard new != old else { return }
        people[person.id] = new
        if botMembership.administers {
            let change = changeJSON(person.userJSON, from: old, to: new, by: actor.userJSON)
            bot.push("chat_member", change, queue: person.id &+ 6 << 33, lifetime: 86_400)
        }
        if new.isPresent != old.isPresent {
            postMemberChange(person.userJSON, hasJoined: new.isPresent, by: actor)
        }
    }

    /// Changes the bot's status. Without an actor, the bot has made the change itself.
    func setBotMembership(_ new: Membership, by actor: Customer?) {
        let old = botMembership
        guard new != old else { return }
        // A basic group reports a removal as leaving.
        let shown = new == .kicked && !isSupergroup ? .left : new
        notifyBot(from: old, to: shown, by: actor?.userJSON ?? bot.userJSON)
        // The bot still gets the service message about its own removal.
        if old.isPresent, !new.isPresent {
            postMemberChange(bot.userJSON, hasJoined: false, by: actor)
        }
        botMembership = new
        if new.isPresent, !old.isPresent {
            isPrivacyModeOn = bot.isPrivacyModeOn
            postMemberChange(bot.userJSON, hasJoined: true, by: actor)
        }
    }

    private func notifyBot(from old: Membership, to new: Membership, by actor: JSONValue) {
        let change = changeJSON(bot.userJSON, from: old, to: new, by: actor)
        bot.push("my_chat_member", change, queue: id &+ 5 << 33, lifetime: 86_400)
    }

    private func changeJSON(
        _ user: JSONValue, from old: Membership, to new: Membership, by actor: JSONValue
    ) -> JSONValue {
        [
            "chat": json, "from": actor, "date": .int(bot.world.clock.unixTime),
            "old_chat_member": old.json(user: user, inSupergroup: isSupergroup),
            "new_chat_member": new.json(user: user, inSupergroup: isSupergroup),
        ]
    }

    /// Telegram repeats the user in fields from earlier versions of the Bot API.
    private func postMemberChange(_ user: JSONValue, hasJoined: Bool, by actor: Customer?) {
        var envelope = Conversation.Envelope(sender: actor, isFromBot: actor == nil)
        if hasJoined {
            envelope.fields = [.init("new_chat_participant", user), .init("new_chat_member", user)]
            post("new_chat_members", [user], envelope)
        } else {
            envelope.fields = [.init("left_chat_participant", user)]
            post("left_chat_member", user, envelope)
        }
    }

    /// Adds a service message, which reaches the bot even in privacy mode.
    @discardableResult
    func post(_ kind: Text, _ value: JSONValue, _ envelope: Conversation.Envelope) -> ChatMessage {
        var envelope = envelope
        envelope.isService = true
        return chat.customerSends(.other(kind: kind, value), envelope: envelope).message
    }

    // MARK: The upgrade to a supergroup

    /// The updates about an upgrade. Each has its own webhook queue, so any order can occur.
    enum UpgradeNotice: String, CaseIterable {
        /// The bot joins the supergroup. It is never told that it has left the basic group.
        case member
        /// `migrate_to_chat_id`, in the basic group.
        case to
        /// `migrate_from_chat_id`, in the supergroup.
        case from
    }

    /// Replaces this basic group with a supergroup, whose messages are numbered from 1.
    func upgrade(notices: [UpgradeNotice]) -> Group {
        let new = bot.addGroup(
            id: bot.world.newGroupID(isSupergroup: true), title: title, isSupergroup: true,
            creator: creator)
        (new.people, new.botMembership) = (people, botMembership)
        (new.isPrivacyModeOn, new.nextMessageID) = (isPrivacyModeOn, 1)
        successor = new
        for notice in notices {
            switch notice {
            case .member:
                if botMembership.isPresent {
                    new.notifyBot(from: .left, to: botMembership, by: creator.userJSON)
                }
            case .to: post("migrate_to_chat_id", .int(new.id), .init(sender: creator))
            case .from:
                new.post(
                    "migrate_from_chat_id", .int(id), .init(senderChat: .group(signature: nil)))
            }
        }
        return new
    }
}
