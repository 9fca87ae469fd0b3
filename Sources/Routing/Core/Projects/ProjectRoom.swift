import Wire

/// A project with what routing keeps for it in memory.
struct ProjectRoom: Equatable, Sendable {
    /// One member, with the rule reasons that hold whatever the session: worked out when the
    /// project, its members or an account changes, not at each decision.
    struct Place: Equatable, Sendable {
        var agent: AgentID
        /// The agent's index in `RoutingState.desks`.
        var desk: Int
        var rules: Reasons
        /// Bits of `ProjectRoom.tags`.
        var tags: UInt64 = 0
        /// Which pools may have the agent: the lowest bit is the project's own, which all are in,
        /// the next that of the first of `ProjectRoom.pools`, and so on.
        var pools: UInt64 = 1
    }
    /// Settings and members.
    var project: Project
    /// Members in list order.
    var roster: [Place] = []
    /// Each member's index in `roster`.
    var positions: [AgentID: Int] = [:]
    /// Every tag that some member has, ascending.
    var tags: [Text] = []
    /// The bit of each of them.
    var tagBits: [Text: UInt64] = [:]
    /// Whether one of them is a language's.
    var hasLanguages = false
    /// Named pools, in order of creation.
    var pools: [Pool] = []
    /// The last agent chosen by the mode; nil: the turn is the first member's.
    var cursor: AgentID?
    /// The same for other tiers and pools, ascending by key.
    var cursors: [TierCursor] = []
    /// Who waits.
    var queue = WaitingQueue()
    /// Answered sessions, by the time since which they rest.
    var resting = OrderedSet<QueuePlace>()
    /// The hours in UTC; nil while they are not resolved.
    var openTimes: OpenTimes?
    /// The time in which the project was open.
    var clock = BusinessClock()
    /// Open sessions whose customers wait for an answer.
    var unanswered = UnansweredSessions()
    /// Customers whom the desk has barred.
    var barred = OrderedSet<TelegramID>()
    /// The agents whose blocks those are. A block without an entry counts as a manager's.
    var blockOwners: [TelegramID: AgentID] = [:]
    /// Agents who went while they had sessions.
    var gone: GoneWatch?
    /// Every session.
    var sessions = OrderedSet<SessionID>()
    /// Open sessions that got no first reply or missed the reply target; managers see them.
    var alerted = OrderedSet<SessionID>()
    /// Every completed session.
    var completed = OrderedSet<SessionID>()
    /// Update ids seen.
    var seen = SeenIntervals(lifetimeMilliseconds: 48 * 3_600_000, capacity: 512)

    /// The place in the roster of the agent at a cursor; -1: before the first.
    func position(of cursor: AgentID?) -> Int {
        guard let cursor else { return -1 }
        return positions[cursor] ?? -1
    }

    /// The index of a pool; nil if it is no more.
    func poolIndex(_ id: PoolID) -> Int? { pools.firstIndex { $0.id == id } }

    /// The pool in force for a session: the one it is for, while that is there and manned; nil is
    /// the project's own.
    func pool(inForce id: PoolID?) -> Pool? {
        guard let id, let index = poolIndex(id), pools[index].isManned else { return nil }
        return pools[index]
    }

    /// The bit in `Place.pools` of the pool in force for a session.
    func poolBit(_ id: PoolID?) -> UInt64 {
        guard let id, let index = poolIndex(id), pools[index].isManned else {
            return Self.ownPoolBit
        }
        return 2 << UInt64(index)
    }

    /// The bit of sessions that are for the whole project.
    static let ownPoolBit: UInt64 = 1

