import Base
import Jobs
import Peers
import Raft
import Replica
import Transport

/// Finds the nodes that answer Telegram's updates with 503 although they may be connected. Loop's
/// thread only.
final class RefusalWatch {
    private unowned let node: any BotContext
    /// Since when nodes have refused updates without a break, by the loop's clock.
    private(set) var since: [NodeID: Int64] = [:]
    private var counts: (accepted: Int, refused: Int)?
    /// Whether this node's latest updates failed. That reveals what readiness does not, such as a
    /// disk that is too slow.
    private var areUpdatesFailing = false
    private var isTesting = false

    init(node: any BotContext) { self.node = node }

    /// Whether this node refuses updates for a reason that its readiness does not show.
    var isRefusing: Bool { areUpdatesFailing || node.isOverloaded }

    /// Examines this node and these members.
    func look(at members: [NodeID]) {
        lookAtOwnUpdates()
        // Without a leader every node refuses, which says nothing about any of them.
        guard node.role.leader != nil else { return since.removeAll() }
        for member in members {
            since[member] = refuses(member) ? since[member] ?? node.loop.now : nil
        }
    }

    /// Whether a member refuses updates now, or is not connected.
    func refuses(_ member: NodeID) -> Bool {
        if member == node.configuration.node { return isRefusing || node.whyNotReady != nil }
        guard node.peers.isUp(member), let status = node.sharedStatus(of: member) else {
            return true
        }
        return !status.isReady || status.isRefusingUpdates
    }

    private func lookAtOwnUpdates() {
        let accepted = node.metrics[.updatesAccepted] + node.metrics[.updatesDuplicate]
        let refused = node.metrics[.updatesRefused]
        if let counts, counts != (accepted, refused) {
            areUpdatesFailing = accepted == counts.accepted
        }
        counts = (accepted, refused)
        guard areUpdatesFailing, !isTesting else { return }
        // No update arrives after the webhook has moved, so a read shows the recovery.
        isTesting = true
        node.confirmRead { [weak self] answer in
            self?.isTesting = false
            if case .readable = answer { self?.areUpdatesFailing = false }
        }
    }
}
