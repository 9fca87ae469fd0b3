import Wire

/// A call of the Bot API and its arguments.
public enum BotMethod: Hashable, Sendable {
    /// Who the bot is.
    case getMe
    /// The bot's commands. Unlike `getMe`, it reaches Telegram's data centre.
    case getMyCommands
    /// A text to a chat; at most `MessageText.limit` code points.
    case sendMessage(
        chat: Recipient, text: Text, entities: [MessageEntity] = [], replyTo: Int64? = nil,
        topic: Int64 = 0, markup: JSONValue? = nil)
    /// A picture that Telegram already has; the caption may be empty.
    case sendPhoto(
        chat: Recipient, fileID: Text, caption: Text, entities: [MessageEntity] = [],
        topic: Int64 = 0,
        markup: JSONValue? = nil)
    /// The same for a file that is sent as a document.
    case sendDocument(
        chat: Recipient, fileID: Text, caption: Text, entities: [MessageEntity] = [],
        topic: Int64 = 0,
        markup: JSONValue? = nil)
    /// Replaces the bot's commands in private chats for a two-letter language, or (empty) for all
    /// others. Commands of the default scope, as BotFather sets them, are hidden but not changed.
    case setMyCommands([BotCommandInfo], language: Text)
    /// Removes a list of `setMyCommands`.
    case deleteMyCommands(language: Text)
    /// Replaces the text of a message of ours.
    case editMessageText(
        chat: Recipient, message: Int64, text: Text, entities: [MessageEntity] = [])
    /// Replaces the caption of a message of ours that has a file; at most 1,024 code points.
    case editMessageCaption(
        chat: Recipient, message: Int64, caption: Text, entities: [MessageEntity] = [])
    /// Deletes a message in one of the bot's own chats. Telegram ignores a Business connection.
    case deleteMessage(chat: Recipient, message: Int64)
    /// Deletes a message of a Business account, whose message IDs are unique across its chats.
    case deleteBusinessMessage(connection: Text, message: Int64)
    /// Marks a Business account's chat as read up to a message.
    case readBusinessMessage(chat: Recipient, message: Int64)
    /// Shows for five seconds what the bot is doing, as `typing`.
    case sendChatAction(chat: Recipient, action: Text, topic: Int64 = 0)
    /// Ends the wait of a pressed button; the text is shown, at most 200 characters.
    case answerCallbackQuery(id: Text, text: Text? = nil, showsAlert: Bool = false)
    /// Prepares the download of a file of at most 20 MB.
    case getFile(id: Text)
    /// Whose Business connection this is, and its rights.
    case getBusinessConnection(id: Text)
    /// The size of a group. It fails for a group that has become a supergroup.
    case getChatMemberCount(chat: Int64)
    /// Confirms the updates below `offset`, and waits for more of these kinds.
    case getUpdates(
        offset: Int64?, limit: Int, timeoutSeconds: Int,
        kinds: [Text] = WebhookSettings.neededUpdates)
    /// Where and how updates are delivered.
    case setWebhook(WebhookSettings)
    /// What the webhook is and how it fares.
    case getWebhookInfo
    /// No delivery any more.
    case deleteWebhook(dropsPending: Bool = false)

    /// The method's name, the last component of the path.
    public var name: StaticString {
        switch self {
        case .getMe: "getMe"
        case .getMyCommands: "getMyCommands"
        case .sendMessage: "sendMessage"
        case .sendPhoto: "sendPhoto"
        case .sendDocument: "sendDocument"
        case .setMyCommands: "setMyCommands"
        case .deleteMyCommands: "deleteMyCommands"
        case .editMessageText: "editMessageText"
        case .editMessageCaption: "editMessageCaption"
        case .deleteMessage: "deleteMessage"
        case .deleteBusinessMessage: "deleteBusinessMessages"
        case .readBusinessMessage: "readBusinessMessage"
        case .sendChatAction: "sendChatAction"
        case .answerCallbackQuery: "answerCallbackQuery"
        case .getFile: "getFile"
        case .getBusinessConnection: "getBusinessConnection"
        case .getChatMemberCount: "getChatMemberCount"
        case .getUpdates: "getUpdates"
        case .setWebhook: "setWebhook"
        case .getWebhookInfo: "getWebhookInfo"
        case .deleteWebhook: "deleteWebhook"
        }
    }

