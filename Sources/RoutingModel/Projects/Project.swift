/// One bot with its routing rules, as the console shows it.
public struct Project: Hashable, Sendable {
    /// The log index that created it.
    public let id: ProjectID
    /// When it was created.
    public let createdAt: LogTime
    /// The rules and the bot.
    public package(set) var settings: ProjectSettings
    /// The ordered list: whose turn follows whose.
    public package(set) var members: [Member]
    /// Counts the changes of settings and members; decisions name it.
    public package(set) var rosterVersion: UInt64
    /// Changes that Telegram may not know yet, and the health of polling.
    public package(set) var intake = IntakeState()
    /// Only an active project receives updates and has open sessions.
    public package(set) var lifecycle = Lifecycle.active
    /// Who archived the project. Its open sessions are completed in this agent's name.
    package var archivedBy: AgentID?

    package init(
        id: ProjectID, createdAt: LogTime, settings: ProjectSettings, members: [Member],
        rosterVersion: UInt64
    ) {
        (self.id, self.createdAt, self.settings, self.members) = (id, createdAt, settings, members)
        self.rosterVersion = rosterVersion
    }

    /// The policy in force: the stated one, or the mode's default.
    public var assignOffline: AssignOffline {
        if let stated = settings.assignOffline { return stated }
        switch settings.mode {
        case .roundRobin, .fairShare: return .never
        case .onlineFirst: return .after(milliseconds: 0)
        }
    }

    /// The agent's place in the list.
    @inlinable public func member(_ agent: AgentID) -> Member? {
        members.first { $0.agent == agent }
    }
}
