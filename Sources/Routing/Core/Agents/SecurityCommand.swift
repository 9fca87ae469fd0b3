import Wire

/// The commands for second factors and sign-ins, and security events, from level 3 on. A
/// `tokenHash` is the SHA-256 of a sign-in's cookie.
public enum SecurityCommand: Hashable, Sendable {
    /// Enrols a second factor from a sign-in, and ends the account's other sign-ins. Refused as
    /// `alreadyExists` if the account has one, unless it `replaces` that.
    case enableTwoFactor(AgentID, TwoFactor, tokenHash: Text, replaces: Bool)
    /// The owner turns the second factor off, or an administrator or operator (nil) resets it.
    case removeTwoFactor(AgentID, by: AgentID?)
    /// Replaces the hashes of the account's recovery codes.
    case replaceRecoveryCodes(AgentID, [Text])
    /// Records a code that a node has checked: the time step that it matches, or nil if it is
    /// wrong. Refused as `forbidden` during a delay, and as `alreadyExists` if the step was used.
    case tryCode(AgentID, step: Int64?)
    /// Uses up the recovery code with this hash.
    case useRecoveryCode(AgentID, Text)
    /// Sets whether every account needs a second factor. Requiring one is refused as `wrongState`
    /// if the administrator has none.
    case requireTwoFactor(Bool, by: AgentID)
    /// The owner ends a sign-in.
    case endSignIn(AgentID, tokenHash: Text)
    /// The owner ends all sign-ins except this one.
    case endOtherSignIns(AgentID, tokenHash: Text)
    /// An administrator ends one sign-in of an account.
    case revokeSignIn(AgentID, tokenHash: Text, by: AgentID)
    /// Adds a node's burst of failed sign-ins to the audit log.
    case recordFailures(node: UInt64, count: UInt64, logins: Text, addresses: Text)
    /// Adds the change of cluster membership in the log entry `index` to the audit log, once.
    case recordMember(UInt64, index: Int64, before: Text, after: Text)
    /// A node reports that these sign-ins have an open console.
    case useSignIns(tokenHashes: [Text])
}

extension Command {
    /// A command for second factors or an account's own sign-ins.
    public static func security(_ command: SecurityCommand) -> Command { Command(command) }
}

