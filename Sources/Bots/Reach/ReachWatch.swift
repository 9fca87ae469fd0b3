import Base
import HTTPService
import Jobs
import Peers
import Raft
import Replica
import Routing
import Transport

/// Moves leadership to a node that reaches the Bot API when the leader does not. Loop's thread
/// only.
///
/// The leader probes when its calls fail or stay silent, and the followers probe while the leader's
/// probes fail. All send the same request without a token, so no bot's trouble counts against a
/// node. The results travel in `SharedStatus`.
final class ReachWatch: Job {
    enum Limits {
        static let look: Duration = .milliseconds(250)
        /// For each step of a probe: connecting, and the response.
        static let probe: Duration = .seconds(3)
        /// From the start of one probe to the start of the next, in nanoseconds.
        static let probeInterval: Int64 = 2_000_000_000
        /// For calls in progress, which a new leader marks as `uncertain`. In nanoseconds.
        static let calls: Int64 = 3_000_000_000
        static let transfer: Duration = .seconds(5)
    }

    private unowned let node: any BotContext
    private(set) var reach = BotReach.unknown
    private var judge = ReachJudge()
    /// The client of the probe in progress.
    private var prober: ServiceClient?
    private var nextProbe = Int64.min
    /// The leadership that `reach` was measured under.
    private var term = Term.zero

    init(node: any BotContext) { self.node = node }

    /// Looks periodically until the node stops.
    func start() { node.every(Limits.look) { [self] in look() } }

    private var isLeader: Bool { node.officeEpoch != nil && !node.isStopping }

    private func look() {
        if term != node.role.term {
            term = node.role.term
            set(.unknown)
        }
        let isFailing = isLeader && reach == .unreachable
        judge.observe(reaching: isFailing ? candidates : [], now: node.loop.now)
        if isLeader {
            if isFailing || node.delivery.client.activity.isSuspect { probe() }
        } else if node.role.leader.flatMap(node.sharedStatus)?.botReach == .unreachable {
            probe()
        } else {
            set(.unknown)
        }
    }

    /// The voters that reach the Bot API and would keep the leadership. A leader that is low on
    /// disk space hands it to any voter with more.
    private var candidates: [NodeID] {
        let statuses = node.successors.compactMap { id in
            node.sharedStatus(of: id).map { (id: id, status: $0) }
        }
        let ownRoom = node.room(of: node.configuration.node) ?? .full
        let bestRoom = statuses.map(\.status.room).reduce(ownRoom, min)
        return statuses.filter {
            $0.status.botReach == .reachable && $0.status.isReady && !$0.status.isRefusingUpdates
                && $0.status.room == bestRoom
        }.map(\.id)
    }

    private func set(_ new: BotReach) {
        guard new != reach else { return }
        reach = new
        node.shareStatusNow()
    }

    /// Uses a new connection, because an old one can outlive a failure of DNS or TLS.
    private func probe() {
        let began = node.loop.now
        guard prober == nil, began >= nextProbe else { return }
        nextProbe = began + Limits.probeInterval
        node.delivery.client.activity.clearSuspicion()
        prober = node.delivery.client.probe(within: Limits.probe) { [weak self, term] failure in
            guard let self else { return }
            prober = nil
            guard !node.isStopping, node.role.term == term else { return }
            probed(failure, began: began)
        }
    }

    private func probed(_ failure: String?, began: Int64) {
        if isLeader, let failure, reach != .unreachable {
            node.log.warning("the leader cannot reach the Bot API", ["reason": .text(failure)])
        } else if isLeader, failure == nil, reach == .unreachable {
            node.log.info("the leader reaches the Bot API again", [:])
        }
        set(failure == nil ? .reachable : .unreachable)
        guard failure != nil, isLeader, !node.isDraining,
            let successor = judge.probeFailed(began: began, now: node.loop.now)
        else { return }
        node.delivery.isPaused = true
        transfer(to: successor, by: node.loop.now + Limits.calls)
    }

    /// Waits for calls in progress until the deadline, then transfers.
    private func transfer(to successor: NodeID, by deadline: Int64) {
        guard isLeader, reach == .unreachable, !node.isDraining else { return resumeDelivery() }
        node.delivery.giveBack()
        guard node.loop.now >= deadline || (node.delivery.isIdle && !node.bots.isAnyFileSending)
        else {
            _ = node.loop.schedule(after: Limits.look) { [weak self] in
                self?.transfer(to: successor, by: deadline)
            }
            return
        }
        node.transferLeadership(to: successor, within: Limits.transfer) { [weak self] answer in
            guard let self else { return }
            resumeDelivery()
            guard case .applied = answer else {
                return node.log.warning(
                    "failed to transfer leadership to a node that reaches the Bot API",
                    ["to": .count(successor.rawValue), "reason": .text("\(answer)")])
            }
            node.metrics.count(.botAPITransfers)
            node.log.warning(
                "transferred leadership to a node that reaches the Bot API",
                ["to": .count(successor.rawValue)])
        }
    }

    /// A shutdown pauses and resumes delivery by itself.
    private func resumeDelivery() {
        if !node.isDraining { node.delivery.isPaused = false }
    }
}
