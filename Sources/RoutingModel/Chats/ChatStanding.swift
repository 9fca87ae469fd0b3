import Wire

/// What the owner of a Business account lets the bot do.
public struct BusinessRights: OptionSet, Hashable, Sendable {
    /// The bits.
    public let rawValue: UInt8
    /// The rights with these bits.
    public init(rawValue: UInt8) { self.rawValue = rawValue }

    /// Send and edit messages.
    public static let reply = BusinessRights(rawValue: 1 << 0)
    /// Mark messages as read.
    public static let read = BusinessRights(rawValue: 1 << 1)
    /// Delete the messages that the bot has sent.
    public static let deleteSent = BusinessRights(rawValue: 1 << 2)
    /// Delete any message.
    public static let deleteAll = BusinessRights(rawValue: 1 << 3)
}

/// The connection of a bot to a Business account.
public struct BusinessConnection: Hashable, Sendable {
    /// Telegram's `business_connection_id`. A reconnection can change it.
    public var id: Text
    /// False once the owner has disconnected the bot.
    public var isEnabled: Bool
    /// What the bot may do.
    public var rights: BusinessRights
    /// When it was established, in seconds by Telegram's clock.
    public var date: Int64

    /// A connection of these parts.
    public init(id: Text, isEnabled: Bool, rights: BusinessRights, date: Int64) {
        (self.id, self.isEnabled, self.rights, self.date) = (id, isEnabled, rights, date)
    }

    /// The connection with an ID that can only be compared.
    package var forJournal: BusinessConnection {
        BusinessConnection(id: id.masked, isEnabled: isEnabled, rights: rights, date: date)
    }
}

extension BusinessConnection: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(id)
        writer.put(isEnabled)
        writer.put(rights.rawValue)
        writer.put(date)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            id: try reader.take(), isEnabled: try reader.take(),
            rights: BusinessRights(rawValue: try reader.take()), date: try reader.take())
    }
}

/// The bot's standing in a group.
public enum GroupMembership: UInt8, CaseIterable, Sendable, Coded {
    /// An ordinary member, to which privacy mode applies.
    case member = 0
    /// An administrator, which gets every message.
    case administrator = 1
    /// A member that may not send messages.
    case restricted = 2
    /// No member.
    case removed = 3

    /// The API's name of the case.
    public var word: String {
        switch self {
        case .member: "member"
        case .administrator: "administrator"
        case .restricted: "restricted"
        case .removed: "removed"
        }
    }
}

/// The person who added the bot to a group.
public struct ChatInviter: Hashable, Sendable {
    /// Their user ID.
    public var id: TelegramID
    /// Their name.
    public var name: Text
    /// Without `@`; may be empty.
    public var username: Text

    /// Cuts long texts.
    public init(id: TelegramID, name: Text, username: Text) {
        (self.id, self.name, self.username) = (id, name.asChatText, username.asChatText)
    }
}

extension ChatInviter: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(id)
        writer.put(name)
        writer.put(username)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(id: try reader.take(), name: try reader.take(), username: try reader.take())
    }
}

extension Text {
    /// The part of a title, name or username that a connected chat keeps.
    package var asChatText: Text { prefix(bytes: ConnectedChat.Limits.textBytes) }
}
