import Wire

/// Reads one message, field by field in whatever order they come.
struct MessageDecoder {
    private var messageID: Int64?
    private var date: Int64 = 0
    private var from: User?
    private var chat = Chat()
    /// Stands at the chat's value.
    private var chatValue: JSONScanner?
    private var text: Text = ""
    private var caption: Text = ""
    private var replyTo: Int64?
    private var repliedButton: Text?
    private var repliedText: Text = ""
    private var mediaGroup: Text = ""
    /// The content found so far and its rank: an animation also comes as a document, a venue also
    /// as a location, and the more telling one wins.
    private var kind: Text?
    private var rank = 0
    private var file = FoundFile()
    private var location: LocationFacts?
    private var venue: LocationFacts?
    private var contact: ContactFacts?
    private var entities: [MessageEntity] = []
    private var captionEntities: [MessageEntity] = []
    /// The first field that is neither content nor known to go along with content.
    private var unknownField: Text?
    /// What Telegram tells of the chat, in place of content.
    private var event: Text?
    private var editDate: Int64?
    private var topic: Int64 = 0
    /// Stands at the value of `kind`, if that is a rich message or has a summary.
    private var structured: JSONScanner?
    /// Stand at the values of `MessageReferences.fields`.
    private var referenceValues: [(field: Text, value: JSONScanner)] = []

    /// The next value as a message, or as the kind to file it under when it is none for the desk.
    /// With `readsOnlyContent`, it accepts any chat and leaves the chat and the sender unset.
    static func decode(
        _ json: inout JSONScanner, kind: Text, readsOnlyContent: Bool = false
    ) throws(WireError) -> Decoded {
        guard try json.beginObjectOrSkip() else { return .other(kind) }
        var decoder = MessageDecoder()
        while try json.nextKey() { try decoder.field(&json) }
        if readsOnlyContent { (decoder.chat, decoder.from) = (Chat(id: 0), User(id: 0)) }
        return try decoder.finish(kind, isTruncated: &json.hasTruncated)
    }

    private mutating func finish(
        _ updateKind: Text, isTruncated: inout Bool
    ) throws(WireError) -> Decoded {
        let isFromBot = from != nil && chat.id > 0 && from?.id != chat.id
        if from == nil || isFromBot, var chatValue {
            // The customer is the person of the private chat, whoever the sender is.
            from = try Chat.decode(&chatValue).person
            if chatValue.hasTruncated { isTruncated = true }
        }
        guard chat.isPrivate else {
            return .other(chat.id == 0 ? updateKind : chat.kind(of: updateKind))
        }
        guard let messageID, let from else { return .other(updateKind) }
        if self.kind == nil, let event { return .other(event) }
        let kind = kind ?? unknownField ?? "unknown"
        let isText = kind == Self.textKind
        var message = Message(
            messageID: messageID, date: date, from: from,
            chat: Chat(id: chat.id == 0 ? from.id : chat.id), kind: kind,
            text: isText ? text : caption, fileID: file.id, replyTo: replyTo,
            mediaGroup: mediaGroup)
        message.entities = isText ? entities : captionEntities
        (message.file, message.repliedButton) = (file.facts, repliedButton)
        (message.fileKey, message.repliedText) = (file.key, repliedText)
        (message.editDate, message.topic, message.isFromBot) = (editDate, topic, isFromBot)
        for var reference in referenceValues {
            var references = message.references ?? MessageReferences()
            references.read(reference.field, try reference.value.value())
            message.references = references
        }
        if isText { return .message(message) }
        if kind == "sticker", !file.emoji.isEmpty { message.text = Text("Sticker: \(file.emoji)") }
        if rank == Self.structuredRank, var structured {
            let isCut = message.describe(try structured.value())
            if isCut || structured.hasTruncated { isTruncated = true }
        }
        if kind == "location" { message.location = location }
        if kind == "venue" { message.location = venue ?? location }
        if kind == "contact" { message.contact = contact }
        return .message(message)
    }

    private static let textKind: Text = "text"
    private static let structuredRank = 3

