import Routing
import Storage

/// The evicted sessions of a backup after a replay, read without a copy of the backup.
struct ReplayedEvictions {
    /// Nil for a row that the replay has deleted.
    private var changed: [RowTable: [Int64: [UInt8]?]] = [:]

    mutating func note(_ rows: [RowChange]) {
        for row in rows where row.table == .evictedSession || row.table == .evictedTags {
            changed[row.table, default: [:]][row.major] = .some(row.value)
        }
    }

    /// Empty if the session has no row.
    func read(_ id: SessionID, after base: BaseBackup) throws -> [EvictedSession] {
        let reader = try StateReader(backup: base.path)
        defer { reader.close() }
        func row(_ table: RowTable) throws -> [UInt8]? {
            if let value = changed[table]?[id.rawValue] { return value }
            return try reader.row(table, major: id.rawValue)
        }
        guard let session = try row(.evictedSession) else { return [] }
        return [EvictedSession(id, row: session, tags: try row(.evictedTags))]
    }
}
