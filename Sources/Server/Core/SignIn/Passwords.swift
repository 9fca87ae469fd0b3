import APIModels
import Base
import Crypto
import HTTPService
import Jobs
import NodeRuntime
import Routing
import Wire

/// Finds accounts by login, and checks and hashes passwords with scrypt: away from the loop, a few
/// at a time, and within the rate limits. Loop's thread only.
final class Passwords: ContextUser {
    /// Longest login tried: above that of any account. Whoever tries is remembered under it.
    static let maxLoginBytes = 256
    /// Changes of an account's own password per minute.
    private static let changesPerMinute: Int64 = 10

    /// A password to check.
    struct Claim {
        var login: String
        var account: Agent?
        var password: String
        /// The response if it is wrong.
        var refusal: Problem
    }

    let context: APIContext
    var gate: PasswordGate
    var loginIndex = LoginIndex()
    private let queue: PasswordQueue
    private let decoyHash: String
    /// At most one entry per account.
    private var changes: [AgentID: Allowance] = [:]

    init(context: APIContext, decoyHash: String) {
        (self.context, self.decoyHash) = (context, decoyHash)
        gate = PasswordGate(perMinute: context.configuration.limits.signInsPerMinute)
        queue = PasswordQueue(threads: context.configuration.limits.passwordChecks)
    }

    /// The account that a typed login means; nil if there is none, or more than one.
    func account(typed login: String) -> Agent? {
        let candidates = loginIndex.lookAlikes(of: login, in: node.state)
        let found = Login.matches(login, among: candidates, by: \.string)
        return found.count == 1 ? state.agent(login: found[0]) : nil
    }

    /// Hashes a new password. Refuses the request if too many passwords are waiting.
    func hash(
        _ password: [UInt8], for requester: Requester, _ exchange: Exchange,
        completion: @escaping (Text) -> Void
    ) {
        let scrypt = configuration.limits.scrypt
        let job = PasswordQueue.Job(run: { [self] finished in
            let started = workers.passwords.submit(on: loop) { () -> Text in
                Text(scrypt.hash(password: password))
            } completion: { hash in
                completion(hash)
                finished()
            }
            guard !started else { return }
            refuse(exchange, .overloaded)
            finished()
        })
        if !queue.add(job, for: requester) { refuse(exchange, .overloaded) }
    }

    /// Calls `proceed` if this is the caller's password. The limits on sign-ins apply, so a stolen
    /// cookie does not help with guessing.
    func verifyOwn(_ password: String, _ call: APICall, _ proceed: @escaping (Agent) -> Void) {
        context.catchUp(call.exchange) { [self] () throws(Problem) in
            guard let agent = state.agent(call.caller.agent) else { throw .notSignedIn }
            let claim = Claim(
                login: agent.login.string, account: agent, password: password,
                refusal: Self.wrongCurrentPassword)
            verify(claim, call.exchange) { agent, _ in proceed(agent) }
        }
    }

    /// Calls `proceed` if the change of the caller's own password may go ahead. An account with a
    /// second factor must give its current password. So must every account while company sign-in
    /// is on, because the password is what permits a link.
    func authorizeChange(
        current: String?, _ call: APICall, _ proceed: @escaping () -> Void
    ) throws(Problem) {
        let minute: Int64 = 60_000_000_000
        let isAllowed = changes[call.caller.agent, default: Allowance()]
            .spend(minute / Self.changesPerMinute, window: minute, now: loop.now)
        guard isAllowed else {
            throw .accountLimit(
                "An account can change its password at most \(Self.changesPerMinute) "
                    + "times per minute. Nothing was changed.",
                hint: "Wait a minute and try again.")
        }
        if let current { return verifyOwn(current, call) { _ in proceed() } }
        // The account may have enrolled at another node a moment ago.
        context.catchUp(call.exchange) { [self] () throws(Problem) in
            guard state.twoFactor(of: call.caller.agent) == nil, state.ssoSettings.provider == nil
            else {
                throw Self.currentPasswordRequired
            }
            proceed()
        }
    }

