import Wire

/// Expired sessions that one entry deletes together, with enough about them to notice a change
/// since the leader added up their totals.
public struct SessionExpiry: Hashable, Sendable {
    /// Oldest first.
    public internal(set) var sessions: [SessionID] = []
    /// The time at which they had expired.
    public let time: LogTime
    /// The lengths of their histories, added up.
    var items: Int64 = 0
    /// The number of clicks that are deleted with them.
    var clicks: Int64 = 0
}

extension RoutingState {
    /// The most later sessions of one customer that are searched for a link.
    private static let maxLaterSessions = 100

    /// Selects the sessions of a project that can be deleted together, up to a number of history
    /// items. `rest` has those that were not examined.
    public func expiry(
        of ids: [SessionID], in project: ProjectID, at time: LogTime
    ) -> (expiry: SessionExpiry, rest: ArraySlice<SessionID>) {
        var expiry = SessionExpiry(time: time)
        var (rest, chosen) = (ids[...], Set<SessionID>())
        var linked: [Session] = []
        while let id = rest.first, chosen.count < RetentionLimits.sessions {
            if let session = sessions[id], session.project == project, !chosen.contains(id),
                hasExpired(session, at: time), earlierSession(session).map(chosen.contains) ?? true
            {
                let items = expiry.items + session.historyCount
                if items > RetentionLimits.items, !chosen.isEmpty { break }
                chosen.insert(id)
                expiry.sessions.append(id)
                expiry.items = items
                if !session.touches.isEmpty { linked.append(session) }
            }
            rest.removeFirst()
        }
        expiry.clicks = Int64(linked.reduce(0) { $0 + tokens(of: $1, deleting: chosen).count })
        return (expiry, rest)
    }

    /// The sessions of an expiry that was selected from this state.
    public func expiringSessions(_ expiry: SessionExpiry) -> [ExpiringSession] {
        let chosen = Set(expiry.sessions)
        return expiry.sessions.compactMap { sessions[$0] }.map { session in
            ExpiringSession(
                session: session, tokens: tokens(of: session, deleting: chosen),
                hasCustomersLastTouch: session.lastTouch != nil && !hasLaterTouch(session))
        }
    }

    /// The evicted sessions that `expiringSessions` needs and that are not borrowed yet. Borrowing
    /// them can reveal more.
    public func unreadSessions(after expired: [SessionID]) -> [SessionID] {
        expired.compactMap { sessions[$0] }.filter { $0.lastTouch != nil }.compactMap { session in
            latestSession(project: session.project, user: session.user).flatMap {
                firstUnread(from: $0, limit: Self.maxLaterSessions, oldest: session.id)
            }
        }
    }

    private func tokens(of session: Session, deleting chosen: Set<SessionID>) -> [Touch] {
        var seen: Set<ClickKey> = []
        return session.startingTouches.filter { touch in
            let holders = sessions(startedBy: touch.key)
            return holders.first == session.id && seen.insert(touch.key).inserted
                && holders.dropFirst().allSatisfy(chosen.contains)
        }
    }

    private func hasLaterTouch(_ session: Session) -> Bool {
        var next = latestSession(project: session.project, user: session.user)
        for _ in 0..<Self.maxLaterSessions {
            guard let id = next, id > session.id, let later = sessions[id] else { break }
            if later.lastTouch != nil { return true }
            next = later.previous ?? retention.predecessors[id]
        }
        return false
    }
}

extension SessionExpiry: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(sessions)
        writer.put(time)
        writer.put(items)
        writer.put(clicks)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            sessions: try reader.take(), time: try reader.take(), items: try reader.take(),
            clicks: try reader.take())
    }
}
