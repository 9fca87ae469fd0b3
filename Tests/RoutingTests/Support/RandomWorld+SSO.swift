import Wire

@testable import Routing
@testable import RoutingModel

extension SSOProvider {
    static let sample = SSOProvider(issuer: "i", clientID: "c", sealedSecret: [7], scopes: "o")
}

extension World {
    /// A company sign-in with a refresh token, and a new attempt and cookie.
    func ssoRequest(_ subject: Text, _ account: SSOSignIn.Account, grants: [SSOGrant]? = nil)
        -> SSOSignIn
    {
        var cookie = Text("company \(index)")
        cookie.utf8 += Array(repeating: 0, count: 32 - cookie.utf8.count)
        var request = SSOSignIn(
            SSOPerson(issuer: "i", subject: subject), clientID: "c", to: account,
            attempt: UInt64(index), tokenHash: cookie, idleMilliseconds: 600_000,
            absoluteMilliseconds: 600_000)
        (request.sealedToken, request.grants) = ([1], grants)
        return request
    }
}

extension RandomWorld {
    /// A company sign-in, the result of a check, or a change to the settings or a link.
    mutating func usingSSO() -> Command {
        let (state, agent) = (world.state, dice.pick(agents))
        if state.ssoSettings.provider == nil || dice.once(in: 12) {
            var settings = SSOSettings()
            settings.provider = dice.once(in: 6) ? nil : .sample
            if dice.once(in: 8) { settings.provider?.issuer = "another" }
            settings.allowsPasswords = !dice.once(in: 5)
            settings.emergencyAdmins = dice.once(in: 2) ? [agents[0]] : []
            if state.level >= .sixth, !dice.once(in: 3) {
                settings.rules = [SSORule(value: "v", grant: SSOGrant(.reply, in: projects[0]))]
            }
            return .sso(.configure(settings, by: agents[0]))
        }
        let subject = Text("\(dice.roll(1...4))")
        let linked = state.linkedAgent(of: SSOPerson(issuer: "i", subject: subject)) ?? agent
        let generation = state.ssoIdentity(of: linked)?.generation ?? 0
        let account: SSOSignIn.Account
        switch dice.roll(1...12) {
        case 1: return .sso(.unlink(linked, by: dice.pick(agents)))
        case 2: return .sso(.renew(linked, generation: generation, sealedToken: [2]))
        case 3, 4: return .sso(.suspend(linked, generation: generation))
        case 5 where state.level >= .sixth && dice.once(in: 2):
            let grants = dice.once(in: 2) ? [] : state.ssoSettings.rules.map(\.grant)
            return .sso(.applyRules(linked, generation: generation, grants))
        case 5: return .sso(.reportChecks(failure: dice.pick(["", "down"])))
        case 6: account = .new(login: subject, name: "N", passwordHash: "x", loginKey: nil)
        case 7, 8: account = .own(agent, tokenHash: Text(world.cookie(agent)))
        case 9:
            let version = state.version(of: Setting(.agent, of: agent)) ?? 0
            account = .invited(agent, version: version, passwordHash: "y")
        default: account = .linked(linked)
        }
        let grants = (0..<dice.roll(0...2)).map { _ in
            SSOGrant(dice.pick([.reply, .view, .all]), in: dice.pick(projects))
        }
        return .sso(.signIn(world.ssoRequest(subject, account, grants: grants)))
    }
}
