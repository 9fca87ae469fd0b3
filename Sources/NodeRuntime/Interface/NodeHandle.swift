import APIModels
import Base
import Jobs
import Peers
import Raft
import Replica
import Routing
import Wire

/// How HTTP handlers read and change the replicated state. `Node` itself is not visible outside
/// this module. Loop's thread only.
package struct NodeHandle {
    /// A change to the cluster that an operator requests.
    package enum Operation {
        case changeMembers(MembershipChange)
        case transferLeadership(to: NodeID?)
        case raiseLevel(to: FeatureLevel)
        case syncClock
    }

    // The node's delegate holds this, which is a cycle. The host keeps every node until exit.
    private let node: Node

    init(_ node: Node) { self.node = node }

    // MARK: Reads

    /// The routing state as applied on this node. Most uses copy it, so frequent ones use `read`.
    package var state: RoutingState { _read { yield node.borrowed.state } }
    /// A loan that keeps evicted sessions readable in `state`.
    package func makeLoan() -> SessionLoan { SessionLoan(from: node.borrowed) }
    /// Whether any update is parked. It copies no state, so the webhook path can ask.
    package var hasParkedUpdates: Bool { node.hasParkedUpdates }
    /// The cluster keys.
    package var secrets: Keyring { node.secrets }
    /// The fingerprints of a member's keys, the active one first; empty while unknown.
    package func keyFingerprints(of member: NodeID) -> [[UInt8]] {
        node.clusterWatch.keyFingerprints(of: member)
    }
    /// The index of the last applied entry.
    package var appliedIndex: LogIndex { node.appliedIndex }
    /// An estimate of log time now. Never use it for a routing decision.
    package var logTime: LogTime { node.logTime }
    /// This node's wall clock, corrected if the cluster knows it to be wrong.
    package var clusterTime: LogTime { node.clusterTime }

    /// See `Node.witness`.
    package func witness(time: () -> LogTime?) { node.witness(time: time) }

    /// Completes once a quorum has confirmed that `state` holds every committed entry.
    package func confirmRead(completion: @escaping (Answer) -> Void) {
        node.confirmRead(completion: completion)
    }

    /// Completes with true once `index` is applied, or with false after a timeout.
    package func waitUntilApplied(_ index: LogIndex, completion: @escaping (Bool) -> Void) {
        node.indexWaits.wait(for: index, latency: node.commitLatency, completion: completion)
    }

    /// The stored outcome of the request with this idempotency key.
    package func outcome(of key: RequestKey) -> Outcome? { node.replica.outcome(of: key) }

    /// The fingerprint of the request that has used this idempotency key, whichever it was.
    package func request(under key: RequestKey) -> UInt64? { node.replica.request(under: key) }

    /// Whether any request has used this idempotency key.
    package func hasAnswered(_ key: RequestKey) -> Bool { node.replica.state.hasAnswered(key) }

    // MARK: Writes

    /// Proposes a command. The completion is called once, in a later iteration of the loop.
    package func submit(
        _ command: Command, key: RequestKey? = nil, completion: @escaping (Answer) -> Void
    ) {
        node.submit(command, key: key, completion: completion)
    }

    /// Requests an operation. The completion is called once, in a later iteration of the loop.
    package func perform(_ operation: Operation, completion: @escaping (Answer) -> Void) {
        var operation = operation
        if case .transferLeadership(let wanted) = operation {
            let target = wanted ?? node.preferredLeader
            if let why = target.flatMap(node.objection) {
                return node.loop.later { completion(.refused(why)) }
            }
            operation = .transferLeadership(to: target)
        }
        let request = { (replica: inout Replica, request: RequestID, deadline: Instant) in
            switch operation {
            case .changeMembers(let change):
                replica.membershipRequested(change, request: request, deadline: deadline)
            case .transferLeadership(let target):
                replica.transferRequested(to: target, request: request, deadline: deadline)
            case .raiseLevel(let level):
                replica.raiseRequested(to: level, request: request, deadline: deadline)
            case .syncClock: replica.clockSyncRequested(request: request, deadline: deadline)
            }
        }
        node.ask(within: Node.operatorPatience, request, completion: completion)
    }

    // MARK: Admission

    /// False until a joining node has caught up, and until an old feature level has been raised.
    package var isServing: Bool { node.isServing }
    /// Whether the node is shutting down.
    package var isStopping: Bool { node.isStopping }
    /// Whether a shutdown has begun. The node still serves.
    package var isDraining: Bool { node.isDraining }
    /// Whether another node has taken this one's place. `state` is empty then.
    package var isRetired: Bool { node.isRetired }
    /// Whether writes to state.db are too far behind to accept more.
    package var isOverloaded: Bool { node.isOverloaded }
    /// The response to a write while this node's disk, or a majority's, is full; else nil.
    package var outOfRoom: Problem? { node.isOutOfRoom ? node.outOfRoom : nil }
    /// The response to a write that the node cannot accept now; else nil.
    package var refusalOfChanges: Problem? { node.refusalOfChanges }

    // MARK: Monitoring

    /// The members of the cluster.
    package var members: [NodeID] { node.members }
    /// The public URLs of the other nodes.
    package var peerURLs: [String] { node.peers.urls }
    /// The other members that were connected at some time since this node started.
    package var knownPeers: [(url: String, isReady: Bool)] {
        node.members.compactMap { member in
            let isReady = node.peers.isUp(member) && node.sharedStatus(of: member)?.isReady == true
            return node.peers.lastURLs[member].map { ($0, isReady) }
        }
    }
    /// The skew of the members' clocks and of log time.
    package var clockReport: ClockReport { node.replica.clockReport }
    /// Why the node is not ready; nil if it is.
    package var whyNotReady: String? { node.whyNotReady }
    /// Whether this node cannot reach the Bot API although another one can.
    package var isCutOffFromTelegram: Bool { node.bots.reach.isCutOff }
    /// Trouble with the disk or the rows that does not keep the node from serving.
    package var storageNotes: [String] { node.storageNotes }
    /// The body of `/status`.
    package var statusView: StatusView { node.statusView }
    /// See `Node.hurryStores`.
    package func hurryStores() { node.hurryStores() }
    /// Every member's health and the recent elections.
    package var clusterOverview: ClusterOverview { node.clusterWatch.overview }
    /// The body of `/metrics`.
    package var metricsText: String { node.metricsText }
    /// The counters and histograms.
    package var metrics: Metrics {
        _read { yield node.metrics }
        nonmutating _modify { yield &node.metrics }
    }
}

extension NodeHandle: StateLender {
    package func lendState(to body: (RoutingState) -> Void) { node.borrowed.lendState(to: body) }
}
