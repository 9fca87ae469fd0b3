@testable import Routing
@testable import RoutingModel

extension World {
    /// The stored totals of a project, by minor key.
    func keptTotals(of project: ProjectID) -> [(minor: Int64, totals: KeptTotals)] {
        rows.filter {
            $0.key.table == RowTable.keptTotals.rawValue && $0.key.major == project.rawValue
        }
        .map { ($0.key.minor, try! KeptTotals.row(minor: $0.key.minor, value: $0.value).totals) }
        .sorted { $0.minor < $1.minor }
    }

    /// The leader's command for a project's expired sessions. It leaves their clicks uncounted.
    func foldCommand(in project: ProjectID) -> Command {
        let ids = state.expiredSessions(in: project, at: time).sessions
        let expiry = state.expiry(of: ids, in: project, at: time).expiry
        var draft = TotalsDraft()
        for expiring in state.expiringSessions(expiry) {
            var facts = SessionFacts()
            for item in history(expiring.session.id) { facts.take(item) }
            draft.add(expiring, facts)
        }
        let stored = Dictionary(uniqueKeysWithValues: keptTotals(of: project).map { ($0, $1) })
        let rows = draft.quarters.map { added in
            let minor = KeptTotals.rowKeys(of: added.quarter).lowerBound
            var totals = added
            if let old = stored[minor] { totals.add(old) }
            return TotalsUpdate.Row(minor, totals)
        }
        let update = TotalsUpdate(project, revision: state.totalsRevision(of: project), rows: rows)
        return .totals(.foldSessions(expiry, update))
    }
}

extension RandomWorld {
    /// Gives a project a short retention period, and deletes its expired sessions as a leader does.
    mutating func expire(in project: ProjectID) {
        var settings = world.state.project(project)!.settings
        settings.sessionRetentionMilliseconds = 1
        commit(.updateProject(project, by: nil, settings))
        commit(world.foldCommand(in: project))
        guard let deleted = world.state.projectWithTotalsToDrop else { return }
        commit(
            .totals(.dropTotals(deleted, world.keptTotals(of: deleted).map(\.minor), isLast: true)))
    }
}
