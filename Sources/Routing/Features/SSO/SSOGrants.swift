import Wire

// The permissions that rules give and take back. Those that a manager gave are never touched.
extension RoutingState {
    func acceptsGrants(_ project: ProjectID) -> Bool {
        lifecycle(of: .project(project)) ?? .deleted != .deleted
    }

    /// Keeps rules from changing the members about which a what-if replay asks.
    mutating func exemptFromRules(_ project: ProjectID) { features.sso.exemptProject = project }

    private func followsRules(_ project: ProjectID) -> Bool {
        acceptsGrants(project) && project != features.sso.exemptProject
    }

    /// Returns the permissions that the account now has only because of the rules.
    mutating func grant(_ wanted: [SSOGrant], to id: AgentID, replacing old: [SSOGrant])
        -> [SSOGrant]
    {
        var added: [SSOGrant] = []
        for project in Set((wanted + old).map(\.project)).sorted() where followsRules(project) {
            let present = self.project(project)!.member(id)?.permissions ?? []
            let byHand = present.subtracting(old.permissions(in: project))
            let new = byHand.union(wanted.permissions(in: project))
            let isSet = new == present || setPermissions(new, of: id, in: project)
            let byRules = (isSet ? new : present).subtracting(byHand)
            if !byRules.isEmpty { added.append(SSOGrant(byRules, in: project)) }
        }
        return added
    }

    /// False if the project is full.
    private mutating func setPermissions(_ new: Permissions, of id: AgentID, in project: ProjectID)
        -> Bool
    {
        let before = self.project(project)!
        var members = before.members.filter { lifecycle(of: .agent($0.agent)) != .deleted }
        if new.isEmpty {
            members.removeAll { $0.agent == id }
        } else if let place = members.firstIndex(where: { $0.agent == id }) {
            members[place].permissions = new
        } else {
            // Where a manager has picked the agents who get customers, a rule adds none.
            let isInScope = before.settings.scope == .allAgents
            members.append(Member(agent: id, permissions: new, isInScope: isInScope))
        }
        return performCounted(.setMembers(project, by: nil, members)).isDone
    }

    /// Whether `SSOCommand.applyRules` with these grants would change an account's permissions.
    public func permissionsDiffer(of id: AgentID, from wanted: [SSOGrant]) -> Bool {
        let old = ssoIdentity(of: id)?.granted ?? []
        return Set((wanted + old).map(\.project)).filter(acceptsGrants).contains { project in
            let present = self.project(project)?.member(id)?.permissions ?? []
            let byHand = present.subtracting(old.permissions(in: project))
            return present != byHand.union(wanted.permissions(in: project))
        }
    }

    /// The part of some grants that an account already has.
    public func held(_ grants: [SSOGrant], by id: AgentID) -> [SSOGrant] {
        grants.map {
            let present = project($0.project)?.member(id)?.permissions ?? []
            return SSOGrant($0.permissions.intersection(present), in: $0.project)
        }
    }

    /// Applies `SSOCommand.applyRules`.
    mutating func applyRules(to id: AgentID, _ generation: Int64, _ wanted: [SSOGrant]) -> Outcome {
        guard wanted.count <= SSOSettings.Limits.rules else { return .refused(.invalid("grants")) }
        guard var identity = ssoIdentity(of: id), identity.generation == generation else {
            return .duplicate
        }
        // A rule may have been deleted since the leader read it.
        let offered = ssoSettings.rules.map(\.grant)
        guard wanted.allSatisfy({ offered.permissions(in: $0.project).contains($0.permissions) })
        else { return .duplicate }
        identity.granted = grant(wanted, to: id, replacing: identity.granted)
        storeSSO(identity, of: id)
        return .done(id: id.rawValue)
    }

    /// Takes back the permissions that no rule gives to anybody any more.
    mutating func withdrawGrantsWithoutRule() {
        let offered = Dictionary(
            ssoSettings.rules.map { ($0.grant.project, $0.grant.permissions) },
            uniquingKeysWith: { $0.union($1) })
        var lost: [ProjectID: [AgentID: Permissions]] = [:]
        for id in features.sso.identities.keys.sorted() {
            limitGrants(of: id) { grant in
                let gone = grant.permissions.subtracting(offered[grant.project] ?? [])
                if !gone.isEmpty { lost[grant.project, default: [:]][id] = gone }
                return grant.permissions.subtracting(gone)
            }
        }
        for (id, losses) in lost.sorted(by: { $0.key < $1.key }) where followsRules(id) {
            var members = project(id)!.members
            for place in members.indices {
                members[place].permissions.subtract(losses[members[place].agent] ?? [])
            }
            members.removeAll {
                $0.permissions.isEmpty && losses[$0.agent] != nil
                    || lifecycle(of: .agent($0.agent)) == .deleted
            }
            _ = performCounted(.setMembers(id, by: nil, members))
        }
    }

    /// Lists who has each permission from a rule, so that the audit log shows who loses it.
    func addGrantHolders(to facts: inout AuditFacts) {
        var holders: [String: [String]] = [:]
        for (id, identity) in features.sso.identities.sorted(by: { $0.key < $1.key }) {
            for grant in held(identity.granted, by: id) where acceptsGrants(grant.project) {
                for word in grant.permissions.auditWords {
                    holders["granted \(grant.project) \(word)", default: []].append("\(id)")
                }
            }
        }
        // A longer value could be cut in the middle of an ID.
        let idsPerPart = AuditLine.Limits.value / "\(Int64.max) ".utf8.count
        for (field, ids) in holders.sorted(by: { $0.key < $1.key }) {
            for start in stride(from: 0, to: ids.count, by: idsPerPart) {
                let part = ids[start...].prefix(idsPerPart).joined(separator: " ")
                facts.add(Text("\(field) \(start / idsPerPart + 1)"), Text(part))
            }
        }
    }

    /// A permission that a manager has removed or added no longer belongs to a rule.
    mutating func releaseGrants(in id: ProjectID, editedFrom before: [Member]) {
        guard level.has(.accessRuleChecks), !features.sso.identities.isEmpty else { return }
        var edited: [AgentID: Permissions] = [:]
        for member in before + project(id)!.members {
            edited[member.agent, default: []].formSymmetricDifference(member.permissions)
        }
        for (agent, changed) in edited.sorted(by: { $0.key < $1.key }) where !changed.isEmpty {
            limitGrants(of: agent) { $0.permissions.subtracting($0.project == id ? changed : []) }
        }
    }

    private mutating func limitGrants(of id: AgentID, to kept: (SSOGrant) -> Permissions) {
        guard var identity = features.sso.identities[id] else { return }
        identity.granted = identity.granted.map { SSOGrant(kept($0), in: $0.project) }
            .filter { !$0.permissions.isEmpty }
        storeSSO(identity, of: id)
    }
}

extension [SSOGrant] {
    fileprivate func permissions(in project: ProjectID) -> Permissions {
        Permissions(lazy.filter { $0.project == project }.map(\.permissions))
    }
}
