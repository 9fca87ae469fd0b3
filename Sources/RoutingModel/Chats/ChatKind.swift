import Wire

/// Where a customer writes.
public enum ChatKind: UInt8, SettingChoice, Coded {
    /// In a private chat with the project's bot.
    case bot = 0
    /// To a Telegram Business account that the bot is connected to.
    case business = 1
    /// In a client group that the bot is a member of.
    case group = 2

    /// The API's name of the case.
    public var word: String {
        switch self {
        case .bot: "private"
        case .business: "business"
        case .group: "group"
        }
    }
}

/// The kinds of chats that a project serves besides private chats with its bot.
public struct ChatSettings: Hashable, Sendable {
    /// Whether Business accounts can be approved and served.
    public var business: Bool
    /// Whether client groups can be approved and served.
    public var groups: Bool

    /// Settings of these parts.
    public init(business: Bool = false, groups: Bool = false) {
        (self.business, self.groups) = (business, groups)
    }

    /// Whether either kind is turned on.
    public var isOn: Bool { business || groups }

    /// Whether a kind is turned on.
    public func allows(_ kind: ChatKind) -> Bool {
        switch kind {
        case .bot: true
        case .business: business
        case .group: groups
        }
    }
}

extension ChatSettings: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(business)
        writer.put(groups)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(business: try reader.take(), groups: try reader.take())
    }
}
