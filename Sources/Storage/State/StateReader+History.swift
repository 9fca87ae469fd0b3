import Routing

/// The result of checking the histories of some sessions.
public struct HistoryCheck: Sendable {
    /// The sessions that may have a missing or corrupt item.
    public var damaged: [SessionID] = []
    /// The last session that was checked; nil if no others follow it.
    public var last: SessionID?
}

// A session has an item for every ordinal below its `historyCount`. Items are only deleted after
// the session's own row, so any other gap is damage.
extension StateReader {
    /// The sessions that one call of `checkHistories` reads.
    private static let checkedSessions = 500
    /// The items that a check reads at once.
    private static let checkedItems: Int64 = 500

    /// A page of a session's history. Throws `.corrupt` if an item within it is missing.
    public func history(
        of id: SessionID, in ordinals: ClosedRange<Int64>, descending: Bool = false, limit: Int
    ) throws(StorageError) -> [(minor: Int64, value: [UInt8])] {
        // Counted first, because the history may grow during the read.
        let count = try storedSession(id)?.historyCount ?? 0
        let page = try rows(
            .history, major: id.rawValue, minorIn: ordinals, descending: descending, limit: limit)
        var (first, last) = (max(0, ordinals.lowerBound), min(count - 1, ordinals.upperBound))
        if page.count >= limit {
            guard let end = page.last?.minor else { return page }
            if descending { first = end } else { last = min(last, end) }
        }
        guard first <= last, page.count(where: { $0.minor <= last }) < (first...last).count,
            try storedSession(id) != nil
        else { return page }
        throw StorageError(.corrupt, file: path, "the history of session \(id) lacks items")
    }

    /// Checks the histories of the next sessions whose own rows can be read.
    public func checkHistories(after id: SessionID) throws(StorageError) -> HistoryCheck {
        try toleratingDamage { (reader) throws(StorageError) in
            let rows = try reader.scan(
                .session, after: (id.rawValue, 0), limit: Self.checkedSessions)
            var check = HistoryCheck()
            if rows.count == Self.checkedSessions {
                check.last = rows.last.map { SessionID($0.major) }
            }
            for row in rows {
                guard let session = try? Session(id: SessionID(row.major), value: row.value) else {
                    continue
                }
                if try !reader.lostOrdinals(of: session).isEmpty {
                    check.damaged.append(session.id)
                }
            }
            return check
        }
    }

    /// A substitute for each missing or corrupt item of some sessions, for `StateWriter.amend`.
    public func substitutes(in ids: [SessionID]) throws(StorageError) -> [RowChange] {
        try toleratingDamage { (reader) throws(StorageError) in
            var changes: [RowChange] = []
            for id in ids {
                guard let session = try reader.storedSession(id) else { continue }
                // No agent has this ID.
                let value = HistoryItem.substitute(in: session, by: AgentID(0)).encoded()
                changes += try reader.lostOrdinals(of: session).map {
                    RowChange(table: .history, major: id.rawValue, minor: $0, value: value)
                }
            }
            return changes
        }
    }

    /// A session, whether or not it is evicted.
    public func storedSession(_ id: SessionID) throws(StorageError) -> Session? {
        try row(.session, major: id.rawValue).flatMap { try? Session(id: id, value: $0) }
    }

    /// Only for a tolerant reader.
    private func lostOrdinals(of session: Session) throws(StorageError) -> [Int64] {
        var lost: [Int64] = []
        for first in stride(from: 0, to: session.historyCount, by: Int(Self.checkedItems)) {
            let page = first...(min(session.historyCount, first + Self.checkedItems) - 1)
            let found = try rows(
                .history, major: session.id.rawValue, minorIn: page, limit: page.count)
            let intact = Set(found.filter { !$0.value.isEmpty }.map(\.minor))
            lost += page.filter { !intact.contains($0) }
        }
        return lost
    }
}
