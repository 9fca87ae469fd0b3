import Wire

/// A customer's reaction to a broadcast, in a session's history.
public struct BroadcastItem: Hashable, Sendable {
    /// What the customer did.
    public enum Event: UInt8, Hashable, Sendable, CaseIterable {
        /// The next item answers a broadcast whose message is not in this session.
        case answered = 0
        /// They pressed its button to unsubscribe, or sent `/stop`.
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
    /// The broadcast, which may have been deleted since; 0 if there is none.
    public var broadcast: BroadcastID
    /// The member of the team who acted for the customer (level 5).
    public var agent: AgentID?
    /// The text that is answered; otherwise empty.
    public var text: Text = ""
    /// The formatting of `text`, from level 5.
    public var entities: [TextEntity] = []

    package init(event: Event, broadcast: BroadcastID, text: Text = "", agent: AgentID? = nil) {
        (self.event, self.broadcast, self.text, self.agent) = (event, broadcast, text, agent)
    }
}

extension BroadcastItem: Coded {
    /// An `agent` follows, and then the event.
    private static let agentTag: UInt8 = 128
    /// The `entities` follow, and then the event.
    private static let entitiesTag: UInt8 = 129

    package func encode(into writer: inout ByteWriter) {
        if let agent {
            writer.u8(Self.agentTag)
            writer.put(agent)
        }
        if !entities.isEmpty {
            writer.u8(Self.entitiesTag)
            writer.put(entities)
        }
        writer.put(event)
        writer.put(broadcast)
        writer.put(text)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        var (ahead, agent) = (reader, AgentID?.none)
        if try ahead.u8() == Self.agentTag {
            agent = try AgentID(from: &ahead)
            reader = ahead
        }
        var entities: [TextEntity] = []
        ahead = reader
        if try ahead.u8() == Self.entitiesTag {
            entities = try ahead.take()
            if entities.isEmpty { throw WireError(.badValue("entities"), offset: reader.offset) }
            reader = ahead
        }
        self.init(
            event: try reader.takeCase(), broadcast: try reader.take(), text: try reader.take(),
            agent: agent)
        self.entities = entities
    }
}

extension HistoryItem {
    /// Whether it is the copy of a broadcast, which precedes the message that opens a session.
    public var isBroadcastCopy: Bool {
        if case .broadcast(let item) = what { item.event == .answered } else { false }
    }
}

/// The broadcast that a message belongs to.
public struct BroadcastOrigin: Hashable, Sendable {
    /// The broadcast, which may have been deleted since.
    public var id: BroadcastID
    /// Whether the message is a trial.
    public var isTrial: Bool

    package init(id: BroadcastID, isTrial: Bool) { (self.id, self.isTrial) = (id, isTrial) }
}

extension BroadcastOrigin: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(id)
        writer.put(isTrial)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(id: try reader.take(), isTrial: try reader.take())
    }
}

extension OutboxMessage {
    /// The broadcast in whose report the message counts; nil for a trial.
    public var broadcast: BroadcastID? { origin.flatMap { $0.isTrial ? nil : $0.id } }
    /// Whether the message is the trial of a broadcast.
    public var isTrial: Bool { origin?.isTrial == true }
}