    /// Works out the rule reasons, tags and pools of every member anew.
    mutating func seat(desks: [AgentDesk], slots: [AgentID: Int]) {
        tags = Set(project.members.flatMap(\.tags)).sorted()
        tagBits = Dictionary(uniqueKeysWithValues: tags.enumerated().map { ($1, 1 << $0) })
        hasLanguages = tags.contains { $0.utf8.starts(with: Text.languagePrefix.utf8) }
        positions = project.members.positions
        roster = project.members.map {
            Place(agent: $0.agent, desk: slots[$0.agent]!, rules: [], tags: mask(of: $0.tags))
        }
        for index in pools.indices { markMembers(ofPool: index) }
        updateRules(desks: desks)
    }

    /// Recomputes all that depends on whether accounts are active: rule reasons and staffed pools.
    ///
    /// Seats: the first n active members with *reply* in list order hold one, whatever the scope.
    mutating func updateRules(desks: [AgentDesk]) {
        var seatsLeft = project.settings.seats.map(Int.init) ?? .max
        var staffed: UInt64 = 0
        for (position, member) in project.members.enumerated() {
            var rules: Reasons = []
            if !desks[roster[position].desk].account.isActive { rules.insert(.deactivated) }
            if !member.permissions.contains(.reply) { rules.insert(.cannotReply) }
            if project.settings.scope == .specifiedAgents, !member.isInScope {
                rules.insert(.notInScope)
            }
            if rules.isDisjoint(with: [.deactivated, .cannotReply]) {
                if seatsLeft > 0 { seatsLeft -= 1 } else { rules.insert(.overSeat) }
                staffed |= roster[position].pools
            }
            roster[position].rules = rules
        }
        for index in pools.indices { pools[index].isManned = staffed & (2 << UInt64(index)) != 0 }
    }

    /// Sets a pool's bit for the members that it names.
    private mutating func markMembers(ofPool index: Int) {
        let only = pools[index].settings.only
        let wanted = mask(of: only.tags)
        let bit: UInt64 = 2 << UInt64(index)
        for position in roster.indices where roster[position].tags & wanted != 0 {
            roster[position].pools |= bit
        }
        for agent in only.agents {
            if let position = positions[agent] { roster[position].pools |= bit }
        }
    }

    /// Moves the cursors before a new list takes effect, so that the turn stays with the agent
    /// whose it is: the first after the cursor, in the old order, who remains. Gives the keys of
    /// those moved.
    mutating func keepTurn(for members: [Member]) -> [Int64] {
        var moved: [Int64] = []
        let places = members.positions
        func isGone(_ agent: AgentID) -> Bool { places[agent] == nil }
        let newPlaces = project.members.map { places[$0.agent] }
        if let agent = cursor, isGone(agent) {
            cursor = turn(after: agent, for: members, newPlaces)
            moved.append(0)
        }
        let before = cursors
        cursors.removeAll(keepingCapacity: true)
        for var tier in before {
            if isGone(tier.agent) {
                moved.append(tier.key)
                guard let agent = turn(after: tier.agent, for: members, newPlaces) else { continue }
                tier.agent = agent
            }
            cursors.append(tier)
        }
        return moved
    }

    /// The cursor that leaves the turn of an agent who goes with the successor; nil: nobody of the
    /// old list stays. `newPlaces` has the index in `members` of each old member.
    private func turn(after agent: AgentID, for members: [Member], _ newPlaces: [Int?]) -> AgentID?
    {
        let gone = positions[agent]!
        for step in 1..<max(2, newPlaces.count) {
            guard let place = newPlaces[(gone + step) % newPlaces.count] else { continue }
            return members[(place + members.count - 1) % members.count].agent
        }
        return nil
    }

    /// Whether an agent who may answer now belongs to the project.
    func mayReply(_ agent: AgentID) -> Bool {
        guard let position = positions[agent] else { return false }
        return roster[position].rules.isDisjoint(with: [.deactivated, .cannotReply])
    }
}

extension [Member] {
    /// Each member's index.
    fileprivate var positions: [AgentID: Int] {
        Dictionary(zip(lazy.map(\.agent), indices)) { first, _ in first }
    }
}
