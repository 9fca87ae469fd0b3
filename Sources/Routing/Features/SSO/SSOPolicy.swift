import Wire

// Changes to the settings, and who may still use a password.
extension RoutingState {
    /// The settings of company sign-in.
    public var ssoSettings: SSOSettings { features.sso.settings }

    /// Whether an account may sign in with its password.
    public func mayUsePassword(_ agent: AgentID) -> Bool {
        ssoSettings.allowsPasswords || ssoSettings.emergencyAdmins.contains(agent)
    }

    /// Applies `SSOCommand.configure`.
    mutating func configureSSO(_ new: SSOSettings, by: AgentID) -> Outcome {
        guard isAdministrator(by), !mayBeTokenHolder(by) else { return .refused(.forbidden) }
        guard new.isWithinLimits else { return .refused(.invalid("settings")) }
        guard new.rules.allSatisfy({ acceptsGrants($0.grant.project) }) else {
            return .refused(.notFound)
        }
        guard new.emergencyAdmins.allSatisfy({ isAdministrator($0) }),
            new.allowsPasswords || !new.emergencyAdmins.isEmpty
        else { return .refused(SSOCommand.needsEmergencyAdmin) }
        if !new.allowsPasswords {
            guard let issuer = new.provider?.issuer,
                new.emergencyAdmins.contains(by)
                    || features.sso.identities[by]?.person.issuer == issuer
            else { return .refused(SSOCommand.locksOutCaller) }
        }
        let old = ssoSettings.provider
        if old?.issuer != new.provider?.issuer || old?.clientID != new.provider?.clientID {
            endCompanySignIns()
        }
        if old != new.provider { _ = reportSSOChecks(failure: "") }
        storeSSO(new)
        if level.has(.accessRuleChecks) { withdrawGrantsWithoutRule() }
        for desk in desks.indices {
            let id = desks[desk].account.id
            if !mayUsePassword(id), ssoIdentity(of: id) == nil { signOutEverywhere(desk) }
        }
        return .done(id: 0)
    }

    /// Refresh tokens work only for the client that got them, so these sign-ins can no longer be
    /// checked.
    mutating func endCompanySignIns() {
        for (id, known) in ssoIdentities {
            let kept = signIns(of: id).filter { !known.signIns.contains($0.id) }.map(\.id)
            for signIn in signIns(of: id) where !kept.contains(signIn.id) {
                _ = signOut(id, Text(signIn.tokenHash))
            }
            // A device can outlive the sign-in that registered it.
            didEndSignIns(of: id) { !kept.contains($0) }
            var identity = known
            (identity.sealedToken, identity.signIns) = ([], [])
            storeSSO(identity, of: id)
        }
    }

    /// Nil unless the cluster would be left without any password sign-in.
    func refusal(toRemoveEmergencyAdmin id: AgentID) -> Refusal? {
        !ssoSettings.allowsPasswords && ssoSettings.emergencyAdmins.allSatisfy { $0 == id }
            ? SSOCommand.lastEmergencyAdmin : nil
    }

    mutating func removeEmergencyAdmin(_ id: AgentID) {
        guard ssoSettings.emergencyAdmins.contains(id) else { return }
        var settings = ssoSettings
        settings.emergencyAdmins.removeAll { $0 == id }
        storeSSO(settings)
        if !mayUsePassword(id), ssoIdentity(of: id) == nil { signOutEverywhere(deskSlots[id]!) }
    }

    mutating func storeSSO(_ settings: SSOSettings) {
        guard settings != ssoSettings else { return }
        features.sso.settings = settings
        draft.applied.write(.ssoSettings, 0, as: settings.encodedAlone())
    }
}
