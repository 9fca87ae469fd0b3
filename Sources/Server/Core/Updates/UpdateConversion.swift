import NodeRuntime
import Routing
import Telegram
import Wire

/// Converts a Telegram update into the content of a command.
struct UpdateConversion {
    let node: NodeHandle
    let clicks: ClickHandler

    private var state: RoutingState { _read { yield node.state } }

    func convert(_ incoming: IncomingUpdate) {
        guard case .message(let message) = incoming.update.content, message.from.id > 0 else {
            incoming.inbound.content = content(of: incoming.update, in: incoming.project)
            guard case .callback(_, let data) = incoming.inbound.content,
                ButtonPress(data: data) != nil
            else { return }
            return incoming.inbound.presser = incoming.update.presser
        }
        let converted = inbound(message, in: incoming.project)
        if case .text = converted.start, state.isManageBotPress(converted, in: incoming.project) {
            return incoming.inbound.content = .unsupported(kind: "message")
        }
        incoming.isPlainMessage =
            incoming.update.isOrdinaryMessage && message.replyTo == nil && message.payment == nil
        incoming.inbound.content = .message(converted)
    }

    func convert(
        _ incoming: IncomingUpdate, _ update: ChatUpdate, _ resolution: ChatIntake.Resolution
    ) {
        incoming.chatUpdate = update
        guard case .content(let converted) = resolution else {
            convert(incoming)
            if case .nothing(isServed: false) = resolution,
                case .other(let kind) = incoming.update.content
            {
                incoming.followUp = .countUnsupported(kind: kind)
            }
            return
        }
        incoming.inbound.content = converted
        incoming.connectedChat = incoming.inbound.chat
        guard case .message(let message, _) = update, case .written(let written) = message.content
        else { return }
        if !written.isSupported { incoming.followUp = .countUnsupported(kind: written.kind) }
        if message.isTruncated { incoming.isTruncated = true }
    }

    /// The content of any update but a person's message.
    private func content(of update: Update, in project: ProjectID) -> InboundUpdate.Content {
        switch update.content {
        case .editedMessage(let message) where message.from.id > 0:
            .edit(inbound(message, in: project))
        case .reaction(let reaction) where reaction.user > 0: .edit(inbound(reaction))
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

    private func inbound(_ message: Message, in project: ProjectID) -> InboundMessage {
        let sender = message.from.id
        let start = message.startPayload.map { clicks.start($0, from: sender, in: project) }
        var text = message.text
        // A token is for routing, not for reading, unless it is for another project's bot.
        if case .click(let link, _, _, _, _, let clicked, _) = start,
            clicked.map({ $0 == project }) ?? state.link(link)?.leads(to: project) ?? false
        {
            text = "/start"
        }
        var inbound = InboundMessage(
            user: TelegramID(message.from.id), name: message.from.name,
            username: message.from.username, language: message.from.languageCode,
            messageID: message.messageID, kind: message.knownKind, text: text,
            fileID: message.fileID, start: start)
        inbound.extras = MessageExtras(message, keptText: text)
        if message.contact?.userID == message.from.id,
            case .contact(var person) = inbound.extras.enclosure
        {
            person.isOwn = true
            inbound.extras.enclosure = .contact(person)
        }
        if let context = MessageContext(message, now: node.logTime) {
            inbound.extras.context = context
        }
        if message.isFromBot { keepCustomer(of: &inbound, in: project) }
        return inbound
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
        inbound.extras.context = context
        return inbound
    }
}

extension Update {
    /// Whether it is a message or an edit that the bot itself has sent.
    var isFromBot: Bool {
        switch content {
        case .message(let message), .editedMessage(let message): message.isFromBot
        case .reaction, .callbackQuery, .myChatMember, .other: false
        }
    }

    /// Who pressed a button; nil for other updates.
    var presser: Presser? {
        guard case .callbackQuery(let query) = content, query.from.id > 0 else { return nil }
        let user = query.from
        return .customer(name: user.name, username: user.username, language: user.languageCode)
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
        "successful_payment", "refunded_payment", "ton_wallet_transfer",
        HistoryItem.Edited.reactionKind,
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
