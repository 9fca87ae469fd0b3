import Wire

// An evicted session's rows move to tables that a node does not load, and never change there.
// Apart from `EvictionIndex` and a broadcast's message or result, memory is as if the session did
// not exist. See docs/internals/storage.md#eviction.

/// The entry that brought an evicted session back into memory.
struct Restoration: Equatable, Sendable {
    var index: Int64
    var time: LogTime
}

extension Restoration: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(index)
        writer.put(time)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init(index: try reader.take(), time: try reader.take())
    }
}

/// What the state needs in order to reject outdated rows.
struct Restorations: Equatable, Sendable {
    /// For the sessions in memory that were evicted before.
    var ofSession = ShardedDictionary<SessionID, Restoration>(shards: 256)
    /// A session that was restored at this index is evicted again, so a row that was read earlier
    /// may lack its changes.
    var outdatedBefore: Int64 = 0
}

extension RoutingState {
    /// The most completed sessions that one call of `evictableSessions` examines.
    private static let maxEvictionCandidates = 1_000

    /// Examines the next completed sessions of a project that are in memory. Returns those that
    /// were completed and restored before the given times and can be evicted, and the session to
    /// continue after, or nil if no later one can qualify. Erased sessions stay until every member
    /// has removed their data from its files, for which it lists them.
    public func evictableSessions(
        in project: ProjectID, completedBefore: LogTime, restoredBefore: LogTime,
        erasedThrough: Int64 = .max, after: SessionID? = nil
    ) -> (sessions: [SessionID], next: SessionID?) {
        guard level.has(.eviction), erasures.underWay == nil, let slot = roomSlots[project] else {
            return ([], nil)
        }
        let ids = completedInMemory(in: slot, after: after, limit: Self.maxEvictionCandidates)
        lazy var announced = Set(Features.all.flatMap { $0.sessionsInUse(of: project, in: self) })
        var found: [SessionID] = []
        for id in ids {
            let session = sessions[id]!
            // IDs ascend with time, except that `resetTime` can leave sessions in the future.
            if completedBefore <= session.openedAt, session.openedAt <= now.time {
                return (found, nil)
            }
            let isRecent = { (time: LogTime, since: LogTime) in since <= time && time <= now.time }
            guard !isRecent(session.completedAt!, completedBefore),
                restorations.ofSession[id].map({ !isRecent($0.time, restoredBefore) }) ?? true,
                canEvict(session), !retention.linked.contains(id), !announced.contains(id)
            else { continue }
            if session.isErased, let erasure = erasure(ErasureID(-session.user.rawValue)),
                erasure.finishedIndex > erasedThrough
            {
                continue
            }
            found.append(id)
            if found.count == EvictionCommand.maxSessions { return (found, id) }
        }
        return (found, ids.count < Self.maxEvictionCandidates ? nil : ids.last)
    }

    /// Timers, delivery results and mentions refer to a session without naming it in a command.
    private func canEvict(_ session: Session) -> Bool {
        session.state == .completed && records.mentions.bySession[session.id] == nil
            && outgoing.messages(of: session.chat).isEmpty && !hasFeatureTimer(session)
    }

    /// Applies `EvictionCommand.evict`.
    mutating func evict(_ ids: [SessionID]) -> Outcome {
        guard ids.count <= EvictionCommand.maxSessions else {
            return .refused(.invalid("sessions"))
        }
        // An erasure needs all of its customer's sessions until it finishes.
        guard erasures.underWay == nil else { return .done(id: 0) }
        var pages = EvictionIndex.ChangedPages()
        var count: Int64 = 0
        // A feature may have begun to use a session since the leader chose it.
        let used = Set(ids.compactMap { sessions[$0]?.project }).map(sessionsNewlyInUse)
        for id in ids where !used.contains(where: { $0.contains(id) }) {
            // A session that a timer has changed in this entry has rows and events to come.
            guard let session = sessions[id], canEvict(session), !draft.sessions.contains(id) else {
                continue
            }
            let isLatest = latest[session.chat] == id
            let rows = EvictedSession(
                id, row: sessions.row(of: id)!, tags: records.tags[id]?.encodedAlone())
            sessions.evicted.insert(
                session, isLatest: isLatest,
                checksum: level.has(.evictionChecksums) ? rows.checksum : nil, &pages
            )
            if isLatest { latest.removeValue(forKey: session.chat) }
            if let restored = restorations.ofSession[id],
                restored.index > restorations.outdatedBefore
            {
                restorations.outdatedBefore = restored.index
                draft.scalars.note(.outdatedBefore)
            }
            draft.applied.write(.evictedSession, id.rawValue, as: rows.row)
            if !rows.tags.isEmpty { draft.applied.write(.evictedTags, id.rawValue, as: rows.tags) }
            removeFromMemory(session)
            count += 1
        }
        pages.write(to: &draft.applied)
        return .done(id: count)
    }

