import APIModels
import Base
import Crypto
import HTTP
import HTTPService
import NodeRuntime
import Replica
import Routing
import Transport
import Wire

/// Signing in and out. Passwords are checked with scrypt away from the loop, a few at a time; the
/// cookie is 256 random bits of which only the hash is stored, on every node.
extension APIServer {
    /// A sign-in ends after this long without use.
    static let signInIdle: Int64 = 12 * 3_600_000
    /// A sign-in ends after this long in any case.
    static let signInAbsolute: Int64 = 7 * 24 * 3_600_000
    /// Longest login tried: above that of any account. Whoever tries is remembered under it.
    static let maxLoginBytes = 256

    /// `POST /api/v1/sign-in`.
    func signIn(_ exchange: Exchange) {
        let body: API.SignIn
        do {
            try refuseCrossSite(exchange)
            body = try exchange.body(API.SignIn.self)
        } catch {
            return refuse(exchange, error)
        }
        guard body.login.utf8.count <= APIServer.maxLoginBytes else {
            metrics.count(.signInsRefused)
            return refuse(exchange, APIServer.wrongPassword)
        }
        // The account, its password or its known networks may be news from another node.
        whenCurrent(exchange) { [self] result in
            if case .failure(let problem) = result {
                return refuse(exchange, node.refusalOfChanges ?? problem)
            }
            let claim = Claim(
                login: body.login, account: account(typed: body.login), password: body.password,
                refusal: APIServer.wrongPassword)
            queuePasswordCheck(claim, exchange) { [self] agent, network in
                verify(code: body.code, of: agent, exchange) { [self] in
                    admit(agent, from: network, hasSecondFactor: $0, exchange)
                }
            }
        }
    }

    /// A password to check.
    private struct Claim {
        var login: String
        var account: Agent?
        var password: String
        /// The response if it is wrong.
        var refusal: Problem
    }

    /// Calls `proceed` if this is the caller's password. The limits on sign-ins apply, so a stolen
    /// cookie does not help with guessing.
    func verifyOwnPassword(
        _ password: String, _ call: APICall, _ proceed: @escaping (Agent) -> Void
    ) {
        whenCurrent(call.exchange) { [self] result in
            if case .failure(let problem) = result { return call.respond(problem) }
            guard let agent = state.agent(call.caller.agent) else {
                return call.respond(Problem.notSignedIn)
            }
            let claim = Claim(
                login: agent.login.string, account: agent, password: password,
                refusal: APIServer.wrongCurrentPassword)
            queuePasswordCheck(claim, call.exchange) { agent, _ in proceed(agent) }
        }
    }

    /// Calls `proceed` if the change of the caller's own password may go ahead. An account with a
    /// second factor must give its current password.
    func authorizePasswordChange(
        current: String?, _ call: APICall, _ proceed: @escaping () -> Void
    ) {
        if let current { return verifyOwnPassword(current, call) { _ in proceed() } }
        guard node.level >= .third else { return proceed() }
        // The account may have enrolled at another node a moment ago.
        whenCurrent(call.exchange) { [self] result in
            if case .failure(let problem) = result { return call.respond(problem) }
            guard state.twoFactor(of: call.caller.agent) == nil else {
                return call.respond(APIServer.currentPasswordRequired)
            }
            proceed()
        }
    }

    private func queuePasswordCheck(
        _ claim: Claim, _ exchange: Exchange,
        _ proceed: @escaping (Agent, _ network: UInt64) -> Void
    ) {
        let agent = claim.account
        let key = Login.key(claim.login).prefix(bytes: APIServer.maxLoginBytes)
        // All spellings of a login share one limit, whether or not the account exists.
        var attempt = PasswordGate.Attempt(
            login: agent?.login ?? key,
            network: ClientNetwork(exchange.clientAddress))
        var requester = Requester.client(at: exchange.clientAddress)
        let hash = networkHash(of: attempt)
        if let agent,
            agent.networks.contains(hash)
                || passwordGate.localNetworks[agent.id]?.contains(hash) == true
        {
            (attempt.isKnown, requester) = (true, .account(agent.id))
        }
        guard passesGate(attempt, exchange) else { return }
        let job = PasswordQueue.Job(
            isReady: { [self, attempt] in
                passwordGate.verdict(on: attempt, now: loop.now) != .wait
            },
            run: { [self, attempt] finished in
                // Other attempts may have failed while this one waited.
                guard passesGate(attempt, exchange) else { return finished() }
                check(claim, of: attempt, exchange, finished) { proceed($0, hash) }
            })
        if !quotas.passwords.add(job, for: requester) { refuse(exchange, .overloaded) }
    }

