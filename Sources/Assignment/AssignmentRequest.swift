import RoutingModel
import Wire

/// A session that needs an agent, with everything about it that affects the choice.
package struct AssignmentRequest {
    package var session: SessionID
    package var cause: Decision.Cause
    /// The log index and log time of the decision.
    package var moment: Moment
    /// Nil if the session is not waiting, which counts as a wait of zero.
    package var waitingSince: LogTime?

    /// The pool that the session is restricted to.
    package var pool: PoolID?
    /// Whether a transfer chose the pool.
    package var isTransferredToPool = false
    /// The members whom a link or a customer tag prefers.
    package var preferred: MemberRule
    /// The customer tag that chose the pool or the preferred members. It is only recorded.
    package var customerTag: RoutingTag?
    /// In lower case; empty if unknown.
    package var language: Text

    /// The agents who recently unassigned the session.
    package var exclusions: [Session.Exclusion]
    /// The agents whose time ran out during the present wait. Their colleagues come first.
    @UsuallyEmpty package var missedBy: [AgentID] = []
    /// Whether the session must not go to an absent agent, because it was taken from an agent.
    package var needsPresentAgent = false
    /// The agent that the session is being moved away from.
    package var currentAgent: AgentID?
    /// The agent who gets the session back if they are eligible, as after a reopening.
    package var lastAgent: AgentID?
    /// The agent of the customer's previous session, until this session has had one of its own.
    package var previousAgent: AgentID?
    /// The agents whom a returning customer knows, until the session has an agent.
    package var ownAgents = OwnAgents()
    /// The agents for whom the session has already counted as a lead.
    @UsuallyEmpty package var countedFor: [AgentID] = []
    /// The `Backlog` that the session waits in; 0 if there is none.
    package var backlog: Int64 = 0

    /// A request for a session without a pool, a preference or a history.
    package init(session: SessionID, cause: Decision.Cause, at moment: Moment) {
        (self.session, self.cause, self.moment) = (session, cause, moment)
        (preferred, language, exclusions) = (MemberRule(), "", [])
    }

    package init(
        _ session: borrowing Session, cause: Decision.Cause, at moment: Moment,
        waitingSince: LogTime? = nil, currentAgent: AgentID? = nil, lastAgent: AgentID? = nil
    ) {
        (self.session, self.cause, self.moment) = (session.id, cause, moment)
        (preferred, language) = (session.prefer, session.spokenLanguage)
        exclusions = session.exclusions
        (self.waitingSince, pool) = (waitingSince, session.pool)
        if let number = session.routingTag {
            customerTag = RoutingTag(project: session.project, number: number)
        }
        if !session.timer.$missedBy.isEmpty { missedBy = session.timer.missedBy }
        needsPresentAgent = session.timer.needsPresentAgent
        (self.currentAgent, self.lastAgent) = (currentAgent, lastAgent)
        previousAgent = session.lastOwner == nil ? session.previousAgent : nil
        guard session.hasLead else { return }
        isTransferredToPool = session.poolTransferTime != nil
        let lead = session.lead
        (ownAgents, countedFor, backlog) = (OwnAgents(lead), lead.countedFor, lead.backlog)
    }
}

/// A returning customer's own agents. For them the session is no new lead.
package struct OwnAgents: Hashable, Sendable {
    /// Gets the session whenever they are eligible, whatever their `newPerMinute`.
    package var dedicated: AgentID?
    /// The agent who served the customer last.
    package var former: AgentID?

    package init() {}

    package init(_ lead: Lead) { (dedicated, former) = (lead.dedicatedAgent, lead.formerAgent) }

    package func contains(_ agent: AgentID) -> Bool { agent == dedicated || agent == former }
}
