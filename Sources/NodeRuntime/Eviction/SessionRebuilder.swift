import Base
import Jobs
import Replica
import Routing
import Storage
import Transport

/// Replaces damaged evicted sessions with substitutes, one at a time, on a node that has no peer
/// and whose operator has set `rebuildDamagedSessions`. Loop's thread only.
final class SessionRebuilder: Job {
    /// The pause between two sessions.
    private static let pause: Duration = .seconds(1)

    private unowned let node: Node
    /// The sessions that cannot be rebuilt. Another rebuilt session may change that.
    private var failed: Set<SessionID> = []

    init(node: Node) { self.node = node }

    func start() {
        guard node.configuration.rebuildsDamagedSessions else { return }
        _ = node.loop.schedule(after: Self.pause) { [weak self] in
            guard let self, !node.isStopping else { return }
            // Newest first, because a session's successor names its customer.
            let ids = node.repair.damagedSessions.subtracting(failed).filter(node.state.isEvicted)
            guard node.repair.isImpossible, node.state.level >= .fifth, let id = ids.max() else {
                return start()
            }
            collectRemains(of: id)
        }
    }

    private func collectRemains(of id: SessionID) {
        guard let project = node.state.project(ofEvicted: id) else { return start() }
        let (reader, user) = (node.stores.reader, node.state.customer(withLatestEvicted: id))
        let started = node.workers.snapshots.submit(on: node.loop) {
            () -> Result<SessionRemains?, StorageError> in
            Result { () throws(StorageError) -> SessionRemains? in
                try reader.toleratingDamage { (reader) throws(StorageError) in
                    try reader.remains(of: id, in: project, user: user)
                }
            }
        } completion: { [weak self] result in
            guard let self, !node.isStopping else { return }
            switch result {
            case .success(let remains?): rebuild(id, from: remains)
            case .success(nil): giveUp(id, "no readable session names its customer")
            case .failure(let error): giveUp(id, error.description)
            }
        }
        if !started { start() }
    }

    private func rebuild(_ id: SessionID, from remains: SessionRemains) {
        guard let rows = node.state.substitute(for: id, from: remains) else { return start() }
        // The sums still count the lost rows, and would fail every later scrub and backup.
        node.stores.state.forgetSums(of: [.evictedSession, .evictedTags])
        node.submit(.eviction(.rebuild(rows))) { [weak self] answer in
            guard let self, !node.isStopping else { return }
            guard case .applied(_, let outcome) = answer else { return start() }
            guard outcome == .done(id: 1) else {
                return giveUp(id, "the other sessions of its customer contradict it")
            }
            node.log.warning("damaged session rebuilt", ["session": .count(id.rawValue)])
            node.repair.foundIntact([id])
            failed = []
            start()
        }
    }

    private func giveUp(_ id: SessionID, _ reason: String) {
        node.log.error(
            "failed to rebuild a damaged session",
            ["session": .count(id.rawValue), "reason": .text(reason)])
        failed.insert(id)
        start()
    }
}
