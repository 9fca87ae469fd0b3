import RoutingModel
import Wire

/// The leads that arrived while nobody was receiving, in the mode `fairShare`.
///
/// A night brings more leads than one agent's share of a day, so no balance could make up for the
/// first agent taking them all. For a period, each member is therefore limited to their share.
package struct Backlog: Equatable, Sendable {
    /// Sessions that are shared separately from the others. Returning customers mostly go to their
    /// own agents without being counted, so they must not enlarge a share of the new leads.
    package struct Group: Hashable, Sendable {
        package let pool: PoolID?
        let isReturning: Bool

        package init(_ pool: PoolID?, _ ownAgents: OwnAgents, in team: Team) {
            self.init(team.activePool(pool)?.id, isReturning: ownAgents != OwnAgents())
        }

        fileprivate init(_ pool: PoolID?, isReturning: Bool) {
            (self.pool, self.isReturning) = (pool, isReturning)
        }

        fileprivate var order: (Int64, Int) { (pool?.rawValue ?? 0, isReturning ? 1 : 0) }
    }

    /// The share of one group's leads that each member may take.
    package struct Limit: Sendable {
        fileprivate var leads: Int
        fileprivate var totalWeight: Int
        fileprivate var taken: [AgentID: Int]
        /// The waiting sessions of each member's own customers, which are no leads for them.
        fileprivate var own: [AgentID: Int]

        /// A share is rounded up, so that the shares cover all leads.
        package func isReached(by member: Team.Member) -> Bool {
            taken[member.agent, default: 0] * totalWeight
                >= (leads - own[member.agent, default: 0]) * Int(member.weight)
        }
    }

    /// Nothing is held unless nobody was receiving for this many periods.
    private static let minPeriodsUnstaffed: Int64 = 3

    /// Identifies the present backlog in its sessions; 0 if there is none. A session of an earlier
    /// backlog is never held again.
    package private(set) var id: Int64 = 0
    /// The start of the period, once an agent has arrived. That may be before opening time.
    package private(set) var periodStart: LogTime?
    /// When the last agent left; nil if that is not known.
    package var lastStaffedAt: LogTime?
    /// The reading of the business clock when the first lead arrived (level 8).
    package private(set) var firstWait: Int64?
    /// The leads that each agent has had.
    private var taken: [Group: [AgentID: Int]] = [:]

    package init() {}

    /// The first lead of a backlog arrives in the log entry `index`.
    package mutating func open(at index: Int64, businessTime: Int64?) {
        (id, firstWait) = (index, businessTime)
    }

    /// What the project says about the period.
    package struct Terms {
        var length: Int64
        /// The start of the present or next business hours, if there are any.
        var opening: LogTime?
        /// The latest end that the reply target allows.
        var deadline: LogTime?

        package init(length: Int64, opening: LogTime?, deadline: LogTime?) {
            (self.length, self.opening, self.deadline) = (length, opening, deadline)
        }

        /// When a period with this start ends.
        package func end(after start: LogTime) -> LogTime {
            let end = start.adding(milliseconds: length)
            return min(end, deadline ?? end)
        }
    }

    /// When the period began, or would if an agent arrived now; nil if nothing is held.
    package func start(under terms: Terms, now: LogTime) -> LogTime? {
        guard id != 0, terms.length > 0 else { return nil }
        if let periodStart { return periodStart }
        let shortBreak = lastStaffedAt?.adding(
            milliseconds: Self.minPeriodsUnstaffed * terms.length)
        let start = terms.opening ?? now
        return now < terms.end(after: start) && shortBreak ?? now <= now ? start : nil
    }

    /// An agent is there, so the period begins if it has not. Until it does, it follows the hours.
    package mutating func beginPeriod(under terms: Terms, now: LogTime) {
        guard start(under: terms, now: now) != nil else { return close() }
        if periodStart.map({ now < $0 }) ?? true { periodStart = terms.opening ?? now }
    }

    /// Releases the leads that still wait.
    package mutating func close() { (id, periodStart, firstWait, taken) = (0, nil, nil, [:]) }

    /// The limit for the leads of a group, given the counts of those that are still in the queue.
    /// Absent members have a share too, if they are `expected` or that is not known.
    package func limit(
        in group: Group, waiting: [(OwnAgents, Int)], _ team: Team, expected: Set<AgentID>?
    ) -> Limit {
        var own: [AgentID: Int] = [:]
        for (agents, count) in waiting {
            for case let agent? in Set([agents.dedicated, agents.former]) {
                own[agent, default: 0] += count
            }
        }
        let (mask, taken) = (team.poolMask(group.pool), taken[group] ?? [:])
        let sharers = team.members.lazy.filter {
            $0.rules.isEmpty && $0.pools & mask != 0 && expected?.contains($0.agent) != false
        }
        return Limit(
            leads: waiting.reduce(taken.values.reduce(0, +)) { $0 + $1.1 },
            totalWeight: sharers.reduce(0) { $0 + Int($1.weight) }, taken: taken, own: own)
    }

    package mutating func count(for agent: AgentID, in group: Group) {
        taken[group, default: [:]][agent, default: 0] += 1
    }

    mutating func cap(at time: LogTime) {
        periodStart = periodStart.map { min($0, time) }
        lastStaffedAt = lastStaffedAt.map { min($0, time) }
    }
}

extension Backlog: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(id)
        writer.put(periodStart)
        writer.put(lastStaffedAt)
        writer.varint(UInt64(taken.values.reduce(0) { $0 + $1.count }))
        for (group, counts) in taken.sorted(by: { $0.key.order < $1.key.order }) {
            for (agent, count) in counts.sorted(by: { $0.key < $1.key }) {
                writer.put(group.pool)
                writer.put(group.isReturning)
                writer.put(agent)
                writer.varint(UInt64(count))
            }
        }
        if let firstWait { writer.put(firstWait) }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        id = try reader.take()
        (periodStart, lastStaffedAt) = (try reader.take(), try reader.take())
        for _ in 0..<(try reader.count(limit: reader.remaining)) {
            let group = Group(try reader.take(), isReturning: try reader.take())
            let agent: AgentID = try reader.take()
            taken[group, default: [:]][agent] = try reader.count(limit: Int(Int32.max))
        }
        // A backlog is the last part of its row.
        if reader.remaining > 0 { firstWait = try reader.zigzag() }
    }
}
