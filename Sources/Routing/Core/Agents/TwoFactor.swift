import Wire

/// An account's second factor: an authenticator app and its recovery codes.
public struct TwoFactor: Hashable, Sendable {
    /// The TOTP secret, encrypted with the cluster key.
    public internal(set) var sealedSecret: [UInt8]
    /// The SHA-256 hashes of the unused recovery codes.
    public internal(set) var recoveryHashes: [Text]
    /// The time step of the last accepted code. Only codes of later steps are accepted.
    var lastStep: Int64
    /// Wrong codes since the last accepted one.
    var failures: UInt32 = 0
    /// The time of the last wrong code.
    var lastFailure: LogTime?

    /// Recovery codes per account.
    public static let recoveryCodes = 10
    /// The number of wrong codes in a row that causes the first delay.
    static let failuresBeforeDelay: UInt32 = 5
    static let firstDelayMilliseconds: Int64 = 30_000
    static let maxDelayMilliseconds: Int64 = 3_600_000

    /// A newly enrolled second factor. `step` is that of the code that confirmed it.
    public init(sealedSecret: [UInt8], recoveryHashes: [Text], step: Int64) {
        self.sealedSecret = sealedSecret
        self.recoveryHashes = recoveryHashes
        lastStep = step
    }

    /// The milliseconds until the app's codes are accepted again; nil if they are now. The delay
    /// doubles with each further wrong code.
    public func delay(at time: LogTime) -> Int64? {
        // A failure in the future is from before log time was set back.
        guard failures >= Self.failuresBeforeDelay, let lastFailure, lastFailure <= time else {
            return nil
        }
        let doublings = min(failures - Self.failuresBeforeDelay, 16)
        let delay = min(Self.firstDelayMilliseconds << doublings, Self.maxDelayMilliseconds)
        let left = lastFailure.adding(milliseconds: delay).milliseconds - time.milliseconds
        return left > 0 ? left : nil
    }

    var isWithinLimits: Bool {
        sealedSecret.count <= FieldLimits.secret && recoveryHashes.count <= Self.recoveryCodes
            && recoveryHashes.allSatisfy { $0.utf8.count == 32 }
    }

    /// The routing journal records only that the account has a second factor.
    static let forJournal = TwoFactor(sealedSecret: [], recoveryHashes: [], step: 0)
}

extension TwoFactor: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.blob(sealedSecret)
        writer.put(recoveryHashes)
        writer.put(lastStep)
        writer.put(failures)
        writer.put(lastFailure)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            sealedSecret: try reader.blob(), recoveryHashes: try reader.take(),
            step: try reader.take())
        failures = try reader.take()
        lastFailure = try reader.take()
    }
}

/// The second factors of all accounts, and the cluster's policy.
struct TwoFactors: Equatable, Sendable {
    var ofAccount: [AgentID: TwoFactor] = [:]
    var isRequired = false
}

extension RoutingState {
    /// An account's second factor; nil if it has none.
    public func twoFactor(of agent: AgentID) -> TwoFactor? { twoFactors.ofAccount[agent] }

    /// The encrypted secret of each enrolled account, by account ID.
    public var sealedTwoFactorSecrets: [(agent: AgentID, bytes: [UInt8])] {
        twoFactors.ofAccount.sorted { $0.key < $1.key }.map { ($0.key, $0.value.sealedSecret) }
    }

    /// Whether every account must have a second factor.
    public var isTwoFactorRequired: Bool { twoFactors.isRequired }

    /// Whether a sign-in, or (nil) every sign-in of the account, may do nothing but enrol a second
    /// factor. For a company sign-in, the second factor is the provider's concern.
    public func mustEnrol(_ agent: AgentID, tokenHash: [UInt8]? = nil) -> Bool {
        guard twoFactors.isRequired, twoFactors.ofAccount[agent] == nil else { return false }
        return !isExternal(signIn: tokenHash.map { signIns[Text($0)]?.id ?? 0 }, of: agent)
    }

    /// Deletes all two-factor state of an account.
    mutating func deleteTwoFactor(of id: AgentID) {
        guard twoFactors.ofAccount.removeValue(forKey: id) != nil else { return }
        draft.applied.write(.twoFactor, id.rawValue, as: nil)
    }

