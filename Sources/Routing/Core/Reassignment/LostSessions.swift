import Wire

/// A session that a timer took from an agent (level 7). The agent may no longer see the session,
/// and may have been offline, so their console learns the reason from this.
public struct LostSession: Hashable, Sendable {
    /// The most that are kept for one agent. A further one replaces the oldest.
    public static let limit = 20
    /// How long one is shown.
    static let shownMilliseconds: Int64 = 14 * 86_400_000

    /// The session.
    public let session: SessionID
    /// The limit that ran out.
    public let reason: HistoryItem.Neglect
    /// The log index of the move.
    public let index: Int64
    /// The time of the move.
    public let at: LogTime
}

extension LostSession: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(session)
        writer.put(reason)
        writer.put(index)
        writer.put(at)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            session: try reader.take(), reason: try reader.takeCase(), index: try reader.take(),
            at: try reader.take())
    }
}

extension RoutingState {
    /// The sessions that timers have lately taken from an agent, oldest first, except those that
    /// have returned to them.
    public func lostSessions(of agent: AgentID, at time: LogTime) -> [LostSession] {
        records.lostSessions[agent, default: []].filter { lost in
            guard time < lost.at.adding(milliseconds: LostSession.shownMilliseconds) else {
                return false
            }
            let standing = sessions.standing(of: lost.session)
            return standing?.agent != agent || standing?.state == .unassigned
        }
    }

    mutating func noteLost(
        _ session: Session, by agent: AgentID, because reason: HistoryItem.Neglect
    ) {
        guard level.has(.lostSessions) else { return }
        var lost = records.lostSessions[agent, default: []].filter { $0.session != session.id }
        lost.append(
            LostSession(session: session.id, reason: reason, index: now.index, at: now.time))
        keep(Array(lost.suffix(LostSession.limit)), of: agent)
    }

    mutating func removeLostSessions(of agent: AgentID) {
        if records.lostSessions[agent] != nil { keep([LostSession]?.none, of: agent) }
    }

    private mutating func keep(_ lost: [LostSession]?, of agent: AgentID) {
        records.lostSessions[agent] = lost
        draft.applied.write(.lostSessions, agent.rawValue, as: lost?.encodedAlone())
        draft.applied.events.append(.agentChanged(agent))
    }
}
