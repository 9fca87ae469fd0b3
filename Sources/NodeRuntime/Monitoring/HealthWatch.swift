import Base
import Bots
import Jobs
import Peers
import Raft
import Replica
import Routing
import Storage
import Transport

/// Finds this node's `NodeFault`, and moves its leadership and consoles to a healthy peer. A node
/// that can still commit has a fault only while a peer does better, so trouble that all nodes share
/// leaves them ready. Loop's thread only.
final class HealthWatch: Job, @unchecked Sendable {  // other threads only carry it to `loop.post`
    enum Limits {
        static let tick: Duration = .seconds(1)
        /// From one attempt to step down to the next, in nanoseconds.
        static let stepDownPause: Int64 = 30_000_000_000
        /// How long before a certificate expires the warnings begin, in seconds.
        static let certificateWarning: Int64 = 60 * 86_400
        /// Certificates that expire within this many seconds were issued together.
        static let certificateBatch: Int64 = 60
    }

    private unowned let node: Node
    private let check: WriteCheck
    private var progress = WriteProgress()
    private var stepsDownAt = Int64.min
    private(set) var fault: NodeFault?
    /// Whether the disks of so many other voters hang that nothing can be committed.
    private(set) var lacksWriters = false

    init(node: Node) {
        self.node = node
        check = WriteCheck(node.stores.directory)
    }

    /// When a certificate expires, in Unix seconds, if the operator must act. One from another
    /// CA is often short-lived and renewed automatically, so it counts once it has expired.
    var certificateExpiry: Int64? {
        let own = node.certificates.map(\.expiry).flatMap {
            $0 - seconds <= Limits.certificateWarning ? $0 : nil
        }
        let isOwn = node.host.publicTLS?.uri?.hasPrefix("roundhouse://") == true
        let warnedFor = isOwn ? Limits.certificateWarning : 0
        let listener = node.host.publicTLS?.expiry.flatMap { $0 - seconds <= warnedFor ? $0 : nil }
        return [own, listener].compactMap(\.self).min()
    }

    private var seconds: Int64 { node.clusterTime.milliseconds / 1000 }

    func start() {
        node.every(Limits.tick) { [self] in
            if progress.tick() { write() }
            judge()
        }
    }

    private func write() {
        // The pool refuses work only when the node has ended.
        _ = node.workers.writeCheck.attempt(on: node.loop) { [check] () throws(StorageError) in
            try check.run()
        } completion: { [weak self] in
            self?.wrote($0)
        }
    }

    private func wrote(_ result: Result<Void, StorageError>) {
        guard !node.isStopping else { return }
        // `DiskWatch` deals with a full disk.
        if case .failure(let error) = result, error.kind != .full {
            return node.storageFailed(error)
        }
        let log = node.replica.status
        progress.wrote(durable: node.disk.room == .full ? log.last : log.durable, last: log.last)
        if fault == .disk { judge() }
    }

    /// Looks for a fault now.
    func judge() {
        let voters = node.replica.status.configuration.voters
        let peers = voters.compactMap { id in node.sharedStatus(of: id).map { (id, $0) } }
        let hung = peers.count { $1.fault == .disk }
        let connected = voters.count { $0 == node.configuration.node || node.peers.isUp($0) }
        lacksWriters = hung > 0 && connected - hung < Quorum.size(of: voters.count)
        // During an election nobody is ready, which does not end a fault.
        let healthy = peers.filter { $1.canTakeOver && ($1.isReady || fault != nil) }
        set(findFault(beside: healthy.map(\.1)))
        guard let fault, node.officeEpoch != nil, !node.isDraining, node.loop.now >= stepsDownAt,
            let successor = healthy.first(where: { wouldDoBetter($1, than: fault) })
        else { return }
        stepDown(for: fault, to: successor.0)
    }

    private func findFault(beside peers: [SharedStatus]) -> NodeFault? {
        if progress.isStuck { return .disk }
        if peers.contains(where: hasMissingKey),
            SealedSecret.all(in: node.state).contains(where: { !$0.opens(with: node.secrets) })
        {
            return .key
        }
        if let expiry = certificateExpiry, expiry <= seconds,
            peers.contains(where: doesBetterThanExpired)
        {
            return .certificate
        }
        return node.bots.reach.isCutOff ? .telegram : nil
    }

    /// Whether a peer uses a key that this node lacks, and has this node's too. That happens if a
    /// restore goes back to before a key rotation.
    private func hasMissingKey(_ peer: SharedStatus) -> Bool {
        guard let active = peer.keys.first, !node.secrets.lists(active) else { return false }
        return peer.keys.contains(node.secrets.active.fingerprint)
    }

    /// Whether a peer has valid certificates, and reaches the Bot API no worse than this node.
    private func doesBetterThanExpired(_ peer: SharedStatus) -> Bool {
        guard peer.certificateExpiry ?? .max > seconds + Limits.certificateBatch else {
            return false
        }
        guard node.bots.reach.hasReachedRecently else { return true }
        return switch peer.botReach {
        case .reachable: true
        case .unreachable: false
        // The peer's result is still to come, so the verdict stays as it is.
        case .unknown, .late: fault == .certificate
        }
    }

    /// Whether a peer would work as the leader, and stay it. A leader that is low on disk space
    /// hands over to any voter with more.
    private func wouldDoBetter(_ peer: SharedStatus, than fault: NodeFault) -> Bool {
        guard peer.isReady, !peer.isRefusingUpdates else { return false }
        let rooms = node.successors.compactMap { node.sharedStatus(of: $0)?.room }
        let stays = peer.room <= rooms.reduce(node.disk.room, min)
        return switch fault {
        case .disk: true
        case .key: stays && hasMissingKey(peer)
        case .certificate: stays && doesBetterThanExpired(peer)
        case .telegram: stays && peer.botReach == .reachable
        }
    }

    private func set(_ found: NodeFault?) {
        guard found != fault else { return }
        fault = found
        node.shareStatusNow()
        guard let found else { return node.log.info("the node has recovered", [:]) }
        node.log.warning("the node is not ready", ["reason": .text(found.reason)])
        if found == .telegram { node.bots.fileSender.giveUpCalls() }
        if !node.successors.isEmpty { node.live.askToMove() }
    }

    private func stepDown(for fault: NodeFault, to successor: NodeID) {
        stepsDownAt = node.loop.now + Limits.stepDownPause
        let goal = fault == .telegram ? "a node that reaches the Bot API" : "a healthy node"
        node.transferLeadership(to: successor, within: Node.operatorPatience) { [self] answer in
            guard case .applied = answer else {
                return node.log.warning(
                    "failed to transfer leadership to \(goal)",
                    ["to": .count(successor.rawValue), "reason": .text("\(answer)")])
            }
            if fault == .telegram { node.metrics.count(.botAPITransfers) }
            node.log.warning(
                "transferred leadership to \(goal)", ["to": .count(successor.rawValue)])
        }
    }
}
