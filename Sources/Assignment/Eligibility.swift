import RoutingModel

/// Finds every reason against assigning a session to a member, with the figures that explain it.
package struct Eligibility {
    private let settings: RoutingSettings

    package init(_ settings: RoutingSettings) { self.settings = settings }

    /// Assesses every member for one session, in the team's order.
    func assess(
        _ team: Team, _ statuses: [AgentStatus], for request: AssignmentRequest,
        _ backlogLimit: Backlog.Limit?
    ) -> [Candidate] {
        let pool = team.poolMask(request.pool)
        let dedicated = settings.dedicatedAgents ? request.ownAgents.dedicated : nil
        let ignoresScope = settings.ignoresScope(
            pool: pool, isTransferred: request.isTransferredToPool)
        var candidates: [Candidate] = []
        candidates.reserveCapacity(statuses.count)
        for position in statuses.indices {
            let member = team.members[position]
            var status = statuses[position]
            if member.agent == dedicated { status.rateLimit = nil }
            var candidate = assess(member, status, pool: pool)
            if ignoresScope, member.pools & pool != 0 { candidate.reasons.remove(.notInScope) }
            if backlogLimit != nil, candidate.reasons.isDisjoint(with: .rules),
                !request.ownAgents.contains(member.agent), backlogLimit!.isReached(by: member)
            {
                candidate.reasons.insert(.backlogShare)
            }
            for exclusion in request.exclusions where exclusion.agent == candidate.agent {
                candidate.reasons.insert(.excluded)
                candidate.excludedUntil = exclusion.until
            }
            if candidate.agent == request.currentAgent { candidate.reasons.insert(.excluded) }
            candidates.append(candidate)
        }
        if !request.$missedBy.isEmpty { exclude(request.missedBy, from: &candidates) }
        return candidates
    }

    /// Excludes the agents who have missed the session, unless only they could take it.
    private func exclude(_ missed: [AgentID], from candidates: inout [Candidate]) {
        guard candidates.contains(where: { $0.reasons.isFree && !missed.contains($0.agent) })
        else { return }
        for position in candidates.indices where missed.contains(candidates[position].agent) {
            candidates[position].reasons.insert(.excluded)
        }
    }

    /// Assesses one member for any session of a pool, which is given as its `Team.poolMask`.
    package func assess(_ member: Team.Member, _ status: AgentStatus, pool: UInt64) -> Candidate {
        var candidate = Candidate(agent: member.agent, reasons: member.rules.union(status.absence))
        candidate.since = status.absentSince
        if member.pools & pool == 0 { candidate.reasons.insert(.linkRestricted) }
        if settings.recordsLimits, member.rules.contains(.overSeat) {
            candidate.seats = settings.seats
        }
        checkCapacity(status, &candidate)
        checkRate(status, &candidate)
        if status.reliesOnPhone {
            if !status.absence.isEmpty { candidate.reasons.insert(.onPhone) }
            if status.hasUnopenedSessions { candidate.reasons.insert(.unopened) }
        }
        return candidate
    }

    /// If both limits of open sessions are reached, the account's is recorded.
    private func checkCapacity(_ status: AgentStatus, _ candidate: inout Candidate) {
        var (open, limit) = (status.open, status.openLimit)
        if limit == 0 || open < limit { (open, limit) = (status.openInProject, settings.openLimit) }
        guard limit > 0, open >= limit else { return }
        candidate.reasons.insert(.atCapacity)
        (candidate.open, candidate.openLimit) = (UInt32(clamping: open), limit)
    }

    private func checkRate(_ status: AgentStatus, _ candidate: inout Candidate) {
        guard let rate = status.rateLimit else { return }
        candidate.reasons.insert(.rateLimited)
        candidate.rateLimitedUntil = rate.until
        guard settings.recordsLimits else { return }
        (candidate.newSessions, candidate.newPerMinute) = (rate.count, rate.limit)
    }
}

/// The groups of eligible members, in the order in which the router tries them.
package enum AgentGroup: CaseIterable, Sendable {
    /// Members who are receiving sessions at a console.
    case console
    /// Members who are available on their phones.
    case phone
    /// Members who are offline or away, or whose tabs are hidden. They must have signed in before.
    case offline

    /// Whether a member with these reasons is eligible in this group.
    package func includes(_ reasons: Reasons) -> Bool {
        switch self {
        case .console: reasons.isEmpty
        case .phone: reasons.isFreeOnPhone
        case .offline: reasons.isDisjoint(with: [.rules, .load, .neverSignedIn])
        }
    }

    /// The positions of the group's members in the team, ascending.
    package func positions(in candidates: [Candidate]) -> [Int] {
        var positions: [Int] = []
        positions.reserveCapacity(candidates.count)
        for position in candidates.indices where includes(candidates[position].reasons) {
            positions.append(position)
        }
        return positions
    }

    /// How a decision records that the strategy picked in this group.
    package var way: Decision.Way {
        switch self {
        case .console: .mode
        case .phone: .phone
        case .offline: .offline
        }
    }
}

extension Reasons {
    /// Whether the member is eligible at a console or on a phone.
    var isFree: Bool { AgentGroup.console.includes(self) || AgentGroup.phone.includes(self) }

    /// Whether the member is present and permitted to take the session, even if busy.
    var blocksOfflineAssignment: Bool { isDisjoint(with: .rules) && isPresent }
}
