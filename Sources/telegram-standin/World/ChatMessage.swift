import Telegram
import Wire

/// A message in any kind of chat.
struct ChatMessage {
    let id: Int64
    let isFromBot: Bool
    /// Seconds since 1970.
    let date: Int64
    var editDate: Int64?
    var content: Content
    /// The text, or the caption of a file.
    var text: Text
    /// The array of entities, when there are any.
    var entities: JSONValue?
    var replyTo: Int64?
    var mediaGroup: Text?
    /// The buttons below.
    var replyMarkup: JSONValue?
    var isDeleted = false
    /// The topic, named by the ID of the message that created it.
    var topic: Int64?
    /// Further fields, such as `forward_origin`.
    var fields: [JSONValue.Member] = []
    /// The customer's reactions.
    var reactions: JSONValue = []
    /// The person who wrote it, unless the bot did or `senderChat` is set.
    var sender: Customer?
    var senderChat: SenderChat?
    /// The first message of its chain of replies, in a supergroup that is not a forum.
    var thread: Int64?
    /// Whether Telegram wrote it, to record an event in a group.
    var isService = false
    /// The payload of an invoice, which only the payment reveals.
    var invoicePayload: Text?

    /// What the message consists of.
    enum Content {
        case text
        /// A file; for a photo all its sizes, the largest last.
        case files(kind: Text, [StoredFile])
        /// Anything else, as the value of the field of its kind.
        case other(kind: Text, JSONValue)

        /// The name of the field that holds it.
        var kind: Text {
            switch self {
            case .text: "text"
            case .files(let kind, _), .other(let kind, _): kind
            }
        }
    }

    /// The entity of a command at the start of a text; nil when there is none.
    static func commands(in text: Text, _ content: Content) -> JSONValue? {
        guard case .text = content, text.utf8.first == UInt8(ascii: "/") else { return nil }
        let command = text.utf8.prefix { $0 > 0x20 }
        guard command.count > 1 else { return nil }
        let length = MessageText.utf16Units(Text(Array(command)))
        return [["offset": 0, "length": .int(Int64(length)), "type": "bot_command"]]
    }

    /// The message as the Bot API shows it; a reply shows the message that it answers.
    func json(in conversation: Conversation, showsReply: Bool = true) -> JSONValue {
        var members: [JSONValue.Member] = []
        if let account = conversation.account {
            members.append(.init("business_connection_id", .text(account.connectionID)))
            if isFromBot { members.append(.init("sender_business_bot", conversation.bot.userJSON)) }
        }
        members.append(.init("message_id", .int(id)))
        members += senderFields(in: conversation)
        members += [.init("chat", conversation.chatJSON), .init("date", .int(date))]
        if let editDate { members.append(.init("edit_date", .int(editDate))) }
        if let thread = topic ?? thread { members.append(.init("message_thread_id", .int(thread))) }
        members += fields
        // A message in a topic that replies to nothing else replies to the topic's creation.
        if showsReply, let replyTo = replyTo ?? topic, replyTo != id,
            let original = conversation.message(replyTo)
        {
            let shown = original.json(in: conversation, showsReply: false)
            members.append(.init("reply_to_message", shown))
        }
        if let mediaGroup { members.append(.init("media_group_id", .text(mediaGroup))) }
        switch content {
        case .text:
            members.append(.init("text", .text(text)))
            if let entities { members.append(.init("entities", entities)) }
        case .files(let kind, let files):
            members += StoredFile.members(kind: kind, files: files)
            if !text.isEmpty { members.append(.init("caption", .text(text))) }
            if let entities { members.append(.init("caption_entities", entities)) }
        case .other(let kind, let value):
            if kind == "venue", let location = value["location"] {
                members.append(.init("location", location))
            }
            members.append(.init(kind, value))
        }
        if let replyMarkup { members.append(.init("reply_markup", replyMarkup)) }
        if topic != nil { members.append(.init("is_topic_message", true)) }
        return .object(members)
    }

    /// `from` and the fields that go with it. In a Business chat, the bot writes as the owner.
    func senderFields(in conversation: Conversation) -> [JSONValue.Member] {
        if let senderChat { return senderChat.fields(in: conversation) }
        let person = isFromBot ? conversation.account?.owner : sender
        return [.init("from", person?.userJSON ?? conversation.bot.userJSON)]
    }
}
