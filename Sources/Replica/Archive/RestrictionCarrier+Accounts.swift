import Routing
import Wire

// The team's access and credentials.
extension RestrictionCarrier {
    func update(
        _ id: AgentID, for grant: Grant, _ history: inout Continuation,
        _ describe: (inout AgentChange) -> Void
    ) -> Change {
        var fields = AgentChange()
        describe(&fields)
        let isDone = history.issue(.updateAgent(id, by: nil, fields)).isDone
        return Change(grant: grant, result: isDone ? .carried : .wouldLockOut)
    }

    func deactivate(_ id: AgentID, _ value: Grant.Value?, _ history: inout Continuation) -> Change?
    {
        guard value != .granted else { return nil }
        if value == .suspended {
            let generation = history.state.ssoIdentity(of: id)?.generation ?? 0
            history.issue(.sso(.suspend(id, generation: generation)))
            if history.state.agent(id)?.isActive != true { return Change(grant: .account(id)) }
        }
        return update(id, for: .account(id), &history) { $0.isActive = false }
    }

    /// Removes a member, or the permissions that they have lost.
    func limitMember(
        _ id: AgentID, in project: ProjectID, _ value: Grant.Value?, _ history: inout Continuation
    ) -> Change? {
        var members = (history.state.project(project)?.members ?? []).filter {
            history.state.lifecycle(of: .agent($0.agent)) != .deleted
        }
        guard let place = members.firstIndex(where: { $0.agent == id }) else { return nil }
        let lost = members[place].permissions.subtracting(permissions(in: value))
        guard value == nil || !lost.isEmpty else { return nil }
        members[place].permissions.subtract(lost)
        if members[place].permissions.isEmpty { members.remove(at: place) }
        return issue(
            .setMembers(project, by: nil, members), for: .membership(id, project), &history,
            details: lost.auditWords)
    }

    func replacePassword(of id: AgentID, _ value: Grant.Value?, _ history: inout Continuation)
        -> Change?
    {
        guard case .password(let hash, let isTokenManaged) = value,
            history.state.agent(id)?.passwordHash != hash
        else { return nil }
        let staying = history.state.signIns(of: id).first {
            later.latest[.signIn(id, $0.id)] == nil
        }
        let change = update(id, for: .password(id), &history) {
            ($0.passwordHash, $0.staying) = (hash, staying?.tokenHash)
        }
        history.state.setTokenManaged(isTokenManaged, id)
        return change
    }

    func replaceTwoFactor(of id: AgentID, _ value: Grant.Value?, _ history: inout Continuation)
        -> Change?
    {
        guard case .twoFactor(let factor) = value else { return nil }
        let old = history.state.twoFactor(of: id)
        guard let new = secret(factor?.sealedSecret ?? [], for: old?.sealedSecret ?? [], .twoFactor)
        else { return Change(grant: .twoFactor(id), result: .lacksKey) }
        // This also keeps used codes from working again.
        history.state.replaceTwoFactor(of: id, with: factor, sealedSecret: new)
        let isSame = new == old?.sealedSecret && factor?.recoveryHashes == old?.recoveryHashes
        return isSame ? nil : Change(grant: .twoFactor(id))
    }

    /// The token may have ended with its account already.
    func revoke(_ id: APITokenID, _ history: inout Continuation) -> Change {
        history.issue(.revokeToken(id, by: nil))
        return Change(grant: .token(id))
    }

    func removeColleague(_ chat: Chat, _ history: inout Continuation) -> Change? {
        guard let by = administrator(in: history) else { return nil }
        return issue(
            .staff(.removeColleague(chat.user, of: chat.project, by: by)), for: .colleague(chat),
            &history)
    }

    func replaceProvider(_ value: Grant.Value?, _ history: inout Continuation) -> Change? {
        let old = history.state.ssoSettings
        guard case .provider(var provider, let claim) = value else {
            history.state.replaceProviderAgain(with: nil, claim: old.claim)
            return Change(grant: .provider, details: ["turned off"])
        }
        let oldSecret = old.provider?.sealedSecret ?? []
        guard let sealed = secret(provider.sealedSecret, for: oldSecret, .clientSecret) else {
            return Change(grant: .provider, details: ["changed"], result: .lacksKey)
        }
        provider.sealedSecret = sealed
        guard provider != old.provider || claim != old.claim else { return nil }
        history.state.replaceProviderAgain(with: provider, claim: claim)
        return Change(grant: .provider, details: ["changed"])
    }

    func limitRules(
        for claim: Text, _ project: ProjectID, _ value: Grant.Value?, _ history: inout Continuation
    ) -> Change? {
        let lost = history.state.limitRules(for: claim, in: project, to: permissions(in: value))
        return lost.isEmpty
            ? nil : Change(grant: .accessRule(claim, project), details: lost.auditWords)
    }

    func turnPasswordsOff(_ value: Grant.Value?, _ history: inout Continuation) -> Change? {
        guard case .emergencyAdmins(let ids) = value else { return nil }
        let isDone = history.state.turnPasswordsOffAgain(except: ids)
        return Change(grant: .passwords, result: isDone ? .carried : .wouldLockOut)
    }

    /// An inactive account keeps an access rule from giving its owner a new one.
    func refuseAdmission(_ grant: Grant, _ value: Grant.Value?, _ history: inout Continuation)
        -> Change?
    {
        guard case .person(let person) = value, let account = later.refused[person],
            history.state.ssoSettings.provider?.issuer == person.issuer
        else { return nil }
        let command = Command.createAgent(
            by: nil, login: account.login, name: account.name, passwordHash: account.passwordHash,
            isAdmin: false)
        guard case .done(let number) = history.issue(command) else {
            return Change(grant: grant, result: .undone)
        }
        let change = update(AgentID(number), for: grant, &history) { $0.isActive = false }
        history.state.linkAgain(AgentID(number), to: person)
        return change
    }

    private func permissions(in value: Grant.Value?) -> Permissions {
        if case .permissions(let permissions) = value { permissions } else { [] }
    }
}
