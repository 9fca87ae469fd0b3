import Wire

// Completed sessions are deleted in two steps. `expireSessions` removes a session at once, so that
// nobody sees a part of it, and leaves a tombstone. Histories exist only on disk, so the leader
// then reads each tombstone's history and deletes its rows with `purgeHistories`.
// From level 4 on, `TotalsCommand.foldSessions` takes the first step and keeps totals.

/// The routing state that session retention needs.
struct Retention: Equatable, Sendable {
    /// The number of history items that each deleted session still has on disk.
    var tombstones: [SessionID: Int64] = [:]
    /// The other sessions that a click's token started, beside the one in `RoutingState.started`.
    var laterStarts = ShardedDictionary<ClickKey, OrderedSet<SessionID>>(shards: 256)
    /// Stands in for `Session.previous` in sessions that were opened at feature level 1.
    var predecessors = ShardedDictionary<SessionID, SessionID>()
    /// The sessions on either side of `predecessors`. A restart finds those pairs only among the
    /// sessions in memory, so they are never chosen for eviction.
    var linked: Set<SessionID> = []
    /// Only from level 4 on. A project without one has neither kept nor lost anything.
    var ledgers: [ProjectID: RetentionLedger] = [:]

    mutating func link(_ session: SessionID, to predecessor: SessionID) {
        predecessors[session] = predecessor
        linked.formUnion([session, predecessor])
    }

    /// A state that is loaded during an erasure finds other predecessors. They only concern erased
    /// sessions, for which they are ignored.
    static func == (a: Retention, b: Retention) -> Bool {
        a.tombstones == b.tombstones && a.laterStarts == b.laterStarts && a.ledgers == b.ledgers
    }
}

/// The work that one log entry may do for session retention.
public enum RetentionLimits {
    /// Sessions that are deleted.
    public static let sessions = 400
    /// Pages of features' lists that are rewritten, which can allow fewer sessions.
    static let pages = 800
    /// Completed sessions that are examined to find them.
    public static let candidates = 1_000
    /// History items that are deleted. Each can refer to one other row, which is deleted with it.
    public static let items = 4_000
}

extension RoutingState {
    /// The deleted sessions whose histories are still on disk, oldest first.
    public var tombstones: [(session: SessionID, items: Int64)] {
        retention.tombstones.keys.sorted().map { ($0, retention.tombstones[$0]!) }
    }

    /// The completed sessions that `expiredSessions` examines.
    public func expiryCandidates(in project: ProjectID, after: SessionID?) -> [SessionID] {
        guard let slot = roomSlots[project] else { return [] }
        let limit = RetentionLimits.candidates
        let evicted = [EvictionIndex.List.project(project), .bot(project)].flatMap {
            sessions.evicted[$0].ascending(after: after?.rawValue, limit: limit).map(SessionID.init)
        }
        let ids = completedInMemory(in: slot, after: after, limit: limit) + evicted
        return Array(ids.sorted().prefix(limit))
    }

    /// Examines the next completed sessions of a project; the evicted ones must be borrowed.
    /// Returns the expired ones, oldest first, and the session to continue after, or nil if no
    /// later session can have expired.
    public func expiredSessions(
        in project: ProjectID, at time: LogTime, after: SessionID? = nil
    ) -> (sessions: [SessionID], next: SessionID?) {
        guard let slot = roomSlots[project],
            let since = rooms[slot].project.settings.sessionsKeptSince(at: time)
        else { return ([], nil) }
        let ids = expiryCandidates(in: project, after: after)
        let pages = max(1, pagesPerDeletedCustomer(in: project))
        let limit = min(RetentionLimits.sessions, RetentionLimits.pages / pages)
        var expired: [SessionID] = []
        for id in ids {
            guard let session = sessions[id] else { continue }
            // IDs ascend with time, except that `resetTime` can leave sessions in the future.
            if (since...max(time, now.time)).contains(session.openedAt) { return (expired, nil) }
            if hasExpired(session, at: time) { expired.append(id) }
            if expired.count == limit { return (expired, id) }
        }
        return (expired, ids.count < RetentionLimits.candidates ? nil : ids.last)
    }

    func hasExpired(_ session: Session, at time: LogTime) -> Bool {
        guard let completedAt = session.completedAt,
            let since = project(session.project)?.settings.sessionsKeptSince(at: time),
            session.retainedFrom(completedAt) < since
        else { return false }
        return !outgoing.messages(of: session.chat).contains {
            $0.session == session.id && !$0.state.isStuck && !($0.isPaused && $0.state == .queued)
        }
    }

