import Base
import HTTPService
import Jobs
import Peers
import Raft
import Transport

/// Finds out whether this node alone cannot reach the Bot API. Loop's thread only.
///
/// A node probes when its calls fail or stay silent, and while its own or a peer's probes fail. All
/// send the same request without a token, so no bot's trouble counts against a node. The results
/// travel in `SharedStatus`.
package final class ReachWatch: Job {
    enum Limits {
        static let look: Duration = .milliseconds(250)
        /// For each step of a probe: connecting, and the response.
        static let probe: Duration = .seconds(10)
        /// After how many nanoseconds without a response a probe is overdue.
        static let overdue: Int64 = 3_000_000_000
        /// For how many nanoseconds a successful probe shows that the route works. This outlasts
        /// the slowest probe.
        static let memory: Int64 = 30_000_000_000
        /// From the start of one probe to the start of the next, in nanoseconds.
        static let probeInterval: Int64 = 2_000_000_000
        /// Successes are brief until they span this many nanoseconds, which takes four probes.
        static let lasting: Int64 = 5_000_000_000
    }

    private unowned let node: any BotContext
    /// The result of the latest probe, while there is a reason to probe.
    private(set) var latest = BotReach.unknown
    private var judge = ReachJudge()
    /// The client of the probe in progress.
    private var prober: ServiceClient?
    private var probedAt = Int64.min
    private var succeededAt = Int64.min
    /// The first of the successes since the last failure or pause.
    private var succeedsSince: Int64?
    private var hasLoggedFailure = false

    init(node: any BotContext) { self.node = node }

    /// Whether this node cannot reach the Bot API although a ready peer can.
    package var isCutOff: Bool { judge.isCutOff }

    /// Whether this node is probing, and has succeeded recently. A slow probe or a short break does
    /// not change this.
    package var hasReachedRecently: Bool {
        latest != .unknown && node.loop.now < succeededAt + Limits.memory
    }

    /// Whether the successes in a row have not lasted yet.
    var isBrief: Bool { succeedsSince.map { succeededAt < $0 + Limits.lasting } ?? true }

    /// Looks periodically until the node stops.
    package func start() { node.every(Limits.look) { [self] in look() } }

    private func look() {
        if prober != nil, node.loop.now - probedAt >= Limits.overdue {
            judge.probeIsOverdue(began: probedAt)
            if latest != .unreachable { set(.late) }
        }
        let peers = node.peers.reachable.compactMap { id in
            node.sharedStatus(of: id).map { (id: id, status: $0) }
        }
        // A peer that is unready for a moment, as during an election, keeps its evidence.
        let successors = peers.filter {
            latest.isDoubtful && ($0.status.isReady || isCutOff) && $0.status.canTakeOver
        }
        judge.observe(
            reaching: successors.filter { $0.status.botReach == .reachable }.map(\.id),
            late: successors.filter { $0.status.botReach == .late }.map(\.id),
            brief: successors.filter(\.status.isBotReachBrief).map(\.id), now: node.loop.now)
        if latest.isDoubtful || node.delivery.client.activity.isSuspect
            || peers.contains(where: \.status.botReach.isDoubtful)
        {
            probe()
        } else {
            succeedsSince = nil
            set(.unknown)
        }
    }

    private func set(_ new: BotReach) {
        guard new != latest else { return }
        latest = new
        node.shareStatusNow()
    }

    /// Uses a new connection, because an old one can outlive a failure of DNS or TLS.
    private func probe() {
        let began = node.loop.now
        guard prober == nil, began >= probedAt + Limits.probeInterval else { return }
        probedAt = began
        node.delivery.client.activity.clearSuspicion()
        prober = node.delivery.client.probe(within: Limits.probe) { [weak self] failure in
            guard let self else { return }
            prober = nil
            if !node.isStopping { probed(failure, began: began) }
        }
    }

    private func probed(_ failure: String?, began: Int64) {
        let subject = node.officeEpoch == nil ? "this node" : "the leader"
        if let failure, !hasLoggedFailure {
            node.log.warning("\(subject) cannot reach the Bot API", ["reason": .text(failure)])
        } else if failure == nil, hasLoggedFailure {
            node.log.info("\(subject) reaches the Bot API again", [:])
        }
        hasLoggedFailure = failure != nil
        if failure == nil {
            judge = ReachJudge()
            let wasBrief = isBrief
            succeededAt = node.loop.now
            succeedsSince = succeedsSince ?? succeededAt
            if wasBrief, !isBrief { node.shareStatusNow() }
        } else {
            succeedsSince = nil
            let now = node.loop.now
            let timedOut = .nanoseconds(now - began) >= Limits.probe
            judge.probeFailed(began: began, timedOut: timedOut, now: now)
        }
        set(failure == nil ? .reachable : .unreachable)
    }
}
