import Crypto
import Routing
import Telegram
import Wire

/// The payload of the link with which an agent links their Telegram account:
/// `rh-link-<agent>-<secret>`. Only the secret's hash enters the log.
struct AccountLinkCode {
    private static let prefix = Array("rh-link-".utf8)
    private static let secretBytes = 16

    let agent: AgentID
    private let secret: [UInt8]

    init(newFor agent: AgentID) {
        (self.agent, secret) = (agent, SecureRandom.bytes(Self.secretBytes))
    }

    /// Nil for any other payload.
    init?(payload: Text) {
        guard payload.utf8.starts(with: Self.prefix) else { return nil }
        let parts = payload.utf8.dropFirst(Self.prefix.count).split(separator: UInt8(ascii: "-"))
        guard parts.count == 2, let agent = Int64(String(decoding: parts[0], as: UTF8.self)),
            agent > 0, let secret = Hex.decode(Array(parts[1])), secret.count == Self.secretBytes
        else { return nil }
        (self.agent, self.secret) = (AgentID(agent), secret)
    }

    var payload: Text { Text(Self.prefix + Array("\(agent)-".utf8) + Hex.encode(secret)) }
    var secretHash: Text { Text(SHA256.hash(secret)) }
}

/// A `/start` with an `AccountLinkCode` in the bot's private chat.
struct AccountLinkStart {
    let code: AccountLinkCode
    let account: TelegramAccount
    let language: Text
    let updateID: Int64

    /// Nil for any other update.
    init?(_ update: borrowing Update) {
        switch update.content {
        case .message(let message), .editedMessage(let message):
            guard let code = message.startPayload.flatMap(AccountLinkCode.init) else { return nil }
            let sender = message.from
            account = TelegramAccount(
                TelegramID(sender.id), name: sender.name, username: sender.username)
            (self.code, language, updateID) = (code, sender.languageCode, update.id)
        default: return nil  // Nothing else has a text.
        }
    }
}
