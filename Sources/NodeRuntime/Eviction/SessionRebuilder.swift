import Base
import Jobs
import Replica
import Routing
import Storage
import Transport

/// Replaces damaged evicted sessions and history items with substitutes, on a node that has no peer
/// and whose operator has set `rebuildDamagedSessions`. Loop's thread only.
final class SessionRebuilder: Job {
    /// The pause between two sessions.
    private static let pause: Duration = .seconds(1)

    private unowned let node: any StoreContext
    /// The sessions that cannot be rebuilt. Another rebuilt session may change that.
    private var failed: Set<SessionID> = []

    /// The last session whose history was checked; nil once all were.
    private var checked: SessionID? = SessionID(0)

    init(node: any StoreContext) { self.node = node }

    func start() {
        guard node.configuration.rebuildsDamagedSessions else { return }
        node.after(Self.pause) { [self] in
            // Newest first, because a session's successor names its customer.
            let ids = node.repair.damagedSessions.subtracting(failed).filter(node.state.isEvicted)
            guard node.repair.isImpossible else { return start() }
            if let id = ids.max() { return collectRemains(of: id) }
            checkHistories()
        }
    }

    private func collectRemains(of id: SessionID) {
        guard let project = node.state.project(ofEvicted: id) else { return start() }
        let (reader, user) = (node.stores.reader, node.state.customer(withLatestEvicted: id))
        let started = node.workers.snapshots.attempt(on: node.loop) { () throws(StorageError) in
            try reader.toleratingDamage { (reader) throws(StorageError) in
                try reader.remains(of: id, in: project, user: user)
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
        let index = node.appliedIndex.rawValue
        guard let rows = node.state.substitute(for: id, from: remains, at: index) else {
            return start()
        }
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
            (failed, checked) = ([], SessionID(0))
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

    // MARK: Histories

    /// Reads every history, because the scrub names no session and stops at its first finding.
    private func checkHistories() {
        guard let after = checked else { return start() }
        let reader = node.stores.reader
        let started = node.workers.snapshots.attempt(on: node.loop) { () throws(StorageError) in
            try reader.checkHistories(after: after)
        } completion: { [weak self] result in
            guard let self, !node.isStopping else { return }
            switch result {
            case .success(let check): replaceLostItems(check)
            case .failure(let error): giveUpHistories(error)
            }
        }
        if !started { start() }
    }

    /// The substitutes bypass the log: no state in memory depends on them, and a later peer gets
    /// them in its snapshot.
    private func replaceLostItems(_ check: HistoryCheck) {
        guard node.repair.hasNoPeers else { return start() }
        if check.damaged.isEmpty, let last = check.last {
            checked = last
            return checkHistories()
        }
        let finish = { [weak self] (result: Result<[RowChange], StorageError>) in
            guard let self, !node.isStopping else { return }
            switch result {
            case .failure(let error): giveUpHistories(error)
            case .success(let rows):
                for id in Set(rows.map(\.major)).sorted() {
                    node.log.warning("damaged history rebuilt", ["session": .count(id)])
                }
                checked = check.last
                if checked == nil { node.log.info("all histories checked", [:]) }
                checkHistories()
            }
        }
        let (ticket, reader) = (LoopBound(finish, loop: node.loop), node.stores.reader)
        // The sums also count lost items that an erasure or retention has since removed.
        node.stores.state.forgetSums(of: [.history])
        node.stores.state.amend { () throws(StorageError) -> [RowChange] in
            try reader.substitutes(in: check.damaged)
        } completion: { [loop = node.loop] result in
            loop.post { ticket.take()(result) }
        }
    }

    private func giveUpHistories(_ error: StorageError) {
        node.log.error("failed to rebuild histories", ["reason": .text(error.description)])
        checked = nil
        start()
    }
}
