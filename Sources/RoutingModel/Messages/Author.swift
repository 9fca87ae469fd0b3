import Wire

/// Who wrote a message in a group, or from a Business account (level 5).
public struct Author: Hashable, Sendable {
    /// What stands behind the ID.
    public enum Kind: UInt8, Hashable, Sendable, CaseIterable {
        case person = 0
        /// An administrator who writes as the group.
        case anonymousAdministrator = 1
        case channel = 2
        case bot = 3
    }

    /// The user's ID, or that of the chat on whose behalf it was written; 0 after an erasure.
    public var id: Int64
    /// The person's name or the chat's title.
    public var name: Text
    /// Without `@`; may be empty.
    public var username: Text
    /// What stands behind the ID.
    public var kind: Kind
    /// The title of an anonymous administrator or the signature of a post; may be empty.
    public var signature: Text

    /// An author of these parts.
    public init(
        id: Int64, name: Text, username: Text = "", kind: Kind = .person, signature: Text = ""
    ) {
        (self.id, self.name, self.username) = (id, name, username)
        (self.kind, self.signature) = (kind, signature)
    }

    /// The name, username and signature.
    public var words: Text {
        name.joined(username.isEmpty ? "" : Text("@\(username)")).joined(signature)
    }

    /// Tells authors apart for the flood limit, and is too short to identify a person. An author
    /// whose ID is this key has the same key, so the journal can keep it in place of the ID.
    package var floodKey: UInt32 { UInt32(id.magnitude % 65_521) }
}

extension Author: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(id)
        writer.text(name)
        writer.text(username)
        writer.u8(kind.rawValue)
        writer.text(signature)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            id: try reader.take(), name: try reader.text(), username: try reader.text(),
            kind: try reader.takeCase(), signature: try reader.text())
    }
}

extension HistoryItem {
    /// What goes along with a message or edit that a customer or staff wrote in Telegram.
    public var extras: MessageExtras? {
        if case .inbound(let message) = what { return message.extras }
        if case .edited(let edited) = what { return edited.extras }
        return if case .staff(let message) = what { message.extras } else { nil }
    }

    /// Who wrote it, where the session's customer does not say that.
    public var author: Author? { extras?.author }
}
