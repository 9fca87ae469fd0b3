import Base
import Jobs
import Peers
import Raft
import Replica
import Routing
import Storage
import Transport

/// Replaces the rows of state.db when some turn out to be bad while the node runs.
///
/// What decisions need is in memory and right, so the node goes on serving; only what it must read
/// from the bad rows fails. A peer is asked for a snapshot, which is read through before it is
/// trusted and then takes the place of the rows by the same road as any other: the log keeps all
/// that this node acknowledged. Loop's thread only.
package final class Repair {
    /// Before the next peer is asked.
    static let pause: Duration = .seconds(1)
    /// The most damaged sessions that are remembered.
    private static let maxDamagedSessions = 10_000

    /// How it stands.
    private enum State {
        case idle
        /// Peers are asked, or a copy is on its way.
        case asking
        /// A copy has come and is read through, or the node is about to start from it.
        case checking
        /// There is nobody to ask and the log does not go back far enough.
        case hopeless
    }

    private unowned let node: Node
    private var state = State.idle
    private var next = 0
    /// What was found first.
    private var found = ""
    /// The snapshot must go so far: the log may be cut up to here.
    private var from = LogIndex.zero

    /// The evicted sessions whose rows were found damaged, and have not been read intact since.
    private(set) var damagedSessions: Set<SessionID> = []

    init(node: Node) { self.node = node }

    /// Whether rows are damaged, and neither a peer nor the log can replace them.
    package var isImpossible: Bool { state == .hopeless }

    /// Whether this node is the cluster's only member.
    var hasNoPeers: Bool { others.isEmpty }

    /// Whether a peer's rows are on their way; the log is not cut meanwhile.
    package var isUnderWay: Bool {
        switch state {
        case .asking, .checking: true
        case .idle, .hopeless: false
        }
    }

    /// What an operator should know; nil when nothing is wrong.
    var text: String? {
        switch state {
        case .idle: nil
        case .asking, .checking:
            "corrupt rows in state.db (\(found)); restoring from a peer's snapshot"
        case .hopeless:
            "corrupt rows in state.db (\(found)) cannot be repaired: there is no other node and "
                + "the log has been compacted; keep the data directory, and restore the rows or a "
                + "complete backup as docs/operating/disks.md describes"
        }
    }

    /// Rows of state.db can't be read, or are not those that were written.
    package func begin(_ error: StorageError) {
        node.metrics.count(.badRows)
        guard !node.isStopping, !isUnderWay else { return }
        found = error.description
        if !others.isEmpty {
            state = .asking
            // No cut under way goes further than what is written by now.
            from = max(node.logBase, node.stores.state.writtenIndex)
            node.log.error(
                "corrupt rows in state.db; restoring from a peer's snapshot",
                ["reason": .text(found)])
            ask()
            // A leader's jobs and polled updates depend on its disk.
            handOver {}
        } else if node.logBase == .zero, error.kind == .corrupt {
            node.host.replaceState(node, error)
        } else {
            if !isImpossible {
                node.stores.indexer.tolerateDamage()
                node.stores.reportIndexer.tolerateDamage()
            }
            state = .hopeless
            node.log.error(text ?? "", [:])
        }
    }

    /// The rows of an evicted session are unreadable, missing or outdated.
    func foundDamaged(_ id: SessionID, _ error: StorageError) {
        guard !node.isStopping, !damagedSessions.contains(id) else { return }
        if damagedSessions.count < Self.maxDamagedSessions { damagedSessions.insert(id) }
        node.log.error(
            "evicted session is damaged",
            ["session": .count(id.rawValue), "reason": .text(error.description)])
        begin(error)
    }

    /// These sessions can be read.
    func foundIntact(_ ids: [SessionID]) {
        if !damagedSessions.isEmpty { damagedSessions.subtract(ids) }
    }

    /// Whether a session is known to be damaged beyond repair.
    func isLost(_ id: SessionID) -> Bool { isImpossible && damagedSessions.contains(id) }

    /// The same for a customer's latest session.
    func hasLostSession(_ user: TelegramID, of project: ProjectID) -> Bool {
        isImpossible && node.state.latestSession(project: project, user: user).map(isLost) == true
    }

    /// Whether a snapshot would do.
    func wants(_ mark: AppliedMark) -> Bool { isUnderWay && mark.index >= from }

    private var others: [NodeID] {
        node.replica.raft.configuration.members.filter { $0 != node.configuration.node }
    }

    private func ask() {
        let others = others
        guard case .asking = state, !node.isStopping else { return }
        guard !others.isEmpty else { return askLater() }
        let peer = others[next % others.count]
        next += 1
        node.peers.openSnapshotLink(to: peer) { [weak self] result in
            guard let self, !node.isStopping else { return }
            switch result {
            case .failure(let failure):
                node.log.warning(
                    "failed to request a snapshot from peer",
                    ["peer": .count(peer.rawValue), "reason": .text(failure.description)])
                askLater()
            case .success(let link):
                let link = SnapshotLink(link, with: peer)
                if !node.snapshots.taker.ask(from: from, over: link) { askLater() }
            }
        }
    }

    /// A transfer ended without success.
    func transferFailed() {
        if case .asking = state { askLater() }
    }

    private func askLater() {
        _ = node.loop.schedule(after: Repair.pause) { [weak self] in self?.ask() }
    }

    /// A copy has come whole. It is read through on the snapshots' thread, for the giver's rows may
    /// be bad, too; a leader hands over before it starts from the copy.
    func took(_ header: SnapshotHeader) {
        state = .checking
        let path = node.stores.directory.incomingPath
        let started = node.workers.snapshots.attempt(on: node.loop) { () throws(StorageError) in
            try StateInstall.verify(path)
        } completion: { [weak self] result in
            guard let self, !node.isStopping else { return }
            if case .failure(let error) = result { return refused(error.description) }
            node.host.repairs += 1
            handOver { [weak self] in self?.node.host.install(header) }
        }
        if !started { refused("the disk work queue is full") }
    }

    private func refused(_ reason: String) {
        node.log.error("failed to verify the peer's snapshot", ["reason": .text(reason)])
        node.snapshots.taker.forget()
        state = .asking
        askLater()
    }

    private func handOver(then proceed: @escaping () -> Void) {
        guard node.replica.status.role == .leader else { return proceed() }
        node.log.warning("giving up leadership to repair state.db", [:])
        node.ask(within: Node.operatorPatience) { replica, request, deadline in
            replica.transferRequested(to: nil, request: request, deadline: deadline)
        } completion: { _ in
            proceed()
        }
    }
}
