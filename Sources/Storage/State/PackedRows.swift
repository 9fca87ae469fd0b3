import Routing

/// Row changes in two pieces of memory. They are made on the loop and written on another thread:
/// one by one, each value would be freed there, under the lock of the loop's allocator.
struct PackedRows: Sendable {
    /// One change.
    struct Change: Sendable {
        let table: RowTable
        let major: Int64
        let minor: Int64
        /// Where the value lies in `bytes`; nil deletes the row.
        let value: Range<Int>?
    }
    /// In order.
    private(set) var changes: [Change] = []
    /// The values, one after the other.
    private(set) var bytes: [UInt8] = []

    /// Copies of these rows.
    init(_ rows: [RowChange]) {
        changes.reserveCapacity(rows.count)
        bytes.reserveCapacity(rows.reduce(0) { $0 + ($1.value?.count ?? 0) })
        for row in rows {
            let start = bytes.count
            if let value = row.value { bytes += value }
            let value = row.value?.count == nil ? nil : start..<bytes.count
            changes.append(
                Change(table: row.table, major: row.major, minor: row.minor, value: value))
        }
    }
}

extension [PackedRows] {
    /// The changes that count, in the order of table and key: neighbours in the file are written
    /// one after another. Within its table nearly every change comes in order.
    var lastOfEachKey: [(pack: Int, change: PackedRows.Change)] {
        var tables = [[(pack: Int, change: PackedRows.Change)]](repeating: [], count: 256)
        for pack in indices {
            for change in self[pack].changes {
                let table = Int(change.table.rawValue)
                if let last = tables[table].last, last.change.key == change.key {
                    tables[table].removeLast()
                }
                tables[table].append((pack, change))
            }
        }
        var found: [(pack: Int, change: PackedRows.Change)] = []
        found.reserveCapacity(tables.reduce(0) { $0 + $1.count })
        for table in tables.indices where !tables[table].isEmpty {
            // The sort is stable: of equal keys the last change stays the last.
            tables[table].sort { $0.change.key < $1.change.key }
            let all = tables[table]
            for (one, next) in zip(all, all.dropFirst()) where one.change.key != next.change.key {
                found.append(one)
            }
            found.append(all[all.count - 1])
        }
        return found
    }
}

extension PackedRows.Change {
    fileprivate var key: (Int64, Int64) { (major, table.hasMinorKey ? minor : 0) }
}
