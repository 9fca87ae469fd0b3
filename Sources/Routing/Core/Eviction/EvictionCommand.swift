import Wire

/// The stored rows of an evicted session.
public struct EvictedSession: Hashable, Sendable {
    /// The session.
    public let id: SessionID
    /// Its row in `RowTable.evictedSession`.
    public var row: [UInt8]
    /// Its row in `RowTable.evictedTags`; empty if it has none.
    public var tags: [UInt8]
    /// Whether it is restored only to be deleted. The journal then gets nothing of it.
    public var isExpiring = false

    /// A session as it was read from state.db.
    public init(_ id: SessionID, row: [UInt8], tags: [UInt8]?) {
        (self.id, self.row, self.tags) = (id, row, tags ?? [])
    }

    /// The difference of two such numbers takes four bytes in a page of `PackedPairs`.
    private static let checksumBits: UInt64 = 27

    /// What the replicated state keeps in order to recognise these rows.
    var checksum: Int64 {
        var digest = Digest64(UInt64(bitPattern: id.rawValue))
        digest.absorb(row)
        digest.absorb(tags)
        return Int64(digest.value >> (64 - Self.checksumBits))
    }

    var session: Session? { try? Session(id: id, value: row) }
    var decodedTags: [Text]? { tags.isEmpty ? [] : try? [Text](alone: tags) }
}

extension EvictedSession: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(id)
        writer.blob(row)
        writer.blob(tags)
        writer.put(isExpiring)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(try reader.take(), row: try reader.blob(), tags: try reader.blob())
        isExpiring = try reader.take()
    }
}

/// The commands that move completed sessions out of memory and back.
public enum EvictionCommand: Hashable, Sendable {
    /// Evicts those of the sessions that nothing in memory needs. The outcome counts them.
    case evict([SessionID])
    /// Restores those of the sessions that are evicted, from rows that were read when state.db had
    /// reached a log index. The outcome counts them; it is 0 if the rows may be outdated.
    /// Rows that differ from their checksum are left out.
    case restore([EvictedSession], readAt: Int64)
    /// `restore` in the journal, whose base states have no evicted sessions.
    case replayRestore([EvictedSession])
    /// Restores a session whose rows are lost from a `RoutingState.substitute`.
    case rebuild(EvictedSession)

    /// The most sessions in one command.
    public static let maxSessions = 200
}

extension Command {
    /// A command that moves completed sessions out of memory or back.
    public static func eviction(_ command: EvictionCommand) -> Command { Command(command) }
}

extension EvictionCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .evict, .restore, .replayRestore: CommandTraits(.fourth, isIdempotent: true)
        case .rebuild: CommandTraits(.fifth, isIdempotent: true)
        }
    }

    var forJournal: Command {
        switch self {
        case .evict: return .advance
        case .rebuild(let session): return Self.replayRestore([session]).forJournal
        case .restore(let sessions, _), .replayRestore(let sessions):
            let kept = sessions.filter { !$0.isExpiring }.compactMap(\.session).map {
                EvictedSession($0.id, row: $0.forJournal.encoded(), tags: nil)
            }
            return kept.isEmpty ? .advance : .eviction(.replayRestore(kept))
        }
    }

    var customerTraces: [CustomerTrace] {
        switch self {
        case .evict: []
        case .rebuild(let session): Self.replayRestore([session]).customerTraces
        case .restore(let sessions, _), .replayRestore(let sessions):
            sessions.flatMap(\.customerTraces)
        }
    }

    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }

    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self {
        guard case .replayRestore(var sessions) = self else { return self }
        for position in sessions.indices {
            guard var session = sessions[position].session else { continue }
            session.user = replace(session.chat, session.id.rawValue)
            sessions[position].row = session.encoded()
        }
        return .replayRestore(sessions)
    }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .evict(let ids): state.evict(ids)
        case .restore(let sessions, let index): state.restore(sessions, readAt: index)
        case .replayRestore(let sessions): state.replayRestore(sessions)
        case .rebuild(let session): state.rebuild(session)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case rebuild = 158
        case evict = 185
        case restore = 186
        case replayRestore = 187
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .evict(let ids): put(.evict, ids, into: &writer)
        case .restore(let sessions, let index): put(.restore, sessions, index, into: &writer)
        case .replayRestore(let sessions): put(.replayRestore, sessions, into: &writer)
        case .rebuild(let session): put(.rebuild, session, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .evict: self = .evict(try r.take())
        case .restore: self = .restore(try r.take(), readAt: try r.take())
        case .replayRestore: self = .replayRestore(try r.take())
        case .rebuild: self = .rebuild(try r.take())
        }
    }
}
