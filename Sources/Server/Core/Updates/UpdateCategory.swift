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
    /// The start message or the button press of a connection test.
    indirect case botTest(BotTestUpdate)
    /// An update of a Business account or group.
    case connectedChat(ChatUpdate)
    case unsupported(kind: Text)

    /// Classifies an update whose JSON is `body`.
    init(_ update: borrowing Update, body: [UInt8], usesConnectedChats: @autoclosure () -> Bool) {
        // Each question to the boxed message would copy it.
        guard !update.isOrdinaryMessage else {
            self = .message
            return
        }
        let link = AccountLinkStart(update).map(Self.accountLink)
        switch update.content {
        case .message(let message):
            self =
                link ?? Self.testStart(message)
                ?? (message.isSupported ? .message : .unsupported(kind: message.kind))
        case .editedMessage(let message): self = link ?? Self.testStart(message) ?? .change
        case .reaction, .myChatMember: self = .change
        case .callbackQuery(let query):
            let code = BotTestCode(buttonData: query.data)
            self = code.map { .botTest(.press($0, query)) } ?? .press(query)
        case .other(let kind):
            let content = usesConnectedChats() ? ChatUpdate(kind: kind, body: body) : nil
            self = content.map(Self.connectedChat) ?? .unsupported(kind: kind)
        }
    }

    private static func testStart(_ message: Telegram.Message) -> Self? {
        BotTestCode(startMessage: message.text).map { .botTest(.start($0, by: message.from)) }
    }

    var followUp: FollowUp? {
        switch self {
        case .press(let query): .answerPress(query)
        case .unsupported(let kind): .countUnsupported(kind: kind)
        case .message, .change, .accountLink, .botTest, .connectedChat: nil
        }
    }
}

/// What is done once about an update that was committed.
enum FollowUp: Equatable {
    case countUnsupported(kind: Text)
    indirect case answerPress(CallbackQuery)
}
