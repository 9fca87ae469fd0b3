import Wire

// A customer in a connected chat has a number of its own, which takes the place of a Telegram user
// ID in sessions, the outbox and profiles. Telegram's IDs have at most 52 bits.
extension TelegramID {
    /// The number of the customer that the entry with this log index registers.
    @inlinable public init(customerAt index: Int64) { self.init(1 << 52 + index) }

    /// Whether this is the number of a customer in a connected chat, which Telegram does not know.
    @inlinable public var isOfConnectedChat: Bool { rawValue >> 52 == 1 }
}

/// Where a customer of a connected chat is reached: one person's chat with a Business account, a
/// group, or a topic of a forum.
public struct ChatAddress: Hashable, Sendable {
    /// Whether a topic takes messages.
    public enum TopicState: UInt8, CaseIterable, Sendable, Coded {
        /// It does.
        case open = 0
        /// It does not until an administrator reopens it.
        case closed = 1
        /// Telegram has refused a message as if the topic did not exist.
        case deleted = 2
    }

    /// The account or group.
    public package(set) var chat: ConnectedChatID
    /// The person who writes to a Business account; nil in a group.
    public package(set) var person: TelegramID?
    /// The topic of a forum; 0 for General and in other chats.
    public let topic: Int64
    /// May be empty.
    public package(set) var topicName: Text = ""
    /// Whether the topic takes messages.
    public package(set) var topicState = TopicState.open
    /// When the person last wrote to a Business account, which begins the 24-hour window.
    public package(set) var lastIncomingAt: LogTime?
    /// Whether Telegram has refused a reply for a reason whose end it does not announce.
    public package(set) var isPaused = false
    /// The update that last reported on the topic.
    package var topicUpdate: Int64 = 0
    /// When a new customer is removed unless they have a session by then.
    package var provisionalUntil: LogTime?

    package init(chat: ConnectedChatID, person: TelegramID?, topic: Int64) {
        (self.chat, self.person, self.topic) = (chat, person, topic)
    }

    /// The address without the topic's name.
    package var forJournal: ChatAddress {
        var address = ChatAddress(chat: chat, person: person, topic: topic)
        (address.topicState, address.topicUpdate) = (topicState, topicUpdate)
        (address.lastIncomingAt, address.isPaused) = (lastIncomingAt, isPaused)
        address.provisionalUntil = provisionalUntil
        return address
    }
}

extension ChatAddress: Coded {
    private static let extras = ExtraFields<ChatAddress>([
        .init(1, \.topicName, default: ""), .init(2, \.topicState, default: .open),
        .init(3, \.lastIncomingAt), .init(4, \.isPaused, default: false),
        .init(5, \.topicUpdate, default: 0), .init(6, \.provisionalUntil),
    ])

    package func encode(into writer: inout ByteWriter) {
        writer.put(chat)
        writer.put(person)
        writer.put(topic)
        Self.extras.encode(self, into: &writer)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(chat: try reader.take(), person: try reader.take(), topic: try reader.take())
        try Self.extras.decode(into: &self, from: &reader)
    }
}
