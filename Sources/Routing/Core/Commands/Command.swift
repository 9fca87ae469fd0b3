import Wire

/// What can be asked of the routing state machine. Each is one log entry; `RoutingState.apply`
/// gives its outcome. Tags are never reused.
///
/// A new command belongs in a `CommandFamily`. The direct cases are the frequent commands, which
/// avoid the cost of an existential, and older ones. Large payloads are `indirect`, because every
/// command is copied at the size of the largest.
public enum Command: Hashable, Sendable {
    /// A command of one feature; see `CommandFamily`.
    indirect case family(FamilyCommand)

    /// Nothing but the passing of log time: due deadlines fire.
    case advance
    /// The first administrator; refused as `alreadyExists` once any agent exists.
    case bootstrap(login: Text, name: Text, passwordHash: Text)

    /// A new agent; the outcome carries its id. For `loginKey`, see `Agent.loginKey`.
    case createAgent(
        by: AgentID?, login: Text, name: Text, passwordHash: Text, isAdmin: Bool,
        loginKey: UInt64? = nil)
    /// Changes the given fields of an agent; nil leaves a field.
    indirect case updateAgent(AgentID, by: AgentID?, AgentChange)
    /// A browser signed in: `tokenHash` is SHA-256 of its cookie. `details` need level 3.
    indirect case signIn(
        AgentID, tokenHash: [UInt8], idleMilliseconds: Int64, absoluteMilliseconds: Int64,
        details: SignInDetails? = nil)
    /// The browser signed out, or was signed out.
    case signOut(AgentID, tokenHash: [UInt8])

    /// A new project; the outcome carries its id. `sealed` fields are encrypted by the ingress.
    indirect case createProject(by: AgentID?, ProjectSettings)
    /// Replaces a project's settings.
    indirect case updateProject(ProjectID, by: AgentID?, ProjectSettings)
    /// Replaces a project's ordered list of members, in one command.
    /// The sessions of who leaves go back to the queue, or to `handOver`.
    case setMembers(ProjectID, by: AgentID?, [Member], handOver: AgentID? = nil)
    /// A new named pool of a project; the outcome carries its id.
    indirect case createPool(by: AgentID?, ProjectID, PoolSettings)
    /// Replaces a pool's settings.
    indirect case updatePool(PoolID, by: AgentID?, PoolSettings)
    /// A pool is no more; what was for it is for the whole project.
    case removePool(PoolID, by: AgentID?)
    /// A new link; refused as `alreadyExists` when the code is taken.
    indirect case createLink(by: AgentID?, LinkSettings)
    /// Replaces a link's settings.
    indirect case updateLink(LinkID, by: AgentID?, LinkSettings)

    /// A Telegram update, decoded at the ingress. Idempotent by (project, update id).
    case update(InboundUpdate)
    /// Clicks from one node's spool. Idempotent by (spool epoch, sequence).
    case clicks([Click])

    /// A node opens, renews or changes the leases of its console connections, all in one entry.
    case renewLeases(node: UInt64, incarnation: UInt64, [Lease])
    /// Console connections closed.
    case closeConnections(node: UInt64, incarnation: UInt64, [UInt64])
    /// The agent's declared availability.
    case setAway(AgentID, Bool)

    /// Level 4: an agent's message to a customer. On a waiting session it claims first.
    indirect case send(OutgoingMessage)
    /// `send` of a plain text, for clusters below level 4 and for the journal.
    case reply(SessionID, by: AgentID, text: Text)
    /// Take a waiting session; compare-and-set on its version.
    case claim(SessionID, by: AgentID, version: UInt64)
    /// Hand a session to an agent, or to whom the mode decides (`to` nil). `confirmed` accepts an
    /// agent who is offline, away or full, which is recorded as an override.
    case transfer(
        SessionID, by: AgentID, to: AgentID?, version: UInt64, remark: Text, confirmed: Bool)
    /// Put a session back into the queue at its old place, its giver excluded.
    case giveBack(SessionID, by: AgentID, version: UInt64)
    /// A manager takes a session over.
    case takeOver(SessionID, by: AgentID, version: UInt64)
    /// The desk bars (true) a customer, or lets them in again. With the version of the session that
    /// it saw: refused if that is another now.
    case bar(TelegramID, of: ProjectID, by: AgentID, Bool, version: UInt64? = nil)
    /// A node tells what a project's hours are in UTC.
    indirect case resolveHours(ProjectID, Hours, OpenTimes)
    /// End a session.
    case complete(SessionID, by: AgentID, version: UInt64)
    /// Open a completed session again for the agent who asks (undo).
    case reopen(SessionID, by: AgentID, version: UInt64)

    /// A new leader's office: older `sending` become `uncertain`.
    case beginEpoch(UInt64)
    /// The sender is about to call the Bot API for these messages.
    case startSending([OutboxID], epoch: UInt64)
    /// What became of a call; ignored unless the message is `sending` in this epoch.
    indirect case finishSending(OutboxID, epoch: UInt64, DeliveryResult)
    /// A person asks to repeat a `failed` or `uncertain` message.
    case resend(OutboxID, by: AgentID)