    private mutating func field(_ json: inout JSONScanner) throws(WireError) {
        if json.keyIs("message_id") {
            messageID = try json.lenientInt64()
        } else if json.keyIs("from") {
            from = try User.decode(&json)
        } else if json.keyIs("chat") {
            chatValue = json
            chat = try Chat.decode(&json, withNames: false)
        } else if json.keyIs("date") {
            date = try json.lenientInt64() ?? 0
        } else if json.keyIs("text") {
            guard let value = try json.lenientText(maxBytes: UpdateLimits.text) else { return }
            text = value
            found(Self.textKind, rank: 4)
        } else if json.keyIs("caption") {
            caption = try json.lenientText(maxBytes: UpdateLimits.text) ?? ""
        } else if json.keyIs("entities") {
            entities = try MessageEntity.decodeAll(&json)
        } else if json.keyIs("caption_entities") {
            captionEntities = try MessageEntity.decodeAll(&json)
        } else if json.keyIs("reply_to_message") {
            replyTo = try repliedMessage(&json)
        } else if json.keyIs("media_group_id") {
            mediaGroup = try json.lenientText() ?? ""
        } else if json.keyIs("photo") {
            found("photo", rank: 2, try FoundFile.photo(&json))
        } else if json.keyIs("document") {
            found("document", rank: 1, try FoundFile.decode(&json))
        } else if json.keyIs("location") {
            location = try LocationFacts.decode(&json)
            found("location", rank: 1)
        } else {
            try otherField(&json)
        }
    }

    private mutating func otherField(_ json: inout JSONScanner) throws(WireError) {
        for (name, kind) in Self.filedKinds where json.keyIs(name) {
            found(kind, rank: 2, try FoundFile.decode(&json))
            return
        }
        if json.keyIs("venue") {
            venue = try LocationFacts.venue(&json)
            return found("venue", rank: 2)
        }
        if json.keyIs("contact") {
            contact = try ContactFacts.decode(&json)
            return found("contact", rank: 2)
        }
        if json.keyIs("message_thread_id") {
            topic = max(0, try json.lenientInt64() ?? 0)
            return
        }
        if json.keyIs("edit_date") {
            editDate = try json.lenientInt64()
            return
        }
        // Trees are read last, each from a copy of the scanner, so that a large one cannot use up
        // the item limit before the sender is known.
        if MessageReferences.fields.contains(where: { json.keyIs($0) }) {
            let field = json.key
            referenceValues.removeAll { $0.field == field }
            referenceValues.append((field, json))
        } else if !Self.companions.contains(where: { json.keyIs($0) }) {
            if json.keyIs("rich_message") || MessageSummary.describes(json.key) {
                // `user_shared` is the older, shorter form that accompanies `users_shared`.
                if kind == "user_shared" { rank = 0 }
                if rank < Self.structuredRank { structured = json }
                found(json.key, rank: Self.structuredRank)
            } else if Self.events.contains(where: { json.keyIs($0) }) {
                event = event ?? json.key
            } else {
                unknownField = unknownField ?? json.boundedKey()
            }
        }
        try json.skipValue()
    }

    private mutating func found(_ kind: Text, rank: Int, _ file: FoundFile = FoundFile()) {
        guard rank > self.rank else { return }
        self.kind = kind
        self.rank = rank
        self.file = file
    }

    /// Returns the ID of the message that this one replies to, and notes its text and last button.
    private mutating func repliedMessage(_ json: inout JSONScanner) throws(WireError) -> Int64? {
        guard try json.beginObjectOrSkip() else { return nil }
        var id: Int64?
        // Telegram presents a message in a topic as a reply to the topic's creation.
        var isTopicStart = false
        while try json.nextKey() {
            if json.keyIs("message_id") {
                id = try json.lenientInt64()
            } else {
                if json.keyIs("forum_topic_created") { isTopicStart = true }
                noteRepliedText(json)
                if json.keyIs("reply_markup") {
                    var markup = json
                    let row = (try? markup.value())?["inline_keyboard"]?.elements?.last
                    repliedButton = row?.elements?.last?["callback_data"]?.text
                }
                try json.skipValue()
            }
        }
        return isTopicStart ? nil : id
    }

    /// Reads a member of that message from a copy of the scanner, because cutting its text does not
    /// truncate the update. A file is named only if it has no caption.
    private mutating func noteRepliedText(_ member: JSONScanner) {
        let isText = member.keyIs("text") || member.keyIs("caption")
        guard isText || (repliedText.isEmpty && Self.namedFiles.contains { member.keyIs($0) })
        else { return }
        var json = member
        // The caller skips the same value, and reports what is wrong with it.
        guard let value = try? json.value() else { return }
        let text = isText ? value.text : MessageSummary.ofMedia(member.key, value)
        repliedText = (text ?? "").shortened(toBytes: UpdateLimits.repliedText)
    }

    private static let namedFiles: [StaticString] = [
        "photo", "document", "video", "audio", "voice",
    ]

