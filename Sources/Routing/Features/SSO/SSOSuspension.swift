import Wire

/// Why the leader cannot ask the provider about some accounts.
public struct SSOCheckFailure: Hashable, Sendable {
    /// When the checks began to fail.
    public var since: LogTime
    /// The latest reason.
    public var detail: Text
}

extension SSOCheckFailure: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(since)
        writer.put(detail)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(since: try reader.take(), detail: try reader.take())
    }
}

// The results of the leader's checks of refresh tokens.
extension RoutingState {
    /// Nil while the checks work.
    public var ssoCheckFailure: SSOCheckFailure? { features.sso.checkFailure }

    /// The link, if it still has the refresh token that was checked.
    private func identity(of id: AgentID, at generation: Int64) -> SSOIdentity? {
        guard let identity = ssoIdentity(of: id), identity.generation == generation,
            !identity.sealedToken.isEmpty
        else { return nil }
        return identity
    }

    /// Applies `SSOCommand.renew`.
    mutating func renewSSO(of id: AgentID, _ generation: Int64, _ sealed: [UInt8]) -> Outcome {
        guard sealed.count <= FieldLimits.secret else { return .refused(.invalid("token")) }
        guard var identity = identity(of: id, at: generation) else { return .duplicate }
        (identity.sealedToken, identity.generation) = (sealed, now.index)
        storeSSO(identity, of: id)
        return .done(id: id.rawValue)
    }

    /// Applies `SSOCommand.suspend`. A fault at the provider must not lock everybody out, so
    /// emergency administrators and the last administrator are only signed out.
    mutating func suspendSSO(of id: AgentID, _ generation: Int64) -> Outcome {
        guard var identity = identity(of: id, at: generation) else { return .duplicate }
        var change = AgentChange()
        change.isActive = false
        if !ssoSettings.emergencyAdmins.contains(id) {
            identity.isSuspended = performCounted(.updateAgent(id, by: nil, change)).isDone
        }
        signOutEverywhere(deskSlots[id]!)
        identity.sealedToken = []
        storeSSO(identity, of: id)
        return .done(id: id.rawValue)
    }

    /// An administrator's decision replaces a suspension: a sign-in does not undo archiving.
    mutating func endSuspension(of id: AgentID, isActive: Bool) {
        guard var identity = features.sso.identities[id] else { return }
        identity.isSuspended = false
        if !isActive { identity.sealedToken = [] }
        storeSSO(identity, of: id)
    }

    /// Applies `SSOCommand.reportChecks`.
    mutating func reportSSOChecks(failure detail: Text) -> Outcome {
        let failure = SSOCheckFailure(
            since: ssoCheckFailure?.since ?? now.time,
            detail: detail.characterPrefix(bytes: SSOSettings.Limits.text))
        let new = detail.isEmpty || ssoSettings.provider == nil ? nil : failure
        guard new != ssoCheckFailure else { return .done(id: 0) }
        features.sso.checkFailure = new
        draft.applied.write(.ssoCheckFailure, 0, as: new?.encodedAlone())
        return .done(id: 0)
    }
}
