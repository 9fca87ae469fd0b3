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

    /// The content for the customer number `user`; nil if no history gets the update.
    func content(
        of update: ChatUpdate, for user: TelegramID, topicName: Text
    ) -> InboundUpdate.Content? {
        switch update {
        case .connection, .membership: return nil
        case .deletion(_, _, let ids): return .deletion(user, messageIDs: ids)
        case .message(let message, let isEdit):
            guard isRecorded(message), case .written(let written) = message.content else {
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
            if chat.kind == .group || staff != nil {
                context.author = message.sender.map {
                    author($0, in: message.chat, message.signature)
                }
            }
            context.repliedAuthor = message.repliedSender
            context.forwardedAuthor =
                message.forwardedSender != 0
                ? message.forwardedSender : written.contact?.userID ?? 0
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
        topicName.isEmpty ? place.name : Text("\(place.name) / \(topicName)")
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
        if chat.kind == .group {
            if message.isAutomaticForward { return Staff(.channel) }
            return message.sender.flatMap { staff($0, in: message.chat) }
        }
        guard isFromOwner(message) else { return nil }
        if message.isFromOffline { return Staff(.automatic) }
        let owner = state.staffMember(TelegramID(chat.telegramID), in: chat.project)
        return Staff(.owner, agent: owner?.agent)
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
