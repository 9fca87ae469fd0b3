import Base
import Peers
import Raft
import Replica
import Transport

/// A rehearsal's node has an isolated loop, which connects to nothing but the rehearsal's members.
extension NodeHost {
    /// Whether this node belongs to a rehearsal.
    var isRehearsal: Bool { loop.isIsolated }

    /// The addresses in the `members` setting. In a rehearsal they may be those of production.
    var peerOverrides: [NodeID: HostPort] { isRehearsal ? [:] : configuration.members }

    /// What this node tells its peers in a handshake.
    var standing: PeerHandshake.Standing {
        if isRehearsal { return .rehearsal }
        return node?.replica.status.last == .zero ? .empty : .live
    }

    /// Cuts the process off from every outside service, for good.
    func isolate() {
        loop.isolate()
        log.warning(
            "this node belongs to a rehearsal; it contacts no outside service and makes no backups",
            [:])
    }

    /// Makes a node without data part of the rehearsal that it has met; false if it cannot be.
    func enterRehearsal() -> Bool {
        guard standing == .empty else { return isRehearsal }
        do {
            try RehearsalMark.set(true, in: directory.path)
        } catch {
            log.error("failed to join a rehearsal", ["reason": .text(error.description)])
            return false
        }
        isolate()
        // Until the rehearsal's membership arrives, the plan may have addresses from the settings.
        if let node { node.peers.follow(node.plan(for: Configuration(voters: []))) }
        return true
    }
}
