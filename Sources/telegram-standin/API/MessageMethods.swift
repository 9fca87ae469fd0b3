import Telegram
import Wire

/// The methods that write to a chat, and those about files and buttons.
struct MessageMethods {
    let world: World
    let bot: Bot
    let arguments: Arguments
    /// Set for one file of `sendMediaGroup`.
    var albumStep: AlbumStep?

    /// The largest upload, the largest photo among them, and the largest download, in bytes.
    static let maxUpload = 50 << 20
    static let maxPhoto = 10 << 20
    static let maxDownload = 20 << 20

    /// Runs `body` if the bot has this access to the request's chat in its own name.
    func inChat(_ access: ChatAccess, _ body: (Conversation) -> Reply) -> Reply {
        if arguments["chat_id"].isEmpty { return .bad("chat_id is empty") }
        guard let id = arguments.int("chat_id") else { return .bad("chat not found") }
        if let group = bot.conversations[id]?.group {
            return group.refusal(of: access) ?? body(group.chat)
        }
        guard let conversation = bot.conversations[id], conversation.isStarted else {
            return bot.knownUsers.contains(id) && access == .write
                ? .error(403, "Forbidden: bot can't initiate conversation with a user")
                : .bad("chat not found")
        }
        if conversation.customer.isDeactivated {
            return .error(403, "Forbidden: user is deactivated")
        }
        if conversation.isBlocked { return .error(403, "Forbidden: bot was blocked by the user") }
        if let topic, !conversation.topics.contains(topic) { return Self.threadNotFound }
        return body(conversation)
    }

    /// Like `inChat`, for the methods that accept a `business_connection_id`.
    private func inAnyChat(_ access: ChatAccess, _ body: (Conversation) -> Reply) -> Reply {
        arguments["business_connection_id"].isEmpty
            ? inChat(access, body) : inBusinessChat(needing: .reply, body)
    }

    /// Like `inAnyChat`, for a request with buttons, which are checked first.
    private func writingInChat(
        _ access: ChatAccess, _ body: (Conversation, ReplyMarkup) -> Reply
    ) -> Reply {
        .catching { () throws(BadRequest) in
            let markup = try ReplyMarkup(arguments)
            return inAnyChat(access) { body($0, markup) }
        }
    }

    private var topic: Int64? { arguments.int("message_thread_id").flatMap { $0 > 0 ? $0 : nil } }

    /// The request's topic. Business chats and groups that are not forums ignore it.
    private func topic(in conversation: Conversation) -> Int64? {
        conversation.account != nil || conversation.group?.isForum == false ? nil : topic
    }

    private static var threadNotFound: Reply { .bad("message thread not found") }

    // MARK: Writing

    func sendMessage() -> Reply {
        .catching { () throws(BadRequest) in send(.text, text: try FormattedText(textOf: arguments))
        }
    }

    func sendFile(_ kind: Text) -> Reply {
        .catching { () throws(BadRequest) in
            sendFile(kind, caption: try FormattedText(captionOf: arguments))
        }
    }

    private func sendFile(_ kind: Text, caption: FormattedText) -> Reply {
        guard let upload = arguments.upload(kind) else {
            let value = arguments[kind]
            if value.isEmpty { return .bad("there is no \(kind) in the request") }
            if value.string.contains("://") { return .bad("failed to get HTTP URL content") }
            guard let file = bot.files.file(value) else {
                return .bad("wrong file identifier/HTTP URL specified")
            }
            return send(.files(kind: kind, [file]), text: caption)
        }
        if upload.bytes.isEmpty { return .bad("file must be non-empty") }
        if upload.bytes.count > Self.maxUpload {
            return .error(413, "Request Entity Too Large")
        }
        if kind == "photo", upload.bytes.count > Self.maxPhoto {
            return .bad(
                "file of size \(upload.bytes.count) bytes is too big for a photo; "
                    + "the maximum size is \(Self.maxPhoto) bytes")
        }
        if kind == "photo", let (width, height) = PictureSize.of(upload.bytes),
            width + height > 10_000 || max(width, height) > 20 * max(1, min(width, height))
        {
            return .bad("PHOTO_INVALID_DIMENSIONS")
        }
        let type = upload.contentType.isEmpty ? "application/octet-stream" : upload.contentType
        return send(kind: kind, text: caption, adjust: { _ in }) {
            func add(_ bytes: [UInt8]) -> StoredFile {
                bot.files.add(
                    kind: kind, bytes: bytes, name: upload.fileName, mimeType: type, bot: bot.id,
                    seconds: arguments.int("duration"))
            }
            let small = kind == "photo" ? [add(FileShelf.small(upload.bytes))] : []
            return .files(kind: kind, small + [add(upload.bytes)])
        }
    }

