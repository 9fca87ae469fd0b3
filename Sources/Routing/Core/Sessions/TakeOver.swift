import Assignment

extension RoutingState {
    /// A manager takes a session over from its agent, or out of the queue: recorded, and shown to
    /// the agent. As with any choice by name, the cursor stays and what is pending is cancelled.
    mutating func takeOver(_ id: SessionID, by agent: AgentID, _ version: UInt64) -> Outcome {
        guard var session = visible(id, to: agent) else { return .refused(.notFound) }
        guard isManager(agent, of: session.project) else { return .refused(.forbidden) }
        if let conflict = conflict(session, version) { return .refused(conflict) }
        guard session.state != .completed, session.owner != agent else {
            return .refused(.wrongState)
        }
        let slot = roomSlots[session.project]!
        switch name(agent, for: session, isConfirmed: true, in: slot) {
        case .failure(let refusal): return .refused(refusal)
        case .success(let decision):
            let (from, stepsIn) = (session.owner, session.state != .unassigned)
            detach(&session, by: agent, in: slot)
            carryOut(Router.Choice(decision), &session, in: slot, by: agent)
            if stepsIn { noteSteppedIn(&session, in: slot) }
            record(.tookOver(from: from, by: agent), decision, in: &session)
            store(session)
            return .done(id: id.rawValue)
        }
    }
}
