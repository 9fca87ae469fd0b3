import Wire

/// Company sign-in: accounts that are linked to people at an OpenID Connect provider.
struct SSOFeature: Feature {
    var settings = SSOSettings()
    /// Includes the links to earlier issuers, which count again if that issuer is set up again.
    var identities: [AgentID: SSOIdentity] = [:]
    var checkFailure: SSOCheckFailure?
    /// Only in a what-if replay, and never stored: the project whose members are given.
    var exemptProject: ProjectID?

    static let commands: [any CommandFamily.Type] = [SSOCommand.self]
    static let tables: [RowTable: TableDefinition] = [
        .ssoSettings: .loaded(
            .major,
            journal: .redact { _, row throws(WireError) in
                try SSOSettings(alone: row.value).forJournal.encodedAlone()
            }, customerData: false
        ) { state, row throws(WireError) in
            state.features.sso.settings = try SSOSettings(alone: row.value)
        },
        .ssoIdentity: .owned(
            .major,
            journal: .redact { _, row throws(WireError) in
                try SSOIdentity(alone: row.value).forJournal.encodedAlone()
            }, customerData: false
        ) { state, row throws(WireError) in
            _ = try state.slot(ofOwner: AgentID(row.major))
            state.features.sso.identities[AgentID(row.major)] = try SSOIdentity(alone: row.value)
        },
        .ssoCheckFailure: .loaded(.major, journal: .omit, customerData: false) {
            state, row throws(WireError) in
            state.features.sso.checkFailure = try SSOCheckFailure(alone: row.value)
        },
    ]

    static func hasData(of chat: Chat, in state: RoutingState) -> Bool { false }
    static func erase(_ chat: Chat, latest: Session?, in state: inout RoutingState) {}
    static func erase(_ session: inout Session, in state: inout RoutingState) {}
    static func delete(_ session: Session, in state: inout RoutingState) {}
    static func sessionsInUse(of project: ProjectID, in state: RoutingState) -> Set<SessionID> {
        []
    }
    static func archive(_ project: ProjectID, in state: inout RoutingState) {}
    static func delete(_ project: ProjectID, in state: inout RoutingState) {
        var settings = state.ssoSettings
        settings.rules.removeAll { $0.grant.project == project }
        state.storeSSO(settings)
    }
    /// The refresh tokens stay, so that the next check finds the people who have left since.
    static func restoreBackup(lost: Int64, in state: inout RoutingState) {}
    static func resetTime(in state: inout RoutingState) { _ = state.reportSSOChecks(failure: "") }
    static func reseal(_ secret: Resealing, in state: inout RoutingState) {
        guard secret.owner == .sso else { return }
        if var identity = state.features.sso.identities[AgentID(secret.id)] {
            identity.sealedToken = secret.applied(to: identity.sealedToken)
            state.storeSSO(identity, of: AgentID(secret.id))
        } else if state.ssoSettings.provider?.sealedSecret == secret.old {
            var settings = state.ssoSettings
            settings.provider?.sealedSecret = secret.new
            state.storeSSO(settings)
        }
    }

    static func checkInvariants(of state: RoutingState) {
        let (settings, identities) = (state.ssoSettings, state.features.sso.identities)
        precondition(settings.emergencyAdmins.allSatisfy { state.isAdministrator($0) })
        precondition(settings.allowsPasswords || !settings.emergencyAdmins.isEmpty)
        precondition(Set(identities.values.map(\.person)).count == identities.count)
        for (id, identity) in identities {
            let account = state.agent(id)!
            precondition(!account.isDeleted && !(identity.isSuspended && account.isActive))
            let mayHaveToken = account.isActive && state.ssoIdentity(of: id) != nil
            precondition(mayHaveToken || identity.sealedToken.isEmpty)
        }
    }
}