    /// Identifies an attempt's network within its account, without revealing the address.
    func networkHash(of attempt: PasswordGate.Attempt) -> UInt64 {
        var writer = ByteWriter()
        writer.text("sign-in")
        writer.text(attempt.login)
        writer.blob(attempt.network.bytes)
        return visitorKey.mac(writer.bytes).prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
    }

    /// Whether this login and address may try; who may not is answered here.
    func passesGate(_ attempt: PasswordGate.Attempt, _ exchange: Exchange) -> Bool {
        if passwordGate.verdict(on: attempt, now: loop.now) != .refused { return true }
        metrics.count(.signInsRefused)
        refuse(exchange, APIServer.tooManySignIns)
        return false
    }

    private func check(
        _ claim: Claim, of attempt: PasswordGate.Attempt, _ exchange: Exchange,
        _ finished: @escaping () -> Void, _ proceed: @escaping (Agent) -> Void
    ) {
        passwordGate.begin(attempt)
        let password = Array(claim.password.utf8)
        let agent = claim.account.flatMap { state.agent($0.id) }
        let first = configuration.bootstrap
        let isFirst = first.map { Login.key($0.login.string) } == Login.key(attempt.login.string)
        let passwordFile = isFirst ? first?.passwordFile : nil
        // An unknown login costs the same time as a wrong password.
        let encoded = agent?.passwordHash.string ?? services.decoyHash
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
                passwordGate.end(attempt, isRight: false, now: loop.now)
                metrics.count(.signInsRefused)
                log.info(
                    "sign-in rejected",
                    [
                        "login": .text(claim.login),
                        "address": .text(exchange.clientAddress.string),
                    ])
                return refuse(exchange, claim.refusal)
            }
            passwordGate.end(attempt, isRight: true, now: loop.now)
            proceed(agent)
        }
        guard !started else { return }
        passwordGate.end(attempt, isRight: nil, now: loop.now)
        refuse(exchange, .overloaded)
        finished()
    }

    func admit(_ agent: Agent, from network: UInt64, hasSecondFactor: Bool, _ exchange: Exchange) {
        if let refusal = node.refusalOfChanges { return refuse(exchange, refusal) }
        // The password may have changed while the code was checked.
        guard state.agent(agent.id)?.passwordHash == agent.passwordHash else {
            return refuse(exchange, APIServer.wrongPassword)
        }
        let isReplicated = node.level >= .third
        if !isReplicated { passwordGate.localNetworks[agent.id, default: .init()].add(network) }
        let token = SecureRandom.bytes(32)
        let details = SignInDetails(
            network: network, client: exchange.signInClient, hasSecondFactor: hasSecondFactor)
        let command = Command.signIn(
            agent.id, tokenHash: SHA256.hash(token), idleMilliseconds: APIServer.signInIdle,
            absoluteMilliseconds: APIServer.signInAbsolute, details: isReplicated ? details : nil)
        node.submit(command) { [self] answer in
            switch answer {
            // The password may also have changed just before the sign-in was applied.
            case .applied(_, .done) where state.agent(agent.id)?.passwordHash == agent.passwordHash:
                respondSignedIn(agent.id, token, exchange)
            // The account enrolled a second factor a moment ago.
            case .applied(_, .refused(.wrongState)): refuse(exchange, .codeRequired)
            // The account was deactivated a moment ago.
            case .applied: refuse(exchange, APIServer.wrongPassword)
            case .refused(.noRoom): refuse(exchange, .disksFull)
            // Should it be done yet, nobody has its cookie.
            case .refused, .unknown, .readable: refuse(exchange, .noQuorum)
            }
        }
    }

    /// Tells a browser as whom it is signed in, and gives it its cookie unless it has it.
    func respondSignedIn(_ agent: AgentID, _ token: [UInt8]?, _ exchange: Exchange) {
        struct Answer: Encodable { var agent: API.Named }
        var response = HTTPResponse(
            status: 200, contentType: "application/json",
            body: JSON.encode(Answer(agent: state.named(agent))))
        if let token {
            var cookie = "\(exchange.cookieName)=\(Base64URL.string(token)); Path=/; HttpOnly"
            cookie += "; SameSite=Strict; Max-Age=\(APIServer.signInAbsolute / 1000)"
            // A proxy may end TLS in front of this node: then the page's origin alone tells.
            let origin = exchange.request.header("Origin")?.string ?? ""
            if exchange.isSecure || origin.hasPrefix("https://") { cookie += "; Secure" }
            response.headers.append("Set-Cookie", cookie)
        }
        addAnswerHeaders(&response)
        exchange.respond(response)
    }

    /// `POST /api/v1/sign-out`.
    func signOut(_ call: APICall) throws(Problem) {
        guard call.caller.scopes == nil else { throw .needsScope }
        call.submit(.signOut(call.caller.agent, tokenHash: call.caller.tokenHash)) { _ in
            call.respondNothing()
        }
    }

    /// Throws unless a changing request comes from this site's own pages (or from no page).
    func refuseCrossSite(
        _ exchange: Exchange, takes kind: BodyType = .json, by caller: Caller? = nil
    ) throws(Problem) {
        let headers = exchange.request
        // The caller's ticket names this origin, and no browser adds one by itself.
        let isGuest = caller != nil && guestTicket(headers) != nil
        if !isGuest, let site = headers.header("Sec-Fetch-Site"), site != "same-origin",
            site != "none"
        {
            throw .crossSite
        }
        if !isGuest, let origin = headers.header("Origin"), !isOwnOrigin(origin, exchange) {
            throw .crossSite
        }
        if kind == .anything {
            let type = headers.header("Content-Type")?.string.lowercased() ?? ""
            guard !type.hasPrefix("multipart/"), !type.contains("form-urlencoded") else {
                throw .notRaw
            }
            return
        }
        guard let type = headers.header("Content-Type")?.string.lowercased(),
            type.prefix(while: { $0 != ";" && $0 != " " }) == "application/json"
        else {
            if headers.body.isEmpty && headers.method != .get { return }
            throw .notJSON
        }
    }

    /// Whether an `Origin` is this site: the host asked for, or the node's public URL.
    func isOwnOrigin(_ origin: Text, _ exchange: Exchange) -> Bool {
        let scheme = exchange.isSecure ? "https://" : "http://"
        let host = exchange.request.header("Host")
        // A browser writes both headers alike, and parsing them is slow.
        if let host, !host.isEmpty, origin.utf8 == Array(scheme.utf8) + host.utf8 { return true }
        guard let asked = ServiceURL(origin.string), asked.path.isEmpty else { return false }
        let requested = host.map { scheme + $0.string }
        return [configuration.publicListener.baseURL, requested].contains {
            $0.flatMap { ServiceURL($0) }?.webOrigin == asked.webOrigin
        }
    }

    private static let wrongPassword = Problem(
        401, "wrong_password", "Sign-in failed", detail: "The login or password is incorrect.",
        hint: "Try again, or ask an administrator to reset the password.")
    private static let wrongCurrentPassword = Problem(
        403, "wrong_current_password", "Incorrect password",
        detail: "The password is not this account's current password. Nothing was changed.",
        hint: "Enter the password with which you sign in.")
    private static let currentPasswordRequired = Problem(
        403, "current_password_required", "Current password required",
        detail: "An account with two-factor sign-in needs its current password to change it.",
        hint: "Send the field currentPassword, or change the password on the Account page.")
    private static let tooManySignIns = Problem(
        429, "too_many_sign_ins", "Too many sign-in attempts",
        detail: "There were too many failed sign-ins for this account or from this address.",
        hint: "Wait a minute and try again.")
}
