import Wire

/// Identifies a connected chat.
public struct ConnectedChatID: Identifier, Coded {
    /// The log index that created it.
    public let rawValue: Int64
    /// The chat with this number.
    @inlinable public init(_ rawValue: Int64) { self.rawValue = rawValue }
}

/// A Business account that is connected to a project's bot, or a group that the bot was added to.
public struct ConnectedChat: Hashable, Sendable {
    /// What the project's managers have decided.
    public enum Status: UInt8, CaseIterable, Sendable, Coded {
        /// Nothing yet.
        case requested = 0
        /// Its messages reach the agents.
        case approved = 1
        /// Its messages are ignored, and it makes no new request.
        case declined = 2

        /// The API's name of the case.
        public var word: String {
            switch self {
            case .requested: "requested"
            case .approved: "approved"
            case .declined: "declined"
            }
        }
    }

    /// Bounds.
    public enum Limits {
        /// Requests per project. A further one replaces the oldest.
        public static let requests = 500
        /// Approved and declined chats per project, together.
        public static let decided = 10_000
        /// The part of a title, name or username that is kept.
        public static let textBytes = 512
        /// The longest ID of a Business connection.
        public static let connectionBytes = 256
        /// The IDs in `deletedMessages`.
        package static let deletedMessages = 100
    }

    /// The log index that created it.
    public let id: ConnectedChatID
    /// Whose bot.
    public let project: ProjectID
    /// `.business` or `.group`.
    public let kind: ChatKind
    /// When it became known.
    public let requestedAt: LogTime
    /// The owner's user ID, or the group's current chat ID. It is 0 once the owner is erased.
    public package(set) var telegramID: Int64
    /// The owner's name, or the group's title.
    public package(set) var title: Text = ""
    /// Without `@`; may be empty.
    public package(set) var username: Text = ""
    /// What the project's managers have decided.
    public package(set) var status = Status.requested
    /// How it is served.
    public package(set) var options = ChatOptions()
    /// The newest connection of a Business account.
    public package(set) var connection: BusinessConnection?
    /// The connection before that, which late updates still name; may be empty.
    public package(set) var formerConnectionID: Text = ""
    /// Who added the bot to a group. It is kept only until a manager decides.
    public package(set) var addedBy: ChatInviter?
    /// Whether a group has topics.
    public package(set) var isForum = false
    /// The bot's standing in a group.
    public package(set) var membership = GroupMembership.member
    /// A group's chat ID before it became a supergroup.
    public package(set) var formerTelegramID: Int64?
    /// The update that last changed the title, the username or `isForum`.
    package var descriptionUpdate: Int64 = 0
    /// The update that last reported the connection or the membership.
    package var standingUpdate: Int64 = 0
    /// The highest IDs of an account's deleted messages, ascending (level 6). Telegram numbers all
    /// chats of an account together, so the IDs need no customer.
    public package(set) var deletedMessages: [Int64] = []

    package init(
        id: ConnectedChatID, project: ProjectID, kind: ChatKind, telegramID: Int64,
        requestedAt: LogTime
    ) {
        (self.id, self.project, self.kind) = (id, project, kind)
        (self.telegramID, self.requestedAt) = (telegramID, requestedAt)
    }

    /// Whether the connection is enabled, or the bot is in the group.
    public var isConnected: Bool {
        kind == .business ? connection?.isEnabled ?? false : membership != .removed
    }

    /// The chat without names and message IDs.
    package var forJournal: ConnectedChat {
        var chat = self
        (chat.title, chat.username, chat.addedBy) = ("", "", nil)
        (chat.connection, chat.formerConnectionID) = (connection?.forJournal, "")
        chat.deletedMessages = []
        return chat
    }
}

extension ConnectedChat {
    private static let extras = ExtraFields<ConnectedChat>([
        .init(1, \.title, default: ""), .init(2, \.username, default: ""),
        .init(3, \.status, default: .requested), .init(4, \.options, default: ChatOptions()),
        .init(5, \.connection), .init(6, \.formerConnectionID, default: ""), .init(7, \.addedBy),
        .init(8, \.isForum, default: false), .init(9, \.membership, default: .member),
        .init(10, \.formerTelegramID),
        .init(12, \.descriptionUpdate, default: 0), .init(13, \.standingUpdate, default: 0),
        .init(14, \.deletedMessages, default: []),
    ])

    /// The value of its row.
    package func encoded() -> [UInt8] {
        var writer = ByteWriter()
        writer.put(project)
        writer.put(kind.rawValue)
        writer.put(telegramID)
        writer.put(requestedAt)
        Self.extras.encode(self, into: &writer)
        return writer.bytes
    }

    /// Decodes a stored row.
    package init(id: ConnectedChatID, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        self.init(
            id: id, project: try reader.take(), kind: try reader.takeCase(),
            telegramID: try reader.take(), requestedAt: try reader.take())
        try Self.extras.decode(into: &self, from: &reader)
        try reader.expectEnd()
    }
}
