import Routing

/// Keeps one change for each of the rows that consecutive entries write again and again, such as a
/// project's rotation. Only the last value of a batch is stored in any case, but dropping the
/// others at once lets the next entry reuse their memory while it is still in the CPU's cache.
struct RowCoalescer {
    private static let slotBits: UInt64 = 6

    /// By the hash of a row's key, where the batch has its latest change. The place can be another
    /// row's, or one of an earlier batch, so the key that is found there is compared.
    private var places = [Int](repeating: 0, count: 1 << slotBits)

    /// Moves the values of the changes from `start` on into earlier changes of the same rows.
    mutating func coalesce(_ rows: inout [RowChange], from start: Int) {
        var end = start
        for place in start..<rows.count {
            if let slot = Self.slot(of: rows[place]) {
                let earlier = places[slot]
                if earlier < end, rows[earlier].hasKey(of: rows[place]) {
                    rows.swapAt(earlier, place)
                    continue
                }
                places[slot] = end
            }
            rows.swapAt(end, place)
            end += 1
        }
        rows.removeLast(rows.count - end)
    }

    /// Nil for the other tables, whose changes some readers need one by one.
    private static func slot(of row: borrowing RowChange) -> Int? {
        let table = row.table
        guard table == .cursor || table == .load || table == .seenUpdates || table == .seenClicks
        else { return nil }
        let key = (row.major &* 31 &+ row.minor) &* 31 &+ Int64(table.rawValue)
        return Int((UInt64(bitPattern: key) &* 0x9e37_79b9_7f4a_7c15) >> (64 - slotBits))
    }
}

extension RowChange {
    fileprivate func hasKey(of other: borrowing RowChange) -> Bool {
        table == other.table && major == other.major && minor == other.minor
    }
}
