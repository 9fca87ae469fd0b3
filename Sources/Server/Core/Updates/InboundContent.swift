import Routing
import Telegram
import Wire

/// Converts a Telegram update into the content of a command.
extension UpdateHandler {
    /// An update as the router takes it.
    func content(of update: Update, in project: ProjectID) -> InboundUpdate.Content {
        switch update.content {
        case .message(let message) where message.from.id > 0:
            .message(inbound(message, in: project))
        case .editedMessage(let message) where message.from.id > 0:
            .edit(inbound(message, in: project))
        case .reaction(let reaction) where reaction.user > 0 && node.level >= .third:
            .edit(inbound(reaction))
        case .reaction: .unsupported(kind: "message_reaction")
        case .callbackQuery(let query) where query.from.id > 0:
            .callback(user: TelegramID(query.from.id), data: query.data)
        case .myChatMember(let user, let isBlocked) where user.id > 0:
            .blocked(TelegramID(user.id), isBlocked)
        case .other(let kind): .unsupported(kind: kind)
        // Telegram numbers people from 1; below 0 are the pseudonyms of who was erased.
        case .message, .editedMessage, .callbackQuery, .myChatMember:
            .unsupported(kind: "nobody")
        }
    }

    /// The data of the Unsubscribe button, if a message replies to a broadcast.
    func broadcastButton(repliedToBy update: Update) -> Text? {
        guard case .message(let message) = update.content, let data = message.repliedButton,
            ButtonPress(data: data)?.feature == .subscription, node.level >= .fifth
        else { return nil }
        return data
    }

    /// What a payment or refund message reports. The state machine decides whether it is recorded.
    func payment(in update: Update) -> TelegramPayment? {
        guard case .message(let message) = update.content, let facts = message.payment,
            message.from.id > 0, node.level >= .fourth
        else { return nil }
        // An amount that cannot be represented is still in the message's text.
        let amount = Currency(facts.currency).flatMap { try? Money(decimal: facts.amount, $0) }
        let id = facts.chargeID.prefix(bytes: OutcomeLimits.transactionBytes)
        return facts.isRefund ? .refunded(amount, chargeID: id) : .paid(amount, chargeID: id)
    }

    private func inbound(_ message: Message, in project: ProjectID) -> InboundMessage {
        let sender = message.from.id
        let start = message.startPayload.map { clicks.start($0, from: sender, in: project) }
        var text = message.text
        // A token is for routing, not for reading, unless it is for another project's bot.
        if case .click(let link, _, _, _, _, let clicked, _) = start,
            node.level < .second
                || clicked.map({ $0 == project }) ?? state.link(link)?.leads(to: project) ?? false
        {
            text = "/start"
        }
        var inbound = InboundMessage(
            user: TelegramID(message.from.id), name: message.from.name,
            username: message.from.username, language: message.from.languageCode,
            messageID: message.messageID, kind: message.knownKind, text: text,
            fileID: message.fileID, start: start)
        if node.level >= .second { inbound.extras = MessageExtras(message, keptText: text) }
        if message.contact?.userID == message.from.id, node.level >= .fourth,
            case .contact(var person) = inbound.extras.enclosure
        {
            person.isOwn = true
            inbound.extras.enclosure = .contact(person)
        }
        if let context = MessageContext(message, now: node.logTime, level: node.level) {
            add(context, to: &inbound)
        }
        if message.isFromBot { keepCustomer(of: &inbound, in: project) }
        return inbound
    }

    private func add(_ context: MessageContext, to inbound: inout InboundMessage) {
        guard node.level < .third else {
            inbound.extras.context = context
            return
        }
        let footnotes = context.footnotes
        guard !footnotes.isEmpty else { return }
        if !inbound.text.isEmpty { inbound.text.utf8.append(UInt8(ascii: "\n")) }
        inbound.text.utf8 += footnotes.utf8
    }

    /// The evicted session that must be borrowed before `content` can convert an update, or before
    /// `handoverCause` can tell whether an edit needs a person.
    func unreadSession(completing update: Update, in project: ProjectID) -> SessionID? {
        switch update.content {
        case .message(let message) where message.isFromBot,
            .editedMessage(let message) where message.isFromBot || state.hasProgram(project):
            let id = state.latestSession(project: project, user: TelegramID(message.from.id))
            return id.flatMap { state.firstUnread(from: $0, limit: 1) }
        case .message, .editedMessage, .reaction, .callbackQuery, .myChatMember, .other: return nil
        }
    }

    /// A message from the bot must not reset the customer's language, name or topic.
    private func keepCustomer(of inbound: inout InboundMessage, in project: ProjectID) {
        guard let id = state.latestSession(project: project, user: inbound.user),
            let session = state.session(id)
        else { return }
        inbound.language = session.language
        if inbound.name.isEmpty {
            (inbound.name, inbound.username) = (session.name, session.username)
        }
        var context = inbound.extras.context ?? MessageContext()
        context.topic = session.topic
        inbound.extras.context = context
    }

    private func inbound(_ reaction: Reaction) -> InboundMessage {
        var inbound = InboundMessage(
            user: TelegramID(reaction.user), name: "", messageID: reaction.messageID,
            kind: HistoryItem.Edited.reactionKind, text: reaction.summary)
        var context = MessageContext()
        context.writtenAt = MessageContext.lateTime(reaction.date, now: node.logTime)
        add(context, to: &inbound)
        return inbound
    }
}

extension InboundMessage {
    /// The text that moderation rules read; nil for a payment, which a rule must not discard, and
    /// for a reaction, which contains no words of the customer.
    var moderatedText: Text? {
        if kind != Self.textKind, Self.unmoderatedKinds.contains(kind) { return nil }
        let own = text.withAddresses(of: extras.entities)
        return extras.context.map { own.joined($0.words) } ?? own
    }

    private static let textKind: Text = "text"
    private static let unmoderatedKinds: [Text] = [
        "successful_payment", "refunded_payment", HistoryItem.Edited.reactionKind,
    ]
}

extension MessageExtras {
    /// The extras of a message, without its context.
    init(_ message: borrowing Message, keptText: Text) {
        self.init(
            entities: message.entities.compactMap(TextEntity.init), of: keptText,
            attachment: Attachment(message.file), album: message.mediaGroup,
            replyTo: message.replyTo ?? 0, enclosure: Enclosure(message))
    }
}

extension Message {
    /// The kind, of which the name of a field that nobody knows is cut.
    var knownKind: Text {
        isSupported || kind.utf8.count <= 64 ? kind : "unknown"
    }
}
