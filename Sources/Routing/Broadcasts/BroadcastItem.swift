import Wire

/// A customer's reaction to a broadcast, in a session's history.
public struct BroadcastItem: Hashable, Sendable {
    /// What the customer did.
    public enum Event: UInt8, Hashable, Sendable, CaseIterable {
        /// The next item answers a broadcast whose message is in another session.
        case answered = 0
        /// They pressed its button to unsubscribe.
        case unsubscribed = 1
        /// They took that back.
        case resubscribed = 2

        /// The API's name of the case.
        public var word: String {
            switch self {
            case .answered: "answered"
            case .unsubscribed: "unsubscribed"
            case .resubscribed: "resubscribed"
            }
        }
    }

    /// What the customer did.
    public var event: Event
    /// The broadcast, which may have been deleted since.
    public var broadcast: BroadcastID
    /// The text that is answered; otherwise empty.
    public var text: Text = ""
}

extension BroadcastItem: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(event)
        writer.put(broadcast)
        writer.put(text)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            event: try reader.takeCase(), broadcast: try reader.take(), text: try reader.take())
    }
}

extension HistoryItem {
    /// Whether it is the copy of a broadcast, which precedes the message that opens a session.
    public var isBroadcastCopy: Bool {
        if case .broadcast(let item) = what { item.event == .answered } else { false }
    }
}
