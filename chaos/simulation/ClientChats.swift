import Routing
import Wire

/// The Business accounts and groups as Telegram has them, and what people wrote there. The cluster
/// may know less, or something outdated.
final class ClientChats {
    /// An account or a group.
    struct Site {
        let kind: ChatKind
        /// The owner's ID or the group's, followed by the supergroup's after an upgrade.
        var ids: [Int64]
        var isForum = false
        var connection: BusinessConnection?
        var membership = GroupMembership.member
        var closedTopics: Set<Int64> = []

        var id: Int64 { ids[ids.count - 1] }
    }

    /// One conversation: a person's with an account, a group's, or a topic's.
    struct Place: Hashable {
        /// The position in `sites`.
        let site: Int
        var person: TelegramID?
        var topic: Int64 = 0
    }

    enum Writer: Hashable {
        case client(TelegramID)
        /// Staff while their account is linked or listed, and otherwise a client.
        case teamMember(TelegramID)
        /// Staff or a client, as the group's options say.
        case anonymousAdministrator
        case owner, greeting, channel, otherBot

        var person: TelegramID? {
            switch self {
            case .client(let id), .teamMember(let id): id
            case .anonymousAdministrator, .owner, .greeting, .channel, .otherBot: nil
            }
        }

        /// Whether their message can answer a client.
        var canAnswer: Bool {
            switch self {
            case .teamMember, .anonymousAdministrator, .owner: true
            case .client, .greeting, .channel, .otherBot: false
            }
        }
    }

    /// An update about a message.
    struct Post {
        enum Act { case write, edit, delete }

        var updateID: Int64
        var act: Act
        let place: Place
        let writer: Writer
        /// The site's ID when the message was written.
        let siteID: Int64
        let connection: Text?
        let messageID: Int64
        let text: Text
        var kind: Text = "text"
        /// Whether a client mentions the bot.
        var hasMention = false
    }

    /// The owner of the second account, who may be erased.
    static let forgettableOwner = TelegramID(62)
    static let basicGroup: Int64 = -5
    static let supergroup: Int64 = -1_000_000_000_005

    var sites = [
        account(of: 900), account(of: forgettableOwner.rawValue),
        Site(kind: .group, ids: [basicGroup]),
        Site(kind: .group, ids: [-1_000_000_000_009], isForum: true),
    ]
    /// By update ID.
    private(set) var posts: [Int64: Post] = [:]
    /// The last few, which Telegram may repeat and their writers may change.
    private(set) var recent: [Post] = []
    /// The place for which the ingress has used each customer number.
    var places: [TelegramID: Place] = [:]

    private static func account(of owner: Int64) -> Site {
        let connection = BusinessConnection(
            id: Text("\(owner)-1"), isEnabled: true, rights: [.reply, .deleteSent], date: 1)
        return Site(kind: .business, ids: [owner], connection: connection)
    }

    func add(_ post: Post) {
        posts[post.updateID] = post
        recent = recent.suffix(19) + [post]
    }
}
