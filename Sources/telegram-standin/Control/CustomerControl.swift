import Wire

/// What a customer is made to do.
struct CustomerControl {
    let world: World
    let body: JSONValue

    /// Changes who the customer is.
    func update(_ id: Int64) -> JSONValue {
        let customer = world.customer(id)
        if let text = body["first_name"]?.text { customer.firstName = text }
        if let text = body["last_name"]?.text { customer.lastName = text }
        if let text = body["username"]?.text { customer.username = text }
        if let text = body["language_code"]?.text { customer.languageCode = text }
        return customer.userJSON
    }

    /// Does what the last part of the path says.
    func act(_ action: String, _ id: Int64) throws(ControlError) -> JSONValue {
        let customer = world.customer(id)
        if action == "deactivate" {
            customer.isDeactivated = true
            return customer.userJSON
        }
        let chat = try chat(of: customer)
        switch action {
        case "send":
            // On the clock of the bot's `calls`, for measuring round trips.
            let now = JSONValue.int(Int64(world.clock.machineSeconds * 1000))
            return .object((try send(in: chat).members ?? []) + [.init("milliseconds", now)])
        case "open":
            let envelope: Conversation.Envelope = .init(makesUpdate: false)
            return Self.result(chat.customerStarts(envelope: envelope))
        case "pay":
            guard let message = body["message_id"]?.int, let (query, update) = chat.pay(message)
            else { throw ControlError(400, "message_id (of an invoice) is required") }
            return Self.result(query: query, update)
        case "inline_query":
            let (query, update) = chat.askInline(body["query"]?.text ?? "")
            return Self.result(query: query, update)
        case "edit":
            return try edit(in: chat)
        case "press":
            guard let message = body["message_id"]?.int, let data = body["data"]?.text,
                let (query, update) = chat.customerPresses(message, data: data)
            else { throw ControlError(400, "message_id (of a bot message) and data are required") }
            return Self.result(query: query, update)
        case "react":
            guard let message = body["message_id"]?.int.flatMap(chat.message),
                let emoji = body["emoji"]?.elements
            else { throw ControlError(400, "message_id and emoji (a list) are required") }
            return [
                "update_id": chat.customerReacts(to: message, with: emoji).map { .int($0) } ?? nil
            ]
        case "create_topic":
            let topic: JSONValue = ["name": body["name"] ?? "New topic", "icon_color": 7_322_096]
            return Self.result(chat.customerSends(.other(kind: "forum_topic_created", topic)))
        case "delete_topic":
            guard let topic = body["topic"]?.int, chat.deleteTopic(topic) else {
                throw ControlError(404, "no such topic")
            }
            return ["topic": .int(topic)]
        case "block", "unblock":
            let update = chat.setBlocked(action == "block")
            return ["update_id": update.map { .int($0) } ?? nil]
        default: throw ControlError(404, "no such action for a customer")
        }
    }

    private func chat(of customer: Customer) throws(ControlError) -> Conversation {
        let name = body["bot"]?.text ?? (world.bots.count == 1 ? world.bots[0].username : "")
        guard let bot = world.bot(named: name) else { throw ControlError(404, "no such bot") }
        guard let group = body["group"]?.int else { return bot.conversation(with: customer) }
        guard group < 0 else { throw ControlError(400, "group must be a negative chat ID") }
        return bot.group(group, member: customer)
    }

    /// `{message_id, text}`, or what `send` takes with a `kind`.
    func edit(in chat: Conversation) throws(ControlError) -> JSONValue {
        let text = body["text"]?.text ?? body["caption"]?.text
        var new: ChatMessage.Content?
        if let kind = body["kind"]?.text { new = try content(kind, chat.bot) }
        guard let message = body["message_id"]?.int, text != nil || new != nil,
            let edited = chat.customerEdits(message, text: text ?? "", content: new)
        else {
            throw ControlError(
                400, "message_id (of a customer message) and text or kind are required")
        }
        return Self.result(edited)
    }