    /// Calls `proceed` if the password is right, and refuses the request otherwise.
    func verify(
        _ claim: Claim, _ exchange: Exchange,
        _ proceed: @escaping (Agent, _ network: UInt64) -> Void
    ) {
        let agent = claim.account
        let key = Login.key(claim.login).prefix(bytes: Self.maxLoginBytes)
        // All spellings of a login share one limit, whether or not the account exists.
        var attempt = PasswordGate.Attempt(
            login: agent?.login ?? key, network: ClientNetwork(exchange.clientAddress))
        var requester = Requester.client(at: exchange.clientAddress)
        let hash = networkHash(of: attempt)
        if let agent, agent.networks.contains(hash) {
            (attempt.isKnown, requester) = (true, .account(agent.id))
        }
        guard passesGate(attempt, exchange) else { return }
        let job = PasswordQueue.Job(
            isReady: { [self, attempt] in gate.verdict(on: attempt, now: loop.now) != .wait },
            run: { [self, attempt] finished in
                // Other attempts may have failed while this one waited.
                guard passesGate(attempt, exchange) else { return finished() }
                check(claim, of: attempt, exchange, finished) { proceed($0, hash) }
            })
        if !queue.add(job, for: requester) { refuse(exchange, .overloaded) }
    }

    /// Identifies an attempt's network within its account, without revealing the address.
    func networkHash(of attempt: PasswordGate.Attempt) -> UInt64 {
        var writer = ByteWriter()
        writer.text("sign-in")
        writer.text(attempt.login)
        writer.blob(attempt.network.bytes)
        let mac = HMACKey(secrets.active.visitorKey).mac(writer.bytes)
        return mac.prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
    }

    /// Whether this login and address may try; who may not is answered here.
    func passesGate(_ attempt: PasswordGate.Attempt, _ exchange: Exchange) -> Bool {
        if gate.verdict(on: attempt, now: loop.now) != .refused { return true }
        context.failedSignIns.count(exchange, login: state.agent(login: attempt.login)?.login)
        refuse(exchange, Self.tooManySignIns)
        return false
    }

    private func check(
        _ claim: Claim, of attempt: PasswordGate.Attempt, _ exchange: Exchange,
        _ finished: @escaping () -> Void, _ proceed: @escaping (Agent) -> Void
    ) {
        gate.begin(attempt)
        let password = Array(claim.password.utf8)
        let agent = claim.account.flatMap { state.agent($0.id) }
        let first = configuration.bootstrap
        let isFirst = first.map { Login.key($0.login.string) } == Login.key(attempt.login.string)
        let passwordFile = isFirst ? first?.passwordFile : nil
        // An unknown login costs the same time as a wrong password.
        let encoded = agent?.passwordHash.string ?? decoyHash
        let started = workers.passwords.submit(on: loop) { () -> Bool in
            guard password.count <= Agreed.maxPasswordBytes else { return false }
            if Scrypt.verify(password: password, encoded: encoded) { return true }
            guard let passwordFile else { return false }
            return Bootstrap.otherReadings(of: password, inFile: passwordFile).contains {
                Scrypt.verify(password: $0, encoded: encoded)
            }
        } completion: { [self] isRight in
            defer { finished() }
            // The state of a retired node is empty: it would call every password wrong.
            guard !node.isRetired else { return refuse(exchange, .ending) }
            // The password may be another by now: the old one opens nothing more.
            guard isRight, let agent, let now = state.agent(agent.id), now.isActive,
                now.passwordHash == agent.passwordHash
            else {
                gate.end(attempt, isRight: false, now: loop.now)
                // An unknown login may be a password that was typed into the wrong field.
                let login = account(typed: claim.login)?.login.string ?? ""
                return context.reject(exchange, of: login, "sign-in rejected", claim.refusal)
            }
            gate.end(attempt, isRight: true, now: loop.now)
            proceed(agent)
        }
        guard !started else { return }
        gate.end(attempt, isRight: nil, now: loop.now)
        refuse(exchange, .overloaded)
        finished()
    }

    private static let wrongCurrentPassword = Problem(
        403, "wrong_current_password", "Incorrect password",
        detail: "The password is not this account's current password. Nothing was changed.",
        hint: "Enter the password with which you sign in.")
    private static let currentPasswordRequired = Problem(
        403, "current_password_required", "Current password required",
        detail: "With two-factor or company sign-in, changing a password needs the current one.",
        hint: "Send the field currentPassword, or change the password on the Account page.")
    static let tooManySignIns = Problem(
        429, "too_many_sign_ins", "Too many sign-in attempts",
        detail: "There were too many failed sign-ins for this account or from this address.",
        hint: "Wait a minute and try again.")
}

extension APIContext {
    /// Counts, logs and refuses an attempt with a wrong password or code.
    func reject(_ exchange: Exchange, of login: String, _ message: String, _ problem: Problem) {
        failedSignIns.count(exchange, login: login.isEmpty ? nil : Text(login))
        log.info(message, ["login": .text(login), "address": .text(exchange.clientAddress.string)])
        refuse(exchange, problem)
    }
}
