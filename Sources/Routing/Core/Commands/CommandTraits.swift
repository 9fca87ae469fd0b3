import Wire

/// What the replica, the audit log and conditional requests need to know about a command.
struct CommandTraits {
    /// The thing that a command acts on, if a request can depend on its version.
    enum Target {
        /// An existing setting that the command changes. `If-Match` can guard the command.
        case setting(Setting)
        /// A session whose owner or state an agent changes.
        case session(SessionID)
        /// A session whose customer an agent writes to, claiming it if it waits.
        case reply(SessionID)
    }

    /// The lowest feature level that has the command, with these field values.
    var level: FeatureLevel
    /// The account that gave the command; nil if a node or an operator gave it.
    var actor: AgentID?
    /// The audit log's entry; nil if the command changes no configuration.
    var audit: Audited?
    var target: Target?
    /// Whether the command has keys of its own by which a repetition changes nothing. The replica
    /// stores the outcome of every other command, to apply it exactly once.
    var isIdempotent: Bool
    /// Whether only an operator may give the command, and never an API token.
    var isForOperators: Bool

    init(
        _ level: FeatureLevel, by actor: AgentID? = nil,
        audit: (AuditLine.Act, AuditSubject)? = nil, on target: Target? = nil,
        isIdempotent: Bool = false, isForOperators: Bool = false
    ) {
        self.level = level
        self.actor = actor
        self.audit = audit.map { Audited(act: $0, subject: $1) }
        self.target = target
        self.isIdempotent = isIdempotent
        self.isForOperators = isForOperators
    }
}

extension Command {
    /// The lowest level at which the command means something: a release that does not know the
    /// level can't read it, and `apply` refuses it until the cluster is there.
    public var level: FeatureLevel { traits.level }

    /// The account that gave the command; nil if a node or an operator gave it.
    public var actor: AgentID? { traits.actor }

    /// Whether applying the command twice changes nothing the second time.
    public var isIdempotent: Bool {
        // An update is the most frequent command, and its traits take a copy of its message.
        if case .update = self { true } else { traits.isIdempotent }
    }

    /// The existing setting that the command changes.
    public var setting: Setting? {
        if case .setting(let setting) = traits.target { setting } else { nil }
    }

    /// The session whose customer an agent writes to: theirs already, or waiting and claimed by
    /// that.
    public var answered: (session: SessionID, by: AgentID)? {
        let traits = traits
        guard case .reply(let id) = traits.target, let agent = traits.actor else { return nil }
        return (id, agent)
    }

    /// The agent who replies in a session, opens it, or changes its owner or state.
    var workingAgent: AgentID? {
        // An update is the most frequent command, and its traits take a copy of its message.
        if case .update = self { nil } else { deed?.by }
    }

    /// What a person does with one session, and who.
    var deed: (session: SessionID, by: AgentID)? {
        let traits = unconditional.traits
        switch traits.target {
        case .session(let id), .reply(let id): return traits.actor.map { (id, $0) }
        case .setting, nil: return nil
        }
    }
}
