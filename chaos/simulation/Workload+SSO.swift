import Replica
import Routing
import Wire

/// What the clients know of company sign-ins.
struct SSORecord {
    /// Numbers the attempts and the cookies.
    var counter: UInt64 = 0
    /// The attempts that signed in to an account which was already linked.
    var accepted: Set<UInt64> = []
}

extension Workload {
    private static let provider = SSOProvider(
        issuer: "issuer", clientID: "client", sealedSecret: [1], scopes: "openid")

    /// One company sign-in, one result of a check, or one change by the administrator. The people
    /// have accounts of their own, so the other agents stay able to serve the customers.
    func useCompanySignIn(_ project: ProjectID) throws {
        guard let state = view?.state else { return }
        let choice = cluster.chance.number(0...16)
        guard state.ssoSettings.provider != nil, choice > 0 else {
            var settings = SSOSettings()
            settings.provider = state.ssoSettings.provider == nil ? Self.provider : nil
            if settings.provider != nil {
                settings.rules = [SSORule(value: "v", grant: SSOGrant(.view, in: project))]
            }
            return try submit(.sso(.configure(settings, by: agents[0])))
        }
        let subject = Text("\(cluster.chance.number(1...2))")
        let person = SSOPerson(issuer: Self.provider.issuer, subject: subject)
        sso.counter += 1
        guard let id = state.linkedAgent(of: person), let identity = state.ssoIdentity(of: id)
        else {
            let login = Text("person\(sso.counter)")
            let new = SSOSignIn.Account.new(
                login: login, name: login, passwordHash: "x", loginKey: nil)
            return try submit(signIn(person, to: new, attempt: sso.counter, project))
        }
        if identity.isSuspended, !state.signIns(of: id).isEmpty {
            throw Violation("the suspended account \(id) is signed in")
        }
        switch choice {
        case 1, 2: try submit(.sso(.renew(id, generation: identity.generation, sealedToken: [2])))
        case 3...5: try submit(.sso(.suspend(id, generation: identity.generation)))
        case 6: try submit(.sso(.reportChecks(failure: state.ssoCheckFailure == nil ? "down" : "")))
        case 7: try submit(.sso(.unlink(id, by: agents[0])))
        case 12, 13:
            let grants = choice == 12 ? [] : state.ssoSettings.rules.map(\.grant)
            try submit(.sso(.applyRules(id, generation: identity.generation, grants)))
        case 14:
            let cookie = Text(state.signIns(of: id).first?.tokenHash ?? [])
            try submit(.security(.revokeSignIn(id, tokenHash: cookie, by: agents[0])))
        case 15:
            let cookies = state.signIns(of: id).suffix(1).map { Text($0.tokenHash) }
            try submit(.security(.useSignIns(tokenHashes: cookies)))
            try submit(.security(.recordFailures(node: 1, count: 5, logins: "", addresses: "a")))
        case 16:
            try submit(.security(.recordMember(4, index: id.rawValue, before: "", after: "voter")))
        default:
            // One attempt ends at two nodes.
            let attempt = sso.counter
            for _ in 0..<2 {
                try submit(signIn(person, to: .linked(id), attempt: attempt, project)) { [self] in
                    guard case .applied(_, .done) = $0, !sso.accepted.insert(attempt).inserted
                    else { return }
                    violation = Violation("the company sign-in \(attempt) succeeded twice")
                }
            }
        }
    }

    private func signIn(
        _ person: SSOPerson, to account: SSOSignIn.Account, attempt: UInt64, _ project: ProjectID
    ) -> Command {
        sso.counter += 1
        var cookie = Text("company \(sso.counter)")
        cookie.utf8 += Array(repeating: 0, count: 32 - cookie.utf8.count)
        var request = SSOSignIn(
            person, clientID: Self.provider.clientID, to: account, attempt: attempt,
            tokenHash: cookie, idleMilliseconds: 5_000, absoluteMilliseconds: 20_000)
        request.sealedToken = [1]
        request.grants = cluster.chance.happens(permille: 700) ? [SSOGrant(.view, in: project)] : []
        return .sso(.signIn(request))
    }
}
