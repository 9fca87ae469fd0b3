import APIModels
import Crypto
import HTTP
import HTTPService
import NodeRuntime
import Replica
import Routing
import Wire

/// Issues and redeems one-time links: invitations, password resets and the first run's welcome.
struct PasswordLinkHandlers: Handlers {
    let context: APIContext
    let passwords: Passwords
    let codeCheck: CodeCheck
    let signIns: SignInHandlers

    /// Tries to store the password while other edits of the account get in between.
    private static let maxRedeemAttempts = 3
    /// All invalid tokens from one network count as failed sign-ins of this login.
    private static let linkLogin: Text = "\0link"

    private struct Issued: Encodable {
        var url: String
        var expires: String
    }
    private struct Check: Decodable { var token: String }
    private struct Checked: Encodable {
        var login: String
        var name: String
        /// Absent unless true.
        var hasTwoFactor: Bool?
        /// Whether the account may not use a password; absent unless true.
        var ssoOnly: Bool?
        /// Whether the account must choose a password; absent unless true.
        var passwordOnly: Bool?
    }
    private struct Redemption: Decodable {
        var token: String
        var password: String
        var code: String?
    }

    func addRoutes(to routes: Routes) {
        routes.api(.post, "/agents/*/invitation", scope: .manage, hasBody: false, invite)
        routes.unauthenticated(.post, "/api/v1/sign-in/link/check", check)
        routes.unauthenticated(.post, "/api/v1/sign-in/link", redeem)
    }

    /// Replaces the password with a hash that none matches, which also ends every earlier link.
    private func invite(_ call: APICall) throws(Problem) {
        guard call.caller.isAdmin else { throw .forbidden }
        let id = try call.id(0, as: AgentID.self)
        guard let agent = state.agent(id) else { throw .notFound }
        guard id != call.caller.agent else {
            throw .invalid(
                "An account cannot issue a link for itself.", .state,
                hint: "Change the password instead.")
        }
        guard agent.isActive else {
            throw .invalid(
                "The account is deactivated.", .state, hint: "Activate the account first.")
        }
        let sso = state.ssoSettings
        let withPassword = sso.emergencyAdmins.filter { state.agent($0)?.hasChosenPassword == true }
        guard sso.allowsPasswords || withPassword != [id] else {
            throw call.problem(SSOCommand.lastEmergencyAdmin)
        }
        var change = AgentChange()
        change.passwordHash = Text(configuration.limits.scrypt.decoy(isProvisional: true))
        let command = Command.updateAgent(id, by: call.caller.agent, change)
        call.submit(command) { _ in
            guard let agent = state.agent(id) else { return call.respond(Problem.notFound) }
            // A retry must not give a token's holder the link that an administrator issued since.
            guard call.mayKnowLink(of: agent) else { return call.respond(Problem.forbidden) }
            let link = PasswordLink(.invite, for: agent, now: logTime)
            let url = link.url(
                at: configuration.publicListener.baseURL, key: secrets.active.passwordLinkKey)
            call.respond(Issued(url: url, expires: link.ends.text))
        }
    }

    func link(of token: String) -> PasswordLink? {
        PasswordLink(token: token, in: state, key: secrets.active.passwordLinkKey, now: logTime)
    }

    /// Calls `proceed` if the token is valid, and refuses the request otherwise.
    func withLink(
        _ token: String, _ exchange: Exchange,
        _ proceed: @escaping (PasswordLink) throws(Problem) -> Void
    ) {
        // The link may have been issued or used at another node a moment ago.
        context.catchUp(exchange) { () throws(Problem) in
            // As a known network, so that guesses from elsewhere cannot block anybody's link.
            let attempt = PasswordGate.Attempt(
                login: Self.linkLogin, network: ClientNetwork(exchange.clientAddress), isKnown: true
            )
            guard passwords.passesGate(attempt, exchange) else { return }
            guard let link = link(of: token) else {
                passwords.gate.end(attempt, isRight: false, now: loop.now)
                context.failedSignIns.count(exchange)
                throw Self.invalidLink
            }
            try proceed(link)
        }
    }

