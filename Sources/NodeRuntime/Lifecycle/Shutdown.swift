import Base
import Bots
import HTTPService
import Raft
import Replica
import Routing
import Transport

/// The orderly shutdown after SIGTERM or SIGINT: a sequence of steps, each of which ends when its
/// work is done or its time is up. The node reports that it is not ready from the start, and serves
/// every request that reaches it. Loop's thread only.
final class Shutdown {
    /// Bounds of the steps.
    enum Limits {
        /// For webhooks that are recorded at this node.
        static let webhooks: Duration = .seconds(15)
        /// For asking Telegram about the other bots.
        static let unrecordedWebhooks: Duration = .seconds(2)
        /// For a moment at which no node is sending a file to Telegram.
        static let fileCalls: Duration = .seconds(5)
        /// For the leader's calls to Telegram, and then for another node to become the leader.
        static let transfer: Duration = BotServices.callPatience + .seconds(3)
        /// For consoles to leave after they were asked to, or after the latest upload.
        static let consoles: Duration = .seconds(3)
        /// A console leaves only after its last file, and may begin one this long after the drain
        /// time.
        static let uploads: Duration = .seconds(30)
        /// How long an idle connection stays open after the listener has closed. Closing it could
        /// race with a request, so a proxy's idle timeout should be shorter.
        static let idleConnections: Duration = .seconds(2)
        /// Requests and sign-in checks in progress must end this long after the drain time.
        static let requests: Duration = .seconds(45)
        /// Files must be delivered this long after the drain time.
        static let files: Duration = .seconds(65)
        /// Without a leader for this long, queued files and sign-in checks are given up.
        static let leaderless: Duration = .seconds(5)
        /// The process has exited this long after the drain time; see `Node.leave`.
        static let total: Duration = .seconds(75)
        /// Between two checks of a step.
        static let check: Duration = .milliseconds(10)
    }

    /// The steps in their order. The raw value is shown to the operator.
    private enum Step: String, CaseIterable {
        // Before the transfer, because a new leader would take over unfinished moves.
        case webhooks = "moving Telegram webhooks"
        case fileCalls = "waiting for file transfers"
        case transfer = "transferring leadership"
        // Consoles move halfway through the drain time, when load balancers avoid this node.
        case balancers = "waiting for load balancers"
        case consoles = "moving consoles"
        case drainTime = "serving until the drain time ends"
        case requests = "finishing requests"
        // The provider's response can hold an account's only valid refresh token.
        case signInChecks = "finishing checks of company sign-in"
        case files = "delivering files"
    }

    private unowned let host: NodeHost
    private let began: Int64
    private var drainTime: Duration
    private var remainingSteps = Step.allCases[...]
    private var stepBegan: Int64
    private var lastLeaderAt: Int64
    private var lastUploadAt: Int64 = 0
    private var isTransferring = false
    private var isAborted = false

    init(host: NodeHost, drainTime: Duration) {
        self.host = host
        self.drainTime = drainTime
        (began, stepBegan, lastLeaderAt) = (host.loop.now, host.loop.now, host.loop.now)
    }

    /// Takes the first step. `NodeHost.shutdown` must be set already.
    func start() {
        host.serviceManager.stopping()
        host.serviceManager.extendTimeout(by: drainTime + Limits.total)
        guard let node = host.node else { return host.end(code: 0) }
        host.log.info("draining", ["seconds": .number(drainTime.components.seconds)])
        host.publicFront.allowsKeepAlive = false
        host.publicFront.setAccepting(true)
        node.shareStatusNow()
        enter(.webhooks, node)
        advance()
    }

    /// A further signal ends the drain time or, after it, skips the remaining steps.
    func hurry() {
        if time(since: began) < drainTime {
            drainTime = time(since: began)
        } else {
            isAborted = true
        }
    }

    private func time(since moment: Int64) -> Duration { .nanoseconds(host.loop.now - moment) }