extension SecurityCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .enableTwoFactor(let id, _, _, _):
            CommandTraits(.third, by: id, audit: (.enabledTwoFactor, .agent(id)))
        case .removeTwoFactor(let id, let by):
            CommandTraits(.third, by: by, audit: (.removedTwoFactor, .agent(id)))
        case .replaceRecoveryCodes(let id, _):
            CommandTraits(.third, by: id, audit: (.replacedRecoveryCodes, .agent(id)))
        case .useRecoveryCode(let id, _):
            CommandTraits(.third, by: id, audit: (.usedRecoveryCode, .agent(id)))
        case .requireTwoFactor(_, let by):
            CommandTraits(.third, by: by, audit: (.changedTwoFactorPolicy, .cluster))
        case .endSignIn(let id, _), .endOtherSignIns(let id, _):
            CommandTraits(.third, by: id, audit: (.endedSignIns, .agent(id)))
        case .tryCode(let id, _): CommandTraits(.third, by: id)
        case .revokeSignIn(let id, _, let by):
            CommandTraits(.sixth, by: by, audit: (.endedSignIns, .agent(id)))
        case .recordFailures, .useSignIns: CommandTraits(.sixth)
        case .recordMember: CommandTraits(.sixth, isIdempotent: true)
        }
    }

    var customerTraces: [CustomerTrace] { [] }

    /// The command without secrets. Sign-ins affect presence, so the routing journal keeps the
    /// commands that decide which of them exist.
    var forJournal: Command {
        switch self {
        case .enableTwoFactor(let id, let factor, let hash, let replaces):
            factor.isWithinLimits
                ? .security(
                    .enableTwoFactor(
                        id, .forJournal, tokenHash: Text(hash.utf8.maskedHash), replaces: replaces))
                : .advance
        case .removeTwoFactor, .requireTwoFactor: .security(self)
        case .endSignIn(let id, let hash): .signOut(id, tokenHash: hash.utf8.maskedHash)
        case .endOtherSignIns(let id, let hash):
            .security(.endOtherSignIns(id, tokenHash: Text(hash.utf8.maskedHash)))
        case .revokeSignIn(let id, let hash, let by):
            .security(.revokeSignIn(id, tokenHash: Text(hash.utf8.maskedHash), by: by))
        case .useSignIns(let hashes):
            .security(.useSignIns(tokenHashes: hashes.map { Text($0.utf8.maskedHash) }))
        case .replaceRecoveryCodes, .tryCode, .useRecoveryCode, .recordFailures, .recordMember:
            .advance
        }
    }

    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .enableTwoFactor(let id, let factor, let tokenHash, let replaces):
            state.enable(factor, of: id, from: tokenHash, replaces: replaces)
        case .removeTwoFactor(let id, let by): state.removeTwoFactor(of: id, by: by)
        case .replaceRecoveryCodes(let id, let hashes): state.replaceRecoveryCodes(of: id, hashes)
        case .tryCode(let id, let step): state.tryCode(of: id, step: step)
        case .useRecoveryCode(let id, let hash): state.useRecoveryCode(of: id, hash)
        case .requireTwoFactor(let isRequired, let by): state.requireTwoFactor(isRequired, by: by)
        case .endSignIn(let id, let tokenHash): state.signOut(id, tokenHash, by: id)
        case .endOtherSignIns(let id, let tokenHash):
            state.auditSignOuts(of: id, by: id) { $0.signOutOthers(id, tokenHash) }
        case .revokeSignIn(let id, let tokenHash, let by): state.signOut(id, tokenHash, by: by)
        case .recordFailures(let node, let count, let logins, let addresses):
            state.auditFailures(node: node, count: count, logins, addresses)
        case .recordMember(let node, let index, let before, let after):
            state.auditMember(node, at: index, before, after)
        case .useSignIns(let hashes): state.noteUse(of: hashes)
        }
    }

    /// The commands share one tag, and a second byte gives the kind.
    enum Tag: UInt8, CaseIterable { case security = 235 }

    private enum Kind: UInt8 {
        case enableTwoFactor = 1
        case removeTwoFactor = 2
        case replaceRecoveryCodes = 3
        case tryCode = 4
        case useRecoveryCode = 5
        case requireTwoFactor = 6
        case endSignIn = 7
        case endOtherSignIns = 8
        case revokeSignIn = 9
        case recordFailures = 10
        case recordMember = 11
        case useSignIns = 12
    }

    func encode(into writer: inout ByteWriter) {
        func put<each Field: Coded>(_ kind: Kind, _ field: repeat each Field) {
            self.put(.security, kind.rawValue, repeat each field, into: &writer)
        }
        switch self {
        case .enableTwoFactor(let id, let factor, let hash, let replaces):
            put(.enableTwoFactor, id, factor, hash, replaces)
        case .removeTwoFactor(let id, let by): put(.removeTwoFactor, id, by)
        case .replaceRecoveryCodes(let id, let hashes): put(.replaceRecoveryCodes, id, hashes)
        case .tryCode(let id, let step): put(.tryCode, id, step)
        case .useRecoveryCode(let id, let hash): put(.useRecoveryCode, id, hash)
        case .requireTwoFactor(let isRequired, let by): put(.requireTwoFactor, isRequired, by)
        case .endSignIn(let id, let hash): put(.endSignIn, id, hash)
        case .endOtherSignIns(let id, let hash): put(.endOtherSignIns, id, hash)
        case .revokeSignIn(let id, let hash, let by): put(.revokeSignIn, id, hash, by)
        case .recordFailures(let node, let count, let logins, let addresses):
            put(.recordFailures, node, count, logins, addresses)
        case .recordMember(let node, let index, let before, let after):
            put(.recordMember, node, index, before, after)
        case .useSignIns(let hashes): put(.useSignIns, hashes)
        }
    }

    init(_: Tag, from r: inout ByteReader) throws(WireError) {
        let kind: Kind = try r.takeCase()
        switch kind {
        case .enableTwoFactor:
            self = .enableTwoFactor(
                try r.take(), try r.take(), tokenHash: try r.take(), replaces: try r.take())
        case .removeTwoFactor: self = .removeTwoFactor(try r.take(), by: try r.take())
        case .replaceRecoveryCodes: self = .replaceRecoveryCodes(try r.take(), try r.take())
        case .tryCode: self = .tryCode(try r.take(), step: try r.take())
        case .useRecoveryCode: self = .useRecoveryCode(try r.take(), try r.take())
        case .requireTwoFactor: self = .requireTwoFactor(try r.take(), by: try r.take())
        case .endSignIn: self = .endSignIn(try r.take(), tokenHash: try r.take())
        case .endOtherSignIns: self = .endOtherSignIns(try r.take(), tokenHash: try r.take())
        case .revokeSignIn:
            self = .revokeSignIn(try r.take(), tokenHash: try r.take(), by: try r.take())
        case .recordFailures:
            self = .recordFailures(
                node: try r.take(), count: try r.take(), logins: try r.take(),
                addresses: try r.take())
        case .recordMember:
            self = .recordMember(
                try r.take(), index: try r.take(), before: try r.take(), after: try r.take())
        case .useSignIns: self = .useSignIns(tokenHashes: try r.take())
        }
    }
}
