import Wire

/// A message in a group, or in a Business account's chat with a person.
public struct ChatMessage: Hashable, Sendable {
    /// What the message is.
    public enum Content: Hashable, Sendable {
        /// Something that somebody wrote. Its `from`, `chat` and `topic` are not set.
        indirect case written(Message)
        /// A group became a supergroup. Both chats get such a message.
        case migration(from: Int64, to: Int64)
        /// The topic was created or renamed.
        case topicNamed(Text)
        /// The topic was closed (true) or reopened.
        case topicClosed(Bool)
        /// A member left or was removed, perhaps the bot itself.
        case memberLeft
        /// Any other service message, or an ephemeral message.
        case service
    }

    /// The group, or the person with whom the account chats.
    public var chat: ChatParty
    /// The Business connection; nil in a group.
    public var connection: Text?
    /// The chat on whose behalf the message was sent, or else its sender.
    public var sender: ChatParty?
    /// An anonymous administrator's title, or a channel post's signature; may be empty.
    public var signature: Text
    /// The forum topic; 0 for General and outside forums.
    public var topic: Int64
    /// The name with which the topic was created, if the message reveals it.
    public var firstTopicName: Text
    /// Whether Telegram copied it from the group's linked channel.
    public var isAutomaticForward: Bool
    /// Whether it is a greeting, an away message or a scheduled message.
    public var isFromOffline: Bool
    /// Whether a connected bot sent it on the sender's behalf.
    public var isFromBusinessBot: Bool
    /// Who first wrote the message that this one replies to; 0 if unknown.
    public var repliedSender: Int64
    /// Who first wrote a forwarded message or story; 0 if unknown.
    public var forwardedSender: Int64
    /// Whose contact card or story a forward holds; 0 if unknown.
    public var forwardedSubject: Int64 = 0
    /// The same for the message, in another chat or topic, that this one replies to.
    public var repliedSubject: Int64 = 0
    /// The first sender's name, if this message replies to a forward that hides their account.
    public var repliedHiddenName: Text = ""
    /// The sender of the message that this one replies to, and the people whom it mentions without
    /// a username.
    public var addressees: [ChatParty] = []
    /// Whether a field was longer than `UpdateLimits` allow.
    public var isTruncated = false
    /// What the message is.
    public var content = Content.service

    /// The fields of messages that are addressed to nobody, or only to the bot. `MessageDecoder`
    /// knows those that also occur in private chats. An unknown field counts as content, so that
    /// a new kind of message is not lost.
    private static let serviceFields: [Text] = [
        "new_chat_members", "new_chat_member", "new_chat_title", "new_chat_photo",
        "delete_chat_photo", "group_chat_created", "supergroup_chat_created", "chat_owner_left",
        "chat_owner_changed", "video_chat_scheduled", "video_chat_started", "video_chat_ended",
        "video_chat_participants_invited", "giveaway_created", "giveaway_completed",
        "successful_payment", "refunded_payment", "ephemeral_message_id",
    ]

    /// A message as the result of a call has it.
    public init?(result: JSONValue) {
        self.init(JSONScanner(result.serialized(), itemLimit: UpdateLimits.items))
    }

    init?(_ start: JSONScanner?) {
        let object = LazyObject(start)
        connection = object["business_connection_id"].connectionID
        guard var json = start, let chat = ChatParty(object["chat"]),
            connection == nil ? chat.isGroup : chat.id > 0
        else { return nil }
        self.chat = chat
        sender = Self.sender(of: object)
        signature = (object["author_signature"].text ?? "").shortened(toBytes: UpdateLimits.field)
        // Outside forums, a reply has the ID of its thread in the same field.
        let isInTopic = connection == nil && object["is_topic_message"].bool == true
        topic = isInTopic ? max(0, object["message_thread_id"].int ?? 0) : 0
        isAutomaticForward = object["is_automatic_forward"].bool ?? false
        isFromOffline = object["is_from_offline"].bool ?? false
        isFromBusinessBot = object.has("sender_business_bot")
        // A message in a topic that replies to nothing has the topic's creation in this field.
        let replied = LazyObject(object.scanner(at: "reply_to_message"))
        firstTopicName = replied["forum_topic_created"].field("name")
        let repliedSender = replied.has("forum_topic_created") ? nil : Self.sender(of: replied)
        let origin: JSONValue? = object["external_reply"]["origin"]
        self.repliedSender =
            Self.senderID(of: origin)
            ?? ChatParty(object["reply_to_story"]["chat"])?.id
            ?? Self.senderID(of: replied["forward_origin"]) ?? repliedSender?.id ?? 0
        forwardedSender =
            Self.senderID(of: object["forward_origin"])
            ?? ChatParty(object["story"]["chat"])?.id ?? 0
        if object.has("forward_origin") { forwardedSubject = Self.subject(of: object) }
        repliedSubject = Self.subject(of: LazyObject(object.scanner(at: "external_reply")))
        repliedHiddenName = replied["forward_origin"].field("sender_user_name")
        if let event = Self.event(in: object, of: chat) {
            content = event
            return
        }
        // `LazyObject` has checked the syntax.
        let decoded = try? MessageDecoder.decode(&json, kind: "", readsOnlyContent: true)
        guard case .message(var message)? = decoded, message.messageID > 0 else { return }
        message.topic = 0
        // A forward involves two people, and an erasure or a block would find only one of them.
        if chat.isGroup, replied.has("forward_origin") { message.repliedText = "" }
        (content, isTruncated) = (.written(message), json.hasTruncated)
        if let addressee = Self.sender(ofOrigin: origin) ?? repliedSender {
            addressees = [addressee]
        }
        guard chat.isGroup else { return }
        for field in Self.mentionFields { addressees += Self.mentionedPeople(in: object[field]) }
        addressees += Self.mentionedPeople(in: object["checklist_tasks_added"]["tasks"] ?? .null)
    }

