import Raft
import Replica
import Routing

/// Disks that lose a write of an evicted session's rows, or the rows altogether.
extension Workload {
    /// Changes an evicted session and evicts it again. One node's disk records the log index but
    /// not the rows, and that node then needs the session.
    func damageRows(of id: SessionID, at member: SimulatedCluster.Member) throws {
        guard let former = member.disk.evicted([id]).first else { return }
        let session = try Session(id, row: former.row)
        let remark = Command.addRemark(id, by: agents[0], text: "remark")
        let isMissing = cluster.chance.happens(permille: 300)
        _ = try cluster.submit(remark, at: member.id) { [self] _ in
            _ = try? cluster.submit(.eviction(.evict([id])), at: member.id) { [self] answer in
                guard case .applied(_, .done(id: 1)) = answer else { return }
                member.disk.flush()
                member.disk.settle()
                member.disk.damaged[id] = .some(isMissing ? nil : former)
                if isMissing {
                    try? parkUpdate(of: Chat(project: session.project, user: session.user))
                }
                _ = try? cluster.submit(remark, at: member.id) { _ in }
            }
        }
    }

    private func parkUpdate(of chat: Chat) throws {
        let update = ParkedUpdate(chat, updateID: cluster.chance.number(1...1_000), body: [0])
        try submit(.parking(.park(update))) { [self] answer in
            if case .applied(_, .done(let id)) = answer { try? submit(.parking(.remove(id))) }
        }
    }
}
