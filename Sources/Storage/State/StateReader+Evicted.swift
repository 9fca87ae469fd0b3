import Routing

/// The rows of evicted sessions, from one version of state.db.
public struct EvictedRows: Sendable {
    /// Those of the wanted sessions that are evicted in that version and can be read.
    public var sessions: [EvictedSession] = []
    /// Why the rows of other wanted sessions cannot be used.
    public var errors: [SessionID: StorageError] = [:]
    /// The version is at this log index or a later one.
    public var index: Int64 = 0
}

extension StateReader {
    /// Reads the rows of evicted sessions. A caller that restores them passes the index on, because
    /// the state machine can tell from it whether they are still current.
    /// The sessions in `chains` bring their customers' earlier ones, as many as fit in a command.
    /// Rows are compared with their histories, except the `checksummed`, which the caller verifies.
    public func evicted(
        _ ids: [SessionID], chains: Set<SessionID> = [], checksummed: Set<SessionID> = []
    ) throws(StorageError) -> EvictedRows {
        var rows = EvictedRows(index: Int64(clamping: try appliedIndex()))
        for id in ids {
            do throws(StorageError) {
                if let session = try evicted(id, comparesHistory: !checksummed.contains(id)) {
                    rows.sessions.append(session)
                }
            } catch {
                guard error.isDamage else { throw error }
                rows.errors[id] = error
            }
        }
        for first in rows.sessions where chains.contains(first.id) {
            var last = first
            // An unreadable one is reported when the caller asks for it by its ID.
            while rows.sessions.count < EvictionCommand.maxSessions,
                let id = (try? Session(id: last.id, value: last.row))?.previous,
                let earlier = try? evicted(id, comparesHistory: true)
            {
                rows.sessions.append(earlier)
                last = earlier
            }
        }
        return rows
    }

    private func evicted(_ id: SessionID, comparesHistory: Bool) throws(StorageError)
        -> EvictedSession?
    {
        // A history only grows, so one that is counted first is never ahead of a current row.
        let items = comparesHistory ? try count(.history, major: id.rawValue) : 0
        guard let session = try row(.evictedSession, major: id.rawValue) else { return nil }
        if items > 0, let known = (try? Session(id: id, value: session))?.historyCount,
            known < items
        {
            throw StorageError(
                .corrupt, file: path, "the row of session \(id) is older than its history")
        }
        return EvictedSession(id, row: session, tags: try row(.evictedTags, major: id.rawValue))
    }
}
