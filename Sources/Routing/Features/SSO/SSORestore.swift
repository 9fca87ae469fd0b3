import Wire

// What a restore repeats of a lost history. The permissions and sign-ins that these changes took
// away are carried over separately.
extension RoutingState {
    /// Links an inactive account to a person, or (nil) removes an account's link.
    package mutating func linkAgain(_ id: AgentID, to person: SSOPerson?) {
        storeSSO(person.map { SSOIdentity(person: $0) }, of: id)
    }

    /// Limits what the rules for a value give in a project. Returns the permissions that they lose.
    package mutating func limitRules(for value: Text, in project: ProjectID, to kept: Permissions)
        -> Permissions
    {
        var (settings, lost) = (ssoSettings, Permissions())
        settings.rules = settings.rules.compactMap { rule in
            guard rule.value == value, rule.grant.project == project else { return rule }
            lost.formUnion(rule.grant.permissions.subtracting(kept))
            let left = rule.grant.permissions.intersection(kept)
            return left.isEmpty ? nil : SSORule(value: value, grant: SSOGrant(left, in: project))
        }
        storeSSO(settings)
        return lost
    }

    /// Replaces the provider, or (nil) turns company sign-in off, which needs passwords.
    package mutating func replaceProviderAgain(with provider: SSOProvider?, claim: Text) {
        var settings = ssoSettings
        let old = settings.provider
        if old?.issuer != provider?.issuer || old?.clientID != provider?.clientID {
            endCompanySignIns()
        }
        (settings.provider, settings.claim) = (provider, claim)
        if provider == nil { settings.allowsPasswords = true }
        storeSSO(settings)
    }

    /// False if company sign-in is off, or none of these accounts is an active administrator.
    package mutating func turnPasswordsOffAgain(except emergencyAdmins: [AgentID]) -> Bool {
        var settings = ssoSettings
        settings.allowsPasswords = false
        settings.emergencyAdmins = emergencyAdmins.filter { isAdministrator($0) }
        guard settings.provider != nil, !settings.emergencyAdmins.isEmpty else { return false }
        storeSSO(settings)
        return true
    }
}
