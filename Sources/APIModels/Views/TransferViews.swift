import Routing
import Wire

extension RoutingState {
    /// The refusal of a transfer to any agent, with the router's reasons as this node sees them.
    package func noCandidate(for id: SessionID?, at time: LogTime) -> Problem {
        var problem = Problem(
            409, "no_candidate", "No agent available",
            detail: "No other agent is eligible for this session right now. The session was not "
                + "transferred.",
            hint: "Choose a specific agent, or try again later.")
        guard let id, let decision = question(id, at: time), decision.chosen == nil else {
            return problem
        }
        // Colleagues who are present come first, because their reasons are the surprising ones.
        let others = decision.candidates.filter { $0.agent != session(id)?.owner }
        let ordered = others.filter(\.reasons.isPresent) + others.filter { !$0.reasons.isPresent }
        let views = ordered.map { view($0, chosen: nil) }
        problem.candidates = views
        problem.pool = decision.pool.map { named($0) }
        if let pool = problem.pool {
            problem.detail += " It is restricted to the pool \(pool.name)."
        }
        let maxNamed = 5
        for candidate in views.prefix(maxNamed) {
            let reasons = candidate.reasons.map(\.text).joined(separator: " and ")
            problem.detail += " \(candidate.agent.name) \(reasons)."
        }
        return problem
    }
}
