import Routing

/// What the rules for leads did in a run, so that tests can tell that `LeadWatch` had work.
public struct LeadCounts: Sendable {
    /// The assignments that counted as leads.
    public var counted = 0
    /// The decisions in which an agent had had their share of a backlog.
    public var limited = 0
    /// The sessions that went to a dedicated agent.
    public var dedicated = 0
    /// The transfers to a pool.
    public var poolTransfers = 0
}

/// Checks each decision against the rules for fair shares and dedicated agents:
///
/// - A lead counts for the agent whom the mode chooses or who claims it, once, and not if that is
///   the customer's own agent.
/// - Every receiving member earns a share of it, and nobody at their limit of open sessions does.
/// - Nobody gets a backlog's lead beyond their share.
/// - A new or reopened session goes to the customer's dedicated agent if they are free.
struct LeadWatch {
    private var countedFor: [SessionID: Set<AgentID>] = [:]
    /// The agents who have had a session of each customer, or were their dedicated agent.
    private var known: [TelegramID: Set<AgentID>] = [:]
    private(set) var counts = LeadCounts()

    mutating func follow(_ items: [NewItem], _ applied: Applied, in state: RoutingState)
        throws(Violation)
    {
        for case .sessionChanged(let id) in applied.events {
            guard let session = state.session(id), let agent = session.profile.dedicatedAgent else {
                continue
            }
            known[session.user, default: []].insert(agent)
        }
        for new in items {
            guard let session = state.session(new.session) else { continue }
            if case .transferredToPool = new.item.what { counts.poolTransfers += 1 }
            if let decision = new.item.decision,
                let problem = countingProblem(decision, session)
                    ?? dedicationProblem(decision, session, state)
            {
                throw Violation("session \(session.id) \(problem): \(decision)")
            }
            if let agent = new.item.assignee { known[session.user, default: []].insert(agent) }
        }
    }

    private mutating func countingProblem(_ decision: Decision, _ session: Session) -> String? {
        let limited = decision.candidates.filter { $0.reasons.contains(.backlogShare) }.map(\.agent)
        if !limited.isEmpty { counts.limited += 1 }
        guard let agent = decision.chosen else {
            return decision.share == nil ? nil : "counts although nobody got it"
        }
        let isLead =
            decision.mode == .fairShare
            && ([.mode, .phone, .offline].contains(decision.way) || decision.cause == .claim)
        if isLead, decision.way != .offline, limited.contains(agent) {
            return "exceeds its agent's share of the backlog"
        }
        guard let share = decision.share else {
            return isLead && known[session.user]?.contains(agent) != true ? "is not counted" : nil
        }
        counts.counted += 1
        guard isLead, countedFor[session.id, default: []].insert(agent).inserted else {
            return "is counted wrongly or twice"
        }
        for (candidate, weight) in zip(decision.candidates, share.weights) {
            if candidate.reasons.isEmpty, weight == 0 { return "gives \(candidate.agent) no share" }
            if candidate.reasons.contains(.atCapacity), weight > 0, candidate.agent != agent {
                return "gives \(candidate.agent) a share at their limit"
            }
        }
        return nil
    }

    private mutating func dedicationProblem(
        _ decision: Decision, _ session: Session, _ state: RoutingState
    ) -> String? {
        if decision.way == .dedicatedAgent { counts.dedicated += 1 }
        guard state.project(session.project)?.settings.dedicatedAgents == true,
            [.new, .reopen].contains(decision.cause), decision.chosen != nil,
            let own = decision.candidates.first(where: {
                $0.agent == session.profile.dedicatedAgent
            })
        else { return nil }
        let isFree = own.reasons.subtracting(.rateLimited).isEmpty
        return isFree && decision.chosen != own.agent ? "passes its dedicated agent by" : nil
    }
}
