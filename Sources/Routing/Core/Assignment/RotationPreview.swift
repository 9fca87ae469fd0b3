import Assignment

/// Who would receive a project's next sessions, for sessions without a pool or a preference.
public struct RotationPreview: Sendable {
    /// How the next session would be assigned.
    public enum Rule: String, Sendable {
        /// To the next eligible agent in list order.
        case inTurn
        /// To the eligible agent with the fewest open sessions.
        case leastLoaded
        /// To any eligible agent.
        case random
        /// To the eligible agent who is furthest behind their fair share.
        case fairShare
        /// By the mode to agents on their phones, because nobody at a console is eligible.
        case phone
        /// In list order to agents who are not online, because nobody is.
        case offline
        /// Not at all: agents claim sessions.
        case claimOnly
        /// Not before business hours begin.
        case closed
        /// Not at all: nobody is eligible.
        case nobody
    }

    /// How the next session would be assigned.
    public var rule: Rule
    /// Every member in list order, with the reasons against them.
    public var candidates: [Candidate]
    /// The agents who can be chosen, the next one first. Empty if the rule has no order.
    public var order: [AgentID] = []
}

extension RoutingState {
    /// Asks the router about a session that opens now. Changes nothing.
    public func rotation(of project: ProjectID, at time: LogTime) -> RotationPreview? {
        guard let slot = roomSlots[project] else { return nil }
        let request = AssignmentRequest(
            session: SessionID(0), cause: .new, at: Moment(index: now.index, time: time))
        let router = router(for: request, in: slot)
        let decision = router.decide(request).decision
        let candidates = decision.candidates
        guard let chosen = decision.chosen, let first = router.team.positions[chosen],
            let group = AgentGroup.allCases.first(where: { $0.way == decision.way })
        else {
            let rule: RotationPreview.Rule = decision.way == .held ? .closed : .nobody
            return RotationPreview(
                rule: router.settings.claimOnly ? .claimOnly : rule, candidates: candidates)
        }
        let strategy = router.settings.strategy(for: group)
        let rule: RotationPreview.Rule =
            switch (group, strategy) {
            case (.console, .roundRobin): .inTurn
            case (.console, .leastLoaded): .leastLoaded
            case (.console, .random): .random
            case (.console, .fairShare): .fairShare
            case (.phone, _): .phone
            case (.offline, _): .offline
            }
        let order = strategy.order(
            of: group.positions(in: candidates), from: first, router)
        return RotationPreview(
            rule: rule, candidates: candidates, order: order.map { candidates[$0].agent })
    }

    /// The oldest open sessions of an agent in one project.
    public func openSessions(of agent: AgentID, in project: ProjectID, limit: Int) -> [SessionID] {
        guard let desk = deskSlots[agent] else { return [] }
        let start = AgentDesk.OpenSession(project: project, session: SessionID(0))
        return desks[desk].open.ascending(after: start, limit: limit)
            .filter { $0.project == project }.map(\.session)
    }
}
