/// The sessions that have `UndeliveredReplies`. Derived from the rows.
struct UndeliveredSessions: Equatable, Sendable {
    /// One of the lists that a session can be in.
    enum List: Hashable, Sendable {
        /// All of a project.
        case project(ProjectID)
        /// Those of a project that are completed or with the bot.
        case ended(ProjectID)
        /// Those of one responsible agent in a project.
        case agent(AgentID, ProjectID)
    }

    private var memberships: [SessionID: [List]] = [:]
    /// No set is empty.
    private var lists: [List: OrderedSet<SessionID>] = [:]

    /// The sessions of a list.
    subscript(list: List) -> OrderedSet<SessionID> { lists[list] ?? OrderedSet() }

    /// Whether a session is in any list.
    func contains(_ id: SessionID) -> Bool { !memberships.isEmpty && memberships[id] != nil }

    /// Adds, moves or removes a session. Returns whether it was added or removed.
    @discardableResult mutating func update(_ session: Session) -> Bool {
        let wasListed = remove(session.id)
        guard case .some = session.undelivered else { return wasListed }
        var own = [List.project(session.project)]
        if session.hasEnded { own.append(.ended(session.project)) }
        if let agent = session.decidingAgent { own.append(.agent(agent, session.project)) }
        memberships[session.id] = own
        for list in own { lists[list, default: OrderedSet()].insert(session.id) }
        return !wasListed
    }

    /// Removes a session. Returns whether it was listed.
    @discardableResult mutating func remove(_ id: SessionID) -> Bool {
        guard contains(id), let own = memberships.removeValue(forKey: id) else { return false }
        for list in own {
            lists[list]!.remove(id)
            if lists[list]!.isEmpty { lists[list] = nil }
        }
        return true
    }
}

extension RoutingState {
    /// Whether a session has undelivered replies, without decoding it.
    public func hasUndeliveredReplies(_ id: SessionID) -> Bool { undelivered.contains(id) }

    /// The sessions whose undelivered replies an agent may decide about, newest first.
    public func undeliveredSessions(
        for agent: AgentID, in projects: [ProjectID], before: SessionID? = nil, limit: Int
    ) -> [SessionID] {
        let found = projects.flatMap {
            undeliveredList(for: agent, in: $0).descending(before: before, limit: limit)
        }
        return Array(found.sorted(by: >).prefix(limit))
    }

    /// The number of those sessions in one project.
    public func undeliveredCount(for agent: AgentID, in project: ProjectID) -> Int {
        undeliveredList(for: agent, in: project).count
    }

    /// How many sessions with undelivered replies are completed or with the bot, and the newest.
    public func endedUndelivered(
        in project: ProjectID, limit: Int
    ) -> (count: Int, sessions: [SessionID]) {
        let all = undelivered[.ended(project)]
        return (all.count, all.descending(before: nil, limit: limit))
    }

    private func undeliveredList(for agent: AgentID, in project: ProjectID) -> OrderedSet<SessionID>
    {
        if isManager(agent, of: project) { return undelivered[.project(project)] }
        return canReply(agent, project) ? undelivered[.agent(agent, project)] : OrderedSet()
    }

    /// Traps if the marks, their index and the outbox disagree. For tests.
    func checkUndelivered() {
        var fresh = UndeliveredSessions()
        for id in sessions.sortedKeys {
            let session = sessions[id]!
            guard let messages = session.undelivered?.messages else { continue }
            fresh.update(session)
            precondition(level.has(.undeliveredList) && !isForgotten(session) && !session.isBotOnly)
            precondition(!messages.isEmpty && messages == Set(messages).sorted())
            precondition(
                messages.allSatisfy { outgoing[$0]?.session == id && outgoing[$0]!.state.isStuck })
        }
        precondition(fresh == undelivered)
    }
}