    func send(
        _ content: ChatMessage.Content, text: FormattedText = FormattedText(),
        adjust: (inout ChatMessage) -> Void = { _ in }
    ) -> Reply {
        send(kind: content.kind, text: text, adjust: adjust) { content }
    }

    /// Sends what `content` gives once nothing is in the way.
    private func send(
        kind: Text, text: FormattedText, adjust: (inout ChatMessage) -> Void,
        _ content: () -> ChatMessage.Content
    ) -> Reply {
        writingInChat(.write) { conversation, markup in
            var topic = topic(in: conversation)
            if let topic, !conversation.topics.contains(topic) { return Self.threadNotFound }
            var replyTo = arguments.int("reply_to_message_id")
            var mayBeMissing = arguments.bool("allow_sending_without_reply")
            if let parameters = arguments.json("reply_parameters") {
                replyTo = parameters["message_id"]?.int
                mayBeMissing = parameters["allow_sending_without_reply"]?.bool ?? false
            }
            if let id = replyTo, conversation.message(id) == nil {
                // The server does not look up the messages of a Business chat.
                if !mayBeMissing, conversation.account == nil {
                    return .bad("message to be replied not found")
                }
                replyTo = nil
            }
            if let group = conversation.group {
                topic = topic ?? replyTo.flatMap(conversation.message)?.topic
                if let refusal = group.refusal(ofSending: kind, to: topic) { return refusal }
            }
            var (album, charge): (Text?, Int) = (nil, 1)
            switch albumStep {
            case .check: return .ok(true)
            case .send(let id, let count): (album, charge) = (id, count)
            case nil: break
            }
            if charge > 0, let seconds = bot.admitMessages(charge, to: conversation) {
                return .tooMany(seconds: seconds)
            }
            var message = ChatMessage(
                id: conversation.takeMessageID(), isFromBot: true, date: world.clock.unixTime,
                content: content(), text: text.text, entities: text.entitiesJSON(in: world),
                replyTo: replyTo, mediaGroup: album, replyMarkup: markup.inlineKeyboard,
                topic: topic, thread: conversation.thread(ofReplyTo: replyTo))
            adjust(&message)
            conversation.show(markup, of: message.id)
            conversation.append(message)
            return .ok(message.json(in: conversation))
        }
    }

    func editMessageText() -> Reply {
        .catching { () throws(BadRequest) in edit(.text(try FormattedText(textOf: arguments))) }
    }

    func editMessageCaption() -> Reply {
        .catching { () throws(BadRequest) in edit(.caption(try FormattedText(captionOf: arguments)))
        }
    }

    func editMessageReplyMarkup() -> Reply { edit(.buttons) }

    private enum Edit {
        case text(FormattedText)
        case caption(FormattedText)
        case buttons
    }

