import Assignment
import Wire

extension RoutingState {
    /// Hands a session to a named agent, or (nil) to whom the mode decides: its agent with
    /// *transfer*, or a manager, who may also assign a waiting one.
    mutating func transfer(
        _ id: SessionID, by agent: AgentID, to: AgentID?, _ version: UInt64, remark: Text,
        isConfirmed: Bool, passesCustomer: Bool = false
    ) -> Outcome {
        guard var session = visible(id, to: agent) else { return .refused(.notFound) }
        if let refusal = transferRefusal(session, by: agent, version, remark) {
            return .refused(refusal)
        }
        if passesCustomer, let refusal = refusalToPassCustomer(of: session, by: agent) {
            return .refused(refusal)
        }
        guard to == nil || to != session.owner else { return .refused(.wrongState) }
        let slot = roomSlots[session.project]!
        if session.state != .unassigned { noteDedicatedAgent(of: &session, in: slot) }
        let answer =
            if let to {
                name(to, for: session, isConfirmed: isConfirmed, in: slot).map(Router.Choice.init)
            } else {
                anybody(for: session, in: slot)
            }
        switch answer {
        case .failure(let refusal): return .refused(refusal)
        case .success(let choice):
            let (from, decision) = (session.owner, choice.decision)
            detach(&session, by: agent, in: slot)
            session.forgetNeglect(byHand: false)
            if level.has(.poolTransferRules), let pool = session.pool,
                !rooms[slot].team.members(of: pool).contains(where: { $0.agent == decision.chosen })
            {
                session.leavePool()
            }
            // An absent colleague would not see an answered session before it completes itself.
            if level.has(.reminders), session.isAnswered,
                rooms[slot].timers.attendance(of: decision.chosen!).absentSince != nil
            {
                session.becomeReminder()
            }
            carryOut(choice, &session, in: slot, by: agent)
            record(
                .transferred(from: from, to: decision.chosen!, by: agent, remark: remark),
                decision, in: &session)
            if passesCustomer { didPassCustomer(of: &session, by: agent) }
            store(session)
            return .done(id: id.rawValue)
        }
    }

    /// Restricts a session to a pool and routes it again. Like unassigning, this asks for a
    /// colleague, and a session that must wait keeps its place.
    mutating func transfer(
        _ id: SessionID, by agent: AgentID, toPool pool: PoolID, _ version: UInt64, remark: Text
    ) -> Outcome {
        guard var session = visible(id, to: agent) else { return .refused(.notFound) }
        if let refusal = transferRefusal(session, by: agent, version, remark) {
            return .refused(refusal)
        }
        guard !session.isOutOfReach else { return .refused(.wrongState) }
        let (slot, from) = (roomSlots[session.project]!, session.owner)
        guard poolRooms[pool] == slot, self.pool(pool)!.settings.acceptsTransfers else {
            return .refused(.invalid("the pool of a transfer"))
        }
        let members = rooms[slot].team.members(of: pool)
        let waived: Reasons = level.has(.poolTransferRules) ? .notInScope : []
        guard members.contains(where: { $0.rules.isSubset(of: waived) && $0.agent != from }) else {
            return .refused(.noCandidate)
        }
        if session.state == .unassigned {
            dequeue(&session, in: slot)
            session.leaveQueue()
            session.version += 1
        } else {
            detach(&session, by: agent, in: slot)
        }
        session.forgetNeglect(byHand: false)
        session.willAwaitPerson()
        session.awaitsColleague = true
        (session.pool, session.prefer, session.routingTag) = (pool, MemberRule(), nil)
        (session.lead.transferPool, session.lead.transferredAt) = (pool, now.time)
        if let from { exclude(from, from: &session) }
        let decision = arrive(&session, cause: .transfer, in: slot)
        record(
            .transferredToPool(from: from, pool: pool, by: agent, remark: remark), decision,
            in: &session)
        store(session)
        return .done(id: id.rawValue)
    }

    private func transferRefusal(
        _ session: Session, by agent: AgentID, _ version: UInt64, _ remark: Text
    ) -> Refusal? {
        if let conflict = conflict(session, version) { return conflict }
        guard session.state != .completed else { return .wrongState }
        if !isManager(agent, of: session.project) {
            guard session.owner == agent else {
                return session.owner.map { .ownedBy($0) } ?? .forbidden
            }
            guard permissions(of: agent, in: session.project).contains(.transfer) else {
                return .forbidden
            }
        }
        return remark.utf8.count <= FieldLimits.remark ? nil : .invalid("remark")
    }

    /// A named agent must be active, with *reply* and a seat; scope, link and exclusion don't
    /// matter. Offline, away or full asks for confirmation, which is recorded.
    func name(
        _ to: AgentID, for session: Session, isConfirmed: Bool, in slot: Int
    ) -> Result<Decision, Refusal> {
        let reasons = objections(to: to, in: slot, at: now.time)
        let barring = reasons.intersection([.deactivated, .cannotReply, .overSeat])
        guard barring.isEmpty else { return .failure(.refusedBy(barring)) }
        let doubtful = reasons.intersection([.presence, .atCapacity])
        guard doubtful.isEmpty || isConfirmed else {
            return .failure(.needsConfirmation(doubtful))
        }
        let isOverride = !reasons.isDisjoint(with: [.presence, .atCapacity, .rateLimited])
        let choice = byHand(.transfer, to, for: session, isOverride: isOverride, in: slot)
        return .success(choice.decision)
    }

    /// A choice by a person, with what the router would have seen. The turn stays.
    func byHand(
        _ cause: Decision.Cause, _ chosen: AgentID, for session: Session, isOverride: Bool,
        in slot: Int
    ) -> Router.Choice {
        let request = AssignmentRequest(session, cause: cause, at: now, currentAgent: session.owner)
        var choice = router(for: request, in: slot).assign(request, to: chosen)
        choice.decision.isOverride = isOverride
        return choice
    }

    /// The mode decides, the giver excluded; without a candidate the session stays.
    private func anybody(for session: Session, in slot: Int) -> Result<Router.Choice, Refusal> {
        let choice = decide(
            AssignmentRequest(
                session, cause: .transfer, at: now, waitingSince: session.waitingSince,
                currentAgent: session.owner),
            in: slot)
        return choice.decision.chosen == nil ? .failure(.noCandidate) : .success(choice)
    }
}
