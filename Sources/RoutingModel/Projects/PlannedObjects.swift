/// Objects that a dry run assumes to exist, because earlier requests would have created them.
public struct PlannedObjects: Sendable {
    /// The ID of the first placeholder of each kind. No log index gets this high.
    public static let firstID: Int64 = 9_000_000_000_000_001

    /// The number of new agents.
    public var agents = 0
    /// The number of new projects.
    public var projects = 0
    /// The project of each new pool.
    public var pools: [ProjectID] = []
    /// The project of each new outgoing webhook.
    public var hooks: [ProjectID] = []

    /// No planned.
    public init() {}
}
