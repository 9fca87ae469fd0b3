/// How much of a bot's rate limit one node has used since its previous report.
public struct BotUsage: Hashable, Sendable {
    /// The bot's project.
    public var project: ProjectID
    /// The node that reports.
    public var node: UInt64
    /// The messages that it has sent.
    public var calls: UInt32
    /// Whether calls of the program wait there for the rate limit.
    public var isWaiting: Bool

    /// A report of these parts.
    public init(project: ProjectID, node: UInt64, calls: UInt32, isWaiting: Bool) {
        (self.project, self.node, self.calls, self.isWaiting) = (project, node, calls, isWaiting)
    }
}
