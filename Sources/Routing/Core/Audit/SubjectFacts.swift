import Wire

extension RoutingState {
    /// Everything that is configured of a subject and that an act may change; nothing of what is
    /// not there.
    func facts(of subject: AuditSubject, changedBy act: AuditLine.Act) -> [AuditFact] {
        var facts = AuditFacts()
        if AuditLine.Act.ofLifecycle.contains(act), let state = lifecycle(ofSubject: subject) {
            facts.add("status", Text(state.word))
        }
        switch subject {
        case .agent(let id?) where act.isAboutSignIn:
            let factor = twoFactor(of: id)
            facts.add("twoFactor", factor != nil)
            facts.add("authenticator", secret: factor?.sealedSecret ?? [])
            if act == .replacedRecoveryCodes {
                facts.add("recoveryCodes", secret: factor?.recoveryHashes.flatMap(\.utf8) ?? [])
            }
            factor.map { facts.add("recoveryCodesLeft", $0.recoveryHashes.count) }
            facts.add("signIns", signIns(of: id).count)
        case .cluster where act.isAboutSignIn: facts.add("twoFactorRequired", isTwoFactorRequired)
        case .agent(let id): id.flatMap { agent($0) }.map { add($0, to: &facts) }
        case .project(let id?) where act == .storedFile || act == .deletedFile:
            for file in storedFiles(of: id) { facts.add(Text("file \(file.id)"), file.name) }
        case .project(let id):
            id.flatMap { project($0) }.map { project in
                if act.changesSettings { facts.add(project.settings, at: level) }
                add(project, to: &facts)
                addFeatureFacts(of: project.id, to: &facts)
            }
        case .pool(let id): id.flatMap { pool($0) }.map { facts.add($0) }
        case .link(let id): id.flatMap { link($0) }.map { facts.add($0) }
        case .token(let id):
            tokens.values.first { $0.id == id }.map { token in
                facts.add("name", token.name)
                facts.add("agent", token.agent.rawValue)
                facts.add("scopes", token.scopes.rawValue)
                token.ends.map { facts.add("ends", Text("\($0.milliseconds)")) }
                facts.add("token", secret: token.tokenHash)
            }
        case .feature(let id, _, let describe): id.map { describe(self, $0, &facts) }
        case .erasure(let id):
            id.flatMap { erasure($0) }.map { facts.add("customer", $0.pseudonym.rawValue) }
        case .cluster:
            facts.add("level", level.rawValue)
            keyRotation.map { facts.add("clusterKey", secret: $0.fingerprint) }
        }
        return facts.list
    }

    private func lifecycle(ofSubject subject: AuditSubject) -> Lifecycle? {
        switch subject {
        case .agent(let id): id.flatMap { agent($0) }?.lifecycle
        case .project(let id): id.flatMap { project($0) }?.lifecycle
        case .link(let id): id.flatMap { link($0) }?.lifecycle
        case .pool, .token, .erasure, .cluster, .feature: nil
        }
    }

    private func add(_ agent: Agent, to facts: inout AuditFacts) {
        facts.add("login", agent.login)
        facts.add("name", agent.name)
        facts.add("password", secret: agent.passwordHash.utf8)
        facts.add("isAdmin", agent.isAdmin)
        facts.add("isActive", agent.isActive)
        facts.add("openLimit", agent.openLimit)
        facts.add("newPerMinute", agent.newPerMinute)
        facts.add("signIns", signIns(of: agent.id).count)
    }

    /// What belongs to a project beside its settings.
    private func add(_ project: Project, to facts: inout AuditFacts) {
        facts.add("members", Text(project.members.map { "\($0.agent)" }.joined(" ")))
        for member in project.members {
            let words = member.permissions.auditWords + (member.isInScope ? ["inScope"] : [])
            // Joined as bytes: a project can have tens of thousands of tags on its members.
            var value = Text(words.joined(" "))
            for tag in member.tags {
                if !value.isEmpty { value.utf8.append(UInt8(ascii: " ")) }
                value.utf8 += tag.utf8
            }
            if member.weight != Member.defaultWeight {
                value.utf8 += "\(value.isEmpty ? "" : " ")weight=\(member.weight)".utf8
            }
            facts.add(Text("member \(member.agent)"), value)
        }
        if let point = webhookPoint(of: project.id) {
            facts.add("webhook", point.url)
            if !point.ipAddress.isEmpty { facts.add("webhookAddress", point.ipAddress) }
        }
        records.books[project.id].map { facts.add($0) }
    }
}

extension AuditLine.Act {
    /// Whether a project's settings may be otherwise afterwards: they are many facts.
    fileprivate var changesSettings: Bool {
        switch self {
        case .changedMembers, .changedDesk, .changedModeration, .changedWebhook: false
        default: true  // New and changed projects; whatever else is done is not done to one.
        }
    }
}
