import Base
import Jobs
import Peers
import Raft
import Replica
import Routing
import Storage
import Transport
import Wire

/// Finishes an upgrade: raises the feature level once every member has supported the new one for
/// 72 hours. Loop's thread only.
///
/// The previous release must still read the replicated state, so each node keeps its own
/// `UpgradeNote` in `DataDirectory.note`. A rollback, restore or recovery erases that note.
final class LevelRaiser: Job {
    /// A raise that every member is ready for.
    struct Plan {
        let level: FeatureLevel
        let time: LogTime
    }

    private static let interval: Duration = .seconds(1)
    private static let rollbackMilliseconds: Int64 = 72 * 3_600_000

    private unowned let node: Node
    private var isAsking = false
    private var note: UpgradeNote?
    /// Since when this node has supported the newest level, in milliseconds since 1970. It is
    /// recorded only while the cluster is at a lower level.
    var upgradedAt: Int64? { note?.time.milliseconds }

    init(node: Node) { self.node = node }

    func start() {
        note = UpgradeNote(node.host.directory.note)
        node.every(Self.interval) { [self] in look() }
    }

    /// Nil unless every member is connected and supports a higher level than the cluster has.
    var plan: Plan? {
        let status = node.readReplica { $0.status }
        let members = status.configuration.members
        guard let level = status.newestLevels.map(\.newest).min(), level > status.level else {
            return nil
        }
        let times = members.compactMap {
            $0 == node.configuration.node ? upgradedAt : node.sharedStatus(of: $0)?.upgradedAt
        }
        guard times.count == members.count, let last = times.max() else { return nil }
        return Plan(level: level, time: LogTime(milliseconds: last + Self.rollbackMilliseconds))
    }

    private func look() {
        guard node.isVoter, node.role.leader != nil, !isAsking else { return }
        guard node.isLevelServed else { return raiseOldLevel() }
        guard node.read({ $0.level }) < node.configuration.newestLevel else { return }
        let present = UpgradeNote(
            time: node.clusterTime, logTime: node.logTime, members: node.members.sorted())
        guard let note, note.holds(at: present) else { return record(present) }
        guard node.officeEpoch != nil, let plan, plan.time <= present.time,
            !note.hasClockJumped(by: present)
        else { return }
        node.log.info("raising the feature level after the upgrade", ["to": .text("\(plan.level)")])
        // After a refusal, the next look asks again.
        raise(to: plan.level) { _ in }
    }

    private func record(_ new: UpgradeNote) {
        let (directory, text) = (node.host.directory, new.text)
        let isQueued = node.workers.disk.submit(
            on: node.loop, { directory.write(note: text) }, completion: { _ in })
        if isQueued { note = new }
    }

    /// A leader of this release raises such a level by itself. One of release 0.6.0 must be asked,
    /// and refuses while a member is unreachable. This node then takes over, unless the raise would
    /// stop a member that is still running an older release.
    private func raiseOldLevel() {
        guard node.role.role != .leader else { return }
        raise(to: .oldestServed) { [self] answer in
            let (own, voters) = (node.configuration.node, node.replica.raft.configuration.voters)
            let reached = voters.count { $0 == own || node.peers.isUp($0) }
            guard answer == .refused(.memberTooOld), 2 * reached > voters.count,
                node.peers.oldPeer == nil, node.clusterWatch.ownStatus.canTakeOver
            else { return }
            isAsking = true
            node.transferLeadership(to: own, within: Node.operatorPatience) { [self] _ in
                isAsking = false
            }
        }
    }

    private func raise(to level: FeatureLevel, completion: @escaping (Answer) -> Void) {
        isAsking = true
        node.ask(within: Node.operatorPatience) {
            $0.raiseRequested(to: level, request: $1, deadline: $2)
        } completion: { [self] answer in
            isAsking = false
            completion(answer)
        }
    }
}
