import RoutingModel

/// An agent's load and presence at one moment, as one project sees them.
public struct AgentStatus {
    /// The open sessions that are neither snoozed nor answered long ago, in all projects.
    public var open = 0
    /// Those of them that belong to this project.
    public var openInProject = 0
    /// The account's limit of open sessions in all projects; 0 means no limit.
    public var openLimit: UInt32 = 0
    /// The limit of new sessions per minute that the agent has reached, if any.
    public var rateLimit: RateLimit?
    /// The log index of the agent's last assignment; 0 before the first.
    public var lastAssignment: Int64 = 0

    /// Why the agent is not receiving sessions at a console; empty if they are.
    public var absence: Reasons = []
    /// Since when the agent has been offline or without a working tab.
    public var absentSince: LogTime?
    /// Whether the agent is available on their phone and has no visible console.
    public var reliesOnPhone = false
    /// Whether the agent must open a session on their phone before getting another.
    public var hasUnopenedSessions = false

    /// An idle agent at a console, without limits.
    public init() {}
}

/// A limit of new sessions per minute that an agent has reached.
public struct RateLimit {
    var limit: UInt32
    /// The agent's new sessions in the last minute.
    var count: UInt32
    var until: LogTime
}