    /// The request's target, `/bot<token>/<method>`. Holds the token: never log it as it is.
    public func target(token: Text) -> [UInt8] { Self.target(name, token: token) }

    /// The target of a method of this name.
    static func target(_ name: StaticString, token: Text) -> [UInt8] {
        var target = Array("/bot".utf8)
        target += token.utf8
        target.append(UInt8(ascii: "/"))
        target += name.description.utf8
        return target
    }

    /// The request's body, JSON.
    public func body() -> [UInt8] {
        var json = JSONWriter()
        json.beginObject()
        switch self {
        case .getMe, .getMyCommands, .getWebhookInfo: break
        case .sendMessage(let chat, let text, let entities, let replyTo, let topic, let markup):
            chat.write(into: &json)
            if topic != 0 { json.field("message_thread_id", topic) }
            json.field("text", text)
            Self.write(entities, into: &json)
            if let replyTo {
                json.key("reply_parameters")
                json.beginObject()
                json.field("message_id", replyTo)
                json.field("allow_sending_without_reply", true)
                json.endObject()
            }
            Self.write(markup, into: &json)
        case .sendPhoto(let chat, let fileID, let caption, let entities, let topic, let markup),
            .sendDocument(let chat, let fileID, let caption, let entities, let topic, let markup):
            chat.write(into: &json)
            if topic != 0 { json.field("message_thread_id", topic) }
            if case .sendPhoto = self {
                json.field("photo", fileID)
            } else {
                json.field("document", fileID)
            }
            if !caption.isEmpty { json.field("caption", caption) }
            Self.write(entities, as: "caption_entities", into: &json)
            Self.write(markup, into: &json)
        case .setMyCommands(let commands, let language):
            json.key("commands")
            json.beginArray()
            for each in commands {
                json.beginObject()
                json.field("command", each.command)
                json.field("description", each.description)
                json.endObject()
            }
            json.endArray()
            Self.writeScope(language, into: &json)
        case .deleteMyCommands(let language): Self.writeScope(language, into: &json)
        case .editMessageText(let chat, let message, let text, let entities):
            chat.write(into: &json)
            json.field("message_id", message)
            json.field("text", text)
            Self.write(entities, into: &json)
        case .editMessageCaption(let chat, let message, let caption, let entities):
            chat.write(into: &json)
            json.field("message_id", message)
            json.field("caption", caption)
            Self.write(entities, as: "caption_entities", into: &json)
        case .deleteBusinessMessage(let connection, let message):
            json.field("business_connection_id", connection)
            json.key("message_ids")
            JSONValue.array([.int(message)]).write(into: &json)
        case .deleteMessage(let chat, let message), .readBusinessMessage(let chat, let message):
            chat.write(into: &json)
            json.field("message_id", message)
        case .sendChatAction(let chat, let action, let topic):
            chat.write(into: &json)
            if topic != 0 { json.field("message_thread_id", topic) }
            json.field("action", action)
        case .answerCallbackQuery(let id, let text, let showsAlert):
            json.field("callback_query_id", id)
            if let text { json.field("text", text) }
            if showsAlert { json.field("show_alert", true) }
        case .getFile(let id): json.field("file_id", id)
        case .getBusinessConnection(let id): json.field("business_connection_id", id)
        case .getChatMemberCount(let chat): json.field("chat_id", chat)
        case .getUpdates(let offset, let limit, let timeoutSeconds, let kinds):
            if let offset { json.field("offset", offset) }
            json.field("limit", limit)
            json.field("timeout", timeoutSeconds)
            json.key("allowed_updates")
            json.beginArray()
            for kind in kinds { json.text(kind) }
            json.endArray()
        case .setWebhook(let settings): settings.write(into: &json)
        case .deleteWebhook(let dropsPending):
            if dropsPending { json.field("drop_pending_updates", true) }
        }
        json.endObject()
        return json.bytes
    }

