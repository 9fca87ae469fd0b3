/// The sessions that one agent may see at one moment, by the rule of `canSee`.
///
/// Lists and searches read these and nothing else, so their page sizes and cursors cannot depend on
/// hidden sessions. The sets share their storage with the state and may be read on any thread.
public struct VisibleSessions: Sendable {
    /// Disjoint and not empty.
    private var sets: [OrderedSet<SessionID>] = []
    fileprivate var evicted = EvictionIndex()
    /// The lists of `evicted` that belong to them.
    private var lists: Set<EvictionIndex.List> = []

    /// No sessions.
    public init() {}

    /// Whether a session is among them.
    public func contains(_ id: SessionID) -> Bool {
        if sets.contains(where: { $0.contains(id) }) { return true }
        guard !lists.isEmpty, let stub = evicted.stub(of: id) else { return false }
        if stub.isBotOnly { return lists.contains(.bot(stub.project)) }
        return lists.contains(.project(stub.project))
            || stub.lastOwner.map { lists.contains(.agent($0, stub.project)) } ?? false
    }

    /// At most `limit` of them, newest first, from the end or from before an id.
    public func newest(before: SessionID?, limit: Int) -> [SessionID] {
        var found: [SessionID] = []
        func merge(_ ids: [SessionID]) {
            let oldest = found.count == limit ? found.last : nil
            let newer = ids.prefix { id in oldest.map { id > $0 } ?? true }
            if !newer.isEmpty { found = Array((found + newer).sorted(by: >).prefix(limit)) }
        }
        for set in sets { merge(set.descending(before: before, limit: limit)) }
        // The order of the lists does not affect the result.
        for list in lists {
            merge(
                evicted[list].descending(before: before?.rawValue, limit: limit).map(SessionID.init)
            )
        }
        return found
    }

    fileprivate mutating func add(_ list: EvictionIndex.List) {
        if !evicted[list].isEmpty { lists.insert(list) }
    }

    fileprivate mutating func add(_ set: OrderedSet<SessionID>?) {
        if let set, !set.isEmpty { sets.append(set) }
    }
}

/// The length of each session list of one agent in one project.
public struct SessionCounts: Sendable {
    /// Open sessions that are assigned to the agent and not snoozed.
    public var mine = 0
    /// The agent's snoozed sessions.
    public var snoozed = 0
    /// Unassigned sessions.
    public var waiting = 0
    /// Completed sessions that the agent may see.
    public var completed = 0
    /// All sessions that the agent may see.
    public var all = 0
    /// Open sessions without a first reply; 0 unless the agent manages the project.
    public var alerted = 0
    /// Open sessions that are with the bot.
    public var bot = 0
}

extension RoutingState {
    /// How long after an assignment a late claim or reply is told who has the session.
    static let contestMilliseconds: Int64 = 120_000

    /// The sessions that an agent may see in these projects, or only the completed ones.
    public func sessions(
        seenBy agent: AgentID, in projects: [ProjectID], completedOnly: Bool = false
    ) -> VisibleSessions {
        var visible = VisibleSessions()
        visible.evicted = sessions.evicted
        guard let desk = deskSlots[agent] else { return visible }
        for project in projects {
            guard let slot = roomSlots[project] else { continue }
            if seesAllSessions(agent, of: project) {
                visible.add(completedOnly ? rooms[slot].completed : rooms[slot].sessions)
                visible.add(.project(project))
            } else if canReply(agent, project) {
                visible.add(desks[desk].completed[project])
                visible.add(.agent(agent, project))
                visible.add(coveredSessions(of: agent, in: slot))
                if completedOnly { continue }
                visible.add(rooms[slot].queue.sessions)
                visible.add(desks[desk].openSessions(in: project))
            }
        }
        return visible
    }

    /// The sessions of bots that an agent may see in these projects: the open ones, those that were
    /// completed without a person, or both.
    public func botSessions(
        seenBy agent: AgentID, in projects: [ProjectID], open: Bool, completed: Bool
    ) -> VisibleSessions {
        var visible = VisibleSessions()
        visible.evicted = sessions.evicted
        for project in projects {
            let seesAll = seesAllSessions(agent, of: project)
            if open, seesAll || canReply(agent, project) { visible.add(botSessions[project]?.open) }
            guard completed, seesAll else { continue }
            visible.add(botSessions[project]?.completed)
            visible.add(.bot(project))
        }
        return visible
    }

    /// All sessions of a project, or only the completed ones.
    func sessions(in project: ProjectID, completedOnly: Bool) -> VisibleSessions {
        var all = VisibleSessions()
        guard let slot = roomSlots[project] else { return all }
        all.evicted = sessions.evicted
        all.add(completedOnly ? rooms[slot].completed : rooms[slot].sessions)
        all.add(.project(project))
        return all
    }

    /// The oldest session of a project.
    public func oldestSession(in project: ProjectID) -> SessionID? {
        let evicted = sessions.evicted[.project(project)].firstKey.map(SessionID.init)
        return [roomSlots[project].flatMap { rooms[$0].sessions.first }, evicted]
            .compactMap { $0 }.min()
    }