    private func isSSOOnly(_ link: PasswordLink) -> Bool {
        link.account.map { !state.mayUsePassword($0.id) } ?? false
    }

    private func check(_ exchange: Exchange) throws(Problem) {
        try context.refuseCrossSite(exchange)
        withLink(try exchange.body(Check.self).token, exchange) { link in
            let login = link.account?.login ?? PasswordLink.defaultLogin
            let factor = link.account.flatMap { state.twoFactor(of: $0.id) }
            let isForEmergencies = state.ssoSettings.emergencyAdmins.contains {
                $0 == link.account?.id
            }
            let view = Checked(
                login: login.string, name: (link.account?.name ?? login).string,
                hasTwoFactor: factor == nil ? nil : true, ssoOnly: isSSOOnly(link) ? true : nil,
                passwordOnly: isForEmergencies ? true : nil)
            context.send(.json(view), to: exchange)
        }
    }

    private func redeem(_ exchange: Exchange) throws(Problem) {
        try context.refuseCrossSite(exchange)
        let body = try exchange.body(Redemption.self)
        withLink(body.token, exchange) { link throws(Problem) in
            guard !isSSOOnly(link) else { throw .ssoRequired }
            let password = try API.checkedPassword(body.password)
            let proceed = { (hasSecondFactor: Bool) in
                passwords.hash(password, for: .client(at: exchange.clientAddress), exchange) {
                    store(
                        $0, token: body.token, hasSecondFactor: hasSecondFactor,
                        attempts: Self.maxRedeemAttempts, exchange)
                }
            }
            // A link replaces the password, but not the second factor.
            guard let account = link.account else { return proceed(false) }
            codeCheck.verify(code: body.code, of: account, exchange, proceed)
        }
    }

    /// The command is conditional, so the cluster admits only the first of racing visitors.
    private func store(
        _ hash: Text, token: String, hasSecondFactor: Bool, attempts: Int, _ exchange: Exchange
    ) {
        guard !node.isRetired else { return refuse(exchange, .ending) }
        if let refusal = node.refusalOfChanges { return refuse(exchange, refusal) }
        guard let link = link(of: token) else { return refuse(exchange, Self.invalidLink) }
        guard attempts > 0 else { return refuse(exchange, .overloaded) }
        let login = link.account?.login ?? PasswordLink.defaultLogin
        var command = Command.bootstrap(login: login, name: login, passwordHash: hash)
        if let id = link.account?.id {
            let version = state.version(of: Setting(.agent, of: id)) ?? 0
            var change = AgentChange()
            change.passwordHash = hash
            command = .ifUnchanged(since: version, .updateAgent(id, by: id, change))
        }
        node.submit(command) { answer in
            switch answer {
            case .applied(_, .done(let id)):
                guard let agent = state.agent(AgentID(id)) else {
                    return refuse(exchange, .unknownOutcome)
                }
                let attempt = PasswordGate.Attempt(
                    login: login, network: ClientNetwork(exchange.clientAddress))
                signIns.admit(
                    agent, by: .link, from: passwords.networkHash(of: attempt),
                    hasSecondFactor: hasSecondFactor, exchange)
            case .applied:
                store(
                    hash, token: token, hasSecondFactor: hasSecondFactor, attempts: attempts - 1,
                    exchange)
            case .refused(.noRoom): refuse(exchange, .disksFull)
            case .unknown, .readable: refuse(exchange, .unknownOutcome)
            case .refused: refuse(exchange, .noQuorum)
            }
        }
    }

    static let invalidLink = Problem(
        410, "invalid_link", "Link not valid",
        detail: "The link has expired, has been used or has been replaced by a newer one.",
        hint: "Sign in with your password, or ask an administrator for a new link.")
}