    private func advance() {
        // A node that installs a snapshot has nothing left to hand over.
        guard let node = host.node else { return host.end(code: 0) }
        if node.role.leader != nil { lastLeaderAt = host.loop.now }
        if node.bots.fileSender.isReceiving { lastUploadAt = host.loop.now }
        while let step = remainingSteps.first, !isAborted {
            if isDone(step, node) {
                remainingSteps.removeFirst()
            } else if isOverdue(step) {
                host.log.warning("shutdown step timed out", ["step": .text(step.rawValue)])
                remainingSteps.removeFirst()
            } else {
                host.serviceManager.show("draining: \(step.rawValue)")
                _ = host.loop.schedule(after: Limits.check) { [weak self] in self?.advance() }
                return
            }
            if let next = remainingSteps.first { enter(next, node) }
        }
        if node.bots.fileSender.undelivered > 0 {
            host.log.warning(
                "exiting with undelivered files; agents must upload them again",
                ["files": .count(node.bots.fileSender.undelivered)])
        }
        host.serviceManager.show("shutting down")
        node.leave()
    }

    private func enter(_ step: Step, _ node: Node) {
        stepBegan = host.loop.now
        switch step {
        case .webhooks: node.bots.frontDoor.evacuate()
        case .fileCalls, .balancers, .drainTime, .signInChecks: break
        case .transfer: transferLeadership(node)
        case .consoles: if !node.successors.isEmpty { node.live.evacuate() }
        case .requests:
            host.publicFront.close()
            node.ssoChecks.finish()
        case .files: node.live.closeAll()
        }
    }

    private var isHopeless: Bool { time(since: lastLeaderAt) >= Limits.leaderless }

    private func isDone(_ step: Step, _ node: Node) -> Bool {
        switch step {
        case .webhooks:
            let isLate = time(since: stepBegan) >= Limits.unrecordedWebhooks
            return !node.bots.frontDoor.isEvacuating(onlyRecorded: isLate)
        case .fileCalls: return !canTransfer(node) || !node.bots.isAnyFileSending
        case .transfer: return !isTransferring || node.successors.isEmpty
        case .balancers: return time(since: began) >= drainTime / 2
        case .consoles: return node.live.count == 0 || node.successors.isEmpty
        case .drainTime: return time(since: began) >= drainTime
        case .requests: return host.publicFront.isQuiet(for: Limits.idleConnections)
        case .signInChecks: return isHopeless || node.ssoChecks.isIdle
        case .files:
            return isHopeless
                || (node.bots.fileSender.undelivered == 0 && node.bots.fileSender.isIdle)
        }
    }

    private func isOverdue(_ step: Step) -> Bool {
        switch step {
        case .webhooks: time(since: stepBegan) >= Limits.webhooks
        case .fileCalls: time(since: stepBegan) >= Limits.fileCalls
        case .transfer: time(since: stepBegan) >= Limits.transfer
        case .balancers, .drainTime: false
        case .consoles:
            time(since: max(stepBegan, lastUploadAt)) >= Limits.consoles
                || time(since: began) >= drainTime + Limits.uploads
        case .requests, .signInChecks: time(since: began) >= drainTime + Limits.requests
        case .files: time(since: began) >= drainTime + Limits.files
        }
    }

    // MARK: Leadership

    private func canTransfer(_ node: Node) -> Bool {
        node.role.role == .leader && !node.successors.isEmpty
    }

    /// A new leader marks a file that is being sent as `uncertain`. In that case, and if this
    /// transfer fails, `Node.leave` transfers the leadership after the last step.
    private func transferLeadership(_ node: Node) {
        guard canTransfer(node), !node.bots.isAnyFileSending, let successor = node.successors.first
        else { return }
        isTransferring = true
        node.transferLeadership(to: successor, within: Limits.transfer) { [weak self] _ in
            self?.isTransferring = false
        }
    }
}
