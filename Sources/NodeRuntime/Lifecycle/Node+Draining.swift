import Base
import Jobs
import Peers
import Raft
import Replica

/// Which nodes are draining, and which can take over their work.
extension Node {
    /// Whether a shutdown has begun. The node reports that it is not ready, but still serves.
    var isDraining: Bool { host.shutdown != nil }

    /// Whether a member is known to be draining. Peers learn of it within a probe interval.
    func drains(_ member: NodeID) -> Bool {
        member == configuration.node
            ? isDraining : sharedStatus(of: member)?.isDraining == true
    }

    /// The other voters that are connected and not draining; those that are not ready come last.
    var successors: [NodeID] {
        let able = replica.status.configuration.voters.filter {
            $0 != configuration.node && peers.isUp($0) && !drains($0)
        }
        let unready = able.filter { sharedStatus(of: $0)?.isReady == false }
        return able.filter { !unready.contains($0) } + unready
    }

    /// The target of a transfer that names none. Nil if all connected voters are equally fit, so
    /// that the leader chooses the one with the most complete log.
    var preferredLeader: NodeID? {
        let own = configuration.node
        let others = replica.status.configuration.voters.filter {
            $0 != role.leader && ($0 == own || peers.isUp($0))
        }
        let fit = others.filter { objection(toLeader: $0) == nil }
        return fit == others ? nil : fit.first ?? others.first
    }

    /// Why a member should not be made the leader; nil if nothing speaks against it.
    func objection(toLeader member: NodeID) -> Answer.Why? {
        if drains(member) { return .draining }
        return clusterWatch.status(of: member)?.fault == nil ? nil : .unfit
    }

    /// Lets the peers' next probes see a change of readiness.
    func shareStatusNow() { share(status: clusterWatch.ownStatus.encoded) }
}