    /// The cluster does from here on what this level says; never goes down.
    case raiseLevel(to: FeatureLevel)
    /// Level 3: log time goes back to this entry's time. Only the leader proposes it.
    case resetTime

    // From the second level on.

    /// An administrator signs an agent out everywhere, which takes them offline at once.
    case forceOffline(AgentID, by: AgentID?)
    /// A new API token that acts for an agent, until it ends or is revoked; `tokenHash` is its
    /// SHA-256. The outcome has its id.
    case createToken(
        by: AgentID?, name: Text, for: AgentID, tokenHash: [UInt8], scopes: TokenScopes,
        ends: LogTime? = nil)
    /// An API token counts no more.
    case revokeToken(APITokenID, by: AgentID?)
    /// An agent's note on a session for themselves alone.
    case addNote(SessionID, by: AgentID, text: Text)
    /// An agent's remark on a session for all who see it.
    case addRemark(SessionID, by: AgentID, text: Text)
    /// Sets and removes tags of a session.
    case setTags(SessionID, by: AgentID, add: [Text], remove: [Text])
    /// Replaces what a project's desk says and files by.
    indirect case setDeskBook(ProjectID, by: AgentID?, DeskBook)
    /// An agent changes or deletes a message of theirs that is at Telegram. The node that took it
    /// in has read in the history whose it is.
    indirect case revise(SessionID, by: AgentID, SentMessage, Revision, Verdict?)
    /// An agent changes or withdraws a message of theirs that has not gone yet.
    indirect case reviseQueued(OutboxID, by: AgentID, Revision, Verdict?)
    /// A node holds no agents' files any more but those that came to one incarnation of it (nil:
    /// none). Idempotent.
    case forgetFiles(holder: UInt64, but: UInt64?)
    /// A new link with terms; refused as `alreadyExists` when the code is taken.
    indirect case makeLink(by: AgentID?, LinkSettings, LinkTerms)
    /// Replaces a link's settings and terms; compare-and-set on its version if one is given.
    indirect case editLink(LinkID, by: AgentID?, version: UInt64?, LinkSettings, LinkTerms)
    /// A node tells its public URL; empty: it has none any more.
    case tellURL(node: UInt64, Text)
    /// A project's webhook points somewhere else now, or is about to.
    indirect case pointWebhook(ProjectID, WebhookPoint)
    /// Records what a node has learned about a project's webhook or polling.
    indirect case reportIntake(ProjectID, IntakeReport)
    /// A configuration command that an API token's holder gives; the audit log names the token.
    indirect case through(APITokenID, Command)
    /// A command on a setting, or an answer that claims a waiting session, that is done if nothing
    /// has changed that since this version; see `Setting`.
    indirect case ifUnchanged(since: UInt64, Command)
    /// A browser goes on at another address: its sign-in has another cookie from here on, and the
    /// old one counts no more. Both are SHA-256.
    case moveSignIn(from: [UInt8], to: [UInt8])
}

/// Fields of an agent to change; nil leaves a field as it is.
public struct AgentChange: Hashable, Sendable {
    /// Display name.
    public var name: Text?
    /// Encoded scrypt hash.
    public var passwordHash: Text?
    /// Whether the agent administers the whole installation.
    public var isAdmin: Bool?
    /// A deactivated agent is given nothing and can't sign in.
    public var isActive: Bool?
    /// Open sessions over all projects; 0 is no limit.
    public var openLimit: UInt32?
    /// New sessions a minute over all projects; 0 is no limit.
    public var newPerMinute: UInt32?
    /// With a deactivation: who gets the sessions, where they can; nil: the queue.
    public var handOver: AgentID?
    /// With a new password, from the second level on: the sign-in that goes on, by the SHA-256 of
    /// its cookie. All others of the agent end; nil: every one.
    public var staying: [UInt8]?
    /// A change of nothing.
    public init() {}
}

/// One console connection, as its node reports it.
public struct Lease: Hashable, Sendable {
    /// The node's number for the connection.
    public var connection: UInt64
    /// Whose.
    public var agent: AgentID
    /// Whether the page is visible.
    public var isVisible: Bool
    /// Whether the browser grants notifications.
    public var mayNotify: Bool
    /// The last log index that the page showed.
    public var shownIndex: UInt64
    /// For how long a hidden page has been so, where the cluster does not know: milliseconds. From
    /// the second level on.
    public var hiddenMilliseconds: UInt32 = 0
    /// How long ago the agent touched the page, if that is not reported yet (level 8).
    public var touchedMillisecondsAgo: UInt32?
    /// A lease of these parts.
    public init(
        connection: UInt64, agent: AgentID, isVisible: Bool, mayNotify: Bool = false,
        shownIndex: UInt64 = 0
    ) {
        self.connection = connection
        self.agent = agent
        self.isVisible = isVisible
        self.mayNotify = mayNotify
        self.shownIndex = shownIndex
    }
}

extension [Lease] {
    /// Whether any says for how long its page has been hidden, which the first level can't.
    var tellHiddenTimes: Bool { contains { $0.hiddenMilliseconds > 0 } }
    var reportTouches: Bool { contains { $0.touchedMillisecondsAgo != nil } }
}
