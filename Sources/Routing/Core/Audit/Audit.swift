import Wire

/// What a configuration command is about.
enum AuditSubject {
    case agent(AgentID?)
    case project(ProjectID?)
    case pool(PoolID?)
    case link(LinkID?)
    case token(APITokenID?)
    case erasure(ErasureID?)
    case cluster
    /// Something of a feature, which finds its project and describes it by its number.
    case feature(
        Int64?, project: (RoutingState, Int64) -> ProjectID?,
        facts: (RoutingState, Int64, inout AuditFacts) -> Void)

    /// A feature's part of a project's configuration.
    static func part(of id: ProjectID, _ facts: @escaping (RoutingState, inout AuditFacts) -> Void)
        -> AuditSubject
    {
        .feature(id.rawValue, project: { _, _ in id }, facts: { facts($0, &$2) })
    }

    /// The subject, once the command that makes it has told its number.
    func made(_ id: Int64) -> AuditSubject {
        switch self {
        case .agent(let known): .agent(known ?? AgentID(id))
        case .project(let known): .project(known ?? ProjectID(id))
        case .pool(let known): .pool(known ?? PoolID(id))
        case .link(let known): .link(known ?? LinkID(id))
        case .token(let known): .token(known ?? APITokenID(id))
        case .erasure(let known): .erasure(known ?? ErasureID(id))
        case .feature(let known, let project, let facts):
            .feature(known ?? id, project: project, facts: facts)
        case .cluster: .cluster
        }
    }

    /// Its number; 0 for the cluster.
    var number: Int64 {
        switch self {
        case .agent(let id): id?.rawValue ?? 0
        case .project(let id): id?.rawValue ?? 0
        case .pool(let id): id?.rawValue ?? 0
        case .link(let id): id?.rawValue ?? 0
        case .token(let id): id?.rawValue ?? 0
        case .erasure(let id): id?.rawValue ?? 0
        case .feature(let id, _, _): id ?? 0
        case .cluster: 0
        }
    }
}

/// A configuration command as the audit log sees it.
struct Audited {
    var act: AuditLine.Act
    /// Without a number where the command makes it.
    var subject: AuditSubject
    /// What the entry records of a command that leaves the configuration as it is.
    var details: [AuditFact] = []
}

extension Command {
    /// The command as an API token's holder gives it: the audit log names the token.
    public func given(by token: APITokenID?) -> Command {
        guard let token, mayGoThrough else { return self }
        return .through(token, self)
    }

    /// Whether a token's holder may give it inside another command. A raise of the level is for
    /// operators, and every release must see it as what it is.
    var mayGoThrough: Bool {
        if case .through = self { return false }
        let traits = traits
        return traits.audit != nil && !traits.isForOperators
    }
}

extension RoutingState {
    /// Does a command, and writes a line into the audit log if the configuration is otherwise
    /// since.
    mutating func performAudited(_ command: Command) -> Outcome {
        // An update is never audited, and its traits take a copy of its message.
        if case .update = command { return perform(command) }
        let traits = command.traits
        guard level.has(.auditLog), let audited = traits.audit else { return perform(command) }
        let before = facts(of: audited.subject, changedBy: audited.act)
        var project = self.project(of: audited.subject)
        let outcome = perform(command)
        guard case .done(let id) = outcome else { return outcome }
        noteChange(by: command)
        let subject = audited.subject.made(id)
        let after = facts(of: subject, changedBy: audited.act) + audited.details
        let changes = AuditLine.changes(from: before, to: after, at: level)
        guard !changes.isEmpty else { return outcome }
        project = project ?? self.project(of: subject)
        var token: APITokenID?
        if case .through(let id, _) = command { token = id }
        let line = AuditLine(
            at: now.time, actor: traits.actor, token: token, act: audited.act,
            subject: subject.number, project: project,
            changes: Array(changes.prefix(AuditLine.Limits.changes)),
            more: UInt32(max(0, changes.count - AuditLine.Limits.changes)))
        append(line, to: .changes)
        return outcome
    }

    private func project(of subject: AuditSubject) -> ProjectID? {
        switch subject {
        case .project(let id): id
        case .pool(let id): id.flatMap { pool($0) }?.project
        case .link(let id): id.flatMap { link($0) }?.settings.project
        case .erasure(let id): id.flatMap { erasure($0) }?.project
        case .feature(let id, let project, _): id.flatMap { project(self, $0) }
        case .agent, .token, .cluster: nil
        }
    }
}

extension AuditLine {
    /// Which facts are otherwise, in the order of the new ones, then those that are gone.
    static func changes(
        from before: [AuditFact], to after: [AuditFact], at level: FeatureLevel
    ) -> [Change] {
        var old: [Text: AuditFact] = [:]
        for fact in before { old[fact.field] = fact }
        var changes: [Change] = []
        for fact in after {
            let was = old.removeValue(forKey: fact.field)
            if was?.value != fact.value { changes.append(Change(from: was, to: fact, at: level)) }
        }
        for fact in before where old[fact.field] != nil {
            changes.append(Change(from: fact, to: nil, at: level))
        }
        return changes
    }
}

extension AuditLine.Change {
    /// A fact that was one thing and is another.
    fileprivate init(from before: AuditFact?, to after: AuditFact?, at level: FeatureLevel) {
        let fact = after ?? before!
        func shown(_ fact: AuditFact?) -> Text {
            guard let fact, !fact.isSecret else { return "" }
            if level.has(.readableAuditValues) {
                return fact.value.characterPrefix(bytes: AuditLine.Limits.value)
            }
            return fact.value.prefix(bytes: AuditLine.Limits.value)
        }
        self.init(
            field: fact.field, before: shown(before), after: shown(after), isSecret: fact.isSecret)
    }
}
