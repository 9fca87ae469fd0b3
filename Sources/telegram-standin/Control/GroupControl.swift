import Wire

/// What the members of a group are made to do. The `person` who acts is the creator by default.
struct GroupControl {
    let group: Group
    let body: JSONValue

    private var world: World { group.bot.world }
    private var person: Customer { body["person"]?.int.map(world.customer) ?? group.creator }

    /// Creates a group that the bot is not in yet. With the `chat_id` of an existing group, it
    /// returns that group.
    static func create(for bot: Bot, _ body: JSONValue) throws(ControlError) -> JSONValue {
        let isForum = body["forum"]?.bool == true
        let isSupergroup = isForum || body["supergroup"]?.bool != false
        let id = body["chat_id"]?.int ?? bot.world.newGroupID(isSupergroup: isSupergroup)
        guard id < 0, let title = body["title"]?.text, let creator = body["creator"]?.int else {
            throw ControlError(400, "title and creator are required, and chat_id must be negative")
        }
        if bot.conversations[id] == nil {
            let group = bot.addGroup(
                id: id, title: title, isSupergroup: isSupergroup,
                creator: bot.world.customer(creator))
            group.isForum = isForum
        }
        return ["chat_id": .int(id)]
    }

    func act(_ action: String) throws(ControlError) -> JSONValue {
        guard group.successor == nil else { throw ControlError(409, "the group was upgraded") }
        let messages = CustomerControl(world: world, body: body)
        switch action {
        case "send":
            group.admit(person)
            return try messages.send(in: group.chat, as: .init(sender: person))
        case "send_anonymously":
            let sender = SenderChat.group(signature: body["signature"]?.text)
            return try messages.send(in: group.chat, as: .init(senderChat: sender))
        case "send_as_channel":
            return try messages.send(in: group.chat, as: .init(senderChat: .channel(channel)))
        case "channel_posts": return try messages.send(in: group.chat, as: automaticForward())
        case "edit": return try messages.edit(in: group.chat)
        case "delete": _ = group.chat.change(try message().id) { $0.isDeleted = true }
        case "pin":
            let pinned = try message()
            let shown = pinned.json(in: group.chat, showsReply: false)
            return post("pinned_message", shown, in: pinned.topic)
        case "rename":
            group.title = try text("title")
            return post("new_chat_title", .text(group.title))
        case "add_bot":
            guard group.bot.joinsGroups else { throw ControlError(409, "joins_groups is off") }
            group.setBotMembership(.member, by: person)
        case "promote_bot": group.setBotMembership(.administrator, by: person)
        case "demote_bot": group.setBotMembership(.member, by: person)
        case "restrict_bot": group.setBotMembership(try restriction(), by: person)
        case "remove_bot": group.setBotMembership(.kicked, by: person)
        case "join": group.setMembership(.member, of: person, by: person)
        case "leave": group.setMembership(.left, of: person, by: person)
        case "promote":
            group.admit(person)
            group.setMembership(.administrator, of: person, by: group.creator)
        case "upgrade": return try upgrade()
        case "make_forum":
            try requireSupergroup()
            group.isForum = true
        case "create_topic", "rename_topic", "close_topic", "reopen_topic", "delete_topic":
            return try changeTopic(action)
        case "use_up_limit":
            guard let seconds = body["seconds"]?.int else {
                throw ControlError(400, "seconds is required")
            }
            group.sendLimit.useUp(until: world.clock.machineSeconds + Double(seconds))
        default: throw ControlError(404, "no such action for a group")
        }
        return [:]
    }

    /// Without a `topic`, the action concerns General.
    private func changeTopic(_ action: String) throws(ControlError) -> JSONValue {
        guard group.isForum else { throw ControlError(409, "the group is not a forum") }
        let topic = body["topic"]?.int
        if let topic, !group.chat.topics.contains(topic) {
            throw ControlError(404, "no such topic")
        }
        switch action {
        case "create_topic":
            let name = JSONValue.text(try text("name"))
            return post("forum_topic_created", ["name": name, "icon_color": 7_322_096])
        case "rename_topic":
            return post("forum_topic_edited", ["name": .text(try text("name"))], in: topic)
        case "close_topic":
            group.closedTopics.insert(topic ?? Group.generalTopic)
            return post("forum_topic_closed", [:], in: topic)
        case "reopen_topic":
            group.closedTopics.remove(topic ?? Group.generalTopic)
            return post("forum_topic_reopened", [:], in: topic)
        default:
            guard let topic, group.chat.deleteTopic(topic) else {
                throw ControlError(400, "General cannot be deleted")
            }
            return [:]
        }
    }

    private func upgrade() throws(ControlError) -> JSONValue {
        guard !group.isSupergroup else { throw ControlError(409, "the group is a supergroup") }
        let all = Group.UpgradeNotice.allCases
        let order = body["order"]?.elements?.compactMap {
            $0.string.flatMap(Group.UpgradeNotice.init)
        }
        if let order, order.count != all.count || Set(order) != Set(all) {
            throw ControlError(400, "order must list member, to and from once each")
        }
        return ["chat_id": .int(group.upgrade(notices: order ?? all).id)]
    }

    /// `denied` lists the permissions that the bot loses.
    private func restriction() throws(ControlError) -> Membership {
        try requireSupergroup()
        let denied = Set(body["denied"]?.elements?.compactMap(\.text) ?? [])
        guard denied.isSubset(of: Membership.permissions) else {
            throw ControlError(400, "denied has an unknown permission")
        }
        return .restricted(denied: denied)
    }

    private var channelID: Int64 { body["channel_id"]?.int ?? Group.supergroupBase - 1_500_000_000 }

    private var channel: JSONValue {
        ["id": .int(channelID), "title": body["channel"] ?? "News", "type": "channel"]
    }

    private func automaticForward() throws(ControlError) -> Conversation.Envelope {
        try requireSupergroup()
        group.linkedChannel = channelID
        let date = JSONValue.int(world.clock.unixTime)
        let post = JSONValue.int(Int64(group.chat.messages.count + 1))
        let origin: JSONValue = [
            "type": "channel", "chat": channel, "message_id": post, "date": date,
        ]
        let fields: [JSONValue.Member] = [
            .init("forward_origin", origin), .init("is_automatic_forward", true),
            .init("forward_from_chat", channel), .init("forward_from_message_id", post),
            .init("forward_date", date),
        ]
        return .init(fields: fields, senderChat: .linkedChannel(channel))
    }

    private func post(_ kind: Text, _ value: JSONValue, in topic: Int64? = nil) -> JSONValue {
        ["message_id": .int(group.post(kind, value, .init(topic: topic, sender: person)).id)]
    }

    private func requireSupergroup() throws(ControlError) {
        guard group.isSupergroup else { throw ControlError(409, "this needs a supergroup") }
    }

    private func message() throws(ControlError) -> ChatMessage {
        guard let message = body["message_id"]?.int.flatMap(group.chat.message) else {
            throw ControlError(404, "no such message")
        }
        return message
    }

    private func text(_ name: String) throws(ControlError) -> Text {
        guard let text = body[name]?.text else { throw ControlError(400, "\(name) is required") }
        return text
    }
}
