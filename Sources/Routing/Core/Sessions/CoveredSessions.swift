import Wire

/// The completed sessions that a customer's dedicated agent may see although a colleague had them
/// last (level 8). An entry stays while its session is evicted.
struct CoveredSessions: Equatable, Sendable {
    private var readers = ShardedDictionary<SessionID, Membership>()
    /// No set is empty.
    private(set) var byReader: [Membership: OrderedSet<SessionID>] = [:]

    var isEmpty: Bool { byReader.isEmpty }

    /// A session's dedicated agent and project.
    subscript(id: SessionID) -> Membership? {
        get { isEmpty ? nil : readers[id] }
        set {
            if let old = readers[id] {
                byReader[old]!.remove(id)
                if byReader[old]!.isEmpty { byReader[old] = nil }
            }
            readers[id] = newValue
            if let newValue { byReader[newValue, default: OrderedSet()].insert(id) }
        }
    }
}

extension RoutingState {
    /// How many of each project's newest sessions the raise to level 8 looks at.
    private static let migratedSessions = 10_000

    func coveredSessions(of agent: AgentID, in slot: Int) -> OrderedSet<SessionID>? {
        guard rooms[slot].project.settings.dedicatedAgents else { return nil }
        return records.covered.byReader[Membership(agent: agent, project: rooms[slot].project.id)]
    }

    /// Follows a session that is being stored. It keeps its reader when the customer's profile
    /// moves on to a newer session.
    mutating func updateCover(of session: Session) {
        guard level.has(.dedicatedThroughout) else { return }
        var agent: AgentID?
        if session.state == .completed, !session.isBotOnly, !session.isErased {
            agent = dedicatedAgent(of: session, ifSuperseded: records.covered[session.id]?.agent)
        }
        if agent == session.lastOwner { agent = nil }
        setCover(agent.map { Membership(agent: $0, project: session.project) }, of: session.id)
    }

    mutating func setCover(_ reader: Membership?, of id: SessionID) {
        guard records.covered[id] != reader else { return }
        records.covered[id] = reader
        draft.applied.write(.coveredSession, id.rawValue, as: reader?.encodedAlone())
    }

    /// Level 8 was reached.
    mutating func beginCovers(in slot: Int) {
        guard rooms[slot].project.settings.dedicatedAgents else { return }
        for id in rooms[slot].completed.descending(before: nil, limit: Self.migratedSessions) {
            updateCover(of: sessions[id]!)
        }
    }
}
