import Wire

/// Who served a session's customer before its last owner, so that an outcome which is recorded
/// late credits the agent of its time (level 6).
package struct AgentTrail: Hashable, Sendable {
    /// A period that an assignment ended. `agent` is nil before the first assignment.
    struct Period: Hashable, Sendable {
        let agent: AgentID?
        let end: LogTime
    }

    /// The limit of `periods`. The oldest is dropped.
    private static let maxPeriods = 16

    /// In a holder of outcomes, the agent of the session before it.
    package var inherited: AgentID?
    /// Oldest first.
    var periods: [Period] = []

    package mutating func endPeriod(of agent: AgentID?, at time: LogTime) {
        periods = periods.suffix(Self.maxPeriods - 1) + [Period(agent: agent, end: time)]
    }
}

extension Session {
    package var agentTrail: AgentTrail {
        // Only the setter writes these bytes, so they always decode.
        get { (packedAgents.isEmpty ? nil : try? AgentTrail(alone: packedAgents)) ?? AgentTrail() }
        set { packedAgents = newValue == AgentTrail() ? [] : newValue.encodedAlone() }
    }

    /// The agent who had the conversation last, as of a time or else now. A holder continues the
    /// conversation before it.
    package func servingAgent(at time: LogTime? = nil, level: FeatureLevel) -> AgentID? {
        let trail = agentTrail
        var agent = lastOwner
        if let time, let period = trail.periods.first(where: { time < $0.end }) {
            agent = period.agent
        }
        if let known = agent ?? earlierOwner { return known }
        guard isHolder else { return nil }
        // The credit of a dated outcome or of an order's refund belongs to another time.
        let telling = outcomes.last {
            !level.has(.datedOutcomes) || ($0.dating == nil && !$0.followsSale)
        }
        return trail.inherited ?? telling?.credit.agent
    }
}

extension AgentTrail: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(inherited)
        writer.put(periods)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(inherited: try reader.take(), periods: try reader.take())
    }
}

extension AgentTrail.Period: Coded {
    func encode(into writer: inout ByteWriter) {
        writer.put(agent)
        writer.put(end)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        self.init(agent: try reader.take(), end: try reader.take())
    }
}
