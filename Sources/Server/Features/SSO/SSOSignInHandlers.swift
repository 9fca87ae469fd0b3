import APIModels
import Base
import Crypto
import HTTP
import HTTPService
import NodeRuntime
import OpenID
import Routing
import Wire

/// Signs in with a company account, and links one by invitation or from the owner's sign-in.
struct SSOSignInHandlers: Handlers {
    let context: APIContext
    let flow: SSOFlow
    let settings: SSOSettingsHandlers
    let signIns: SignInHandlers
    let links: PasswordLinkHandlers
    let twoFactor: TwoFactorHandlers

    private struct Methods: Encodable {
        struct Button: Encodable { var name: String }
        @Null var sso: Button?
        var passwords: Bool
    }
    private struct Start: Decodable {
        var returnTo: String?
        var invitation: String?
        var code: String?
    }
    private struct OwnLink: Decodable {
        var password: String
        var code: String?
        var returnTo: String?
    }

    func addRoutes(to routes: Routes) {
        routes.unauthenticated(.get, "/api/v1/sign-in/methods", showMethods)
        routes.unauthenticated(.post, "/api/v1/sign-in/sso", start)
        routes.unauthenticated(.get, "/api/v1/sign-in/sso/callback", returnToConsole)
        routes.unauthenticated(.post, "/api/v1/sign-in/sso/finish", finish)
        routes.api(.post, "/me/sso", scope: .sessions, beforeEnrolment: true, linkOwnAccount)
    }

    private func showMethods(_ exchange: Exchange) {
        let settings = state.ssoSettings
        // A rehearsal cannot reach the provider.
        let provider = loop.isIsolated ? nil : settings.provider
        let button = provider.map { _ in Methods.Button(name: settings.name.string) }
        context.send(.json(Methods(sso: button, passwords: settings.allowsPasswords)), to: exchange)
    }

    private func start(_ exchange: Exchange) throws(Problem) {
        try context.refuseCrossSite(exchange)
        let body = try exchange.body(Start.self)
        guard let token = body.invitation else {
            return context.catchUp(exchange) { begin(.signIn, body.returnTo, exchange) }
        }
        links.withLink(token, exchange) { link throws(Problem) in
            _ = try flow.activeProvider()
            guard let account = link.account else { throw PasswordLinkHandlers.invalidLink }
            guard !state.ssoSettings.emergencyAdmins.contains(account.id) else {
                throw .ssoPasswordNeeded("An emergency administrator must choose a password.")
            }
            let token = Text(link.token(key: secrets.active.passwordLinkKey))
            // An invitation replaces the password, but not the second factor.
            signIns.codeCheck.verify(code: body.code, of: account, exchange) { _ in
                begin(.accept(invitation: token), body.returnTo, exchange)
            }
        }
    }

    /// A stolen cookie must not be enough to add a lasting way into the account.
    private func linkOwnAccount(_ call: APICall) throws(Problem) {
        try call.requireSignIn()
        _ = try flow.activeProvider()
        let body = try call.body(OwnLink.self)
        guard let signIn = state.signIn(tokenHash: call.caller.tokenHash) else {
            throw .notSignedIn
        }
        twoFactor.confirm(body.password, code: body.code, call) { _ in
            begin(.link(signIn: signIn.id), body.returnTo, call.exchange)
        }
    }

    private func begin(_ goal: SSOAttempt.Goal, _ returnTo: String?, _ exchange: Exchange) {
        flow.run(exchange) { () throws(Problem) in
            try flow.start(goal, returnTo: returnTo, exchange)
        }
    }

    /// The console finishes the sign-in, because it can retry during a failover and translate a
    /// refusal. Its request also has the `SameSite=Strict` cookie, which this one lacks.
    private func returnToConsole(_ exchange: Exchange) {
        let query = URLEncoding.encode(exchange.request.query ?? []) { (0x21...0x7e).contains($0) }
        var response = HTTPResponse(status: 303)
        response.headers.append("Location", "/#/sso?\(Text(query))")
        context.send(response, to: exchange)
    }

    private func finish(_ exchange: Exchange) throws(Problem) {
        try context.refuseCrossSite(exchange)
        let body = try exchange.body(SSOFlow.Return.self)
        context.catchUp(exchange) {
            flow.run(exchange) { () throws(Problem) in
                try flow.finish(body, exchange) { visit throws(Problem) in
                    try conclude(visit, exchange)
                }
            }
        }
    }

    private func conclude(_ visit: SSOFlow.Visit, _ exchange: Exchange) throws(Problem) {
        let claims = visit.person.claims
        let person = SSOPerson(issuer: visit.provider.issuer, subject: claims.subject)
        let account: SSOSignIn.Account
        switch visit.attempt.goal {
        case .test(let tested): return try settings.report(tested, visit, exchange)
        case .signIn: account = try self.account(of: person, claims)
        case .link(let id):
            guard let caller = context.caller(exchange),
                state.signIn(tokenHash: caller.tokenHash)?.id == id
            else { throw .ssoExpired }
            account = .own(caller.agent, tokenHash: Text(caller.tokenHash))
        case .accept(let token):
            guard let id = links.link(of: token.string)?.account?.id,
                let version = state.version(of: Setting(.agent, of: id))
            else { throw PasswordLinkHandlers.invalidLink }
            account = .invited(id, version: version, passwordHash: noPassword)
        }
        admit(person, to: account, visit, exchange)
    }

    /// A hash that no password matches.
    private var noPassword: Text { Text(configuration.limits.scrypt.decoy(isProvisional: true)) }

    private func account(of person: SSOPerson, _ claims: Claims) throws(Problem)
        -> SSOSignIn.Account
    {
        if let id = state.linkedAgent(of: person) { return .linked(id) }
        guard claims.grants(by: state.ssoSettings)?.isEmpty == false else {
            throw .ssoNoAccount(claims)
        }
        let login = claims.login
        guard signIns.passwords.loginIndex.lookAlikes(of: login.string, in: node.state).isEmpty
        else {
            throw .ssoLoginTaken(login)
        }
        return .new(
            login: login, name: claims.name, passwordHash: noPassword,
            loginKey: LoginIndex.hash(of: login))
    }

    private func admit(
        _ person: SSOPerson, to account: SSOSignIn.Account, _ visit: SSOFlow.Visit,
        _ exchange: Exchange
    ) {
        let (token, claims) = (SecureRandom.bytes(32), visit.person.claims)
        var request = SSOSignIn(
            person, clientID: visit.provider.clientID, to: account, attempt: visit.attempt.number,
            tokenHash: Text(SHA256.hash(token)), idleMilliseconds: SignInHandlers.signInIdle,
            absoluteMilliseconds: SignInHandlers.signInAbsolute)
        (request.label, request.grants) = (claims.label, claims.grants(by: state.ssoSettings))
        request.sealedToken = secrets.seal(refreshToken: visit.person.refreshToken)
        request.client = exchange.signInClient
        context.commit(.sso(.signIn(request)), exchange) { outcome in
            flow.run(exchange) { () throws(Problem) in
                switch outcome {
                case .done(let id):
                    signIns.respondSignedIn(
                        AgentID(id), token, returnTo: visit.attempt.returnTo.string, exchange)
                case .refused(SSOCommand.alreadyLinked): throw .ssoAlreadyLinked(claims)
                case .refused(.alreadyExists): throw .ssoLoginTaken(claims.login)
                case .refused(.forbidden): throw .ssoAccountInactive(claims)
                case .refused, .duplicate, .blocked: throw .ssoExpired
                }
            }
        }
    }
}