    /// The session that `Retention.predecessors` has before another one. An evicted one does not
    /// count: it is erased, and only the nodes that were loaded during its erasure have the link.
    func legacyPredecessor(of id: SessionID) -> SessionID? {
        retention.predecessors[id].flatMap { isEvicted($0) ? nil : $0 }
    }

    /// A customer's sessions are deleted oldest first. Otherwise a restart would take an older
    /// session for the customer's latest.
    public func earlierSession(_ session: Session) -> SessionID? {
        let legacy = session.isErased ? nil : legacyPredecessor(of: session.id)
        return (session.previous ?? legacy).flatMap { id in
            (sessions[id].map { $0.chat == session.chat } ?? isEvicted(id)) ? id : nil
        }
    }

    /// Deletes those of the sessions that had expired at `time`. The outcome counts them.
    mutating func expireSessions(_ ids: [SessionID], at time: LogTime) -> Outcome {
        guard ids.count <= RetentionLimits.sessions else { return .refused(.invalid("sessions")) }
        // An erasure would overlook the history of a session that is deleted meanwhile.
        guard erasures.underWay == nil else { return .done(id: 0) }
        var count: Int64 = 0
        for id in ids {
            guard let session = sessions[id], hasExpired(session, at: min(time, now.time)),
                earlierSession(session) == nil
            else { continue }
            noteLoss(\.sessionsLostBefore, in: session.project, at: session.completedAt ?? time)
            delete(session)
            count += 1
        }
        return .done(id: count)
    }

    /// Deletes a completed session, and leaves a tombstone for its history.
    mutating func delete(_ session: Session) {
        setCover(nil, of: session.id)
        let id = session.id
        forgetUndelivered(in: session)
        undelivered.remove(id)
        announceDeletion(of: session, .early)
        // An erasure finds a customer's clicks only through their sessions.
        var keys: [ClickKey] = []
        for key in session.startingTouches.map(\.key) where sessions(startedBy: key) == [id] {
            keys.note(key)
        }
        for key in keys {
            draft.applied.write(
                .click, Int64(bitPattern: key.epoch), Int64(bitPattern: key.sequence), as: nil)
        }
        removeMentions(in: id)
        announceDeletion(of: session, .late)
        removeFromMemory(session)
        // Erased sessions of feature level 1 go in any order. A restart finds the newest one left.
        if latest[session.chat] == id {
            latest[session.chat] = session.isErased ? erasures.sessions[session.chat]?.last : nil
            releaseCustomer(session.chat)
        }
        setTombstone(id, items: session.historyCount)
        draft.applied.events.append(
            .sessionDeleted(id, of: session.project, lastOwner: session.lastOwner))
    }

    /// Records how many history items of a deleted session are left.
    mutating func setTombstone(_ id: SessionID, items: Int64) {
        retention.tombstones[id] = items > 0 ? items : nil
        draft.applied.write(.tombstone, id.rawValue, as: items > 0 ? items.encodedAlone() : nil)
    }

    /// All sessions that a click's token started, oldest first.
    func sessions(startedBy key: ClickKey) -> [SessionID] {
        let later = retention.laterStarts[key]?.ascending() ?? []
        let inMemory = started[key].map { [$0] + later } ?? []
        return (inMemory + sessions.evicted.sessions(startedBy: key)).sorted()
    }

    /// Records that a session has a click's token. The oldest such session counts as started by it,
    /// in whichever order they got the token, because a restart does not know that order.
    mutating func noteStart(_ key: ClickKey, in id: SessionID) {
        let other = started[key] ?? id
        started[key] = min(other, id)
        if other != id { retention.laterStarts[key, default: OrderedSet()].insert(max(other, id)) }
    }

    /// Passes a token on to the oldest remaining session that has it, as a restart would.
    mutating func forgetStart(_ key: ClickKey, of id: SessionID) {
        var later = retention.laterStarts.removeValue(forKey: key) ?? OrderedSet()
        later.remove(id)
        if started[key] == id {
            started[key] = later.first
            if let heir = later.first { later.remove(heir) }
        }
        if !later.isEmpty { retention.laterStarts[key] = later }
    }
}