    private static let filedKinds: [(StaticString, Text)] = [
        ("sticker", "sticker"), ("voice", "voice"), ("video", "video"), ("audio", "audio"),
        ("video_note", "video_note"), ("animation", "animation"),
    ]

    /// Fields that come along with content and are none themselves (Bot API, "Message").
    private static let companions: [StaticString] = [
        "receiver_user", "direct_messages_topic", "sender_chat", "sender_boost_count",
        "sender_business_bot", "sender_tag", "business_connection_id", "ephemeral_message_id",
        "is_topic_message", "is_automatic_forward",
        "reply_to_checklist_task_id", "reply_to_poll_option_id", "via_bot", "guest_query_id",
        "guest_bot_caller_user", "guest_bot_caller_chat", "has_protected_content",
        "is_from_offline", "is_paid_post", "author_signature", "paid_star_count",
        "link_preview_options", "suggested_post_info", "effect_id",
        "show_caption_above_media", "has_media_spoiler", "reply_markup", "forward_from",
        "forward_from_chat", "forward_from_message_id", "forward_signature",
        "forward_sender_name", "forward_date",
    ]

    /// Fields of messages that nobody wrote (Bot API, "Message", service messages of private
    /// chats): the desk has nothing to answer there. What a customer means for it, as a shared
    /// contact, a payment, a gift or a form's data, is none of these.
    private static let events: [StaticString] = [
        "pinned_message", "message_auto_delete_timer_changed", "write_access_allowed",
        "chat_background_set", "boost_added", "connected_website", "proximity_alert_triggered",
        "paid_message_price_changed", "forum_topic_created", "forum_topic_edited",
        "forum_topic_closed", "forum_topic_reopened", "managed_bot_created",
        "general_forum_topic_hidden", "general_forum_topic_unhidden",
        "direct_message_price_changed", "channel_chat_created", "community_chat_added",
        "community_chat_removed", "community_chat_joined", "suggested_post_approved",
        "suggested_post_approval_failed", "suggested_post_declined", "suggested_post_paid",
        "suggested_post_refunded", "paid_messages_waived",
    ]
}

extension Message {
    /// Sets the text from the value of the field `kind`; returns whether the text was truncated.
    fileprivate mutating func describe(_ value: JSONValue) -> Bool {
        guard var summary = MessageSummary.of(kind, value) else {
            let rich = RichMessage(value)
            (text, entities) = (rich.text, rich.entities)
            if let found = rich.file {
                (fileID, file, fileKey) = (found.id, found.facts, found.key)
            }
            return rich.isTruncated
        }
        payment = PaymentFacts(kind, value)
        // Paid media and widgets have a caption.
        if !text.isEmpty { summary.utf8 += [UInt8(ascii: "\n")] + text.utf8 }
        let shift = Int64(MessageText.utf16Units(summary) - MessageText.utf16Units(text))
        for index in entities.indices { entities[index].offset &+= shift }
        text = summary.shortened(toBytes: UpdateLimits.text)
        return summary.utf8.count > UpdateLimits.text
    }
}

/// Values of a type that was not expected are passed over, not refused.
extension JSONScanner {
    mutating func lenientText(maxBytes: Int = UpdateLimits.field) throws(WireError) -> Text? {
        if try peek() == .text { return try text(maxBytes: maxBytes) }
        try skipValue()
        return nil
    }

    /// `text` itself when that is the next value, so that it need not be copied; nil, and nothing
    /// taken, when another value comes.
    mutating func takeText(_ text: Text) throws(WireError) -> Text? {
        guard try peek() == .text, textIs(text.utf8) else { return nil }
        try skipValue()
        return text
    }

    /// The current key, truncated like a short field.
    mutating func boundedKey() -> Text {
        let whole = key
        if whole.utf8.count > UpdateLimits.field { hasTruncated = true }
        return whole.prefix(bytes: UpdateLimits.field)
    }

    mutating func lenientBool() throws(WireError) -> Bool? {
        if try peek() == .bool { return try bool() }
        try skipValue()
        return nil
    }

    /// An integer; nil also for fractions, exponents and what does not fit 64 bits.
    mutating func lenientInt64() throws(WireError) -> Int64? {
        if try peek() == .number {
            if let value = int64OrStay() { return value }
        }
        try skipValue()
        return nil
    }

    /// Enters an object; false when the value was something else and was passed over.
    mutating func beginObjectOrSkip() throws(WireError) -> Bool {
        if try peek() == .object {
            try beginObject()
            return true
        }
        try skipValue()
        return false
    }
}
