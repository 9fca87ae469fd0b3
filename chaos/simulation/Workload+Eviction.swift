import Raft
import Replica
import Routing
import Wire

/// Eviction. Any completed session may go at any time, and nodes restore from disks that lag.
extension Workload {
    /// Evicts a few sessions, chosen from any node's possibly stale view.
    func evict(_ project: ProjectID) throws {
        guard let view, let member = simulated?.members[view.node] else { return }
        let never = LogTime(milliseconds: .max)
        let ids = view.state.evictableSessions(
            in: project, completedBefore: never, restoredBefore: never
        ).sessions.filter { _ in cluster.chance.happens(permille: 700) }
        guard !ids.isEmpty else { return try evictAgain(project, at: member) }
        if cluster.chance.happens(permille: 500) {
            return try damageRows(evicting: ids, at: member)
        }
        try submit(.eviction(.evict(ids)))
    }

    /// Changes an evicted session, evicts it, and then restores it from the row as it was before.
    private func evictAgain(_ project: ProjectID, at member: SimulatedCluster.Member) throws {
        guard let state = member.process?.replica.state.routing,
            let id = state.completed(in: project, limit: 5).first(where: state.isEvicted)
        else { return }
        let outdated = member.disk.restoration(of: [id])
        try submit(.addRemark(id, by: agents[0], text: "remark")) { [self] _ in
            try? submit(.eviction(.evict([id]))) { [self] _ in try? submit(outdated) }
        }
    }
}

extension FinalCheck {
    /// Every session is in exactly one table, as the index says, and knows its whole history. A
    /// session that was restored from an outdated row would not.
    func checkSessions(_ disk: SimulatedDisk, _ state: RoutingState) throws {
        var lengths: [Int64: Int64] = [:]
        for key in disk.rows.keys where key.table == RowTable.history.rawValue {
            lengths[key.major, default: 0] += 1
        }
        let tables = [RowTable.session.rawValue, RowTable.evictedSession.rawValue]
        let keys = disk.rows.keys.filter { tables.contains($0.table) }.sorted()
        guard keys.count == state.sessionCount else {
            throw Violation("\(keys.count) rows for \(state.sessionCount) sessions")
        }
        for key in keys {
            let session = try Session(id: SessionID(key.major), value: disk.rows[key] ?? [])
            guard state.isEvicted(session.id) == (key.table == tables[1]) else {
                throw Violation("session \(session.id) is in the wrong table")
            }
            guard session.historyCount == lengths[key.major, default: 0] else {
                throw Violation("session \(session.id) has lost a part of its history")
            }
        }
    }
}
