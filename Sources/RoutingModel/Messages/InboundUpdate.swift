import Wire

/// A Telegram update that passed the ingress.
public struct InboundUpdate: Hashable, Sendable {
    /// Whose bot.
    public var project: ProjectID
    /// Telegram's update id.
    public var updateID: Int64
    /// What happened.
    public var content: Content
    /// What the project's rules say of the text of a message or an edit.
    public var verdict: Verdict?
    /// What a message means to the project's menu (level 4); nil if it has none.
    public var reading: MenuReading?
    /// What a payment or refund message reports (level 4).
    public var payment: TelegramPayment?
    /// Who pressed one of Roundhouse's buttons, or a bot program's (level 5).
    public var presser: Presser?
    /// The data of the Unsubscribe button under the broadcast that a message replies to (level 5).
    public var repliedButton: Text?
    /// The `/stop` that a message begins with (level 5).
    public var stop: StopRequest?
    /// What an update can mean here. Messages are in boxes: one passes through a dozen hands on its
    /// way into the log and the state, and each copy of its texts by themselves would cost more.
    public enum Content: Hashable, Sendable {
        /// A message of a customer.
        indirect case message(InboundMessage)
        /// A customer changed a message. From level 6, it opens a session if nobody would see it.
        indirect case edit(InboundMessage)
        /// The customer blocked (true) or unblocked the bot.
        case blocked(TelegramID, Bool)
        /// A button's callback; never opens a session.
        case callback(user: TelegramID, data: Text)
        /// Acknowledged and counted, nothing else.
        case unsupported(kind: Text)
        /// Staff wrote or edited a message in a connected chat (level 5). The message's user and
        /// names are the customer's, and the writer is the author of its context.
        indirect case staff(InboundMessage, Staff, isEdit: Bool)
        /// Either side deleted messages in a customer's Business chat (level 5).
        indirect case deletion(TelegramID, messageIDs: [Int64])
    }
    /// An update of these parts.
    public init(project: ProjectID, updateID: Int64, content: Content) {
        self.project = project
        self.updateID = updateID
        self.content = content
    }
}

/// A customer's message.
public struct InboundMessage: Hashable, Sendable {
    /// Who wrote; in a private chat also the chat.
    public var user: TelegramID
    /// First and last name, joined.
    public var name: Text
    /// Username without `@`; may be empty.
    public var username: Text
    /// BCP 47, as Telegram tells it; may be empty.
    public var language: Text
    /// Telegram's number of the message in its chat.
    public var messageID: Int64
    /// `text`, `photo`, ... as the Bot API names the field; other kinds as they came.
    public var kind: Text
    /// The text or caption; may be empty.
    public var text: Text
    /// The file id of the attachment; may be empty.
    public var fileID: Text
    /// What `/start` carried, verified at the ingress.
    public var start: Start?
    /// How the text looks, and what is told of the file; none at the first level.
    public var extras = MessageExtras()
    /// A message of these parts.
    public init(
        user: TelegramID, name: Text, username: Text = "", language: Text = "",
        messageID: Int64, kind: Text = "text", text: Text, fileID: Text = "", start: Start? = nil
    ) {
        self.user = user
        self.name = name
        self.username = username
        self.language = language
        self.messageID = messageID
        self.kind = kind
        self.text = text
        self.fileID = fileID
        self.start = start
    }
}

extension InboundUpdate {
    /// The lowest level that can encode the update.
    package var level: FeatureLevel {
        if hasHeadStart { return .seventh }
        let extras = extras
        if extras?.context?.hasExtraFields == true { return .sixth }
        if reading?.hasExtraFields == true { return .sixth }
        if presser != nil || repliedButton != nil || stop != nil { return .fifth }
        if case .staff(let message, _, _) = content {
            return message.extras.context?.hasExtraFields == true ? .sixth : .fifth
        }
        if case .deletion = content { return .fifth }
        if extras?.context?.hasChatFields == true { return .fifth }
        if let codeStart { return codeStart.clickHash == nil ? .fourth : .fifth }
        if reading?.details != nil { return .fifth }
        if reading != nil || extras?.ownPhoneNumber != nil { return .fourth }
        if payment != nil { return .fourth }
        if let extras { return extras.context == nil ? .second : .third }
        return tellsOfClick || verdict != nil ? .second : .first
    }
}

// Content that `receive` would discard is removed before an update enters the log.
extension InboundUpdate {
    /// The customer's chat; nil if the update names no customer.
    package var chat: Chat? {
        switch content {
        // A case with two patterns would copy the whole message.
        case .message(let message): Chat(project: project, user: message.user)
        case .edit(let message): Chat(project: project, user: message.user)
        case .blocked(let user, _), .callback(let user, _): Chat(project: project, user: user)
        case .staff(let message, _, _): Chat(project: project, user: message.user)
        case .deletion(let user, _): Chat(project: project, user: user)
        case .unsupported: nil
        }
    }

    /// Whether the update can open a session. For an edit, that depends on the state.
    public var mayOpenSession: Bool {
        if case .callback(_, let data) = content {
            let feature = ButtonPress(data: data)?.feature
            return feature == .broadcast || feature == .subscription
        }
        if case .message = content { return verdict?.action != .block }
        return if case .staff(_, _, let isEdit) = content { !isEdit } else { false }
    }
}
