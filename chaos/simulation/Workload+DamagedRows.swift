import Raft
import Replica
import Routing

/// Disks that lose a write of an evicted session's rows, or the rows altogether.
extension Workload {
    /// Evicts sessions, changes one of them and evicts it again. One node's disk then records the
    /// log index but not the rows, and that node tries to restore the session.
    func damageRows(evicting ids: [SessionID], at member: SimulatedCluster.Member) throws {
        let id = cluster.chance.pick(ids)
        let remark = Command.addRemark(id, by: agents[0], text: "remark")
        evict(ids, at: member) { [self] in
            guard let former = member.disk.evicted([id]).first else { return }
            try? submit(remark, at: member.id) { [self] _ in
                evict([id], at: member) { [self] in
                    try? loseWrite(after: former, at: member)
                    // Another remark would overwrite the lost one, and hide the loss.
                    try? submit(member.disk.restoration(of: [id]), at: member.id) { _ in
                    }
                }
            }
        }
    }

    /// Goes on once the eviction is on the node's disk.
    private func evict(
        _ ids: [SessionID], at member: SimulatedCluster.Member, then proceed: @escaping () -> Void
    ) {
        try? submit(.eviction(.evict(ids)), at: member.id) { answer in
            guard case .applied(_, .done(let count)) = answer, count > 0 else { return }
            member.disk.flush()
            member.disk.settle()
            proceed()
        }
    }

    private func loseWrite(after former: EvictedSession, at member: SimulatedCluster.Member) throws
    {
        let isMissing = cluster.chance.happens(permille: 300)
        if isMissing, cluster.ids.count == 1 { try rebuild(former.id, at: member) }
        member.disk.damaged[former.id] = .some(isMissing ? nil : former)
        let loss = isMissing ? "rows" : "last write"
        cluster.note { "node \(member.id) loses the \(loss) of session \(former.id)" }
        guard isMissing else { return }
        let session = try Session(id: former.id, value: former.row)
        try parkUpdate(of: Chat(project: session.project, user: session.user))
    }

    /// A single node's operator replaces a session. A substitute has no outcomes or links, which
    /// the checkers of sales and conversions need.
    private func rebuild(_ id: SessionID, at member: SimulatedCluster.Member) throws {
        guard let row = member.disk.evicted([id]).first?.row,
            let state = member.process?.replica.state.routing,
            let index = member.process?.replica.mark.index
        else { return }
        let lost = try Session(id: id, value: row)
        var remains = SessionRemains(user: lost.user)
        (remains.previous, remains.historyCount) = (lost.previous, lost.historyCount)
        for ordinal in 0..<lost.historyCount {
            remains.add(
                try HistoryItem(value: member.disk.row(.history, id.rawValue, ordinal) ?? []))
        }
        if remains.wasOpen != (lost.version > 1) {
            violation = Violation("the history of \(id) contradicts its version \(lost.version)")
        }
        guard !lost.hasOutcomes, lost.firstTouch == nil,
            let rows = state.substitute(for: id, from: remains, at: index.rawValue)
        else { return }
        cluster.note { "node \(member.id) rebuilds session \(id)" }
        try submit(.eviction(.rebuild(rows)), at: member.id) { _ in }
    }

    private func parkUpdate(of chat: Chat) throws {
        let update = ParkedUpdate(chat, updateID: cluster.chance.number(1...1_000), body: [0])
        try submit(.parking(.park(update))) { [self] answer in
            if case .applied(_, .done(let id)) = answer { try? submit(.parking(.remove(id))) }
        }
    }
}
