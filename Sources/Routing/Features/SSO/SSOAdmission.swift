import Wire

// Links or creates the account of a company sign-in.
extension RoutingState {
    /// Applies `SSOCommand.signIn`.
    mutating func signInWithSSO(_ request: SSOSignIn) -> Outcome {
        guard request.isWithinLimits, signIns[request.tokenHash] == nil else {
            return .refused(.invalid("sign-in"))
        }
        let linked = linkedAgent(of: request.person)
        let known = linked.flatMap { ssoIdentity(of: $0) }
        guard let provider = ssoSettings.provider, provider.issuer == request.person.issuer,
            provider.clientID == request.clientID, known?.attempts.contains(request.attempt) != true
        else { return .refused(.wrongState) }
        guard linked == nil || linked == request.account.id else {
            return .refused(SSOCommand.alreadyLinked)
        }
        // This is the last step that can refuse, and the first that changes anything.
        let outcome = prepare(request.account, linkedAs: known)
        guard case .done(let number) = outcome else { return outcome }
        let id = AgentID(number)
        var identity = known ?? SSOIdentity(person: request.person)
        identity.granted = features.sso.identities[id]?.granted ?? []
        if let grants = request.grants {
            identity.granted = grant(grants, to: id, replacing: identity.granted)
        }
        addSignIn(
            deskSlots[id]!, request.tokenHash, idle: request.idleMilliseconds,
            absolute: request.absoluteMilliseconds, client: request.client)
        auditSignIn(request.tokenHash, method: .company)
        (identity.label, identity.isSuspended) = (request.label, false)
        if !request.sealedToken.isEmpty {
            (identity.sealedToken, identity.generation) = (request.sealedToken, now.index)
        }
        identity.signIns = signIns(of: id).map(\.id).filter(identity.signIns.contains) + [now.index]
        identity.attempts =
            identity.attempts.suffix(FieldLimits.signInsPerAgent - 1) + [request.attempt]
        storeSSO(identity, of: id)
        return outcome
    }

    /// If the outcome is `done`, the account exists, is active and may be linked to the person.
    private mutating func prepare(_ account: SSOSignIn.Account, linkedAs known: SSOIdentity?)
        -> Outcome
    {
        var change = AgentChange()
        switch account {
        case .linked(let id):
            guard let known else { return .refused(.notFound) }
            if agent(id)?.isActive == true { return .done(id: id.rawValue) }
            guard known.isSuspended else { return .refused(.forbidden) }
            change.isActive = true
            return performCounted(.updateAgent(id, by: nil, change))
        case .own(let id, let hash):
            guard signIns[hash]?.agent == id else { return .refused(.wrongState) }
            // An owner who could change the link could escape being disabled.
            return ssoIdentity(of: id) == known
                ? .done(id: id.rawValue) : .refused(SSOCommand.alreadyLinked)
        case .invited(let id, let seen, let hash):
            guard version(of: Setting(.agent, of: id)) == seen else { return .refused(.wrongState) }
            change.passwordHash = hash
            return performCounted(.updateAgent(id, by: id, change))
        case .new(let login, let name, let hash, let key):
            return createAgent(by: nil, login, name, hash, isAdmin: false, loginKey: key)
        }
    }

    /// Performs a core command as part of this entry, and advances the version of its setting.
    mutating func performCounted(_ command: Command) -> Outcome {
        let outcome = perform(command)
        if outcome.isDone { noteChange(by: command) }
        return outcome
    }
}