    /// Every edit also replaces the message's buttons.
    private func edit(_ edit: Edit) -> Reply {
        writingInChat(.edit) { conversation, markup in
            let owner = conversation.account?.owner
            guard let id = arguments.int("message_id"), let old = conversation.message(id) else {
                return .bad(owner == nil ? "message to edit not found" : "MESSAGE_ID_INVALID")
            }
            if let owner {
                guard old.isFromBot || old.sender === owner else {
                    return .bad("MESSAGE_AUTHOR_REQUIRED")
                }
            } else if !old.isFromBot || conversation.group?.successor != nil {
                return .bad("message can't be edited")
            }
            var (text, entities) = (old.text, old.entities)
            switch (old.content, edit) {
            case (_, .buttons): break
            case (.text, .text(let new)), (.files, .caption(let new)):
                (text, entities) = (new.text, new.entitiesJSON(in: world))
            case (.files, .text): return .bad("there is no text in the message to edit")
            case (.text, .caption): return .bad("there is no caption in the message to edit")
            case (.other, _): return .bad("message can't be edited")
            }
            let buttons = markup.inlineKeyboard
            if old.text == text, old.entities == entities, old.replyMarkup == buttons {
                return .bad(
                    "message is not modified: specified new message content and reply markup are "
                        + "exactly the same as a current content and reply markup of the message")
            }
            let date = world.clock.unixTime
            let changed = conversation.change(id) {
                $0.text = text
                $0.entities = entities
                $0.editDate = date
                $0.replyMarkup = buttons
            }
            return .ok(changed?.json(in: conversation) ?? true)
        }
    }

    /// Like the real server, this ignores a `business_connection_id`.
    func deleteMessage() -> Reply {
        inChat(.write) { conversation in
            guard let message = arguments.int("message_id").flatMap(conversation.message) else {
                return .bad("message to delete not found")
            }
            return delete([message], in: conversation)
        }
    }

    /// In a group, only an administrator may delete the messages of others.
    func delete(_ messages: [ChatMessage], in conversation: Conversation) -> Reply {
        if conversation.group?.botMembership.administers == false, !messages.allSatisfy(\.isFromBot)
        {
            return .bad("message can't be deleted")
        }
        for message in messages { _ = conversation.change(message.id) { $0.isDeleted = true } }
        return .ok(true)
    }

    func sendChatAction() -> Reply {
        let known: [Text] = [
            "typing", "upload_photo", "record_video", "upload_video", "record_voice",
            "upload_voice", "upload_document", "choose_sticker", "find_location",
            "record_video_note", "upload_video_note",
        ]
        let action = arguments["action"]
        guard known.contains(action) else { return .bad("wrong parameter action in request") }
        return inAnyChat(.write) { conversation in
            conversation.note(action: action, topic: topic(in: conversation))
            return .ok(true)
        }
    }

    // MARK: Buttons and files

    func answerCallbackQuery() -> Reply {
        if MessageText.codePoints(arguments["text"]) > 200 { return .bad("MESSAGE_TOO_LONG") }
        guard let until = bot.openCallbacks.removeValue(forKey: arguments["callback_query_id"]),
            world.clock.seconds < until
        else {
            bot.callbacksRefused += 1
            return .bad(Bot.tooOld)
        }
        bot.callbacksAnswered += 1
        bot.queries.record(arguments["callback_query_id"], ["text": .text(arguments["text"])])
        return .ok(true)
    }

    func getFile() -> Reply {
        let id = arguments["file_id"]
        if id.isEmpty { return .bad("file_id not specified") }
        guard let file = bot.files.file(id) else { return .bad("invalid file_id") }
        if let directory = world.options.localDirectory {
            let path = "\(bot.token)/\(file.path)"
            guard file.write(to: path, in: directory) else {
                return .error(500, "Internal Server Error: cannot write to the --local directory")
            }
            let reported = Text("\(world.options.reportedDirectory ?? directory)/\(path)")
            return .ok(.object((file.json.members ?? []) + [.init("file_path", .text(reported))]))
        }
        if file.size > Self.maxDownload { return .bad("file is too big") }
        if let directory = world.options.workingDirectory,
            !file.write(to: "\(bot.token)/\(file.path)", in: directory)
        {
            return .error(500, "Internal Server Error: cannot write to the --dir directory")
        }
        bot.files.publish(file, until: world.clock.seconds + 3600)
        return .ok(
            .object((file.json.members ?? []) + [.init("file_path", .text(file.path))]))
    }
}
