import Wire

/// The commands for company sign-in.
public enum SSOCommand: Hashable, Sendable {
    /// Replaces the settings, and signs out the accounts that they no longer admit.
    case configure(SSOSettings, by: AgentID)
    /// Signs a person in. The outcome has the account's ID. Refused as `wrongState` if the attempt
    /// is used or outdated, and as `alreadyExists` if a new account's login is taken.
    case signIn(SSOSignIn)
    /// Removes an account's link, and signs it out.
    case unlink(AgentID, by: AgentID)
    /// Replaces the refresh token of this generation.
    case renew(AgentID, generation: Int64, sealedToken: [UInt8])
    /// The provider refused the refresh token of this generation.
    case suspend(AgentID, generation: Int64)
    /// Records why checks fail; an empty text means that they work.
    case reportChecks(failure: Text)
    /// Replaces the permissions that rules gave, after a check of this generation's token.
    case applyRules(AgentID, generation: Int64, [SSOGrant])

    /// The person or the account has another link.
    public static let alreadyLinked = Refusal.invalid("already linked")
    /// An emergency administrator is missing, or is not an active administrator.
    public static let needsEmergencyAdmin = Refusal.invalid("emergencyAdmins")
    /// The administrator who makes the change could not sign in afterwards.
    public static let locksOutCaller = Refusal.invalid("own sign-in")
    /// Nobody could sign in with a password afterwards.
    public static let lastEmergencyAdmin = Refusal.invalid("the last emergency administrator")
}

extension Command {
    /// A command for company sign-in.
    public static func sso(_ command: SSOCommand) -> Command { Command(command) }
}

extension SSOCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .configure(_, let by):
            CommandTraits(.fifth, by: by, audit: (.changedSSO, .sso), on: .setting(.sso))
        case .signIn(let request):
            CommandTraits(
                .fifth, by: request.account.id,
                audit: (.changedSSOAccount, .ssoAccount(request.account.id)))
        case .unlink(let id, let by):
            CommandTraits(.fifth, by: by, audit: (.changedSSOAccount, .ssoAccount(id)))
        case .suspend(let id, _):
            CommandTraits(.fifth, audit: (.suspendedAgent, .agent(id)), isIdempotent: true)
        case .applyRules(let id, _, _):
            CommandTraits(.sixth, audit: (.changedSSOAccount, .ssoAccount(id)))
        case .renew, .reportChecks: CommandTraits(.fifth, isIdempotent: true)
        }
    }

    /// Routing depends on accounts, members and sign-ins, so the journal keeps what changes them.
    var forJournal: Command {
        switch self {
        case .configure(let settings, let by):
            settings.isWithinLimits ? .sso(.configure(settings.forJournal, by: by)) : .advance
        case .signIn(let request):
            request.isWithinLimits ? .sso(.signIn(request.forJournal)) : .advance
        case .renew(let id, let generation, let sealed):
            sealed.count <= FieldLimits.secret
                ? .sso(.renew(id, generation: generation, sealedToken: sealed.isEmpty ? [] : [0]))
                : .advance
        case .unlink, .suspend, .applyRules: .sso(self)
        case .reportChecks: .advance
        }
    }

    /// Earlier entries hold the email address and refresh tokens of a removed or replaced link.
    var customerTraces: [CustomerTrace] {
        switch self {
        case .unlink: return [.removedAgentData]
        case .signIn(let request):
            switch request.account {
            case .own, .invited: return [.removedAgentData]
            case .linked, .new: return []
            }
        case .configure, .renew, .suspend, .reportChecks, .applyRules: return []
        }
    }

    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .configure(let settings, let by): state.configureSSO(settings, by: by)
        case .signIn(let request): state.signInWithSSO(request)
        case .unlink(let id, let by): state.unlinkSSO(id, by: by)
        case .renew(let id, let generation, let sealed): state.renewSSO(of: id, generation, sealed)
        case .suspend(let id, let generation): state.suspendSSO(of: id, generation)
        case .reportChecks(let failure): state.reportSSOChecks(failure: failure)
        case .applyRules(let id, let generation, let grants):
            state.applyRules(to: id, generation, grants)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case configure = 239
        case signIn = 240
        case unlink = 241
        case renew = 242
        case suspend = 243
        case reportChecks = 244
        case applyRules = 253
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .configure(let settings, let by): put(.configure, settings, by, into: &writer)
        case .signIn(let request): put(.signIn, request, into: &writer)
        case .unlink(let id, let by): put(.unlink, id, by, into: &writer)
        case .renew(let id, let generation, let sealed):
            put(.renew, id, generation, Text(sealed), into: &writer)
        case .suspend(let id, let generation): put(.suspend, id, generation, into: &writer)
        case .reportChecks(let failure): put(.reportChecks, failure, into: &writer)
        case .applyRules(let id, let generation, let grants):
            put(.applyRules, id, generation, grants, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .configure: self = .configure(try r.take(), by: try r.take())
        case .signIn: self = .signIn(try r.take())
        case .unlink: self = .unlink(try r.take(), by: try r.take())
        case .renew:
            self = .renew(try r.take(), generation: try r.take(), sealedToken: try r.blob())
        case .suspend: self = .suspend(try r.take(), generation: try r.take())
        case .reportChecks: self = .reportChecks(failure: try r.take())
        case .applyRules: self = .applyRules(try r.take(), generation: try r.take(), try r.take())
        }
    }
}

extension AuditSubject {
    fileprivate static var sso: AuditSubject {
        .feature(0, project: { _, _ in nil }) { state, _, facts in
            let settings = state.ssoSettings
            if let provider = settings.provider {
                facts.add("issuer", provider.issuer)
                facts.add("clientId", provider.clientID)
                facts.add("clientSecret", secret: provider.sealedSecret)
                facts.add("scopes", provider.scopes)
                facts.add("parameters", provider.parameters)
            }
            facts.add("buttonName", settings.name)
            facts.add("passwords", settings.allowsPasswords)
            facts.add("emergencyAdmins", Text(settings.emergencyAdmins.map { "\($0)" }.joined(" ")))
            facts.add("claim", settings.claim)
            let byValue = Dictionary(grouping: settings.rules, by: \.value)
            for (value, rules) in byValue.sorted(by: { $0.key < $1.key }) {
                let grants = rules.map(\.grant).map {
                    "\($0.project): \($0.permissions.auditWords.joined(" "))"
                }
                facts.add(Text("rule \(value)"), Text(grants.joined(", ")))
            }
            if state.level.has(.accessRuleChecks) { state.addGrantHolders(to: &facts) }
        }
    }

    fileprivate static func ssoAccount(_ id: AgentID?) -> AuditSubject {
        .feature(id?.rawValue, project: { _, _ in nil }) { state, number, facts in
            guard let account = state.agent(AgentID(number)) else { return }
            facts.add("login", account.login)
            facts.add("isActive", account.isActive)
            let identity = state.features.sso.identities[account.id]
            facts.add("companyAccount", identity?.person.subject ?? "")
            for project in state.memberships(of: account.id) {
                let permissions = state.project(project)?.member(account.id)?.permissions ?? []
                facts.add(Text("project \(project)"), Text(permissions.auditWords.joined(" ")))
            }
        }
    }
}
