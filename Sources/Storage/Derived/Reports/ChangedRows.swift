import Routing
import Synchronization

/// The key of a row of state.db.
struct RowKey: Hashable, Comparable, Sendable {
    var table: RowTable
    var major: Int64
    var minor: Int64

    static func < (a: RowKey, b: RowKey) -> Bool {
        (b.table.rawValue, a.major, a.minor) < (a.table.rawValue, b.major, b.minor)
    }
}

/// The keys of the rows that were committed to state.db and that reports.db has not read yet.
/// Usable from any thread.
final class ChangedRows: Sendable {
    /// The changes up to a log index.
    struct Batch: Sendable {
        /// Nil if there were too many to remember. `take` sorts them and removes repetitions.
        var keys: [RowKey]? = []
        var index: UInt64
    }

    /// The applied index after which changes are noted.
    let start: UInt64
    private let limit: Int
    private let batch: Mutex<Batch>

    /// `index` is the applied index of state.db.
    init(after index: UInt64, limit: Int) {
        start = index
        self.limit = limit
        batch = Mutex(Batch(index: index))
    }

    /// Notes a committed transaction.
    func note(_ packs: [PackedRows], through index: UInt64) {
        let tables = ReportChange.tables
        batch.withLock { batch in
            batch.index = index
            for pack in packs where batch.keys != nil {
                var evicted: Int64?
                for change in pack.changes {
                    if change.table == .evictedSession, change.value != nil {
                        evicted = change.major
                    }
                    guard tables.contains(change.table) else { continue }
                    // An eviction writes a session's new row and then deletes the old one.
                    if change.table == .session, evicted.take() == change.major { continue }
                    batch.keys?.append(
                        RowKey(table: change.table, major: change.major, minor: change.minor))
                }
                guard batch.keys?.count ?? 0 > limit else { continue }
                batch.keys?.sortDistinct()
                // With less room left, this thread would sort again and again.
                if batch.keys?.count ?? 0 > limit - limit / 4 { batch.keys = nil }
            }
        }
    }

    /// Removes and returns the changes.
    func take() -> Batch {
        var taken = batch.withLock { batch in
            defer { batch.keys = [] }
            return batch
        }
        taken.keys?.sortDistinct()
        return taken
    }
}

extension [RowKey] {
    fileprivate mutating func sortDistinct() {
        sort()
        var kept = 0
        for place in indices where kept == 0 || self[place] != self[kept - 1] {
            self[kept] = self[place]
            kept += 1
        }
        removeLast(count - kept)
    }
}
