import Raft
import Replica
import Routing
import Wire

/// What must hold of the rows when a run is over and all nodes are level: judged from the history
/// alone, by rules written here a second time.
struct FinalCheck {
    private let cluster: SimulatedCluster
    private let workload: Workload

    init(_ cluster: SimulatedCluster, _ workload: Workload) {
        self.cluster = cluster
        self.workload = workload
    }

    /// Throws the first violation.
    func check() throws {
        for id in cluster.ids {
            cluster.members[id]!.disk.flush()
            cluster.members[id]!.disk.settle()
        }
        let first = cluster.members[cluster.ids[0]]!
        for id in cluster.ids.dropFirst() {
            let other = cluster.members[id]!
            guard other.disk.rows == first.disk.rows, other.disk.mark == first.disk.mark else {
                throw Violation("rows of nodes \(first.id) and \(id) differ at the end")
            }
        }
        try Oracle.checkLogs(cluster.disks)
        // A restart from rows gives what is in memory.
        guard try first.disk.storedState() == first.process!.replica.state else {
            throw Violation("the state rebuilt from rows differs from the one in memory")
        }
        if let watch = cluster.oracle.program, watch.state != first.process!.replica.state {
            throw Violation("the nodes' state differs from the one that the log gives")
        }
        try checkSessions(first.disk, first.process!.replica.state.routing)
        try checkOutcomes(
            first.disk, first.process!.replica.state.routing,
            acknowledged: workload.acknowledgedOutcomes)
        let history = try history(first.disk)
        try checkMessages(history)
        try checkRequests(history, first.process!.replica.state.routing)
    }

    /// What may be done once only was done exactly as often as was told.
    private func checkRequests(_ history: [HistoryItem], _ state: RoutingState) throws {
        var seen: [Text: Int] = [:]
        for item in history {
            if case .outbound(let message) = item.what { seen[message.text, default: 0] += 1 }
        }
        for (text, fate) in workload.texts {
            let allowed: ClosedRange<Int>
            switch fate {
            case .open: allowed = 0...1
            case .done: allowed = 1...1
            case .refused, .void: allowed = 0...0
            }
            guard allowed.contains(seen[text] ?? 0) else {
                throw Violation("\(text), \(fate), is there \(seen[text] ?? 0) times")
            }
        }
        try workload.keyed?.check(texts: seen) { state.agent(login: $0)?.id }
        for (login, fate) in workload.logins {
            let id = state.agent(login: login)?.id.rawValue
            switch fate {
            case .open: break
            case .done(let told):
                guard id == told else { throw Violation("\(login) is not agent \(told)") }
            case .refused, .void:
                guard id == nil else { throw Violation("\(login) was refused and is there") }
            }
        }
    }

    /// Every acknowledged update is in exactly one session, every other in at most one.
    private func checkMessages(_ history: [HistoryItem]) throws {
        try history.checkRatings()
        var seen: [Int64: Int] = [:]
        for item in history {
            // An edit that nobody would see is stored as a message with the same ID.
            if case .inbound(let message) = item.what, message.text != Workload.correction {
                seen[message.messageID, default: 0] += 1
            }
        }
        for (id, sent) in workload.sent {
            guard case .message(let message) = sent.update.content else { continue }
            let count = seen[message.messageID] ?? 0
            guard count <= 1, count == 1 || !sent.isAcknowledged else {
                throw Violation(
                    "update \(id), acknowledged: \(sent.isAcknowledged), is there \(count) times")
            }
        }
    }

    private func history(_ disk: SimulatedDisk) throws -> [HistoryItem] {
        try disk.rows.keys.filter { $0.table == RowTable.history.rawValue }.sorted()
            .map { try HistoryItem(value: disk.rows[$0] ?? []) }
    }
}