    /// Removes a completed session that is evicted or deleted. The caller updates `latest`.
    mutating func removeFromMemory(_ session: Session) {
        let (id, slot) = (session.id, roomSlots[session.project]!)
        unlistCompleted(session, in: slot)
        willUnload(session)
        rooms[slot].sessions.remove(id)
        sessions.remove(id)
        erasures.sessions.remove(id, of: session.chat)
        retention.predecessors.removeValue(forKey: id)
        retention.linked.remove(id)
        for touch in session.startingTouches { forgetStart(touch.key, of: id) }
        if restorations.ofSession.removeValue(forKey: id) != nil {
            draft.applied.write(.restoration, id.rawValue, as: nil)
        }
        if records.tags.removeValue(forKey: id) != nil {
            draft.applied.write(.tags, id.rawValue, as: nil)
        }
        draft.applied.write(.session, id.rawValue, as: nil)
    }

    /// Applies `EvictionCommand.restore`.
    mutating func restore(_ stored: [EvictedSession], readAt index: Int64) -> Outcome {
        guard stored.count <= EvictionCommand.maxSessions else {
            return .refused(.invalid("sessions"))
        }
        guard index >= restorations.outdatedBefore else { return .done(id: 0) }
        var pages = EvictionIndex.ChangedPages()
        var count: Int64 = 0
        for rows in stored {
            guard let session = rows.session, matchesIndex(session), let tags = rows.decodedTags
            else { continue }
            let id = rows.id
            if let checksum = sessions.evicted.checksum(of: id), checksum != rows.checksum {
                continue
            }
            bringBack(session, &pages)
            if !tags.isEmpty {
                records.tags[id] = tags
                draft.applied.write(.tags, id.rawValue, as: rows.tags)
                draft.applied.write(.evictedTags, id.rawValue, as: nil)
            }
            count += 1
        }
        pages.write(to: &draft.applied)
        return .done(id: count)
    }

    /// Whether a session is evicted, and agrees with what the index knows without its row.
    func matchesIndex(_ session: Session) -> Bool {
        session.state == .completed && session.stub == sessions.evicted.stub(of: session.id)
    }

    /// Moves an evicted session into memory, without its tags.
    mutating func bringBack(_ session: Session, _ pages: inout EvictionIndex.ChangedPages) {
        let (id, restoration) = (session.id, Restoration(index: now.index, time: now.time))
        if sessions.evicted.latest(of: session.chat) == id { latest[session.chat] = id }
        sessions.evicted.remove(session, &pages)
        var restored = session
        willRestore(&restored)
        addToMemory(restored)
        restorations.ofSession[id] = restoration
        draft.applied.write(.restoration, id.rawValue, as: restoration.encodedAlone())
        draft.applied.write(.evictedSession, id.rawValue, as: nil)
    }

    /// Applies `EvictionCommand.replayRestore`. Under other rules, a customer may have other
    /// sessions than were recorded; those stay.
    mutating func replayRestore(_ stored: [EvictedSession]) -> Outcome {
        guard sessions.evicted.isEmpty else { return .refused(.wrongState) }
        for session in stored.compactMap(\.session) {
            let known = latest[session.chat].flatMap { sessions[$0] }
            guard session.state == .completed, sessions[session.id] == nil,
                roomSlots[session.project] != nil,
                known.map({ $0.id < session.id && $0.state == .completed }) ?? true
            else { continue }
            latest[session.chat] = session.id
            addToMemory(session)
        }
        return .done(id: 0)
    }

    private mutating func addToMemory(_ session: Session) {
        let (id, slot) = (session.id, roomSlots[session.project]!)
        sessions.put(session)
        if !session.isBotOnly { rooms[slot].sessions.insert(id) }
        listCompleted(id, lastOwner: session.lastOwner, isBotOnly: session.isBotOnly, in: slot)
        if session.isErased { erasures.sessions.insert(id, of: session.chat) }
        for touch in session.startingTouches { noteStart(touch.key, in: id) }
        draft.applied.write(.session, id.rawValue, as: sessions.row(of: id))
    }

    /// Traps if the index disagrees with the sessions in memory. For tests.
    func checkEviction() {
        let evicted = sessions.evicted
        precondition(level.has(.eviction) || (evicted.isEmpty && restorations == Restorations()))
        precondition(restorations.ofSession.allSatisfy { id, _ in sessions.row(of: id) != nil })
        precondition(latest.allSatisfy { chat, _ in evicted.latest(of: chat) == nil })
        let all = evicted[.all].ascending(after: nil, limit: .max).map(SessionID.init)
        precondition(all.count == evicted[.all].count)
        let checked = evicted[.checksums].ascending(after: nil, limit: .max).map(SessionID.init)
        precondition(Set(checked).isSubset(of: all) && Set(checked).count == checked.count)
        precondition(level.has(.evictionChecksums) || (checked.isEmpty && parked.isEmpty))
        let listed = rooms.map {
            evicted[.project($0.project.id)].count + evicted[.bot($0.project.id)].count
        }
        precondition(all.count == listed.reduce(0, +))
        for id in all {
            let stub = evicted.stub(of: id)!
            precondition(sessions.row(of: id) == nil && retention.tombstones[id] == nil)
            guard let owner = stub.lastOwner else { continue }
            precondition(!evicted[.agent(owner, stub.project)].values(of: id.rawValue).isEmpty)
        }
    }
}
