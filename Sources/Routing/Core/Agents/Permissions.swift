extension RoutingState {
    /// Whether the node itself (nil) or an active administrator asks.
    func isAdministrator(_ agent: AgentID?) -> Bool {
        guard let agent else { return true }
        guard let desk = deskSlots[agent] else { return false }
        return desks[desk].account.isActive && desks[desk].account.isAdmin
    }

    /// Whether the node itself (nil) or an agent who manages the project asks.
    func isManager(_ agent: AgentID?, of project: ProjectID) -> Bool {
        guard let agent else { return true }
        return permissions(of: agent, in: project).contains(.manage)
    }

    /// What an agent may do in a project: what its list says, and for administrators also to view
    /// and manage; nothing once deactivated.
    public func permissions(of agent: AgentID, in project: ProjectID) -> Permissions {
        guard let slot = roomSlots[project], let desk = deskSlots[agent],
            desks[desk].account.isActive
        else { return [] }
        // `Project.member` would copy the whole project here.
        let own = rooms[slot].project.members.first { $0.agent == agent }?.permissions ?? []
        return desks[desk].account.isAdmin ? own.union([.view, .manage]) : own
    }

    /// Whether an agent may find and read a session.
    ///
    /// *reply*: own, waiting, the bot's, and completed ones last owned or of own customers.
    /// *view* and *manage*: all.
    public func canSee(_ agent: AgentID, _ id: SessionID) -> Bool {
        guard let project = sessions.project(of: id) else { return false }
        return canSee(agent, id, in: project, sessions.standing(of: id)!)
    }

    /// Whether an agent may find and read a session as it is.
    func canSee(_ agent: AgentID, _ session: Session) -> Bool {
        let holder = session.state == .completed ? session.lastOwner : session.owner
        return canSee(agent, session.id, in: session.project, (session.state, holder))
    }

    private func canSee(
        _ agent: AgentID, _ id: SessionID, in project: ProjectID,
        _ standing: @autoclosure () -> (state: Session.State, agent: AgentID?)
    ) -> Bool {
        let permissions = permissions(of: agent, in: project)
        if !permissions.isDisjoint(with: [.view, .manage]) { return true }
        guard permissions.contains(.reply) else { return false }
        let (state, holder) = standing()
        switch state {
        case .unassigned, .bot: return true
        case .assigned: return holder == agent
        case .completed:
            return holder == agent
                || coveredSessions(of: agent, in: roomSlots[project]!)?.contains(id) == true
        }
    }
}
