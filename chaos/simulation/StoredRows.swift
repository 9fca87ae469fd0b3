import Routing
import Wire

/// The rows of one node's `state.db`.
protocol StoredRows {
    /// The last entry whose rows are written.
    var writtenIndex: Int64 { get }
    func row(_ table: RowTable, _ major: Int64, _ minor: Int64) -> [UInt8]?
    /// The rows of those sessions that are evicted.
    func evicted(_ ids: [SessionID]) -> [EvictedSession]
}

extension StoredRows {
    func history(of session: SessionID) throws -> [HistoryItem] {
        var items: [HistoryItem] = []
        while let item = try history(of: session, at: Int64(items.count)) { items.append(item) }
        return items
    }

    func history(of session: SessionID, at ordinal: Int64) throws -> HistoryItem? {
        try row(.history, session.rawValue, ordinal).map { try HistoryItem(value: $0) }
    }

    /// The command that restores evicted sessions from these rows.
    func restoration(of ids: [SessionID]) -> Command {
        let sessions = evicted(Array(ids.prefix(EvictionCommand.maxSessions)))
        return .eviction(.restore(sessions, readAt: writtenIndex))
    }

    /// A state in which a project's evicted sessions can be read.
    func lending(to state: RoutingState, in project: ProjectID) -> RoutingState {
        let rows = evicted(state.completed(in: project, limit: 1_000).filter(state.isEvicted))
            .filter(state.isCurrent)
        return state.borrowing(Dictionary(uniqueKeysWithValues: rows.map { ($0.id, $0) }))
    }
}

extension SimulatedDisk: StoredRows {
    var writtenIndex: Int64 { Int64(mark.index.rawValue) }

    func row(_ table: RowTable, _ major: Int64, _ minor: Int64) -> [UInt8]? {
        rows[RowKey(table: table.rawValue, major: major, minor: minor)]
    }

    func evicted(_ ids: [SessionID]) -> [EvictedSession] {
        ids.compactMap { id -> EvictedSession? in
            if let wrong = damaged[id] { return wrong }
            return row(.evictedSession, id.rawValue, 0).map {
                EvictedSession(id, row: $0, tags: row(.evictedTags, id.rawValue, 0))
            }
        }
    }
}
