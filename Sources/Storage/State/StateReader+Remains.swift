import Routing

extension StateReader {
    /// The sessions that one query of `remains` reads.
    private static let scannedSessions = 1_000
    /// The history items that one query reads.
    private static let scannedItems = 200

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
        var fromLost = [id]
        try forEachSession(in: project) {
            if $0.user == user, $0.id < id { remains.previous = $0.id }
            if $0.user == user, $0.id > id { fromLost.append($0.id) }
        }
        for session in fromLost.prefix(DeletedMessages.Limits.sessions) {
            try forEachItem(in: session) {
                remains.deletedMessages.replay($0, isOwn: session == id)
                if session == id { remains.add($0) }
            }
        }
        let first = try rows(.history, major: id.rawValue, limit: 1).first
        let last = try rows(.history, major: id.rawValue, descending: true, limit: 1).first
        remains.historyCount = last.map { $0.minor + 1 } ?? 0
        // Items that cannot be decoded only leave the times unknown.
        remains.firstAt = first.flatMap { try? HistoryItem(value: $0.value) }?.at
        remains.lastAt = last.flatMap { try? HistoryItem(value: $0.value) }?.at
        return remains
    }

    /// Visits the items of a history that can be decoded, oldest first.
    private func forEachItem(in session: SessionID, _ visit: (HistoryItem) -> Void)
        throws(StorageError)
    {
        var from: Int64 = 0
        while true {
            let page = try rows(
                .history, major: session.rawValue, minorIn: from ... .max, limit: Self.scannedItems)
            guard let last = page.last else { return }
            for row in page {
                if let item = try? HistoryItem(value: row.value) { visit(item) }
            }
            from = last.minor + 1
        }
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
