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
    /// The sessions in `chains` bring their customers' earlier ones, as many as fit in a command.
    public func evicted(_ ids: [SessionID], chains: Set<SessionID> = []) throws(StorageError)
        -> EvictedRows
    {
        var rows = EvictedRows(index: Int64(clamping: try appliedIndex()))
        for id in ids {
            if let session = try evicted(id) { rows.sessions.append(session) }
        }
        for first in rows.sessions where chains.contains(first.id) {
            var last = first
            while rows.sessions.count < EvictionCommand.maxSessions,
                let id = (try? Session(last.id, row: last.row))?.previous,
                let earlier = try evicted(id)
            {
                rows.sessions.append(earlier)
                last = earlier
            }
        }
        return rows
    }

    private func evicted(_ id: SessionID) throws(StorageError) -> EvictedSession? {
        guard let session = try row(.evictedSession, major: id.rawValue) else { return nil }
        return EvictedSession(id, row: session, tags: try row(.evictedTags, major: id.rawValue))
    }
}
