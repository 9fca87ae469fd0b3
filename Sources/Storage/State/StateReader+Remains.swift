import Routing

extension StateReader {
    /// The sessions that one query of `remains` reads.
    private static let scannedSessions = 1_000

    /// Collects what other rows say about a session whose own row is lost. Reads every session.
    /// `user` is known for a customer's latest session. Nil if no row names the customer.
    public func remains(
        of id: SessionID, in project: ProjectID, user: TelegramID?
    ) throws(StorageError) -> SessionRemains? {
        var named = user
        if named == nil {
            try forEachSession(in: project) { if $0.previous == id { named = $0.user } }
        }
        guard let user = named else { return nil }
        var remains = SessionRemains(user: user)
        try forEachSession(in: project) {
            if $0.user == user, $0.id < id { remains.previous = $0.id }
        }
        let first = try rows(.history, major: id.rawValue, limit: 1).first
        let last = try rows(.history, major: id.rawValue, descending: true, limit: 1).first
        remains.historyCount = last.map { $0.minor + 1 } ?? 0
        // Items that cannot be decoded only leave the times unknown.
        remains.firstAt = first.flatMap { try? HistoryItem(value: $0.value) }?.at
        remains.lastAt = last.flatMap { try? HistoryItem(value: $0.value) }?.at
        return remains
    }

    /// Visits the sessions of a project that can be decoded, oldest first.
    private func forEachSession(in project: ProjectID, _ visit: (Session) -> Void)
        throws(StorageError)
    {
        var after: Int64 = 0
        while true {
            let page = try scan(.session, after: (after, 0), limit: Self.scannedSessions)
            guard let last = page.last else { return }
            for row in page {
                let session = try? Session(id: SessionID(row.major), value: row.value)
                if let session, session.project == project { visit(session) }
            }
            after = last.major
        }
    }
}
