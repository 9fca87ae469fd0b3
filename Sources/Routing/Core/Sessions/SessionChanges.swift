// When sessions last changed, for programs that poll (level 6).
extension RoutingState {
    /// When a session or its history last changed; nil below level 6. Where that is not known, it
    /// is the moment of the upgrade to level 6 or of the last reset of log time.
    public func lastChange(of session: Session, at time: LogTime) -> LogTime? {
        guard level.has(.sessionChangeTimes) else { return nil }
        let known = session.changedAt.flatMap { $0 <= max(time, now.time) ? $0 : nil }
        return max(known ?? sessions.changesBegin, sessions.changesBegin)
    }

    /// The next places in the order of `lastChange`, evicted sessions included. Every session also
    /// has a place at the earliest time, so the caller compares each place with its session.
    public func changePlaces(
        in projects: [ProjectID], after start: QueuePlace, limit: Int, at time: LogTime
    ) -> [QueuePlace] {
        let begin = sessions.changesBegin
        let timed = max(start, QueuePlace(since: begin, session: SessionID(.max)))
        var places: [QueuePlace] = []
        for project in projects {
            if start.since <= begin, begin.milliseconds > 0 {
                let after = start.since == begin ? start.session : nil
                places += firstSessions(of: project, after: after, limit: limit).map {
                    QueuePlace(since: begin, session: $0)
                }
            }
            places += sessions.byChange[project]?.ascending(after: timed, limit: limit) ?? []
            places += sessions.evicted[.changes(project)]
                .pairs(after: (timed.since.milliseconds, timed.session.rawValue), limit: limit)
                .map { QueuePlace(since: LogTime(milliseconds: $0), session: SessionID($1)) }
            places = Array(places.sorted().prefix(limit))
        }
        return places.filter { $0.since <= max(time, now.time) }
    }

    /// At most `limit` sessions from each of the lists that together hold all of a project's.
    private func firstSessions(of project: ProjectID, after: SessionID?, limit: Int) -> [SessionID]
    {
        let ofBot = botSessions[project]
        let sets = [roomSlots[project].map { rooms[$0].sessions }, ofBot?.open, ofBot?.completed]
        let evicted = [EvictionIndex.List.project(project), .bot(project)].flatMap {
            sessions.evicted[$0].ascending(after: after?.rawValue, limit: limit)
        }
        return sets.flatMap { $0?.ascending(after: after, limit: limit) ?? [] }
            + evicted.map(SessionID.init)
    }

    /// Makes every session count as changed now, without visiting any.
    mutating func restartChangeTimes() {
        guard level.has(.sessionChangeTimes), sessions.count > 0 || !sessions.evicted.isEmpty else {
            return
        }
        sessions.changesBegin = now.time
        draft.scalars.note(.changesBegin)
    }

    /// Dates the sessions of which the entry has changed only the history or the chat. Consoles
    /// already know, so there is no event.
    mutating func writeRewrittenSessions() {
        for id in draft.rewritten {
            guard let session = sessions[id], session.changedAt != now.time else { continue }
            sessions.put(session, changedAt: now.time)
            if draft.sessions.contains(id) { continue }
            draft.applied.write(.session, id.rawValue, as: sessions.row(of: id))
        }
        draft.rewritten.removeAll(keepingCapacity: true)
    }

    /// Traps if the order of changes disagrees with the sessions in memory. For tests.
    func checkChangeOrder(of dated: [QueuePlace]) {
        precondition(sessions.byChange.values.flatMap { $0.ascending() }.sorted() == dated.sorted())
    }
}
