import Crypto
import Telegram
import Wire

/// The payload of a connection test's link, or the data of its button: `rh-test-<secret>`. Only
/// hashes enter the log.
struct BotTestCode {
    private static let prefix = Array("rh-test-".utf8)
    private static let startPrefix = Array("/start ".utf8) + prefix
    private static let secretBytes = 16

    private let secret: [UInt8]

    init() { secret = SecureRandom.bytes(Self.secretBytes) }

    /// Nil for any other text.
    init?(buttonData text: Text) { self.init(text, after: Self.prefix) }

    /// Nil unless the text is the message that a test's link sends.
    init?(startMessage text: Text) { self.init(text, after: Self.startPrefix) }

    private init?(_ text: Text, after prefix: [UInt8]) {
        guard text.utf8.count == prefix.count + 2 * Self.secretBytes,
            text.utf8.starts(with: prefix),
            let secret = Hex.decode(Array(text.utf8.dropFirst(prefix.count)))
        else { return nil }
        self.secret = secret
    }

    var text: Text { Text(Self.prefix + Hex.encode(secret)) }
    var linkHash: Text { Text(SHA256.hash(secret)) }

    /// Ties a button to one person. Without the secret, the hash does not reveal them.
    func buttonHash(for person: User) -> Text {
        Text(SHA256.hash(secret + Array("\(person.id)".utf8)))
    }
}
