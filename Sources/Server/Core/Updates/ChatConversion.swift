import Routing
import Telegram
import Wire

/// Converts an update of an approved account or group into the content of a command, and decides
/// whether a client or the team wrote it.
struct ChatConversion {
    let chat: ConnectedChat
    let state: RoutingState
    let now: LogTime

    /// Whether a message belongs in a history. A bot's reply is there already.
    func isRecorded(_ message: ChatMessage) -> Bool {
        guard case .written = message.content else { return false }
        return !(message.isFromBusinessBot && isFromOwner(message))
    }

    /// Whether an update is a client's edit that would open their first session.
    func isEditedRequest(_ update: ChatUpdate) -> Bool {
        guard !update.isOldEdit(at: now),
            case .edit(let message)? = content(of: update, for: TelegramID(0), topicName: "")
        else { return false }
        return message.isCorrection && message.extras.addressing != .aside
    }

    /// The content for the customer number `user`; nil if no history gets the update.
    func content(
        of update: ChatUpdate, for user: TelegramID, topicName: Text
    ) -> InboundUpdate.Content? {
        switch update {
        case .connection, .membership: return nil
        case .deletion(_, _, let ids): return .deletion(user, messageIDs: ids)
        case .message(let message, let isEdit):
            // An owner can edit a reply too. `EditCheck` recognises the bot's own edits.
            guard isEdit || isRecorded(message), case .written(let written) = message.content else {
                return nil
            }
            let staff = staff(of: message)
            var inbound = InboundMessage(
                user: user, name: name(of: message.chat, topicName),
                username: message.chat.username,
                language: staff == nil ? message.sender?.language ?? "" : "",
                messageID: written.messageID, kind: written.knownKind, text: written.text,
                fileID: written.fileID)
            inbound.extras = MessageExtras(written, keptText: written.text)
            var context = MessageContext(written, now: now) ?? MessageContext()
            if isEdit, staff == nil, chat.kind == .business {
                let seconds = min(max(written.date, 0), now.milliseconds / 1000)
                context.originalAt = LogTime(milliseconds: seconds * 1000)
            }
            if chat.kind == .group || staff != nil {
                context.author = message.sender.map {
                    author($0, in: message.chat, message.signature)
                }
            }
            context.addressing = addressing(of: message, by: staff)
            // A message that is already deleted answers nobody.
            if staff != nil, chat.deletedMessages.contains(written.messageID) {
                context.addressing = .aside
            }
            context.repliedAuthor = message.repliedSender
            if state.isBarred(TelegramID(message.repliedSender), of: chat.project) {
                (context.repliedText, context.quote) = ("", "")
            }
            context.forwardedAuthor =
                message.forwardedSender != 0
                ? message.forwardedSender : written.contact?.userID ?? 0
            context.forwardedSubject = message.forwardedSubject
            context.repliedSubject = message.repliedSubject
            context.repliedHiddenName = message.repliedHiddenName
            return content(inbound, context, in: message.chat, by: staff, isEdit: isEdit)
        case .reaction(let group, let member, let reaction):
            let inbound = InboundMessage(
                user: user, name: group.name, username: group.username,
                messageID: reaction.messageID, kind: HistoryItem.Edited.reactionKind,
                text: reaction.summary)
            var context = MessageContext()
            context.writtenAt = MessageContext.lateTime(reaction.date, now: now)
            context.author = author(member, in: group, "")
            return content(inbound, context, in: group, by: staff(member, in: group), isEdit: true)
        }
    }

    private func content(
        _ message: InboundMessage, _ context: MessageContext, in place: ChatParty, by staff: Staff?,
        isEdit: Bool
    ) -> InboundUpdate.Content {
        var (message, context) = (message, context)
        context.chatKind = chat.kind
        message.extras.context = context
        message.storeNumbers(inChat: place.id)
        if let staff { return .staff(message, staff, isEdit: isEdit) }
        return isEdit ? .edit(message) : .message(message)
    }

    private func name(of place: ChatParty, _ topicName: Text) -> Text {
        ChatAddress.customerName(place.name, topic: topicName)
    }

    private func author(_ sender: ChatParty, in place: ChatParty, _ signature: Text) -> Author {
        let kind: Author.Kind =
            if sender.id > 0 {
                sender.isBot ? .bot : .person
            } else {
                sender.id == place.id ? .anonymousAdministrator : .channel
            }
        return Author(
            id: sender.id, name: sender.name, username: sender.username, kind: kind,
            signature: signature)
    }

    private func isFromOwner(_ message: ChatMessage) -> Bool {
        chat.kind == .business && message.sender.map { $0.id != message.chat.id } ?? false
    }

    /// Nil for a client. A client's scheduled message is `isFromOffline` too, and still a request.
    private func staff(of message: ChatMessage) -> Staff? {
        if message.isAutomaticForward, chat.kind == .group { return Staff(.channel) }
        let writer = message.sender.flatMap {
            chat.kind == .group ? staff($0, in: message.chat) : staff($0, writing: message)
        }
        return message.isFromOffline && writer?.role.answers == true ? Staff(.automatic) : writer
    }

    /// The same for the sender of a message in a Business chat.
    private func staff(_ sender: ChatParty, writing message: ChatMessage) -> Staff? {
        if sender.isBot { return Staff(.bot) }
        let person = TelegramID(isFromOwner(message) ? chat.telegramID : sender.id)
        guard state.ownsApprovedAccount(person, in: chat.project) else { return nil }
        let agent = state.staffMember(person, in: chat.project)?.agent
        return Staff(isFromOwner(message) ? .owner : .colleague, agent: agent)
    }

    private func addressing(of message: ChatMessage, by staff: Staff?) -> MessageContext.Addressing
    {
        // Another account's owner must not answer a session in which they are the customer.
        guard chat.kind == .group else { return staff?.role == .colleague ? .aside : .unchecked }
        guard staff == nil else { return message.isCommand ? .aside : .unchecked }
        guard chat.options.mentionsOnly else { return .unchecked }
        return isForTeam(message) ? .toTeam : .aside
    }

    /// Whether a message in a group mentions the bot or a colleague, or replies to one.
    private func isForTeam(_ message: ChatMessage) -> Bool {
        guard let bot = state.project(chat.project)?.settings else { return true }
        let isTeam = { (party: ChatParty) in
            party.id == bot.botID || party.username.lowercased == bot.botUsername.lowercased
                || staff(party, in: message.chat)?.role.answers == true
        }
        let names = Set(message.mentionedUsernames.map(\.lowercased))
        return message.addressees.contains(where: isTeam)
            || names.contains(bot.botUsername.lowercased)
            || (!names.isEmpty && state.hasStaffMember(among: names, in: chat.project))
    }

    private func staff(_ member: ChatParty, in group: ChatParty) -> Staff? {
        if member.id == group.id {
            return chat.options.anonymousAdministrators == .staff ? Staff(.administrator) : nil
        }
        guard member.id > 0 else { return nil }
        if let known = state.staffMember(TelegramID(member.id), in: chat.project) {
            return Staff(known.agent == nil ? .colleague : .agent, agent: known.agent)
        }
        return member.isBot ? Staff(.bot) : nil
    }
}
