import Wire

/// Why the writer of a message in a connected chat is not its customer (level 5).
public struct Staff: Hashable, Sendable {
    /// The reason.
    public enum Role: UInt8, Hashable, Sendable, CaseIterable {
        /// The owner of the Business account.
        case owner = 0
        /// An agent with a linked Telegram account.
        case agent = 1
        /// A person whom a manager has listed.
        case colleague = 2
        /// An anonymous administrator of a group in which those are staff.
        case administrator = 3
        /// A greeting, an away message or a scheduled message of the Business account.
        case automatic = 4
        /// A post that Telegram copied from the group's channel.
        case channel = 5
        /// Another bot.
        case bot = 6

        /// Whether a message in this role can answer the customer.
        public var answers: Bool {
            switch self {
            case .owner, .agent, .colleague, .administrator: true
            case .automatic, .channel, .bot: false
            }
        }
    }

    /// The reason.
    public var role: Role
    /// The agent whose Telegram account it is, if that is known.
    public var agent: AgentID?

    /// A writer in this role.
    public init(_ role: Role, agent: AgentID? = nil) { (self.role, self.agent) = (role, agent) }
}

/// What staff wrote in Telegram, as the history keeps it.
public struct StaffMessage: Hashable, Sendable {
    /// The writer's role. Their name is in `extras.author`.
    public var sender: Staff
    /// Whether it is an edit of the message `messageID`, or a reaction to it.
    public var isEdit: Bool
    /// Whether it counted as an answer to the customer.
    public var isAnswer = false
    /// Telegram's number of the message in its chat.
    public var messageID: Int64
    /// `text`, `photo`, ...
    public var kind: Text
    /// The text or caption.
    public var text: Text
    /// The attachment.
    public var fileID: Text
    /// The formatting, the author and the details of the attachment.
    public var extras: MessageExtras

    package init(_ message: InboundMessage, by sender: Staff, isEdit: Bool) {
        (self.sender, self.isEdit, messageID) = (sender, isEdit, message.messageID)
        (kind, text, fileID, extras) = (message.kind, message.text, message.fileID, message.extras)
    }

    /// The content in the form of a customer's message, which readers treat alike.
    public var content: HistoryItem.What {
        isEdit
            ? .edited(
                .init(messageID: messageID, text: text, kind: kind, fileID: fileID, extras: extras))
            : .inbound(
                .init(
                    opening: .none, messageID: messageID, kind: kind, text: text, fileID: fileID,
                    payload: "", extras: extras))
    }
}

extension HistoryItem {
    /// `what`, with a message or edit of staff in the form of a customer's.
    public var content: What {
        if case .staff(let message) = what { message.content } else { what }
    }
}

extension Staff: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.u8(role.rawValue)
        writer.put(agent)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(try reader.takeCase(), agent: try reader.take())
    }
}

extension StaffMessage: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(sender)
        writer.bool(isEdit)
        writer.bool(isAnswer)
        writer.put(messageID)
        writer.text(kind)
        writer.text(text)
        writer.text(fileID)
        writer.put(AnyExtras(extras))
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        sender = try reader.take()
        isEdit = try reader.bool()
        isAnswer = try reader.bool()
        messageID = try reader.take()
        kind = try reader.text()
        text = try reader.text()
        fileID = try reader.text()
        extras = try AnyExtras(from: &reader).extras
    }
}
