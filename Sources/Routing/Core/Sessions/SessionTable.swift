import Wire

/// Every session by its id, as the bytes of its row.
///
/// A row takes a third of the memory of a `Session` with its texts, in one piece, and has to be
/// made for state.db in any case. It is read whenever somebody asks for the session, which takes
/// about a microsecond. So a node can't know more of a session than it would after a restart.
struct SessionTable: Sendable {
    private var rows = ShardedDictionary<SessionID, [UInt8]>()
    /// The sessions in memory that have a `changedAt`, in that order. Derived from the rows.
    private(set) var byChange: [ProjectID: OrderedSet<QueuePlace>] = [:]
    /// No session counts as changed before this time. See `RoutingState.lastChange`.
    var changesBegin = LogTime(milliseconds: 0)
    /// The sessions that exist only on disk.
    var evicted = EvictionIndex()
    /// Rows of evicted sessions, in a copy of the state that is only read.
    var borrowed: [SessionID: EvictedSession] = [:]

    /// A row with more bytes than these to spare is copied before it is kept.
    private static let spareBytes = 32

    /// How many are in memory.
    var count: Int { rows.count }
    /// All ids, ascending; costs a sort.
    var sortedKeys: [SessionID] { rows.sortedKeys }

    /// The session with this id.
    subscript(id: SessionID) -> Session? {
        read(id) { (row) throws(WireError) in try Session(id: id, value: row) }
    }

    /// Where the session stands, and whose it is or was last, without reading its texts.
    func standing(of id: SessionID) -> (state: Session.State, agent: AgentID?)? {
        read(id, Session.standing) ?? evicted.stub(of: id).map { (.completed, $0.lastOwner) }
    }

    /// The session's project, without reading its texts.
    func project(of id: SessionID) -> ProjectID? {
        read(id, Session.project(in:)) ?? evicted.stub(of: id)?.project
    }

    /// The row of the session with this id; nil when there is none.
    func row(of id: SessionID) -> [UInt8]? { rows[id] }

    /// Keeps a session, in the place of the one with its id.
    /// Without a new time of change, it keeps its own.
    mutating func put(_ session: Session, changedAt time: LogTime? = nil) {
        let row = session.encoded(changedAt: time)
        if let new = time ?? session.changedAt { list(session, changedAt: new) }
        let isTight = row.capacity - row.count <= Self.spareBytes
        rows[session.id] = isTight ? row : row.withUnsafeBytes { Array($0) }
    }

    /// Removes a session.
    mutating func remove(_ id: SessionID) {
        if let session = self[id] { list(session, changedAt: nil) }
        rows.removeValue(forKey: id)
    }

    private mutating func list(_ session: borrowing Session, changedAt new: LogTime?) {
        let (id, old) = (session.id, session.changedAt)
        func move(in places: inout OrderedSet<QueuePlace>) {
            if let old, old != new { places.remove(QueuePlace(since: old, session: id)) }
            if let new { places.insert(QueuePlace(since: new, session: id)) }
        }
        move(in: &byChange[session.project, default: OrderedSet()])
    }

    /// Takes the session of a row, and gives it.
    mutating func load(_ id: SessionID, row: [UInt8]) throws(WireError) -> Session {
        let session = try Session(id: id, value: row)
        rows[id] = row
        if let time = session.changedAt { list(session, changedAt: time) }
        return session
    }

    private func read<Value>(
        _ id: SessionID, _ decode: ([UInt8]) throws(WireError) -> Value
    ) -> Value? {
        guard let row = rows[id] ?? borrowed[id]?.row else { return nil }
        do {
            return try decode(row)
        } catch {
            preconditionFailure("a row that was read or written here does not read")
        }
    }
}

extension SessionTable: Equatable {
    /// Equal rows are equal sessions: only those that differ are read.
    static func == (a: SessionTable, b: SessionTable) -> Bool {
        a.count == b.count && a.evicted == b.evicted && a.changesBegin == b.changesBegin
            && a.rows.allSatisfy { id, row in row == b.rows[id] || a[id] == b[id] }
    }
}
