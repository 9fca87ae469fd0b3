import APIModels
import Base
import Bots
import Jobs
import Peers
import Raft
import Replica
import Routing
import Transport
import Wire

/// Exchanges `SharedStatus` with the peers, so that every node can describe the whole cluster and a
/// restarted node learns of earlier elections. Loop's thread only.
final class ClusterWatch: Job {
    private static let interval: Duration = .seconds(1)

    private unowned let node: Node
    /// Newest first.
    private var elections: [SharedStatus.Election] = []

    init(node: Node) { self.node = node }

    /// Refreshes the shared status once a second until the node stops.
    func start() {
        mergeElections()
        node.share(status: ownStatus.encoded)
        node.after(Self.interval) { [self] in start() }
    }

    /// This node has learned who leads.
    func saw(_ leader: NodeID, in term: Term) {
        let now = node.clusterTime.milliseconds
        add([.init(term: term.rawValue, leader: leader.rawValue, milliseconds: now)])
    }

    var overview: ClusterOverview {
        mergeElections()
        let status = node.replica.status
        return ClusterOverview(
            cluster: node.configuration.cluster.string, node: node.configuration.node.rawValue,
            leader: status.leader?.rawValue, term: status.term.rawValue,
            level: status.level.rawValue, levelRisesAt: node.levelRaiser.plan?.time.text,
            nodes: status.configuration.members.sorted().map { describe($0, status) },
            elections: elections.map {
                ClusterOverview.Election(
                    term: $0.term, leader: $0.leader,
                    at: LogTime(milliseconds: $0.milliseconds).text)
            }, backup: backup)
    }

    /// The whole cluster's backups; nil in a rehearsal, which makes none.
    var backup: BackupHealth.View? {
        guard !node.isRehearsal else { return nil }
        let members = node.members.map { status(of: $0)?.backup ?? BackupHealth(.unknown) }
        var view = BackupHealth(members: members).view
        view.offSiteStoppedAt = node.offSite.stoppedAt.map { LogTime(telegram: $0).text }
        return view
    }

    var ownStatus: SharedStatus {
        let reason = node.whyNotReady
        var status = SharedStatus(
            version: Roundhouse.version, room: node.disk.room, freeBytes: node.disk.free,
            isReady: reason == nil, elections: elections)
        (status.reason, status.fault) = (reason ?? "", node.health.fault)
        status.certificateExpiry = node.health.certificateExpiry
        status.keys = ([node.secrets.active] + node.secrets.listed).map(\.fingerprint)
        status.isDraining = node.isDraining
        status.backup = node.host.backups?.health ?? BackupHealth(.unscheduled)
        status.copiesOffSite = node.host.backups?.copiesOffSite == true
        status.offSiteSeenAt = node.offSite.lastSeen
        status.upgradedAt = node.levelRaiser.upgradedAt
        node.bots.describe(in: &status)
        return status
    }

    /// This node's status, or the one that a peer shared last.
    func status(of id: NodeID) -> SharedStatus? {
        id == node.configuration.node ? ownStatus : node.sharedStatus(of: id)
    }

    /// The fingerprints of a reachable member's keys, the active one first.
    func keyFingerprints(of id: NodeID) -> [[UInt8]] {
        if id == node.configuration.node { return ownStatus.keys }
        return node.peers.isUp(id) ? node.sharedStatus(of: id)?.keys ?? [] : []
    }

    private func mergeElections() {
        add(node.peers.reachable.flatMap { node.sharedStatus(of: $0)?.elections ?? [] })
    }

    /// Keeps the earliest sighting of each term.
    private func add(_ seen: [SharedStatus.Election]) {
        let byTerm = Dictionary((elections + seen).map { ($0.term, $0) }) { first, second in
            first.milliseconds <= second.milliseconds ? first : second
        }
        elections = Array(
            byTerm.values.sorted { $0.term > $1.term }.prefix(SharedStatus.maxElections))
    }

    private func describe(_ id: NodeID, _ cluster: Replica.Status) -> ClusterOverview.Member {
        let isOwn = id == node.configuration.node
        let isUp = node.peers.isUp(id)
        let shared = status(of: id)
        let votes = cluster.configuration.voters.contains(id) && !node.rejoiningVoters.contains(id)
        let voterRole = id == cluster.leader ? "leader" : "follower"
        let clock = node.replica.clockReport.clocks.first { $0.node == id }
        return ClusterOverview.Member(
            node: id.rawValue,
            role: votes ? voterRole : "learner",
            isReachable: isOwn || isUp, isReady: shared?.isReady,
            peer: cluster.configuration.address(of: id).map { String(decoding: $0, as: UTF8.self) },
            lag: lag(of: id, cluster), disk: shared.map { "\($0.room)" },
            diskFreeBytes: shared?.freeBytes, version: shared?.version,
            newestLevel: cluster.newestLevels.first { $0.id == id }?.newest.rawValue,
            clockSkewMilliseconds: clock?.skewMilliseconds, reason: shared?.knownReason,
            fault: shared?.fault.map { "\($0)" }, certificateExpiresAt: shared?.certificateExpiresAt
        )
    }

    /// The number of log entries by which a member trails the leader; nil if unknown.
    private func lag(of id: NodeID, _ cluster: Replica.Status) -> UInt64? {
        guard let leader = cluster.leader else { return nil }
        guard id != leader else { return 0 }
        func lead(_ member: NodeID) -> Int64? {
            member == node.configuration.node ? 0 : node.replica.status(of: member)?.lead
        }
        // Before its first probe reply, the leader's heartbeats report its applied index.
        let heard = cluster.heard.map {
            Int64(clamping: $0.rawValue) - Int64(clamping: cluster.applied.rawValue)
        }
        if let leaders = lead(leader) ?? heard, let members = lead(id) {
            return UInt64(clamping: leaders &- members)
        }
        // A new leader has no position yet for a member that has not responded to it.
        guard let match = cluster.members.first(where: { $0.id == id })?.match, match > .zero
        else { return nil }
        return max(cluster.last, match).rawValue - match.rawValue
    }
}

extension SharedStatus {
    var knownReason: String? { reason.isEmpty ? nil : reason }
    var certificateExpiresAt: String? { certificateExpiry.map { LogTime(telegram: $0).text } }
}
