import Routing
import Wire

/// The access that was revoked after a restore's target, and the credentials that were replaced.
///
/// It compares states instead of reading commands, so it finds every way of losing access, and
/// also works across a gap that a backup follows.
package struct LaterAccess {
    /// Something that gives access.
    package enum Grant: Hashable, Comparable {
        case account(AgentID)
        case administration(AgentID)
        case membership(AgentID, ProjectID)
        case password(AgentID)
        case twoFactor(AgentID)
        case companyAccount(AgentID)
        case signIn(AgentID, Int64)
        case pushDevice(AgentID, PushDeviceID)
        case token(APITokenID)
        /// The permissions that company sign-in gives in a project for a value of its claim.
        case accessRule(Text, ProjectID)
        /// Everybody may sign in with a password.
        case passwords
        /// An account needs no second factor.
        case optionalTwoFactor
        /// The right of a person without an account to get one from an access rule.
        case admission(login: Text)
        /// The bot's token and webhook secret.
        case bot(ProjectID)
    }

    /// What a restore does about one grant.
    package struct Change {
        /// The results.
        package enum Result {
            case carried
            /// The operator asked for that.
            case undone
            /// Nobody could administer the cluster otherwise.
            case wouldLockOut
            /// The new secret was encrypted with a cluster key that is not in the key file.
            case lacksKey
        }

        /// The grant.
        package let grant: Grant
        /// The permissions that a membership has lost.
        package var lost: Permissions = []
        /// What became of the change.
        package var result = Result.carried
    }

    /// The kinds of encrypted secrets.
    package enum Secret { case botToken, webhookSecret, twoFactor }
    /// Encrypts a later secret for the restored cluster. Returns `old` if that is the same secret,
    /// and nil if it cannot decrypt `new`.
    package typealias Resealer = (_ new: [UInt8], _ old: [UInt8], Secret) -> [UInt8]?

    private enum Value: Equatable {
        case granted
        /// The company's provider has refused the account, which its owner can undo by signing in.
        case suspended
        case permissions(Permissions)
        case password(Text, isTokenManaged: Bool)
        case twoFactor(TwoFactor?)
        case person(SSOPerson)
        case emergencyAdmins([AgentID])
        case cookie([UInt8])
        case bot(token: [UInt8], secret: [UInt8], id: Int64?)
    }

    private let atTarget: [Grant: Value]
    /// The grants in the last state that was seen of the present history.
    private var seen: [Grant: Value]?
    /// The last value of each of the target's grants that has changed; nil if it is gone.
    private var latest: [Grant: Value?] = [:]
    /// The accounts that company sign-in linked after the target, and that were then deactivated.
    private var refused: [SSOPerson: Agent] = [:]
    /// What each secret was before key rotations encrypted it again.
    private var beforeRotation: [[UInt8]: [UInt8]] = [:]

    init(after target: RoutingState) {
        atTarget = Self.grants(in: target)
        seen = atTarget
    }

    /// Takes a command that was not refused, with the rows that it has changed.
    mutating func note(_ command: Command, _ rows: [RowChange], in state: RoutingState) {
        if case .rotateKey(_, let secrets) = command.of(KeyCommand.self) {
            for each in secrets { beforeRotation[each.new] = beforeRotation[each.old] ?? each.old }
        }
        // Archiving is the last step before a deletion, which removes more than access.
        let isArchiving = rows.contains {
            $0.table == .project && state.lifecycle(of: .project(ProjectID($0.major))) == .archived
        }
        if isArchiving { note(state) }
    }

    /// Takes a later state.
    mutating func note(_ state: RoutingState) {
        let grants = Self.grants(in: state)
        defer { seen = grants }
        for (id, identity) in state.ssoIdentities where atTarget[.password(id)] == nil {
            let account = state.agent(id)
            refused[identity.person] =
                account?.isActive == true || identity.isSuspended ? nil : account
        }
        guard let seen else { return }
        for grant in atTarget.keys where seen[grant] != grants[grant] {
            switch grant {
            case .membership(_, let id), .accessRule(_, let id), .bot(let id):
                if state.lifecycle(of: .project(id)) == .deleted { continue }
            case .password(let id), .twoFactor(let id), .companyAccount(let id):
                if state.lifecycle(of: .agent(id)) == .deleted { continue }
            default: break
            }
            latest[grant] = .some(grants[grant])
        }
    }

    /// A later history may never have had a grant, so only its own changes count.
    mutating func noteNewHistory() { seen = nil }

    private static func grants(in state: RoutingState) -> [Grant: Value] {
        var all: [Grant: Value] = [:]
        for agent in state.agents where agent.lifecycle != .deleted {
            let id = agent.id
            let identity = state.ssoIdentity(of: id) ?? state.formerSSOIdentity(of: id)
            if agent.isActive { all[.account(id)] = .granted }
            if identity?.isSuspended == true { all[.account(id)] = .suspended }
            if agent.isAdmin { all[.administration(id)] = .granted }
            all[.password(id)] = .password(agent.passwordHash, isTokenManaged: agent.isTokenManaged)
            all[.twoFactor(id)] = .twoFactor(state.twoFactor(of: id))
            all[.companyAccount(id)] = identity.map { .person($0.person) }
            for each in state.signIns(of: id) {
                all[.signIn(id, each.id)] = .cookie(each.tokenHash)
            }
        }
        let sso = state.ssoSettings
        all[.passwords] = sso.allowsPasswords ? .granted : .emergencyAdmins(sso.emergencyAdmins)
        if !state.isTwoFactorRequired { all[.optionalTwoFactor] = .granted }
        for rule in sso.rules {
            let grants = (sso.grants(for: [rule.value]) ?? []).filter {
                $0.project == rule.grant.project
            }
            all[.accessRule(rule.value, rule.grant.project)] = .permissions(
                Permissions(grants.map(\.permissions)))
        }
        for device in state.pushDevices { all[.pushDevice(device.agent, device.id)] = .granted }
        for token in state.apiTokens { all[.token(token.id)] = .granted }
        for project in state.projects where project.lifecycle != .deleted {
            let settings = project.settings
            all[.bot(project.id)] = .bot(
                token: settings.sealedToken, secret: settings.sealedSecret, id: settings.botID)
            for member in project.members {
                all[.membership(member.agent, project.id)] = .permissions(member.permissions)
            }
        }
        return all
    }

    /// Repeats the changes in the new history, and lists them there. Unless `revokes` is set, only
    /// the bots' credentials are replaced, because Telegram no longer accepts the old ones.
    func carry(into history: inout Continuation, revokes: Bool, resealing reseal: Resealer) {
        var trial = revokes ? nil : history
        var changed = latest.filter { $0.value != atTarget[$0.key] }
        for (person, account) in refused where history.state.linkedAgent(of: person) == nil {
            changed[.admission(login: account.login)] = .person(person)
        }
        for (grant, value) in changed.sorted(by: { $0.key < $1.key }) {
            let isBot = if case .bot = grant { true } else { false }
            if trial == nil || isBot {
                let change = carry(grant, value, into: &history, reseal)
                if let change { history.accessChanges.append(change) }
            } else if var change = carry(grant, value, into: &trial!, reseal) {
                change.result = .undone
                history.accessChanges.append(change)
            }
        }
    }

    /// Nil if the change took no access away.
    private func carry(
        _ grant: Grant, _ value: Value?, into history: inout Continuation, _ reseal: Resealer
    ) -> Change? {
        var change = Change(grant: grant)
        func secret(_ new: [UInt8], for old: [UInt8], _ kind: Secret) -> [UInt8]? {
            let original = beforeRotation[new] ?? new
            if original == old || new.isEmpty { return original }
            return reseal(original, old, kind) ?? reseal(new, old, kind)
        }
        func update(_ id: AgentID, _ describe: (inout AgentChange) -> Void) {
            var fields = AgentChange()
            describe(&fields)
            let isDone = history.issue(.updateAgent(id, by: nil, fields)).isDone
            if !isDone { change.result = .wouldLockOut }
        }
        switch (grant, value) {
        case (.account(let id), .suspended):
            let generation = history.state.ssoIdentity(of: id)?.generation ?? 0
            history.issue(.sso(.suspend(id, generation: generation)))
            if history.state.agent(id)?.isActive == true { update(id) { $0.isActive = false } }
        case (.account(let id), nil): update(id) { $0.isActive = false }
        case (.administration(let id), nil): update(id) { $0.isAdmin = false }
        case (.membership(let id, let project), _):
            var kept: Permissions?
            if case .permissions(let permissions) = value { kept = permissions }
            guard let lost = limit(id, in: project, to: kept, &history) else { return nil }
            change.lost = lost
        case (.password(let id), .password(let hash, let isTokenManaged)):
            guard history.state.agent(id)?.passwordHash != hash else { return nil }
            let staying = history.state.signIns(of: id).first { latest[.signIn(id, $0.id)] == nil }
            update(id) { ($0.passwordHash, $0.staying) = (hash, staying?.tokenHash) }
            history.state.setTokenManaged(isTokenManaged, id)
        case (.twoFactor(let id), .twoFactor(let factor)):
            let old = history.state.twoFactor(of: id)
            guard
                let new = secret(
                    factor?.sealedSecret ?? [], for: old?.sealedSecret ?? [], .twoFactor)
            else { return Change(grant: grant, result: .lacksKey) }
            // This also keeps used codes from working again.
            history.state.replaceTwoFactor(of: id, with: factor, sealedSecret: new)
            if new == old?.sealedSecret, factor?.recoveryHashes == old?.recoveryHashes {
                return nil
            }
        case (.companyAccount(let id), _): history.state.linkAgain(id, to: nil)
        case (.signIn(let id, let signIn), _): history.state.endAgain(signIn: signIn, of: id)
        case (.pushDevice(_, let id), nil): history.state.endAgain(device: id)
        case (.token(let id), nil): history.issue(.revokeToken(id, by: nil))
        case (.accessRule(let claim, let project), _):
            var kept: Permissions = []
            if case .permissions(let permissions) = value { kept = permissions }
            change.lost = history.state.limitRules(for: claim, in: project, to: kept)
            if change.lost.isEmpty { return nil }
        case (.passwords, .emergencyAdmins(let ids)):
            if !history.state.turnPasswordsOffAgain(except: ids) { change.result = .wouldLockOut }
        case (.optionalTwoFactor, nil): history.state.requireTwoFactorAgain()
        case (.admission, .person(let person)):
            guard history.state.ssoSettings.provider?.issuer == person.issuer,
                let account = refused[person]
            else { return nil }
            // An inactive account keeps an access rule from giving its owner a new one.
            let command = Command.createAgent(
                by: nil, login: account.login, name: account.name,
                passwordHash: account.passwordHash,
                isAdmin: false)
            guard case .done(let number) = history.issue(command) else {
                return Change(grant: grant, result: .undone)
            }
            update(AgentID(number)) { $0.isActive = false }
            history.state.linkAgain(AgentID(number), to: person)
        case (.bot(let id), .bot(let token, let webhookSecret, let botID)):
            guard let old = history.state.project(id)?.settings else { return nil }
            guard let token = secret(token, for: old.sealedToken, .botToken),
                let webhookSecret = secret(webhookSecret, for: old.sealedSecret, .webhookSecret)
            else { return Change(grant: grant, result: .lacksKey) }
            var new = old
            (new.sealedToken, new.sealedSecret) = (token, webhookSecret)
            guard new != old else { return nil }
            new.botID = botID
            // Another project has the bot at the target.
            if !history.issue(.updateProject(id, by: nil, new)).isDone { change.result = .undone }
        default: return nil
        }
        return change
    }

    /// Removes a member, or their permissions besides `kept`. Returns those that they lose.
    private func limit(
        _ id: AgentID, in project: ProjectID, to kept: Permissions?, _ history: inout Continuation
    ) -> Permissions? {
        var members = (history.state.project(project)?.members ?? []).filter {
            history.state.lifecycle(of: .agent($0.agent)) != .deleted
        }
        guard let place = members.firstIndex(where: { $0.agent == id }) else { return nil }
        let lost = members[place].permissions.subtracting(kept ?? [])
        guard kept == nil || !lost.isEmpty else { return nil }
        members[place].permissions.subtract(lost)
        if members[place].permissions.isEmpty { members.remove(at: place) }
        history.issue(.setMembers(project, by: nil, members))
        return lost
    }
}
