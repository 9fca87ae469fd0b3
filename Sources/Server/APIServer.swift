import APIModels
import Base
import Crypto
import HTTP
import HTTPService
import Jobs
import NodeRuntime
import Raft
import Routing
import Transport
import Wire

/// Handles the HTTP requests of one node. Each endpoint file adds its routes in an extension and
/// reaches the node through `node` and `services`. Loop's thread only.
package final class APIServer: NodeDelegate, @unchecked Sendable {
    // Other threads only carry a reference to `loop.post`.
    let node: NodeHandle
    let services: NodeServices
    /// `Keyring.signers` for start tokens; on the loop only.
    private(set) var tokenKeys: [(key: HMACKey, until: LogTime)] = []
    /// Makes fingerprints of visitors; on the loop only.
    private(set) var visitorKey = HMACKey([])
    /// Makes fingerprints of requests; on the loop only.
    private(set) var requestKey = HMACKey([])
    /// The security headers, and the peers' URLs for which they were built.
    var securityHeaders: (peers: [String], headers: HTTPHeaders)?
    var passwordGate: PasswordGate
    let quotas: Quotas
    /// Lets operators' tools change the cluster.
    var operatorGate = OperatorGate(keys: [])
    /// Tells people's clicks from machines'.
    var clickFlags = ClickFlags()
    /// Unsealed webhook secrets, by project; dropped when the project changes.
    var webhookSecrets: [ProjectID: Text] = [:]
    /// Projects known to be active, so that an ordinary message needs no look at `state`.
    var activeProjects: Set<ProjectID> = []
    /// Whether a project has a bot program; dropped when the project changes.
    var projectsHaveProgram: [ProjectID: Bool] = [:]
    var projectsHaveMenu: [ProjectID: Bool] = [:]
    let programPolls: ProgramPolls
    /// The `pendingSync` of projects whose new secret the cluster cannot register itself.
    var unconfirmedSyncs: [ProjectID: UInt64] = [:]
    /// The rules about texts, by project; dropped when the project changes.
    var moderators: [ProjectID: ProjectModerator] = [:]
    /// Links clicked lately, by path; all dropped when a link or a project changes.
    var preparedLinks: [[UInt8]: PreparedLink] = [:]
    /// Each link as it was at its last event.
    private var seenLinks: [LinkID: Link] = [:]
    var typing = TypingPace()
    var programGate = ProgramGate()
    let programHistory: ProgramHistory
    var routes = Router()
    var loginIndex = LoginIndex()
    /// The handlers of `dryRunOperations`.
    var dryRunHandlers: [String: (APIServer, APICall) throws(Problem) -> Void] = [:]
    /// Replaces `state` while a handler is called for a dry run.
    var dryRunState: RoutingState?

    /// The handlers of a node that is starting.
    package init(node: NodeHandle, services: NodeServices) {
        self.node = node
        self.services = services
        let configuration = services.configuration
        passwordGate = PasswordGate(perMinute: configuration.limits.signInsPerMinute)
        programPolls = ProgramPolls(node: node, loop: services.loop)
        quotas = Quotas(configuration.limits)
        programHistory = ProgramHistory(node: node, loop: services.loop, log: services.log)
        keysChanged()
        addRoutes()
    }

    // MARK: Short names for what most handlers use

    var state: RoutingState {
        _read {
            if let dryRunState { yield dryRunState } else { yield node.state }
        }
    }
    var appliedIndex: LogIndex { node.appliedIndex }
    var logTime: LogTime { node.logTime }
    var metrics: Metrics {
        _read { yield node.metrics }
        _modify { yield &node.metrics }
    }
    var configuration: NodeConfiguration { _read { yield services.configuration } }
    var secrets: Keyring { node.secrets }
    var loop: EventLoop { services.loop }
    var log: Log { services.log }
    var stores: Stores { services.stores }
    var workers: Workers { services.workers }

    // MARK: Changes in the node

    package var subscriptions: Set<EventKind> { [.project, .link, .program] }

    package func applied(_ event: Event) {
        if case .programChanged(let id, _) = event { return programPolls.programChanged(id) }
        if case .linkChanged(let id) = event, onlyCountsChanged(of: id) { return }
        preparedLinks = [:]
        guard case .projectChanged(let id) = event else { return }
        webhookSecrets[id] = nil
        activeProjects.remove(id)
        projectsHaveProgram[id] = nil
        projectsHaveMenu[id] = nil
        moderators[id] = nil
        programGate.forgetTokens()
    }

    /// Every click and every `/start` changes a link's counts, which no redirect depends on.
    private func onlyCountsChanged(of id: LinkID) -> Bool {
        let (old, new) = (seenLinks[id], node.state.link(id))
        if let old, let new, old.lifecycle == new.lifecycle, old.settings == new.settings,
            old.terms == new.terms
        {
            return true
        }
        seenLinks[id] = new
        return false
    }

    package func keysChanged() {
        tokenKeys = secrets.signers.map { (HMACKey($0.key.tokenKey), $0.until) }
        visitorKey = HMACKey(secrets.active.visitorKey)
        requestKey = HMACKey(secrets.active.requestKey)
        webhookSecrets = [:]
        programGate.forgetTokens()
        operatorGate.keys = secrets.listed.map(\.operatorKey)
    }

    package func membersChanged(count: Int) { passwordGate.share(among: count) }

    package func retire() { (preparedLinks, seenLinks, moderators) = ([:], [:], [:]) }
}
