import Wire

/// What an agent may do in a project.
public struct Permissions: OptionSet, Hashable, Sendable {
    /// The bits.
    public let rawValue: UInt8
    /// The permissions with these bits.
    public init(rawValue: UInt8) { self.rawValue = rawValue }
    /// See all of the project's sessions.
    public static let view = Permissions(rawValue: 1)
    /// Answer customers and be given sessions.
    public static let reply = Permissions(rawValue: 2)
    /// Hand one's sessions on.
    public static let transfer = Permissions(rawValue: 4)
    /// Manage the project.
    public static let manage = Permissions(rawValue: 8)
    /// Send broadcasts (level 4). Managing the project does not include it.
    public static let broadcast = Permissions(rawValue: 16)
    /// Those that every feature level has.
    public static let all: Permissions = [.view, .reply, .transfer, .manage]
}

/// A place in a project's ordered list.
public struct Member: Hashable, Sendable {
    /// Who.
    public var agent: AgentID
    /// What they may do here.
    public var permissions: Permissions
    /// Whether they are named when the scope is *specified agents*.
    public var isInScope: Bool
    /// Languages and skills; see `MemberRule`.
    public var tags: [Text]
    /// Their share of the leads in the mode *fair share*, relative to the others' (level 7).
    public var weight: UInt32

    /// The weight of a member who was given none.
    public static let defaultWeight: UInt32 = 100
    /// The weights that a member can have.
    public static let weights: ClosedRange<UInt32> = 1...1000

    /// A member of these parts.
    public init(
        agent: AgentID, permissions: Permissions, isInScope: Bool = true, tags: [Text] = [],
        weight: UInt32 = defaultWeight
    ) {
        self.weight = weight
        self.agent = agent
        self.permissions = permissions
        self.isInScope = isInScope
        self.tags = tags
    }
}
