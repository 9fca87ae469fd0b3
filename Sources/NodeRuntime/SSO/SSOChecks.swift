import Base
import Jobs
import OpenID
import Replica
import Routing
import Wire

/// On the leader, uses each linked account's refresh token regularly, and suspends the accounts
/// whose token the provider refuses. No other failure suspends an account.
///
/// Many providers replace a refresh token when it is used, and refuse the old one from then on. A
/// lost response would thus look like a disabled person, so few tokens are ever in flight.
final class SSOChecks: Job {
    private static let intervalMilliseconds: Int64 = 5 * 60_000
    private static let retryMilliseconds: Int64 = 60_000
    /// A new leader waits for the responses that its predecessor still has to store.
    private static let takeOverMilliseconds: Int64 = 30_000
    /// The least time between two passes, so that each has several accounts.
    private static let pauseMilliseconds: Int64 = 15_000
    private static let tick: Duration = .seconds(1)
    private static let concurrency = 4

    /// The latest check of an account.
    private struct Check {
        var at: LogTime
        var failure: String?
    }

    private unowned let node: any JobContext
    private let client: OpenIDClient
    private var checks: [AgentID: Check] = [:]
    private var pause = (since: LogTime(milliseconds: 0), milliseconds: Int64(0))
    /// The accounts of the present pass, the next one last.
    private var waiting: [AgentID] = []
    private var running = 0
    private var isPassRunning = false
    private var isFinishing = false

    init(node: any JobContext, client: OpenIDClient) { (self.node, self.client) = (node, client) }

    func start() { node.every(Self.tick) { [unowned self] in beginPass() } }

    func leadershipChanged() {
        (checks, waiting) = ([:], [])
        pause = (node.logTime, Self.takeOverMilliseconds)
    }

    /// Begins no further check, because the node is about to stop.
    func finish() { isFinishing = true }

    /// Whether every check that was begun has ended, and its result is stored.
    var isIdle: Bool { running == 0 }

    /// A node that cannot store a new token must not ask for one.
    private var mayCheck: Bool {
        node.officeEpoch != nil && !isFinishing && !node.isStopping && node.refusalOfChanges == nil
    }

    /// Also true if log time was set back.
    private func hasPassed(_ milliseconds: Int64, since: LogTime) -> Bool {
        abs(node.logTime.milliseconds - since.milliseconds) >= milliseconds
    }

    private func beginPass() {
        guard !isPassRunning, let provider = node.state.ssoSettings.provider, mayCheck,
            hasPassed(pause.milliseconds, since: pause.since)
        else { return }
        let accounts = node.state.ssoIdentities.filter { !$0.identity.sealedToken.isEmpty }
            .map(\.agent)
        for id in Set(checks.keys).subtracting(accounts) { checks[id] = nil }
        let due = accounts.filter { id in
            guard let last = checks[id] else { return true }
            let delay = last.failure == nil ? Self.intervalMilliseconds : Self.retryMilliseconds
            return hasPassed(delay, since: last.at)
        }
        pause = (node.logTime, Self.pauseMilliseconds)
        guard !due.isEmpty else { return endPass() }
        // Shuffled, so that leaders with short terms do not all check the same accounts.
        waiting = due.shuffled().sorted {
            checks[$0]?.at.milliseconds ?? 0 > checks[$1]?.at.milliseconds ?? 0
        }
        isPassRunning = true
        // The fresh request shows that the provider responds before any token is risked.
        provider.resolve(with: client, node.secrets, isFresh: true) { [self] result in
            switch result {
            case .success(let registration): advance(provider, registration, limit: 1)
            case .failure(let failure):
                for id in waiting { checks[id] = Check(at: node.logTime, failure: failure.detail) }
                endPass()
            }
        }
    }

    /// Runs up to `limit` checks. That is one until the provider has given a usable response.
    private func advance(
        _ provider: SSOProvider, _ registration: OpenIDClient.Registration, limit: Int
    ) {
        if !mayCheck || node.state.ssoSettings.provider != provider { waiting = [] }
        while running < limit, let id = waiting.popLast() {
            guard let identity = node.state.ssoIdentity(of: id), !identity.sealedToken.isEmpty
            else { continue }
            running += 1
            check(id, identity, registration) { [self] failure in
                checks[id] = Check(at: node.logTime, failure: failure)
                node.after(.zero) { [self] in
                    running -= 1
                    advance(provider, registration, limit: failure == nil ? Self.concurrency : 1)
                }
            }
        }
        if running == 0 { endPass() }
    }

    private func check(
        _ id: AgentID, _ identity: SSOIdentity, _ registration: OpenIDClient.Registration,
        _ completion: @escaping (_ failure: String?) -> Void
    ) {
        let (generation, login) = (identity.generation, node.state.agent(id)?.login.string ?? "")
        guard let token = node.secrets.open(identity.sealedToken, for: .refreshToken) else {
            // This node has just decrypted the client secret, so the token's key was lost. Without
            // the token, the account is shown as unchecked until its next sign-in.
            node.log.warning(
                "discarding a refresh token that has a lost cluster key", ["login": .text(login)])
            return store(.renew(id, generation: generation, sealedToken: [])) { completion(nil) }
        }
        let uri = SSOProvider.redirectURI(at: node.configuration.publicListener.baseURL)
        client.refresh(token.string, at: registration, redirectURI: uri) { [self] result in
            switch result {
            case .success(nil): completion(nil)
            case .success(let new):
                let sealed = node.secrets.seal(refreshToken: new)
                store(.renew(id, generation: generation, sealedToken: sealed)) { completion(nil) }
            case .failure(let failure) where failure.kind == .refused:
                node.log.info(
                    "the sign-in provider refused an account's refresh token",
                    ["login": .text(login), "reason": .text(failure.detail)])
                store(.suspend(id, generation: generation)) { completion(nil) }
            case .failure(let failure): completion("account \(login): \(failure.detail)")
            }
        }
    }

    /// Repeats a command until it is applied or the node stops, even if it has ceased to lead.
    private func store(_ command: SSOCommand, then proceed: @escaping () -> Void) {
        node.submit(.sso(command)) { [self] answer in
            if case .applied = answer { return proceed() }
            node.after(Self.tick) { [self] in store(command, then: proceed) }
        }
    }

    private func endPass() {
        (isPassRunning, waiting) = (false, [])
        let failure = Text(checks.values.compactMap(\.failure).min() ?? "")
            .characterPrefix(bytes: SSOSettings.Limits.text)
        guard mayCheck, failure != node.state.ssoCheckFailure?.detail ?? "" else { return }
        if !failure.isEmpty {
            node.log.warning("company sign-in checks fail", ["reason": .text(failure.string)])
        }
        // The next pass repeats a report that is lost.
        node.submit(.sso(.reportChecks(failure: failure))) { _ in }
    }
}
