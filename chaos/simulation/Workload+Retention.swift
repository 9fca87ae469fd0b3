import Routing
import Wire

/// Session retention. Only the sessions of the forgettable customer, Business accounts and groups
/// are deleted, because the final check counts the messages of all others.
extension Workload {
    /// One step: set the period, open or complete a session, or do what the leader's job does, from
    /// any node's possibly stale view.
    func expire(_ project: ProjectID) throws {
        guard let view, var settings = view.state.project(project)?.settings else { return }
        let (disk, time) = (cluster.rows(of: view.node), view.time)
        guard settings.sessionRetentionMilliseconds != nil else {
            settings.sessionRetentionMilliseconds = cluster.chance.pick([1, 500])
            return try submit(.updateProject(project, by: agents[0], settings))
        }
        if let (session, count) = view.state.tombstones.first {
            let from = cluster.chance.happens(permille: 700) ? 0 : count / 2
            let items = try (from..<count).compactMap {
                try disk.history(of: session, at: $0)
            }
            return try submit(
                .retention(.purgeHistories([HistoryPurge(session, from: from, items: items)])))
        }
        let state = disk.lending(to: view.state, in: project)
        if let id = state.sessionsToDetach(in: project, at: time).first(where: {
            state.session($0)?.user == Self.forgettable
        }) {
            return try submit(.profile(.detach(id)))
        }
        let expired = state.expiredSessions(in: project, at: time).sessions.filter { id in
            state.session(id).map {
                $0.user == Self.forgettable || $0.isErased || $0.chatKind != .bot
            } ?? false
        }
        if !expired.isEmpty, state.keepsTotals(of: project),
            cluster.chance.happens(permille: 800)
        {
            return try submit(fold(expired, in: project, at: time, state, disk))
        }
        if !expired.isEmpty { return try submit(.retention(.expireSessions(expired, at: time))) }
        guard let id = state.latestSession(project: project, user: Self.forgettable),
            let session = state.session(id), session.state != .completed
        else { return try write(project, as: Self.forgettable) }
        try submit(.complete(id, by: agents[0], version: session.version))
    }

    /// The command that deletes sessions and keeps their totals. It merges no rows, because the
    /// disk may lag behind the state.
    private func fold(
        _ ids: [SessionID], in project: ProjectID, at time: LogTime, _ state: RoutingState,
        _ disk: any StoredRows
    ) throws -> Command {
        let expiry = state.expiry(of: ids, in: project, at: time).expiry
        var draft = TotalsDraft()
        for expiring in state.expiringSessions(expiry) {
            var facts = SessionFacts()
            for ordinal in 0..<expiring.session.historyCount {
                if let item = try disk.history(of: expiring.session.id, at: ordinal) {
                    facts.take(item)
                }
            }
            draft.add(expiring, facts)
        }
        let revision = state.totalsRevision(of: project)
        let rows = draft.quarters.map {
            TotalsUpdate.Row(
                KeptTotals.rowKeys(of: $0.quarter).lowerBound + revision % KeptTotals.maxParts, $0)
        }
        return .totals(.foldSessions(expiry, TotalsUpdate(project, revision: revision, rows: rows)))
    }
}
