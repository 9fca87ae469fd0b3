import Wire

/// What a session stores for head starts, transfers to a pool, dedicated agents and the mode *fair
/// share* (level 7). A session of a project that uses none of them has no `Lead`.
package struct Lead: Hashable, Sendable {
    /// Keeps `Session` small, because every message copies it.
    package enum Box: Hashable, Sendable {
        case none
        indirect case some(Lead)
    }

    /// The replies by which an agent has become the customer's dedicated agent.
    package struct FirstAnswer: Hashable, Sendable {
        /// With this many replies, the agent stays whatever becomes of them.
        package static let maxReplies = 8

        package let agent: AgentID
        /// The history ordinals of those that have neither failed nor been deleted.
        package var replies: [Int64] = []

        package init(by agent: AgentID) { self.agent = agent }
    }

    /// The limit of `countedFor`. A further agent replaces the first.
    private static let maxCounted = 16

    /// The head start that a link or a handover gave.
    package var headStartSeconds: UInt32 = 0
    /// The head start that the customer's tags give.
    package var tagHeadStartSeconds: UInt32 = 0
    /// The pool that the session was last transferred to, and when.
    package var transferPool: PoolID?
    package var transferredAt: LogTime?

    /// These three last from the opening, reopening or handover until the session has an agent.
    /// `backlog` identifies the backlog that it waits in, and is 0 if there is none.
    package var backlog: Int64 = 0
    package var dedicatedAgent: AgentID?
    /// The agent who served the customer last.
    package var formerAgent: AgentID?

    /// Whether its last agent took it from a colleague or the bot.
    package var isSteppedIn = false
    /// Nil once the dedicated agent no longer depends on this session's replies.
    package var firstAnswer: FirstAnswer?
    /// The agents for whom it has counted as a lead, or never does because it is their customer.
    package private(set) var countedFor: [AgentID] = []

    package init() {}

    package mutating func count(for agent: AgentID) {
        guard !countedFor.contains(agent) else { return }
        countedFor = countedFor.suffix(Self.maxCounted - 1) + [agent]
    }
}

/// The limits of a head start in the queue.
public enum HeadStart {
    /// The longest head start.
    public static let maxSeconds: UInt32 = 86_400
}

extension Session {
    package var hasLead: Bool { if case .some = leadBox { true } else { false } }

    package var lead: Lead {
        get { if case .some(let lead) = leadBox { lead } else { Lead() } }
        set { leadBox = newValue == Lead() ? .none : .some(newValue) }
    }

    /// The session is queued as if it had waited this much longer.
    public var headStartSeconds: UInt32 {
        hasLead ? max(lead.headStartSeconds, lead.tagHeadStartSeconds) : 0
    }

    /// When it was transferred to its present pool; nil if something else chose that pool.
    package var poolTransferTime: LogTime? {
        hasLead && pool != nil && lead.transferPool == pool ? lead.transferredAt : nil
    }

    /// The moment from which its pool's `untilMilliseconds` counts.
    package var poolStart: LogTime { poolTransferTime ?? place }
}

extension Lead: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(headStartSeconds)
        writer.put(tagHeadStartSeconds)
        writer.put(transferPool)
        writer.put(transferredAt)
        writer.put(backlog)
        writer.put(dedicatedAgent)
        writer.put(formerAgent)
        writer.put(isSteppedIn)
        writer.put(countedFor)
        writer.put(firstAnswer)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        (headStartSeconds, tagHeadStartSeconds) = (try reader.take(), try reader.take())
        (transferPool, transferredAt) = (try reader.take(), try reader.take())
        backlog = try reader.take()
        (dedicatedAgent, formerAgent) = (try reader.take(), try reader.take())
        (isSteppedIn, countedFor) = (try reader.take(), try reader.take())
        firstAnswer = try reader.take()
    }
}

extension Lead.FirstAnswer: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(agent)
        writer.put(replies)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        (agent, replies) = (try reader.take(), try reader.take())
    }
}