    private static let mentionFields: [Text] = [
        "entities", "caption_entities", "rich_message", "checklist", "poll",
    ]

    /// The user of each `text_mention` entity or span. The scanner's limits bound the tree.
    private static func mentionedPeople(in value: JSONValue) -> [ChatParty] {
        if value["type"]?.text == "text_mention", let user = ChatParty(value["user"]) {
            return [user]
        }
        let children: [JSONValue] = value.elements ?? value.members?.map(\.value) ?? []
        return children.flatMap { mentionedPeople(in: $0) }
    }

    /// Whether it begins with a command, and so is meant for a bot.
    public var isCommand: Bool {
        guard case .written(let message) = content else { return false }
        return message.entities.contains { $0.type == "bot_command" && $0.offset == 0 }
    }

    /// The word after each `@` of the text, as in a mention or in a command for one bot, except in
    /// an email address or URL. The text is searched because only its first entities are kept.
    public var mentionedUsernames: [Text] {
        guard case .written(let message) = content else { return [] }
        let addresses = message.entities.filter { $0.type == "email" || $0.type == "url" }
        let parts = message.text.utf8
            .split(separator: UInt8(ascii: "@"), omittingEmptySubsequences: false)
        var names: [Text] = []
        var offset: Int64 = 0
        for (before, after) in zip(parts, parts.dropFirst()) {
            offset += Int64(MessageText.utf16Units(Text(Array(before)))) + 1
            let isInAddress = addresses.contains {
                (0..<offset).contains($0.offset) && offset - $0.offset < $0.length
            }
            let name = Text(Array(after.prefix(while: Self.usernameBytes.contains)))
            if !isInAddress, !name.isEmpty { names.append(name) }
        }
        return names
    }

    private static let usernameBytes = Set(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_".utf8)

    /// With `sender_chat`, `from` is a placeholder that all such senders share.
    private static func sender(of message: LazyObject) -> ChatParty? {
        ChatParty(message["sender_chat"]) ?? ChatParty(message["from"])
    }

    private static func subject(of message: LazyObject) -> Int64 {
        message["contact"]["user_id"]?.int ?? ChatParty(message["story"]["chat"])?.id ?? 0
    }

    private static func sender(ofOrigin origin: JSONValue?) -> ChatParty? {
        ChatParty(origin?["sender_user"] ?? origin?["sender_chat"] ?? origin?["chat"])
    }

    private static func senderID(of origin: JSONValue?) -> Int64? { sender(ofOrigin: origin)?.id }

    private static func event(in object: LazyObject, of chat: ChatParty) -> Content? {
        if let new = object["migrate_to_chat_id"].int {
            return chat.isGroup && new < 0 ? .migration(from: chat.id, to: new) : .service
        }
        if let old = object["migrate_from_chat_id"].int {
            return chat.isGroup && old < 0 ? .migration(from: old, to: chat.id) : .service
        }
        for field: Text in ["forum_topic_created", "forum_topic_edited"] where object.has(field) {
            // An edit of the icon alone has no name.
            let name = object[field].field("name")
            return name.isEmpty ? .service : .topicNamed(name)
        }
        // Hiding General also closes it.
        if object.has("forum_topic_closed") || object.has("general_forum_topic_hidden") {
            return .topicClosed(true)
        }
        if object.has("forum_topic_reopened") { return .topicClosed(false) }
        if object.has("left_chat_member") { return .memberLeft }
        return serviceFields.contains(where: object.has) ? .service : nil
    }
}
