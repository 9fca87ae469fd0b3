import Base
import Jobs
import OpenID
import Replica
import Routing
import Wire

/// On the leader, uses each linked account's refresh token regularly. It applies the rules to the
/// person's current claims, and suspends an account only if the provider refuses its token.
///
/// Many providers replace a refresh token when it is used, and refuse the old one from then on. A
/// lost response would thus look like a disabled person, so few tokens are ever in flight, and a
/// pass ends at the first failure.
final class SSOChecks: Job {
    private static let intervalMilliseconds: Int64 = 5 * 60_000
    private static let retryMilliseconds: Int64 = 60_000
    /// A new leader waits for the responses that its predecessor still has to store.
    private static let takeOverMilliseconds: Int64 = 30_000
    /// The least time between two passes, so that each has several accounts.
    private static let pauseMilliseconds: Int64 = 15_000
    /// A failing probe holds the checks back for at most this long, because a healthy provider may
    /// respond to a made-up code with a server error.
    private static let maxProbingMilliseconds: Int64 = 30 * 60_000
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
    /// Why the latest pass ended early.
    private var interruption: String?
    private var probingSince: LogTime?
    private var isPassRunning = false
    private var isFinishing = false

    init(node: any JobContext, client: OpenIDClient) { (self.node, self.client) = (node, client) }

    func start() { node.every(Self.tick) { [unowned self] in beginPass() } }

    func leadershipChanged() {
        (checks, waiting, interruption) = ([:], [], nil)
        pause = (node.logTime, Self.takeOverMilliseconds)
    }

    /// Begins no further check, because the node is about to stop.
    func finish() { isFinishing = true }

    /// Whether every check that was begun has ended, and its result is stored.
    var isIdle: Bool { running == 0 }

    /// A node that cannot store a new token must not ask for one.
    private var mayCheck: Bool {
        node.officeEpoch != nil && !isFinishing && !node.isStopping && node.acceptsChanges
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
        interruption = nil
        guard !due.isEmpty else { return endPass() }
        // Shuffled, so that leaders with short terms do not all check the same accounts. Failed
        // ones come last, so that they cannot end every pass before the others' turn.
        func rank(_ id: AgentID) -> (Int, Int64) {
            (checks[id]?.failure == nil ? 0 : 1, checks[id]?.at.milliseconds ?? 0)
        }
        waiting = due.shuffled().sorted { rank($0) > rank($1) }
        isPassRunning = true
        let begin: OpenIDClient.Completion<OpenIDClient.Registration> = { [self] result in
            switch result {
            case .success(let registration):
                probingSince = nil
                advance(provider, registration, limit: 1)
            case .failure(let failure):
                interrupt(failure.detail)
                endPass()
            }
        }
        // These requests show that the provider responds before any token is risked.
        provider.resolve(with: client, node.secrets, isFresh: true) { [self] result in
            let since = probingSince ?? node.logTime
            guard node.state.ssoCheckFailure != nil, case .success(let registration) = result,
                !hasPassed(Self.maxProbingMilliseconds, since: since)
            else { return begin(result) }
            probingSince = since
            client.probe(registration, redirectURI: redirectURI, begin)
        }
    }

    private var redirectURI: String {
        SSOProvider.redirectURI(at: node.configuration.publicListener.baseURL)
    }

    private func interrupt(_ reason: String) {
        (waiting, interruption, pause) = ([], reason, (node.logTime, Self.retryMilliseconds))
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
                    advance(provider, registration, limit: Self.concurrency)
                }
            }
        }
        if running == 0 { endPass() }
    }

    private func check(
        _ id: AgentID, _ identity: SSOIdentity, _ registration: OpenIDClient.Registration,
        _ completion: @escaping (_ failure: String?) -> Void
    ) {
        let (generation, login) = (identity.generation, login(of: id))
        guard let token = node.secrets.open(identity.sealedToken, for: .refreshToken) else {
            // This node has just decrypted the client secret, so the token's key was lost. Without
            // the token, the account is shown as unchecked until its next sign-in.
            node.log.warning(
                "discarding a refresh token that has a lost cluster key", ["login": .text(login)])
            return store(.renew(id, generation: generation, sealedToken: [])) { completion(nil) }
        }
        client.refresh(token.string, at: registration, redirectURI: redirectURI) { [self] result in
            switch result {
            case .success(let tokens):
                guard let new = tokens.refreshToken, new != token.string else {
                    return applyRules(to: id, identity, tokens, registration, completion)
                }
                // The new token is stored first, because the old one may already be invalid.
                let sealed = node.secrets.seal(refreshToken: new, of: login, node.log)
                store(.renew(id, generation: generation, sealedToken: sealed)) { [self] in
                    guard let renewed = node.state.ssoIdentity(of: id),
                        renewed.sealedToken == sealed
                    else { return completion(nil) }
                    applyRules(to: id, renewed, tokens, registration, completion)
                }
            case .failure(let failure) where failure.kind == .refused:
                node.log.info(
                    "the sign-in provider refused an account's refresh token",
                    ["login": .text(login), "reason": .text(failure.detail)])
                store(.suspend(id, generation: generation)) { completion(nil) }
            case .failure(let failure):
                interrupt("account \(login): \(failure.detail)")
                completion(interruption)
            }
        }
    }

    private func applyRules(
        to id: AgentID, _ identity: SSOIdentity, _ tokens: TokenResponse,
        _ registration: OpenIDClient.Registration, _ completion: @escaping (String?) -> Void
    ) {
        guard mayCheck else { return completion(nil) }
        let apply = { [self] (current: OpenIDClient.CurrentClaims?) in
            let (settings, login) = (node.state.ssoSettings, login(of: id))
            let values = current?.claims.ruleValues(settings, of: login, node.log)
            guard var grants = settings.grants(for: values) else {
                return completion(current?.failure.map { "account \(login): \($0.detail)" })
            }
            if current?.mayBeStale(settings.claim.string) == true {
                grants = node.state.held(grants, by: id)
            }
            guard node.state.permissionsDiffer(of: id, from: grants) else { return completion(nil) }
            // The next check repeats a change that is lost.
            node.submit(.sso(.applyRules(id, generation: identity.generation, grants))) { _ in
                completion(nil)
            }
        }
        guard !node.state.ssoSettings.rules.isEmpty else { return apply(nil) }
        client.currentClaims(
            of: identity.person.subject, tokens, at: registration,
            now: Double(node.clusterTime.milliseconds) / 1000, apply)
    }

    private func login(of id: AgentID) -> String { node.state.agent(id)?.login.string ?? "" }

    /// The result is stored even if this node has ceased to lead.
    private func store(_ command: SSOCommand, then proceed: @escaping () -> Void) {
        node.submitUntilApplied(.sso(command), then: proceed)
    }

    private func endPass() {
        (isPassRunning, waiting) = (false, [])
        let failure = Text(interruption ?? checks.values.compactMap(\.failure).min() ?? "")
            .characterPrefix(bytes: SSOSettings.Limits.text)
        guard mayCheck, failure != node.state.ssoCheckFailure?.detail ?? "" else { return }
        if !failure.isEmpty {
            node.log.warning("company sign-in checks fail", ["reason": .text(failure.string)])
        }
        // The next pass repeats a report that is lost.
        node.submit(.sso(.reportChecks(failure: failure))) { _ in }
    }
}
