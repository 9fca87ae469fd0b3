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

    /// The body without its outer braces.
    var fields: [UInt8] {
        guard let start = body.firstIndex(of: UInt8(ascii: "{")),
            let end = body.lastIndex(of: UInt8(ascii: "}")), start < end
        else { return [] }
        return Array(body[start + 1..<end])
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

    /// The parked updates of a customer's chats, and those that they sent in others, oldest first.
    public func updatesParked(of chat: Chat) -> [ParkedUpdate] {
        let names = UpdateRedaction(of: chat.user, nil)
        return parkedUpdates.map(\.update).filter {
            $0.chat.project == chat.project
                && (person(behind: $0.chat) == chat.user || names.isSender(of: $0.fields))
        }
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
        let all = parkedUpdates.filter { $0.update.chat.project == chat.project }
        var redaction = UpdateRedaction(
            of: chat.user, session,
            seenIn: level.has(.erasureByKnownNames) ? all.map(\.update.fields) : [])
        redaction.removesUnattributedQuotes = true
        for (id, update) in all {
            if update.chat == chat || redaction.isSender(of: update.fields) {
                removeParkedUpdate(id)
            } else {
                redact(update, parkedAs: id, with: redaction)
            }
        }
    }

    mutating func redact(_ update: ParkedUpdate, parkedAs id: Int64, with names: UpdateRedaction) {
        guard let fields = names.redacted(update.fields) else { return }
        let body = [UInt8(ascii: "{")] + fields + [UInt8(ascii: "}")]
        keep(ParkedUpdate(update.chat, updateID: update.updateID, body: body), as: id)
    }

    private mutating func keep(_ update: ParkedUpdate, as id: Int64) {
        parked[id] = update
        draft.applied.write(.parkedUpdate, id, as: update.encodedAlone())
    }
}
