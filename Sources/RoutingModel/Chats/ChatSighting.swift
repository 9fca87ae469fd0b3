import Wire

/// What one update says about a Business account or a group.
public struct ChatSighting: Hashable, Sendable {
    /// `.business` or `.group`.
    public let kind: ChatKind
    /// The owner's user ID, or the group's chat ID.
    public package(set) var telegramID: Int64
    /// The owner's name, or the group's title.
    public package(set) var title: Text
    /// Without `@`; may be empty.
    public package(set) var username: Text
    /// Telegram's update ID, which orders the sightings of a chat.
    public let updateID: Int64
    /// Whether a group has topics.
    public var isForum = false
    /// Nil unless Telegram has just described the connection.
    public var connection: BusinessConnection?
    /// Nil unless the update is about the bot's membership.
    public var membership: GroupMembership?
    /// Nil unless somebody has just added the bot to a group.
    public var addedBy: ChatInviter?

    /// Cuts long texts.
    public init(_ kind: ChatKind, telegramID: Int64, title: Text, username: Text, updateID: Int64) {
        (self.kind, self.telegramID, self.updateID) = (kind, telegramID, updateID)
        (self.title, self.username) = (title.asChatText, username.asChatText)
    }

    /// Whether the ID and the connection are possible for the kind.
    package var isValid: Bool {
        switch kind {
        case .bot: false
        case .business:
            telegramID > 0
                && (1...ConnectedChat.Limits.connectionBytes).contains(
                    connection?.id.utf8.count ?? 1)
        case .group: telegramID < 0 && connection == nil
        }
    }

    /// The sighting without names.
    package var forJournal: ChatSighting {
        var sighting = self
        (sighting.title, sighting.username, sighting.addedBy) = ("", "", nil)
        sighting.connection = connection?.forJournal
        return sighting
    }
}

extension ChatSighting: Coded {
    private static let extras = ExtraFields<ChatSighting>([
        .init(1, \.isForum, default: false), .init(2, \.connection), .init(3, \.membership),
        .init(4, \.addedBy),
    ])

    package func encode(into writer: inout ByteWriter) {
        writer.put(kind.rawValue)
        writer.put(telegramID)
        writer.put(title)
        writer.put(username)
        writer.put(updateID)
        Self.extras.encode(self, into: &writer)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            try reader.takeCase(), telegramID: try reader.take(), title: try reader.take(),
            username: try reader.take(), updateID: try reader.take())
        try Self.extras.decode(into: &self, from: &reader)
    }
}

extension ConnectedChat {
    /// The chat with the facts of a sighting, except those that a later update has reported.
    package func updated(by sighting: ChatSighting) -> ConnectedChat {
        // Late updates of a basic group say nothing about the supergroup that it has become.
        guard sighting.telegramID == telegramID else { return self }
        var chat = self
        let update = sighting.updateID
        if !update.isUpdate(before: descriptionUpdate),
            (title, username, isForum) != (sighting.title, sighting.username, sighting.isForum)
        {
            (chat.title, chat.username) = (sighting.title, sighting.username)
            (chat.isForum, chat.descriptionUpdate) = (sighting.isForum, update)
        }
        if status == .requested, let inviter = sighting.addedBy { chat.addedBy = inviter }
        let isLate = update.isUpdate(before: standingUpdate)
        if let new = sighting.connection, accepts(new, isLate: isLate) {
            if let old = connection, old.id != new.id { chat.formerConnectionID = old.id }
            (chat.connection, chat.standingUpdate) = (new, update)
        }
        // Telegram delivers a group's messages only to its members.
        let implied: GroupMembership? = membership == .removed ? .member : nil
        if kind == .group, !isLate, let new = sighting.membership ?? implied {
            (chat.membership, chat.standingUpdate) = (new, update)
        }
        return chat
    }

    /// The end of a replaced connection can be announced after its successor has begun.
    private func accepts(_ new: BusinessConnection, isLate: Bool) -> Bool {
        guard let current = connection else { return true }
        if new.id == current.id { return !isLate }
        guard new.isEnabled else { return false }
        return new.date > current.date
            || (!isLate && (new.date == current.date || !current.isEnabled))
    }
}

extension Int64 {
    /// Whether this update ID precedes another. 0 stands for no update. Telegram keeps updates for
    /// a day, and restarts its numbers at random after a quiet week, so distant IDs have no order.
    package func isUpdate(before other: Int64) -> Bool {
        self != 0 && other != 0 && (1..<(1 << 24)).contains(other &- self)
    }
}
