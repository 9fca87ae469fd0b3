import RoutingModel

/// A project's free members, whatever the session.
///
/// It tells whether the `Router` would find an agent for a waiting session. The queue asks this
/// first, because a full decision for each waiting session would be too slow.
package struct Openings {
    private let settings: RoutingSettings
    /// The members who are eligible at a console or on a phone.
    private var present: [Team.Member] = []
    /// The members who are eligible once a session may go to an agent who is offline.
    private var offline: [Team.Member] = []
    /// The members who have reached `newPerMinute`, with the other reasons against them. They can
    /// still get their dedicated customers.
    private var rateLimited: [AgentID: (member: Team.Member, reasons: Reasons)] = [:]
    /// The pools whose sessions wait for a busy member instead.
    private var blockedPools: UInt64 = 0
    /// The same for transfers to a pool, if they ignore the scope. It has at most one element.
    private var withoutScope: [Openings] = []

    package init(_ settings: RoutingSettings) {
        self.settings = settings
        if settings.transfersIgnoreScope { withoutScope = [self] }
    }

    /// Adds a member with the reasons against them in any pool.
    package mutating func add(_ member: Team.Member, _ reasons: Reasons) {
        if !withoutScope.isEmpty { withoutScope[0].add(member, reasons.subtracting(.notInScope)) }
        if reasons.isFree { present.append(member) }
        if AgentGroup.offline.includes(reasons) { offline.append(member) }
        if reasons.blocksOfflineAssignment { blockedPools |= member.pools }
        if settings.dedicatedAgents, reasons.contains(.rateLimited) {
            rateLimited[member.agent] = (member, reasons.subtracting(.rateLimited))
        }
    }

    /// Updates a member whose load has changed.
    package mutating func update(_ member: Team.Member, _ reasons: Reasons) {
        remove(member)
        add(member, reasons)
    }

    private mutating func remove(_ member: Team.Member) {
        if !withoutScope.isEmpty { withoutScope[0].remove(member) }
        present.removeAll { $0.agent == member.agent }
        offline.removeAll { $0.agent == member.agent }
        rateLimited[member.agent] = nil
    }

    /// The openings for the sessions of a pool, which is given as its `Team.poolMask`.
    package func of(pool: UInt64, isTransferred: Bool) -> Openings {
        settings.ignoresScope(pool: pool, isTransferred: isTransferred) ? withoutScope[0] : self
    }

    /// Whether a member is eligible for a session. `pool` is its `Team.poolMask`.
    package func hasAgent(
        pool: UInt64, excluded: [AgentID], ownAgents: OwnAgents, backlogLimit: Backlog.Limit?,
        needsPresentAgent: Bool, waitingSince: LogTime, at time: LogTime
    ) -> Bool {
        func suits(_ member: Team.Member) -> Bool {
            member.pools & pool != 0 && !excluded.contains(member.agent)
        }
        func hasShareLeft(_ member: Team.Member) -> Bool {
            backlogLimit?.isReached(by: member) != true || ownAgents.contains(member.agent)
        }
        let dedicated = ownAgents.dedicated.flatMap { rateLimited[$0] }
            .flatMap { suits($0.member) ? $0.reasons : nil }
        if dedicated?.isFree == true { return true }
        if present.contains(where: { suits($0) && hasShareLeft($0) }) { return true }
        return !needsPresentAgent && blockedPools & pool == 0
            && settings.assignOffline.allows(waitingSince: waitingSince, at: time)
            && (offline.contains(where: suits)
                || dedicated.map(AgentGroup.offline.includes) == true)
    }
}
