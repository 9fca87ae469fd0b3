import Routing
import Telegram
import Wire

/// What kind of update has arrived, as far as its own content can tell.
enum UpdateCategory {
    /// A private message that agents can read.
    case message
    /// An edit, a reaction or a block in a private chat.
    case change
    case press(CallbackQuery)
    /// An agent links their Telegram account.
    case accountLink(AccountLinkStart)
    /// An update of a Business account or group.
    case connectedChat(ChatUpdate)
    case unsupported(kind: Text)

    /// Classifies an update whose JSON is `body`.
    init(
        _ update: borrowing Update, body: [UInt8], level: FeatureLevel,
        usesConnectedChats: @autoclosure () -> Bool
    ) {
        // Each question to the boxed message would copy it.
        guard !update.isOrdinaryMessage else {
            self = .message
            return
        }
        let link = level.has(.staffAccounts) ? AccountLinkStart(update).map(Self.accountLink) : nil
        switch update.content {
        case .message(let message):
            self = link ?? (message.isSupported ? .message : .unsupported(kind: message.kind))
        case .editedMessage, .reaction, .myChatMember: self = link ?? .change
        case .callbackQuery(let query): self = .press(query)
        case .other(let kind):
            let isRead = level.has(.connectedChats) && usesConnectedChats()
            let content = isRead ? ChatUpdate(kind: kind, body: body) : nil
            self = content.map(Self.connectedChat) ?? .unsupported(kind: kind)
        }
    }

    var followUp: FollowUp? {
        switch self {
        case .press(let query): .answerPress(query)
        case .unsupported(let kind): .countUnsupported(kind: kind)
        case .message, .change, .accountLink, .connectedChat: nil
        }
    }
}

/// What is done once about an update that was committed.
enum FollowUp: Equatable {
    case countUnsupported(kind: Text)
    indirect case answerPress(CallbackQuery)
}
