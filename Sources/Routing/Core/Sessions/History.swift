extension RoutingState {
    /// Adds to a session's history. The row is written at once; the session keeps only the count.
    mutating func record(
        _ what: HistoryItem.What, _ decision: Decision? = nil, in session: inout Session
    ) {
        if case .some = decision { session.decisionOrdinal = session.historyCount }
        let row = HistoryItem.encoded(index: now.index, at: now.time, what, decision)
        write(historyRow: row, session.id, ordinal: session.historyCount)
        session.historyCount += 1
        if case .outbound = what { didRecordOutbound(in: &session) }
    }

    /// Writes, or writes again, one item of a session's history.
    mutating func write(_ item: HistoryItem, _ session: SessionID, ordinal: Int64) {
        write(historyRow: item.encoded(), session, ordinal: ordinal)
        if level.has(.sessionChangeTimes), draft.rewritten.last != session {
            draft.rewritten.append(session)
        }
    }

    private mutating func write(historyRow row: [UInt8], _ session: SessionID, ordinal: Int64) {
        draft.applied.write(.history, session.rawValue, ordinal, as: row)
        draft.applied.events.append(.historyAdded(session, ordinal: ordinal))
    }

    /// Adds what a project's rules say of a customer's (nil) or an agent's text, if anything.
    mutating func record(verdict: Verdict?, by agent: AgentID? = nil, in session: inout Session) {
        if let verdict { record(.moderated(by: agent, verdict), in: &session) }
    }
}
