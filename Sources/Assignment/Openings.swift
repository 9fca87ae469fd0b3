import RoutingModel

/// A project's free members, whatever the session.
///
/// It tells whether the `Router` would find an agent for a waiting session. The queue asks this
/// first, because a full decision for each waiting session would be too slow.
package struct Openings {
    private struct Opening {
        var agent: AgentID
        var pools: UInt64
    }

    private let assignOffline: AssignOffline
    /// The members who are eligible at a console or on a phone.
    private var present: [Opening] = []
    /// The members who are eligible once a session may go to an agent who is offline.
    private var offline: [Opening] = []
    /// The pools whose sessions wait for a busy member instead.
    private var blockedPools: UInt64 = 0

    package init(assignOffline: AssignOffline) { self.assignOffline = assignOffline }

    /// Adds a member with the reasons against them in any pool.
    package mutating func add(_ member: Team.Member, _ reasons: Reasons) {
        let opening = Opening(agent: member.agent, pools: member.pools)
        if reasons.isFree { present.append(opening) }
        if AgentGroup.offline.includes(reasons) { offline.append(opening) }
        if reasons.blocksOfflineAssignment { blockedPools |= member.pools }
    }

    /// Updates a member whose load has changed.
    package mutating func update(_ member: Team.Member, _ reasons: Reasons) {
        if let index = present.firstIndex(where: { $0.agent == member.agent }) {
            present.remove(at: index)
        }
        if let index = offline.firstIndex(where: { $0.agent == member.agent }) {
            offline.remove(at: index)
        }
        add(member, reasons)
    }

    /// Whether a member is eligible for a session. `pool` is its `Team.poolMask`.
    package func hasAgent(
        pool: UInt64, excluded: [AgentID], needsPresentAgent: Bool, waitingSince: LogTime,
        at time: LogTime
    ) -> Bool {
        func suits(_ opening: Opening) -> Bool {
            opening.pools & pool != 0 && !excluded.contains(opening.agent)
        }
        if present.contains(where: suits) { return true }
        return !needsPresentAgent && blockedPools & pool == 0
            && assignOffline.allows(waitingSince: waitingSince, at: time)
            && offline.contains(where: suits)
    }
}
