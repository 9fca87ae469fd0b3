/// One thing that statistics count. A duration is dated at its start.
public struct Fact: Hashable, Sendable {
    /// What is counted. The raw values are stored in reports.db and in `KeptTotals`.
    public enum Kind: UInt8, Sendable {
        /// A customer's message opened or reopened a session, or the bot handed it over.
        case opened
        /// A session went to an agent, by any means.
        case assigned
        /// A session was completed, or returned to the bot.
        case completed
        /// An opening was first assigned to an agent who was not receiving.
        case offline
        /// An opening was assigned in time.
        case inTime
        /// An opening was assigned late, or ended late without an agent.
        case late
        /// An opening has no agent yet. It counts as late once its time has run out.
        case waiting
        /// An agent transferred a session.
        case handedOn
        /// An agent received a transfer.
        case received
        /// A session came back from an agent.
        case bounced
        /// An agent began to own a session, or to be online.
        case began
        /// The counterpart of `began`.
        case ended
        /// The time from an opening to its first agent.
        case assignment
        /// The time from an opening to the first reply by any agent.
        case firstReply
        /// The time from an assignment to that agent's first reply. Not counted for the project.
        case agentFirstReply
        /// The time from an opening to its completion.
        case resolution
        /// A customer got a reply within the project's target. Dated at the start of the wait.
        case targetMet
        /// The target for a reply ran out. Dated at the start of the wait.
        case targetMissed
        /// A conversation began with the bot and has had no handover. Dated at its start.
        case botAlone
        /// A conversation began with the bot and was handed over. Dated at its start.
        case botReachedPerson
        /// A timer took a session from an agent. It counts as `bounced` too.
        case missed
        /// The business hours in a `firstReply`.
        case businessFirstReply
        /// The business hours in an `agentFirstReply`. Not counted for the project.
        case businessAgentFirstReply
        /// The business hours in a `resolution`.
        case businessResolution
        /// A `firstReply` lay wholly outside business hours.
        case firstReplyOutside
        /// The same for an `agentFirstReply`. Not counted for the project.
        case agentFirstReplyOutside
        /// The same for a `resolution`.
        case resolutionOutside
    }

    /// What is counted.
    public var kind: Kind
    /// The moment that decides which time range counts it.
    public var at: LogTime
    /// The agent for whom it counts as well as for the project.
    public var agent: AgentID?
    /// The length of a duration. For `began` and `ended` in kept totals, the time from `at` to each
    /// of their moments, added up. Otherwise 0.
    public var milliseconds: Int64
    /// How often it occurred; above 1 only in kept totals.
    public var count: Int64

    /// A negative duration, which follows a reset of log time, counts as 0.
    public init(
        _ kind: Kind, at: LogTime, agent: AgentID? = nil, milliseconds: Int64 = 0, count: Int64 = 1
    ) {
        self.kind = kind
        self.at = at
        self.agent = agent
        self.milliseconds = max(0, milliseconds)
        self.count = count
    }
}