    /// Counts the sessions that an agent may see in a project, without visiting any session.
    public func sessionCounts(seenBy agent: AgentID, in project: ProjectID) -> SessionCounts {
        var counts = SessionCounts()
        let permissions = permissions(of: agent, in: project)
        guard let desk = deskSlots[agent], let slot = roomSlots[project],
            !permissions.isDisjoint(with: [.reply, .view, .manage])
        else { return counts }
        counts.mine = desks[desk].activeCount(in: project)
        counts.snoozed = desks[desk].snoozedCount(in: project)
        counts.waiting = rooms[slot].queue.count
        counts.bot = botSessionCount(in: project)
        if permissions.isDisjoint(with: [.view, .manage]) {
            counts.completed = desks[desk].completed[project]?.count ?? 0
            counts.completed += sessions.evicted[.agent(agent, project)].count
            counts.completed += coveredSessions(of: agent, in: slot)?.count ?? 0
            counts.all = counts.mine + counts.snoozed + counts.waiting + counts.completed
        } else {
            let evicted = sessions.evicted[.project(project)].count
            counts.completed = rooms[slot].completed.count + evicted
            counts.all = rooms[slot].sessions.count + evicted
        }
        if permissions.contains(.manage) { counts.alerted = rooms[slot].alerted.count }
        return counts
    }

    /// The project of a session, without decoding the rest of it.
    public func project(of id: SessionID) -> ProjectID? { sessions.project(of: id) }

    /// The log time of the last entry that was applied.
    public var entryTime: LogTime { now.time }

    /// The projects in which an agent has any permission, in order of creation.
    public func projects(seenBy agent: AgentID) -> [ProjectID] {
        rooms.map(\.project.id).filter { !permissions(of: agent, in: $0).isEmpty }
    }

    /// Whether an agent may see every session of a project.
    public func seesAllSessions(_ agent: AgentID, of project: ProjectID) -> Bool {
        !permissions(of: agent, in: project).isDisjoint(with: [.view, .manage])
    }

    /// How many of an agent's open sessions a viewer may see, without the snoozed ones.
    public func openCount(of agent: AgentID, seenBy viewer: AgentID) -> Int {
        openCounts(of: agent, seenBy: viewer).reduce(0) { $0 + $1.count - $1.snoozed }
    }

    /// How many of those count towards `openLimit`.
    public func load(of agent: AgentID, seenBy viewer: AgentID) -> Int {
        openCounts(of: agent, seenBy: viewer).reduce(0) { $0 + $1.count - $1.snoozed - $1.quiet }
    }

    private func openCounts(of agent: AgentID, seenBy viewer: AgentID) -> [AgentDesk.OpenCount] {
        guard let desk = deskSlots[agent] else { return [] }
        return desks[desk].openCounts.filter {
            agent == viewer || seesAllSessions(viewer, of: $0.project)
        }
    }

    /// Whether an agent sees a session, or may have lost the race for it a moment ago. A session
    /// that was assigned on arrival was never offered to anybody else.
    public func canContest(_ agent: AgentID, _ id: SessionID, at time: LogTime) -> Bool {
        guard let session = visible(id, to: agent) else { return false }
        if canSee(agent, session) { return true }
        guard let assignedAt = session.assignedAt, session.place < assignedAt else { return false }
        return time < assignedAt.adding(milliseconds: Self.contestMilliseconds)
    }

    /// Adds a session to the completed ones of its project and of its last owner.
    mutating func listCompleted(_ id: SessionID, lastOwner: AgentID?, isBotOnly: Bool, in slot: Int)
    {
        if isBotOnly {
            return changeBotSessions(of: rooms[slot].project.id) { $0.completed.insert(id) }
        }
        rooms[slot].completed.insert(id)
        guard let desk = lastOwner.flatMap({ deskSlots[$0] }) else { return }
        desks[desk].completed[rooms[slot].project.id, default: OrderedSet()].insert(id)
    }

    /// The next completed sessions of a project that are in memory, including the bot's.
    func completedInMemory(in slot: Int, after: SessionID?, limit: Int) -> [SessionID] {
        let ids = rooms[slot].completed.ascending(after: after, limit: limit)
        guard let ofBot = botSessions[rooms[slot].project.id]?.completed else { return ids }
        return Array((ids + ofBot.ascending(after: after, limit: limit)).sorted().prefix(limit))
    }

    /// Undoes `listCompleted` for a session that is about to be reopened or deleted.
    mutating func unlistCompleted(_ session: Session, in slot: Int) {
        if session.isBotOnly {
            return changeBotSessions(of: session.project) { $0.completed.remove(session.id) }
        }
        rooms[slot].completed.remove(session.id)
        guard let desk = session.lastOwner.flatMap({ deskSlots[$0] }) else { return }
        desks[desk].completed[session.project]?.remove(session.id)
        if desks[desk].completed[session.project]?.isEmpty == true {
            desks[desk].completed[session.project] = nil
        }
    }
}
