import Wire

/// A reference to a team note that mentions an agent, or to a poor rating for a manager, until they
/// have read it.
public struct Mention: Hashable, Sendable {
    /// The most colleagues that one note can mention.
    public static let maxPerNote = 20
    /// The most unread mentions of an agent. A further one replaces the oldest.
    public static let maxUnread = 50

    /// The log index at which the note was written.
    public let index: Int64
    /// The note's session.
    public let session: SessionID
    /// The note's position in the session's history.
    public let ordinal: Int64
}

extension Mention {
    func encoded() -> [UInt8] {
        var writer = ByteWriter()
        writer.put(session)
        writer.put(ordinal)
        return writer.bytes
    }

    init(index: Int64, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        self.init(index: index, session: try reader.take(), ordinal: try reader.take())
        try reader.expectEnd()
    }
}

/// The unread mentions of all agents. No list or set is empty.
struct UnreadMentions: Equatable, Sendable {
    /// Oldest first.
    private(set) var byAgent: [AgentID: [Mention]] = [:]
    /// Lets erasure and retention find a session's mentions without visiting every agent.
    private(set) var bySession: [SessionID: OrderedSet<AgentID>] = [:]

    mutating func append(_ mention: Mention, for agent: AgentID) {
        byAgent[agent, default: []].append(mention)
        bySession[mention.session, default: OrderedSet()].insert(agent)
    }

    mutating func remove(_ mention: Mention, for agent: AgentID) {
        let rest = byAgent[agent, default: []].filter { $0 != mention }
        byAgent[agent] = rest.isEmpty ? nil : rest
        guard !rest.contains(where: { $0.session == mention.session }) else { return }
        bySession[mention.session]?.remove(agent)
        if bySession[mention.session]?.isEmpty == true { bySession[mention.session] = nil }
    }
}

extension RoutingState {
    /// An agent's unread mentions in the sessions that they may see now, newest first.
    public func unreadMentions(of agent: AgentID) -> [Mention] {
        records.mentions.byAgent[agent, default: []].reversed().filter { mention in
            guard let session = sessions[mention.session] else { return false }
            return canSee(agent, session) && !isForgotten(session)
        }
    }

    /// The accounts that may see a session, in order of creation.
    public func viewers(of id: SessionID) -> [AgentID] {
        guard let session = sessions[id] else { return [] }
        let members = Set(project(session.project)?.members.map(\.agent) ?? [])
        return desks.indices.compactMap { desk in
            let agent = desks[desk].account.id
            let hasAccess = desks[desk].account.isAdmin || members.contains(agent)
            return hasAccess && canSee(agent, session) ? agent : nil
        }
    }

    /// Whether a note in a session may mention these colleagues.
    func canMention(_ colleagues: [AgentID], in session: Session) -> Bool {
        colleagues.count <= Mention.maxPerNote && Set(colleagues).count == colleagues.count
            && colleagues.allSatisfy { canSee($0, session) }
    }

    /// Adds an unread mention of the note that is about to be recorded.
    mutating func addMention(of agent: AgentID, in session: Session) {
        let unread = records.mentions.byAgent[agent] ?? []
        if unread.count == Mention.maxUnread {
            let hidden = unread.first { !canSee(agent, $0.session) }
            removeMentions(of: agent) { $0 == hidden ?? unread[0] }
        }
        let mention = Mention(index: now.index, session: session.id, ordinal: session.historyCount)
        records.mentions.append(mention, for: agent)
        draft.applied.write(.mention, agent.rawValue, mention.index, as: mention.encoded())
        draft.applied.events.append(.agentChanged(agent))
    }

    /// Marks a mention as read. A mention that is not unread is no error, as two tabs may race.
    mutating func readMention(_ index: Int64, of agent: AgentID) -> Outcome {
        removeMentions(of: agent) { $0.index == index }
        return .done(id: index)
    }

    /// Removes the mentions of a session that is erased or deleted.
    mutating func removeMentions(in session: SessionID) {
        for agent in records.mentions.bySession[session]?.ascending() ?? [] {
            removeMentions(of: agent) { $0.session == session }
        }
    }

    /// Removes some of an agent's mentions, and tells the agent's consoles.
    mutating func removeMentions(of agent: AgentID, where isRemoved: (Mention) -> Bool) {
        let removed = records.mentions.byAgent[agent, default: []].filter(isRemoved)
        for mention in removed {
            records.mentions.remove(mention, for: agent)
            draft.applied.write(.mention, agent.rawValue, mention.index, as: nil)
        }
        if !removed.isEmpty { draft.applied.events.append(.agentChanged(agent)) }
    }

    /// Traps if a mention outlives its note or its agent. For tests.
    func checkMentions() {
        for (agent, mentions) in records.mentions.byAgent {
            precondition(level.has(.mentions) && lifecycle(of: .agent(agent)) != .deleted)
            precondition((1...Mention.maxUnread).contains(mentions.count))
            for mention in mentions {
                let session = sessions[mention.session]!
                precondition(!session.isErased && mention.ordinal < session.historyCount)
                precondition(records.mentions.bySession[mention.session]!.contains(agent))
            }
        }
    }
}
