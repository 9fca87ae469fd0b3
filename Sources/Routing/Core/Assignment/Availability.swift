import Assignment

/// Whether a project would assign a new session to one of its members.
public struct Availability: Sendable {
    /// The member as the router assesses them for a session without a pool.
    public var candidate: Candidate
    /// When the project opens, if it holds sessions outside business hours now.
    public var heldUntil: LogTime?
    /// Whether agents claim the project's sessions instead of being assigned them.
    public var isClaimOnly: Bool
    /// Whether the project assigns sessions to absent agents when no agent is online.
    public var assignsOffline: Bool
}

extension RoutingState {
    /// An agent's availability in a project; nil if the agent is not a member.
    public func availability(
        of agent: AgentID, in project: ProjectID, at time: LogTime
    ) -> Availability? {
        guard let slot = roomSlots[project], let member = rooms[slot].team.member(agent) else {
            return nil
        }
        var assignsOffline = false
        if case .after = rooms[slot].project.assignOffline { assignsOffline = true }
        return Availability(
            candidate: assess(member, in: slot, at: time),
            heldUntil: heldUntil(slot, at: time),
            isClaimOnly: rooms[slot].project.settings.claimOnly, assignsOffline: assignsOffline)
    }

    /// The projects that list an agent as a member, in order of creation.
    public func memberships(of agent: AgentID) -> [ProjectID] {
        deskSlots[agent].map { desks[$0].rooms.map { rooms[$0].project.id } } ?? []
    }
}
