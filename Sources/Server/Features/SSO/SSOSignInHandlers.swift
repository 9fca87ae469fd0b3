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
    let accounts: SSOAccounts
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
        var fresh: Bool?
        var confirm: Bool?
    }
    private struct OwnLink: Decodable {
        var password: String
        var code: String?
        var returnTo: String?
        var confirm: Bool?
    }
    private struct Unconfirmed: Encodable {
        struct Link: Encodable {
            var name: String
            var account: String
            var login: String
            var proof: String
        }
        var returnTo: String
        var link: Link
    }
    private struct Confirmation: Decodable { var proof: String }

    func addRoutes(to routes: Routes) {
        routes.unauthenticated(.get, "/api/v1/sign-in/methods", showMethods)
        routes.unauthenticated(.post, "/api/v1/sign-in/sso", start)
        routes.unauthenticated(.get, "/api/v1/sign-in/sso/callback", returnToConsole)
        routes.unauthenticated(.post, "/api/v1/sign-in/sso/finish", finish)
        routes.unauthenticated(.post, "/api/v1/sign-in/sso/confirm", confirm)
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
            return context.catchUp(exchange) {
                flow.run(exchange) { () throws(Problem) in
                    try flow.start(
                        .signIn, returnTo: body.returnTo, isFresh: body.fresh == true, exchange)
                }
            }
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
                beginLink(
                    .accept(invitation: token), body.returnTo, confirm: body.confirm, exchange)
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
            beginLink(.link(signIn: signIn.id), body.returnTo, confirm: body.confirm, call.exchange)
        }
    }

    /// The provider's session may be somebody else's, such as that of a test account.
    private func beginLink(
        _ goal: SSOAttempt.Goal, _ returnTo: String?, confirm: Bool?, _ exchange: Exchange
    ) {
        flow.run(exchange) { () throws(Problem) in
            try flow.start(
                goal, returnTo: returnTo, isFresh: true, needsConfirmation: confirm == true,
                exchange)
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
        if case .test(let tested) = visit.attempt.goal {
            let test = SSOTest(context: context, flow: flow, accounts: accounts, visit: visit)
            return try test.report(tested, exchange)
        }
        let applicant = try accounts.applicant(of: visit)
        guard let (agent, account) = try linkTarget(of: applicant, exchange) else {
            return try admit(
                applicant, to: try accounts.account(for: applicant, visit.person), exchange)
        }
        guard visit.attempt.needsConfirmation else {
            return try admit(applicant, to: account, exchange)
        }
        guard state.linkedAgent(of: applicant.person) ?? agent == agent else {
            throw .ssoAlreadyLinked(applicant.account)
        }
        let link = Unconfirmed.Link(
            name: visit.person.claims.name.string, account: applicant.account,
            login: state.agent(agent)?.login.string ?? "",
            proof: applicant.sealed(with: secrets, at: logTime))
        context.send(
            .json(Unconfirmed(returnTo: visit.attempt.returnTo.string, link: link)), to: exchange)
    }

    private func confirm(_ exchange: Exchange) throws(Problem) {
        try context.refuseCrossSite(exchange)
        let proof = try exchange.body(Confirmation.self).proof
        context.catchUp(exchange) {
            flow.run(exchange) { () throws(Problem) in
                let applicant = try SSOApplicant(sealed: proof, with: secrets, at: logTime)
                guard let (_, account) = try linkTarget(of: applicant, exchange) else {
                    throw .ssoExpired
                }
                try admit(applicant, to: account, exchange)
            }
        }
    }

    /// The account that the attempt links; nil if it links none. Throws if the sign-in or the
    /// invitation that permitted it has ended.
    private func linkTarget(of applicant: SSOApplicant, _ exchange: Exchange) throws(Problem)
        -> (AgentID, SSOSignIn.Account)?
    {
        switch applicant.attempt.goal {
        case .signIn, .test: return nil
        case .link(let id):
            guard let caller = context.caller(exchange),
                state.signIn(tokenHash: caller.tokenHash)?.id == id
            else { throw .ssoExpired }
            return (caller.agent, .own(caller.agent, tokenHash: Text(caller.tokenHash)))
        case .accept(let token):
            guard let id = links.link(of: token.string)?.account?.id,
                let version = state.version(of: Setting(.agent, of: id))
            else { throw PasswordLinkHandlers.invalidLink }
            return (id, .invited(id, version: version, passwordHash: accounts.noPassword))
        }
    }

    private func admit(
        _ applicant: SSOApplicant, to account: SSOSignIn.Account, _ exchange: Exchange
    ) throws(Problem) {
        let (token, attempt) = (SecureRandom.bytes(32), applicant.attempt)
        var request = SSOSignIn(
            applicant.person, clientID: try flow.provider(of: attempt, exchange).clientID,
            to: account, attempt: attempt.number, tokenHash: Text(SHA256.hash(token)),
            idleMilliseconds: SignInHandlers.signInIdle,
            absoluteMilliseconds: SignInHandlers.signInAbsolute)
        (request.label, request.sealedToken) = (applicant.label, applicant.sealedToken)
        request.grants = state.ssoSettings.grants(for: applicant.values)
        request.client = exchange.signInClient
        context.commit(.sso(.signIn(request)), exchange) { outcome in
            flow.run(exchange) { () throws(Problem) in
                if case .new(let login, _, _, _) = account, outcome == .refused(.alreadyExists) {
                    throw .ssoLoginTaken(login, applicant.account)
                }
                switch outcome {
                case .done(let id):
                    signIns.logSignIn(of: AgentID(id), method: .company, exchange)
                    signIns.respondSignedIn(
                        AgentID(id), token, returnTo: attempt.returnTo.string, exchange)
                case .refused(SSOCommand.alreadyLinked): throw .ssoAlreadyLinked(applicant.account)
                case .refused(.forbidden): throw .ssoAccountInactive(applicant.account)
                case .refused, .duplicate, .blocked: throw .ssoExpired
                }
            }
        }
    }
}