    private static func write(
        _ entities: [MessageEntity], as key: StaticString = "entities",
        into json: inout JSONWriter
    ) {
        guard !entities.isEmpty else { return }
        json.key(key)
        json.beginArray()
        for entity in entities { entity.write(into: &json) }
        json.endArray()
    }

    private static func write(_ markup: JSONValue?, into json: inout JSONWriter) {
        guard let markup else { return }
        json.key("reply_markup")
        markup.write(into: &json)
    }

    private static func writeScope(_ language: Text, into json: inout JSONWriter) {
        json.key("scope")
        json.beginObject()
        json.field("type", Text("all_private_chats"))
        json.endObject()
        if !language.isEmpty { json.field("language_code", language) }
    }

    /// Whether a path may stand in a target as it is: plain characters, and no way upwards.
    public static func isPlainPath(_ path: Text) -> Bool {
        let plain = path.utf8.allSatisfy { (0x21...0x7e).contains($0) && $0 != 0x3f && $0 != 0x23 }
        return plain && !path.isEmpty && !path.contains("..")
    }

    /// The target under which a file is downloaded after `getFile` told its path.
    public static func fileTarget(token: Text, path: Text) -> [UInt8] {
        Array("/file/bot".utf8) + token.utf8 + [UInt8(ascii: "/")] + path.utf8
    }
}

/// An entry of a bot's command list (Bot API, "BotCommand").
public struct BotCommandInfo: Hashable, Sendable {
    /// 1 to 32 characters from `a-z0-9_`, without the slash.
    public var command: Text
    /// 1 to 256 characters.
    public var description: Text

    /// An entry of these parts.
    public init(_ command: Text, description: Text) {
        (self.command, self.description) = (command, description)
    }
}

/// The arguments of `setWebhook`.
public struct WebhookSettings: Hashable, Sendable {
    /// Where updates go; HTTPS for the real Telegram.
    public var url: Text
    /// Sent back in `X-Telegram-Bot-Api-Secret-Token`; see `isValidSecret`.
    public var secret: Text
    /// Updates delivered at once, 1 to 100.
    public var maxConnections: Int
    /// The kinds of updates wanted; nil keeps what was set before.
    public var allowedUpdates: [Text]?
    /// Whether updates that wait are dropped.
    public var dropsPending: Bool
    /// The address to use instead of resolving the URL's host; empty to resolve it.
    public var ipAddress: Text = ""

    /// Settings of these parts.
    public init(
        url: Text, secret: Text, maxConnections: Int = 40,
        allowedUpdates: [Text]? = WebhookSettings.neededUpdates, dropsPending: Bool = false
    ) {
        self.url = url
        self.secret = secret
        self.maxConnections = maxConnections
        self.allowedUpdates = allowedUpdates
        self.dropsPending = dropsPending
    }

    /// The kinds of updates that the desk understands.
    public static let neededUpdates: [Text] = [
        "message", "edited_message", "callback_query", "my_chat_member", "message_reaction",
    ]

    /// Whether Telegram accepts this secret: 1 to 256 letters, digits, `_` and `-`.
    public static func isValidSecret(_ secret: Text) -> Bool {
        (1...256).contains(secret.utf8.count) && secret.utf8.allSatisfy(\.isURLSafe)
    }

    func write(into json: inout JSONWriter) {
        json.field("url", url)
        if !ipAddress.isEmpty { json.field("ip_address", ipAddress) }
        json.field("max_connections", maxConnections)
        if let allowedUpdates {
            json.key("allowed_updates")
            json.beginArray()
            for kind in allowedUpdates { json.text(kind) }
            json.endArray()
        }
        if dropsPending { json.field("drop_pending_updates", true) }
        json.field("secret_token", secret)
    }
}
