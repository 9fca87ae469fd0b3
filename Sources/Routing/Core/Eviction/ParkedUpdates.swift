import Wire

/// A Telegram update that was acknowledged but not applied, because the node that received it could
/// not read an evicted session that it needs.
public struct ParkedUpdate: Hashable, Sendable {
    /// Bounds for the whole cluster. An update beyond them stays with Telegram.
    public enum Limits {
        /// The number of parked updates.
        public static let count = 10_000
        /// Their total size.
        public static let bytes = 32 << 20
    }

    /// The customer who caused it.
    public let chat: Chat
    /// Telegram's update ID.
    public let updateID: Int64
    /// The JSON that Telegram sent. What it means is decided when it is delivered.
    public let body: [UInt8]

    /// An update as it was received.
    public init(_ chat: Chat, updateID: Int64, body: [UInt8]) {
        (self.chat, self.updateID, self.body) = (chat, updateID, body)
    }
}

extension ParkedUpdate: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(chat.project)
        writer.put(chat.user)
        writer.put(updateID)
        writer.blob(body)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let chat = Chat(project: try reader.take(), user: try reader.take())
        self.init(chat, updateID: try reader.take(), body: try reader.blob())
    }
}

extension RoutingState {
    /// The parked updates with their IDs, oldest first.
    public var parkedUpdates: [(id: Int64, update: ParkedUpdate)] {
        parked.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }

    /// The number of parked updates.
    public var parkedUpdateCount: Int { parked.count }

    /// A parked update; nil once it is delivered or erased.
    public func parkedUpdate(_ id: Int64) -> ParkedUpdate? { parked[id] }

    /// Whether one of a customer's updates is parked.
    public func hasParkedUpdates(of chat: Chat) -> Bool {
        parked.values.contains { $0.chat == chat }
    }

    /// Applies `ParkingCommand.park`.
    mutating func park(_ update: ParkedUpdate) -> Outcome {
        guard roomSlots[update.chat.project] != nil else { return .refused(.notFound) }
        guard
            !parked.values.contains(where: {
                $0.updateID == update.updateID && $0.chat == update.chat
            })
        else { return .duplicate }
        let bytes = parked.values.reduce(update.body.count) { $0 + $1.body.count }
        guard parked.count < ParkedUpdate.Limits.count, bytes <= ParkedUpdate.Limits.bytes else {
            return .refused(.invalid("too many updates are parked"))
        }
        keep(update, as: now.index)
        return .done(id: now.index)
    }

    /// Applies `ParkingCommand.remove`.
    mutating func removeParkedUpdate(_ id: Int64) {
        guard parked.removeValue(forKey: id) != nil else { return }
        draft.applied.write(.parkedUpdate, id, as: nil)
    }

    /// Removes an erased customer's parked updates, and the customer from those of others.
    /// `session` is the customer's latest.
    mutating func eraseFromParkedUpdates(_ chat: Chat, _ session: Session?) {
        var redaction = UpdateRedaction(of: chat.user, session)
        redaction.removesUnattributedQuotes = true
        let (open, close) = (UInt8(ascii: "{"), UInt8(ascii: "}"))
        for (id, update) in parkedUpdates where update.chat.project == chat.project {
            var fields: [UInt8] = []
            if let start = update.body.firstIndex(of: open),
                let end = update.body.lastIndex(of: close), start < end
            {
                fields = Array(update.body[start + 1..<end])
            }
            if update.chat == chat || redaction.isSender(of: fields) {
                removeParkedUpdate(id)
            } else if let fields = redaction.redacted(fields) {
                let body = [open] + fields + [close]
                keep(ParkedUpdate(update.chat, updateID: update.updateID, body: body), as: id)
            }
        }
    }

    private mutating func keep(_ update: ParkedUpdate, as id: Int64) {
        parked[id] = update
        draft.applied.write(.parkedUpdate, id, as: update.encodedAlone())
    }
}
