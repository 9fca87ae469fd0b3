import Wire

/// A person at a provider. Names and email addresses can change hands, so they identify nobody.
public struct SSOPerson: Hashable, Sendable {
    /// The provider's issuer.
    public var issuer: Text
    /// The claim `sub`.
    public var subject: Text

    /// A person of these parts.
    public init(issuer: Text, subject: Text) { (self.issuer, self.subject) = (issuer, subject) }

    var forJournal: SSOPerson { SSOPerson(issuer: issuer.masked, subject: subject.masked) }
}

/// The link between an account and a person at the provider.
public struct SSOIdentity: Hashable, Sendable {
    /// The person.
    public let person: SSOPerson
    /// Their email address or user name at the last sign-in, for administrators to read.
    public internal(set) var label: Text = ""
    /// The newest refresh token, encrypted; empty if the person cannot be checked.
    public internal(set) var sealedToken: [UInt8] = []
    /// The log index that stored the refresh token. A check of an earlier token is ignored.
    public internal(set) var generation: Int64 = 0
    /// Whether the account is inactive only because the provider refused the refresh token.
    public internal(set) var isSuspended = false
    /// The permissions that rules have added, and may take back.
    var granted: [SSOGrant] = []
    /// The IDs of the account's company sign-ins. Some may have ended.
    var signIns: [Int64] = []
    /// The latest attempts that succeeded, none of which can be repeated.
    var attempts: [UInt64] = []

    var forJournal: SSOIdentity {
        SSOIdentity(
            person: person.forJournal, sealedToken: sealedToken.isEmpty ? [] : [0],
            generation: generation, isSuspended: isSuspended, granted: granted, signIns: signIns,
            attempts: attempts)
    }
}

extension SSOPerson: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(issuer)
        writer.put(subject)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(issuer: try reader.take(), subject: try reader.take())
    }
}

extension SSOIdentity: Coded {
    private static let fields = ExtraFields<SSOIdentity>([
        .init(1, \.label, default: ""), .init(2, \.sealedToken, default: []),
        .init(3, \.generation, default: 0), .init(4, \.isSuspended, default: false),
        .init(5, \.granted, default: []), .init(6, \.signIns, default: []),
        .init(7, \.attempts, default: []),
    ])

    package func encode(into writer: inout ByteWriter) {
        writer.put(person)
        Self.fields.encode(self, into: &writer)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(person: try reader.take())
        try Self.fields.decode(into: &self, from: &reader)
    }
}

extension RoutingState {
    /// An account's link to the present provider.
    public func ssoIdentity(of agent: AgentID) -> SSOIdentity? {
        guard let identity = features.sso.identities[agent],
            identity.person.issuer == ssoSettings.provider?.issuer
        else { return nil }
        return identity
    }

    /// The link that an account keeps while company sign-in is off or has another issuer.
    public func formerSSOIdentity(of agent: AgentID) -> SSOIdentity? {
        ssoIdentity(of: agent) == nil ? features.sso.identities[agent] : nil
    }

    /// The links to the present provider, by account ID.
    public var ssoIdentities: [(agent: AgentID, identity: SSOIdentity)] {
        features.sso.identities.keys.sorted().compactMap { id in
            ssoIdentity(of: id).map { (id, $0) }
        }
    }

    /// The account that is linked to a person.
    public func linkedAgent(of person: SSOPerson) -> AgentID? {
        features.sso.identities.first { $0.value.person == person }?.key
    }

    func isLinkedToAnyIssuer(_ agent: AgentID) -> Bool { features.sso.identities[agent] != nil }

    /// Applies `SSOCommand.unlink`.
    mutating func unlinkSSO(_ id: AgentID, by: AgentID) -> Outcome {
        guard isAdministrator(by) else { return .refused(.forbidden) }
        guard let desk = deskSlots[id] else { return .refused(.notFound) }
        guard id != by || mayUsePassword(id) else { return .refused(SSOCommand.locksOutCaller) }
        if isLinkedToAnyIssuer(id) { signOutEverywhere(desk) }
        storeSSO(nil, of: id)
        return .done(id: id.rawValue)
    }

    mutating func storeSSO(_ identity: SSOIdentity?, of id: AgentID) {
        guard identity != features.sso.identities[id] else { return }
        features.sso.identities[id] = identity
        draft.applied.write(.ssoIdentity, id.rawValue, as: identity?.encodedAlone())
    }
}