    /// `{text}`, `{start}` or `{kind, caption?, bytes?, file_name?, mime_type?, size?, value?}`.
    /// Each may have a `topic`, a `date`, a `reply_to` with a `quote`, and further `fields` of the
    /// Bot API's message. `author` names a sender other than the chat's customer.
    func send(
        in chat: Conversation, as author: Conversation.Envelope = .init()
    ) throws(ControlError) -> JSONValue {
        let replyTo = body["reply_to"]?.int
        let original = replyTo.flatMap(chat.message)
        let group = body["media_group_id"]?.text
        var envelope = author
        envelope.topic = body["topic"]?.int ?? (chat.group == nil ? nil : original?.topic)
        envelope.date = body["date"]?.int
        envelope.fields += body["fields"]?.members ?? []
        if let quote = body["quote"]?.text {
            envelope.fields.append(.init("quote", try Self.quote(quote, of: original)))
        }
        if let topic = envelope.topic, !chat.topics.contains(topic) {
            throw ControlError(404, "no such topic")
        }
        if let start = body["start"]?.text {
            return Self.result(chat.customerStarts(start, envelope: envelope))
        }
        if let text = body["text"]?.text {
            return Self.result(
                chat.customerSends(.text, text: text, replyTo: replyTo, envelope: envelope))
        }
        guard let kind = body["kind"]?.text else {
            throw ControlError(400, "text, start or kind is required")
        }
        let sent = chat.customerSends(
            try content(kind, chat.bot), text: body["caption"]?.text ?? "", replyTo: replyTo,
            mediaGroup: group, envelope: envelope)
        return Self.result(sent)
    }

    private static func quote(
        _ part: Text, of original: ChatMessage?
    ) throws(ControlError) -> JSONValue {
        let units = Array((original?.text ?? "").string.utf16)
        guard let range = units.firstRange(of: Array(part.string.utf16)) else {
            throw ControlError(400, "quote must be a part of the message reply_to")
        }
        return ["text": .text(part), "position": .int(Int64(range.lowerBound)), "is_manual": true]
    }

    private func content(
        _ kind: Text, _ bot: Bot
    ) throws(ControlError) -> ChatMessage.Content {
        if let value = body["value"] { return .other(kind: kind, value) }
        return try files(kind, bot)
    }

    /// The file of a kind; a photo comes in two sizes.
    private func files(_ kind: Text, _ bot: Bot) throws(ControlError) -> ChatMessage.Content {
        let kinds: [Text: (type: Text, name: Text)] = [
            "photo": ("image/jpeg", "photo.jpg"), "document": ("application/pdf", "file.pdf"),
            "voice": ("audio/ogg", "voice.oga"), "audio": ("audio/mpeg", "audio.mp3"),
            "video": ("video/mp4", "video.mp4"), "video_note": ("video/mp4", "note.mp4"),
            "animation": ("video/mp4", "animation.mp4"), "sticker": ("image/webp", "sticker.webp"),
        ]
        guard let standard = kinds[kind] else {
            throw ControlError(400, "a message of this kind needs a value")
        }
        var bytes = Array("the bytes of a \(kind)".utf8)
        if let encoded = body["bytes"]?.text {
            guard let decoded = Base64.decode(encoded.utf8) else {
                throw ControlError(400, "bytes is not valid Base64")
            }
            bytes = decoded
        }
        let name = body["file_name"]?.text ?? standard.name
        let type = body["mime_type"]?.text ?? standard.type
        func add(_ bytes: [UInt8], size: Int?) -> StoredFile {
            bot.files.add(
                kind: kind, bytes: bytes, name: name, mimeType: type, size: size, bot: bot.id)
        }
        let thumbnail = kind == "photo" ? [add(FileShelf.small(bytes), size: nil)] : []
        let size = body["size"]?.int.map { Int(clamping: $0) }
        return .files(kind: kind, thumbnail + [add(bytes, size: size)])
    }

    private static func result(_ sent: (message: ChatMessage, update: Int64?)) -> JSONValue {
        [
            "message_id": .int(sent.message.id), "update_id": sent.update.map { .int($0) } ?? nil,
            "message": ControlAPI.json(sent.message),
        ]
    }

    private static func result(query: Text, _ update: Int64?) -> JSONValue {
        ["query_id": .text(query), "update_id": update.map { .int($0) } ?? nil]
    }

    /// Clicks a magic link and presses Start: `{url, user_agent?}`.
    func click(
        _ id: Int64, completion: @escaping (Result<JSONValue, ControlError>) -> Void
    ) throws(ControlError) {
        guard let text = body["url"]?.text, let url = WebURL(text) else {
            throw ControlError(400, "url is required")
        }
        let customer = world.customer(id)
        let agent = body["user_agent"]?.string ?? Visitor.browsers[0]
        LinkClick.follow(url, userAgent: agent, world: world) { [world] result in
            switch result {
            case .failure(let error): completion(.failure(ControlError(502, error.reason)))
            case .success(let found):
                guard let bot = world.bot(named: found.bot) else {
                    return completion(
                        .failure(
                            ControlError(404, "the link redirects to an unknown bot: \(found.bot)"))
                    )
                }
                let sent = bot.conversation(with: customer).customerStarts(found.payload)
                var members = Self.result(sent).members ?? []
                members.append(.init("payload", .text(found.payload)))
                members.append(.init("bot", .text(bot.username)))
                completion(.success(.object(members)))
            }
        }
    }
}