    /// Stores an account's second factor and writes its row.
    mutating func store(_ factor: TwoFactor, of id: AgentID) {
        twoFactors.ofAccount[id] = factor
        draft.applied.write(.twoFactor, id.rawValue, as: factor.encodedAlone())
    }

    /// Ends the delay after wrong codes. Whoever guessed them no longer knows the password.
    mutating func clearCodeFailures(of id: AgentID) {
        if let factor = twoFactor(of: id), factor.failures > 0 { accept(factor, of: id) }
    }

    private mutating func accept(_ factor: TwoFactor, of id: AgentID) {
        var factor = factor
        (factor.failures, factor.lastFailure) = (0, nil)
        store(factor, of: id)
    }

    mutating func enable(
        _ factor: TwoFactor, of id: AgentID, from tokenHash: Text, replaces: Bool
    ) -> Outcome {
        guard factor.isWithinLimits else { return .refused(.invalid("secret")) }
        guard replaces || twoFactor(of: id) == nil else { return .refused(.alreadyExists) }
        // The other sign-ins were made without this factor.
        let outcome = signOutOthers(id, tokenHash)
        if case .done = outcome { store(factor, of: id) }
        return outcome
    }

    mutating func removeTwoFactor(of id: AgentID, by: AgentID?) -> Outcome {
        let isOwn = by == id
        guard isOwn ? !twoFactors.isRequired : isAdministrator(by) && !mayBeTokenHolder(by) else {
            return .refused(.forbidden)
        }
        guard let desk = deskSlots[id] else { return .refused(.notFound) }
        guard twoFactor(of: id) != nil else { return .done(id: id.rawValue) }
        deleteTwoFactor(of: id)
        // The lost device may be signed in.
        if !isOwn { signOutEverywhere(desk) }
        return .done(id: id.rawValue)
    }

    mutating func replaceRecoveryCodes(of id: AgentID, _ hashes: [Text]) -> Outcome {
        guard var factor = twoFactor(of: id) else { return .refused(.notFound) }
        factor.recoveryHashes = hashes
        guard factor.isWithinLimits else { return .refused(.invalid("recoveryCodes")) }
        store(factor, of: id)
        return .done(id: id.rawValue)
    }

    /// The delay is checked first, so guesses at several nodes at once cannot exceed the limit.
    mutating func tryCode(of id: AgentID, step: Int64?) -> Outcome {
        guard var factor = twoFactor(of: id) else { return .refused(.notFound) }
        guard factor.delay(at: now.time) == nil else { return .refused(.forbidden) }
        guard let step else {
            if factor.failures < .max { factor.failures += 1 }
            factor.lastFailure = now.time
            store(factor, of: id)
            return .done(id: 0)
        }
        guard step > factor.lastStep else { return .refused(.alreadyExists) }
        factor.lastStep = step
        accept(factor, of: id)
        return .done(id: id.rawValue)
    }

    /// Recovery codes cannot be guessed, so they work during a delay too.
    mutating func useRecoveryCode(of id: AgentID, _ hash: Text) -> Outcome {
        guard var factor = twoFactor(of: id), factor.recoveryHashes.contains(hash) else {
            return .refused(.notFound)
        }
        factor.recoveryHashes.removeAll { $0 == hash }
        accept(factor, of: id)
        return .done(id: id.rawValue)
    }

    mutating func requireTwoFactor(_ isRequired: Bool, by: AgentID) -> Outcome {
        guard isAdministrator(by), isRequired || !mayBeTokenHolder(by) else {
            return .refused(.forbidden)
        }
        guard !isRequired || twoFactor(of: by) != nil else { return .refused(.wrongState) }
        guard twoFactors.isRequired != isRequired else { return .done(id: 0) }
        twoFactors.isRequired = isRequired
        draft.scalars.note(.twoFactorRequired)
        // These sign-ins stay, so that their owners can enrol, but their consoles must close.
        for desk in desks {
            for hash in desk.signIns where mustEnrol(desk.account.id, tokenHash: hash.utf8) {
                draft.applied.events.append(.signedOut(desk.account.id, tokenHash: hash.utf8))
            }
        }
        return .done(id: 0)
    }
}
