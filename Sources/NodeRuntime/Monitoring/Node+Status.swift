import APIModels
import Base
import HTTPService
import Jobs
import Peers
import Raft
import Replica
import Routing
import Storage
import Wire

/// Readiness and the body of `/status`.
extension Node {
    /// A node that has applied all but this many committed entries is caught up.
    static let caughtUpWithin: UInt64 = 1000

    /// Why requests should go elsewhere; nil when they need not.
    var whyNotReady: String? { whyNotCurrent ?? health.fault?.reason }

    /// Why this node cannot commit or has an outdated state; nil if neither is the case.
    var whyNotCurrent: String? {
        let status = readReplica { $0.status }
        if isStopping { return "shutting down" }
        if isDraining { return "draining" }
        if disk.room == .full { return disk.text }
        if status.lacksRoom { return "a majority of the nodes have a full disk" }
        if health.fault == .disk { return NodeFault.disk.reason }
        if health.lacksWriters { return "a majority of the nodes cannot write to disk" }
        guard status.configuration.contains(configuration.node) else {
            return "not a member yet; add this node with `roundhouse members add`"
        }
        if !isLevelServed, let old = peers.oldPeer { return "\(PeerRefusal.tooOld(old))" }
        if let directoryWait { return directoryWait }
        guard isVoter else { return "catching up before becoming a voter" }
        guard status.leader != nil else { return "no leader" }
        if status.isSuspended { return "replicated state differs between nodes" }
        guard isLevelServed else { return "raising the feature level" }
        if status.role == .leader && officeEpoch == nil { return "elected leader, not active yet" }
        // The leader tells of no more commits than it knows to be here: what others have applied
        // says how far there is to go.
        let tip = status.role == .leader ? status.commit : status.heard
        guard let tip else { return "catching up" }
        if status.applied.rawValue + Node.caughtUpWithin < max(tip, status.commit).rawValue {
            return "catching up"
        }
        if configuration.bootstrap != nil, read({ $0.agents.isEmpty }) {
            return "creating the first administrator"
        }
        return nil
    }

    var statusView: StatusView {
        let status = replica.status
        let reason = whyNotReady
        let report = replica.clockReport
        var view = StatusView(
            cluster: configuration.cluster.string, node: configuration.node.rawValue,
            version: Roundhouse.version, role: "\(status.role)", leader: status.leader?.rawValue,
            term: status.term.rawValue, commit: status.commit.rawValue,
            applied: status.applied.rawValue, durable: status.durable.rawValue,
            last: status.last.rawValue, base: logBase.rawValue,
            digest: String(status.digest, radix: 16),
            stateWritten: stores.state.writtenIndex.rawValue,
            statePendingRows: stores.state.pendingRows, spooledClicks: stores.spool.count,
            waitingRequests: waitingRequests, consoles: live.count,
            connections: publicFront?.openConnections ?? 0,
            reachablePeers: peers.reachable.map(\.rawValue),
            members: status.members.map { member in
                StatusView.Member(
                    id: member.id.rawValue, match: member.match.rawValue,
                    lag: status.last.rawValue - min(status.last.rawValue, member.match.rawValue))
            }, membership: membership(status),
            isMembershipCommitted: status.isConfigurationCommitted, disk: "\(disk.room)",
            diskFreeBytes: disk.free, storageNotes: storageNotes,
            ready: reason == nil,
            reason: reason, logTime: logTime.text,
            publicURL: configuration.publicListener.baseURL, level: status.level.rawValue,
            newestLevel: configuration.newestLevel.rawValue,
            erasedThrough: state.erasedThrough(at: configuration.node.rawValue),
            lastErasure: state.lastErasure,
            electionTimeoutMilliseconds: milliseconds(status.electionTimeout),
            clocks: report.clocks.map {
                StatusView.Clock(node: $0.node.rawValue, skewMilliseconds: $0.skewMilliseconds)
            }, logTimeSkewMilliseconds: report.logSkewMilliseconds,
            clockNotes: ClockFinding.all(in: report).map { "\($0.text) \($0.fix)" })
        view.isRehearsal = host.isRehearsal ? true : nil
        view.indexed = StatusView.Indexed(
            search: stores.indexer.indexedThrough, reports: stores.reportIndexer.indexedThrough,
            journal: stores.keeper.copiedIndex)
        view.queuedLogLines = log.queuedLines
        view.levelRisesAt = levelRaiser.plan?.time.text
        view.backup = clusterWatch.backup
        view.archive = host.backups?.archive.health?.rawValue
        view.restorableSince = host.backups?.archive.restorableSince?.text
        if !view.membership.isEmpty {
            view.nextNode = status.configuration.highestUsed.rawValue + 1
        }
        return view
    }

    /// Makes the threads that write state.db and the derived files catch up without a pause.
    func hurryStores() {
        stores.state.flush(through: appliedIndex) { _ in }
        stores.indexer.hurry()
        stores.reportIndexer.hurry()
        // After a start or a snapshot, the keeper knows no index until the next entry.
        stores.keeper.applied(appliedIndex.rawValue)
        stores.keeper.hurry()
    }

    private func membership(_ status: Replica.Status) -> [StatusView.Membership] {
        let rejoining = rejoiningVoters
        return status.configuration.members.map { member in
            let address = status.configuration.address(of: member)
            var view = StatusView.Membership(
                node: member.rawValue, peer: address.map { String(decoding: $0, as: UTF8.self) },
                isVoter: status.configuration.voters.contains(member),
                isReachable: member == configuration.node || peers.isUp(member),
                newestLevel: status.newestLevels.first { $0.id == member }?.newest.rawValue,
                isRejoining: rejoining.contains(member))
            let shared = clusterWatch.status(of: member)
            (view.isReady, view.reason) = (shared?.isReady, shared?.knownReason)
            view.certificateExpiresAt = shared?.certificateExpiresAt
            return view
        }
    }

    /// Trouble with the disk or the rows that does not keep the node from serving.
    var storageNotes: [String] {
        let count = state.parkedUpdateCount
        let parked = count > 0 ? "parked updates that wait for a damaged session: \(count)" : nil
        return [disk.text, pruner?.report.text, repair.text, parked].compactMap(\.self)
    }
}
