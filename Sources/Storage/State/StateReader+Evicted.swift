import Routing

/// The rows of evicted sessions, from one version of state.db.
public struct EvictedRows: Sendable {
    /// Those of the wanted sessions that are evicted in that version.
    public var sessions: [EvictedSession] = []
    /// The version is at this log index or a later one.
    public var index: Int64 = 0
}

extension StateReader {
    /// Reads the rows of evicted sessions. A caller that restores them passes the index on, because
    /// the state machine can tell from it whether they are still current.
    public func evicted(_ ids: [SessionID]) throws(StorageError) -> EvictedRows {
        var rows = EvictedRows(index: Int64(clamping: try appliedIndex()))
        for id in ids {
            guard let session = try row(.evictedSession, major: id.rawValue) else { continue }
            let tags = try row(.evictedTags, major: id.rawValue)
            rows.sessions.append(EvictedSession(id, row: session, tags: tags))
        }
        return rows
    }
}
