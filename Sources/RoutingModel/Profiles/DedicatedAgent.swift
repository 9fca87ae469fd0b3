import Wire

/// A customer's dedicated agent, or the lack of one, in a change or a filter (level 7).
public enum DedicatedAgent: Hashable, Sendable {
    /// The customer has none.
    case nobody
    /// The customer has this one.
    case agent(AgentID)

    /// That agent, or nobody for nil.
    public init(_ id: AgentID?) { self = id.map(Self.agent) ?? .nobody }

    /// Nil for nobody.
    public var id: AgentID? { if case .agent(let id) = self { id } else { nil } }
}

extension DedicatedAgent: Coded {
    package func encode(into writer: inout ByteWriter) { writer.put(id) }
    package init(from reader: inout ByteReader) throws(WireError) { self.init(try reader.take()) }
}

extension CustomerProfile {
    /// A change of the dedicated agent.
    package struct Dedication: Hashable, Sendable {
        var agent: AgentID?
        var since: LogTime
    }

    /// The limit of `dedications`. The oldest is dropped.
    private static let maxDedications = 8

    /// The agent who gets the customer's sessions in a project with `dedicatedAgents`.
    public var dedicatedAgent: AgentID? { dedications.last?.agent }

    /// The dedicated agent at a past time, as far as the profile remembers.
    package func dedicatedAgent(at time: LogTime) -> AgentID? {
        dedications.last { $0.since <= time }?.agent
    }

    package mutating func dedicate(to agent: AgentID?, at time: LogTime) {
        guard agent != dedicatedAgent else { return }
        dedications =
            dedications.suffix(Self.maxDedications - 1) + [Dedication(agent: agent, since: time)]
    }
}

extension CustomerProfile.Dedication: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(agent)
        writer.put(since)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(agent: try reader.take(), since: try reader.take())
    }
}
