import Wire

/// The controls that Telegram shows with an automatic message (level 4).
public enum Keyboard: Hashable, Sendable {
    /// Buttons under the message, row by row. Each has either callback data or a URL.
    case inline([[BotMessage.Button]])
    /// One button in place of the customer's keyboard, which shares their own phone number. From
    /// level 5, `others` can follow it, which send their labels as messages.
    case requestContact(label: Text, others: [Text] = [])
    /// Makes the customer's next message a reply to this one.
    case forceReply
    /// Removes the button of `requestContact`.
    case remove

    /// The buttons that the customer sees, row by row.
    public var buttons: [[BotMessage.Button]] {
        switch self {
        case .inline(let rows): rows
        case .requestContact(let label, let others):
            ([label] + others).map { [BotMessage.Button(text: $0)] }
        case .forceReply, .remove: []
        }
    }
}

extension Keyboard: Coded {
    private enum Tag: UInt8 {
        case inline = 1
        case requestContact = 2
        case forceReply = 3
        case remove = 4
        case requestContactWithOthers = 5
    }

    package func encode(into writer: inout ByteWriter) {
        switch self {
        case .inline(let rows):
            writer.put(Tag.inline)
            writer.put(rows)
        case .requestContact(let label, let others):
            writer.put(others.isEmpty ? Tag.requestContact : Tag.requestContactWithOthers)
            writer.text(label)
            if !others.isEmpty { writer.put(others) }
        case .forceReply: writer.put(Tag.forceReply)
        case .remove: writer.put(Tag.remove)
        }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let tag: Tag = try reader.takeCase()
        switch tag {
        case .inline: self = .inline(try reader.take())
        case .requestContact: self = .requestContact(label: try reader.take())
        case .requestContactWithOthers:
            self = .requestContact(label: try reader.take(), others: try reader.take())
        case .forceReply: self = .forceReply
        case .remove: self = .remove
        }
    }
}

extension Session {
    /// Lets a new message remove the contact button of a question that has ended. Telegram allows
    /// one kind of controls per message, and none on an album.
    package mutating func removeContactButton(with message: inout OutboxMessage) {
        guard hasStaleContactButton, message.album == nil else { return }
        switch message.keyboard {
        case .inline, .forceReply: return
        case .requestContact, .remove: break
        case nil: message.keyboard = .remove
        }
        hasStaleContactButton = false
    }
}

extension ButtonPress.Feature: Coded {
    package func encode(into writer: inout ByteWriter) { writer.u8(rawValue) }
    package init(from reader: inout ByteReader) throws(WireError) { self = try reader.takeCase() }
}
