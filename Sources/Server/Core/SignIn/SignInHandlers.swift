import APIModels
import Base
import Crypto
import HTTP
import HTTPService
import Replica
import Routing
import Wire

/// Signing in and out. The cookie is 256 random bits of which only the hash is stored.
struct SignInHandlers: Handlers {
    let context: APIContext
    let passwords: Passwords
    let codeCheck: CodeCheck

    /// A sign-in ends after this long without use.
    static let signInIdle: Int64 = 12 * 3_600_000
    /// A sign-in ends after this long in any case.
    static let signInAbsolute: Int64 = 7 * 24 * 3_600_000

    func addRoutes(to routes: Routes) {
        routes.unauthenticated(.post, "/api/v1/sign-in", signIn)
        routes.api(
            .post, "/sign-out", scope: .manage, hasBody: false, beforeEnrolment: true, signOut)
    }

    private func signIn(_ exchange: Exchange) throws(Problem) {
        try context.refuseCrossSite(exchange)
        let body = try exchange.body(API.SignIn.self)
        guard body.login.utf8.count <= Passwords.maxLoginBytes else {
            context.failedSignIns.count(exchange)
            throw wrongPassword
        }
        // The account, its password or its known networks may be news from another node.
        context.whenCurrent(exchange) { result in
            if case .failure(let problem) = result {
                return refuse(exchange, node.refusalOfChanges ?? problem)
            }
            // An account that may not use its password looks like an unknown login.
            let account = passwords.account(typed: body.login).flatMap {
                state.mayUsePassword($0.id) ? $0 : nil
            }
            let claim = Passwords.Claim(
                login: body.login, account: account,
                password: body.password, refusal: wrongPassword)
            passwords.verify(claim, exchange) { agent, network in
                codeCheck.verify(code: body.code, of: agent, exchange) {
                    admit(agent, by: .password, from: network, hasSecondFactor: $0, exchange)
                }
            }
        }
    }

    func admit(
        _ agent: Agent, by method: SignInMethod, from network: UInt64, hasSecondFactor: Bool,
        _ exchange: Exchange
    ) {
        if let refusal = node.refusalOfChanges { return refuse(exchange, refusal) }
        // The password may have changed while the code was checked.
        guard state.agent(agent.id)?.passwordHash == agent.passwordHash else {
            return refuse(exchange, wrongPassword)
        }
        let token = SecureRandom.bytes(32)
        var details = SignInDetails(
            network: network, client: exchange.signInClient, hasSecondFactor: hasSecondFactor)
        details.isByLink = method == .link
        let command = Command.signIn(
            agent.id, tokenHash: SHA256.hash(token), idleMilliseconds: Self.signInIdle,
            absoluteMilliseconds: Self.signInAbsolute, details: details)
        node.submit(command) { answer in
            switch answer {
            // The password may also have changed just before the sign-in was applied.
            case .applied(_, .done) where state.agent(agent.id)?.passwordHash == agent.passwordHash:
                logSignIn(of: agent.id, method: method, exchange)
                respondSignedIn(agent.id, token, exchange)
            // The account enrolled a second factor a moment ago.
            case .applied(_, .refused(.wrongState)): refuse(exchange, .codeRequired)
            // The account was deactivated a moment ago.
            case .applied: refuse(exchange, wrongPassword)
            case .refused(.noRoom): refuse(exchange, .disksFull)
            // Should it be done yet, nobody has its cookie.
            case .refused, .unknown, .readable: refuse(exchange, .noQuorum)
            }
        }
    }

    func logSignIn(of agent: AgentID, method: SignInMethod, _ exchange: Exchange) {
        log.info(
            "signed in",
            [
                "login": .text(state.agent(agent)?.login.string ?? ""),
                "method": .text(method.rawValue), "address": .text(exchange.clientAddress.string),
            ])
    }

    /// Tells a browser as whom it is signed in, and gives it its cookie unless it has it.
    func respondSignedIn(
        _ agent: AgentID, _ token: [UInt8]?, returnTo: String? = nil, _ exchange: Exchange
    ) {
        struct Answer: Encodable {
            var agent: API.Named
            var returnTo: String?
        }
        var response = HTTPResponse.json(Answer(agent: state.named(agent), returnTo: returnTo))
        if let token {
            var cookie = "\(exchange.cookieName)=\(Base64URL.string(token)); Path=/; HttpOnly"
            cookie += "; SameSite=Strict; Max-Age=\(Self.signInAbsolute / 1000)"
            // A proxy may end TLS in front of this node: then the page's origin alone tells.
            let origin = exchange.request.header("Origin")?.string ?? ""
            if exchange.isSecure || origin.hasPrefix("https://") { cookie += "; Secure" }
            response.headers.append("Set-Cookie", cookie)
        }
        context.send(response, to: exchange)
    }

    private func signOut(_ call: APICall) throws(Problem) {
        try call.requireSignIn()
        let own = call.caller.agent
        call.signOut(own, with: .signOut(own, tokenHash: call.caller.tokenHash))
    }

    private var wrongPassword: Problem {
        guard state.ssoSettings.allowsPasswords else { return .ssoRequired }
        let other = state.ssoSettings.provider == nil ? "" : "use your company account, "
        return Problem(
            401, "wrong_password", "Sign-in failed", detail: "The login or password is incorrect.",
            hint: "Try again, \(other)or ask an administrator to reset the password.")
    }
}
