import Assignment
import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Simulation

/// The laws over random rosters, modes, pools, preferences, presence, timers and load. They are
/// checked after every command of 2,000 random worlds, or of 10,000 in a long run.
@Suite struct PropertyTests {
    private static let batches: Range<UInt64> = 0..<100
    private static let worldsPerBatch: UInt64 = isLongRun ? 100 : 20

    /// A tenth of the worlds live long enough for deep queues and timers that restart.
    private static func commands(inWorld seed: UInt64) -> Int {
        seed < 10 * worldsPerBatch ? 200 : 50
    }

    @Test(arguments: seeds(batches))
    func `The laws hold after each command of random worlds`(batch: UInt64) throws {
        for seed in seeds(batch * Self.worldsPerBatch..<(batch + 1) * Self.worldsPerBatch) {
            let (laws, index) = try play(seed)
            #expect(laws.broken.isEmpty, "seed \(seed) at \(index)")
        }
    }

    @Test func `The worlds have turns of tiers, too`() throws {
        #expect(try (1...15).reduce(0) { try $0 + play($1).laws.tierTurns } > 30)
    }

    @Test func `The worlds have turns of phones, too`() throws {
        #expect(try (0..<10).reduce(0) { try $0 + play($1 * 10 + 7).laws.phoneTurns } > 5)
    }

    private func play(_ seed: UInt64) throws -> (laws: Laws, index: Int64) {
        let random = try RandomWorld(seed: 90_000 + 2 * seed, hasBots: seed % 10 == 9)
        if seed % 20 == 8 { random.faults.menus = 700 }
        if seed % 10 == 7 { random.faults.phones = 400 }
        var laws = Laws()
        for _ in 0..<Self.commands(inWorld: seed) {
            try random.step { world, command in laws.check(world, after: command) }
            let overlooked = random.world.state.overlooked()
            if !overlooked.isEmpty { laws.broken.append("overlooked: \(overlooked)") }
            guard laws.broken.isEmpty else { break }
        }
        laws.checkFairness()
        return (laws, random.world.index)
    }
}

extension Command {
    /// Whether an entry of it may first give a session and then take the seat or lower the limit.
    fileprivate var changesRules: Bool {
        switch self {
        case .setMembers, .updateProject, .updateAgent: true
        case .ifUnchanged(_, let command), .through(_, let command): command.changesRules
        default: false
        }
    }
}

/// What must hold, written a second time and from what everybody can read.
private struct Laws {
    /// One choice in turn.
    struct Turn {
        var chosen: AgentID
        var candidates: Set<AgentID>
    }
    /// Whose turns belong together: one cursor, one roster.
    struct Cursor: Hashable {
        var project: ProjectID
        /// The key of the tier's cursor, where a preference divides the members.
        var tier: Int64?
        var pool: PoolID?
        var roster: UInt64
        /// Agents on phones take turns among themselves.
        var isOnPhone = false
    }
    var broken: [String] = []
    private var owners: [SessionID: AgentID] = [:]
    private var turns: [Cursor: [Turn]] = [:]
    private var snoozed: Set<SessionID> = []
    private var seen = 0
    /// Choices within a tier that were looked at.
    private(set) var tierTurns = 0
    private(set) var phoneTurns = 0

    mutating func check(_ world: World, after command: Command) {
        var taken = checkOwners(world, areRulesSteady: !command.changesRules)
        var given: [AgentID: Set<SessionID>] = [:]
        for index in seen..<world.decisions.count {
            let decision = world.decisions[index]
            let session = world.sessionsOfDecisions[index]
            note(decision, of: session, in: world)
            guard [.mode, .phone, .offline, .lastOwner].contains(decision.way) else { continue }
            guard let chosen = checkReasons(decision) else { continue }
            given[chosen, default: []].insert(session)
            taken[chosen]?.remove(session)
        }
        seen = world.decisions.count
        let wereSnoozed = snoozed
        snoozed = Set(world.state.agents.flatMap { world.state.snoozedSessions(of: $0.id) })
        // A session returns from its snooze whatever the limits are.
        for session in wereSnoozed.subtracting(snoozed) {
            if let owner = owners[session] { taken[owner, default: []].insert(session) }
        }
        guard !command.changesRules else { return }
        // Who takes or is handed sessions besides may have more than the router gives.
        for (agent, sessions) in given where taken[agent]?.isEmpty ?? false {
            checkCapacity(of: agent, given: sessions, world)
        }
    }

    /// No two agents own a session, and whoever came to own one holds a seat. Gives what each came
    /// to own.
    private mutating func checkOwners(
        _ world: World, areRulesSteady: Bool
    ) -> [AgentID: Set<SessionID>] {
        var now: [SessionID: AgentID] = [:]
        for agent in world.state.agents {
            for session in world.state.openSessions(of: agent.id) {
                if let other = now[session] { broken.append("\(session): \(other), \(agent.id)") }
                now[session] = agent.id
                if world.owner(session) != agent.id { broken.append("\(session) is not theirs") }
            }
        }
        var taken: [AgentID: Set<SessionID>] = [:]
        for (session, owner) in now where owners[session] != owner {
            taken[owner, default: []].insert(session)
            guard areRulesSteady else { continue }
            let project = world.state.project(world.state.session(session)!.project)!
            if let seats = project.settings.seats, !holdsSeat(owner, project, Int(seats), world) {
                broken.append("\(owner) has \(session) without a seat")
            }
        }
        owners = now
        return taken
    }

    private func holdsSeat(
        _ agent: AgentID, _ project: Project, _ seats: Int, _ world: World
    ) -> Bool {
        project.members.filter {
            $0.permissions.contains(.reply) && world.state.agent($0.agent)!.isActive
        }.prefix(seats).contains { $0.agent == agent }
    }

    private static let phone: Reasons = [.onPhone, .notReceiving, .offline, .idle]

    private static func isFreeOnPhone(_ candidate: Candidate) -> Bool {
        candidate.reasons.contains(.onPhone) && candidate.reasons.isSubset(of: phone)
    }

    /// An automatic choice had nothing against the chosen one but, when nobody was receiving, that
    /// they are not either. Gives who it was.
    private mutating func checkReasons(_ decision: Decision) -> AgentID? {
        guard let chosen = decision.chosen else {
            broken.append("nobody was chosen")
            return nil
        }
        let reasons = decision.candidates.first { $0.agent == chosen }!.reasons
        var allowed: Reasons =
            decision.way == .offline ? [.away, .notReceiving, .offline, .idle] : []
        if decision.way != .mode, decision.way != .offline, reasons.contains(.onPhone) {
            allowed = Self.phone
            if decision.candidates.contains(where: \.reasons.isEmpty) {
                broken.append("the phone of \(chosen) came before a console")
            }
        }
        if decision.way == .offline, decision.candidates.contains(where: Self.isFreeOnPhone) {
            broken.append("\(chosen) is offline and came before a phone")
        }
        if !reasons.subtracting(allowed).isEmpty {
            broken.append("\(chosen) in spite of \(reasons)")
        }
        return chosen
    }

    /// Whoever was given sessions by the router alone has no more than all their limits allow.
    private mutating func checkCapacity(
        of agent: AgentID, given sessions: Set<SessionID>, _ world: World
    ) {
        let limit = Int(world.state.agent(agent)!.openLimit)
        let open = world.state.activeSessions(of: agent).filter {
            !world.state.session($0)!.timer.isQuiet
        }
        if limit > 0, open.count > limit { broken.append("\(agent) has \(open.count) of \(limit)") }
        for id in Set(sessions.map { world.state.session($0)!.project }) {
            let tighter = Int(world.state.project(id)!.settings.openLimit)
            let here = open.count { world.state.session($0)!.project == id }
            if tighter > 0, here > tighter {
                broken.append("\(agent) has \(here) of \(tighter) in \(id)")
            }
        }
    }

    private mutating func note(_ decision: Decision, of session: SessionID, in world: World) {
        guard decision.mode == .roundRobin, let chosen = decision.chosen,
            [.mode, .phone, .offline].contains(decision.way)
        else { return }
        let project = world.state.session(session)!.project
        var cursor = Cursor(
            project: project, pool: decision.pool, roster: decision.rosterVersion)
        var members = Set(decision.candidates.map(\.agent))
        if let tier = decision.tier {
            // Who belongs to a tier is told by the list that is in force, not by one that was.
            let room = world.state.rooms[world.state.roomSlots[project]!]
            let request = AssignmentRequest(
                world.state.session(session)!, cause: decision.cause, at: Moment())
            guard room.project.rosterVersion == decision.rosterVersion,
                let preference = room.team.preference(for: request)
            else { return }
            let all = room.team.members
            let positions = all.indices.filter { preference.rank(of: all[$0]) == tier }
            cursor.tier = room.rotation.key(
                pool: decision.pool, tier: preference.bestTier(among: positions, in: room.team))
            members = Set(positions.map { all[$0].agent })
            tierTurns += 1
        }
        // Nobody receives where it goes to somebody offline: who could have had it so are in turn.
        let barring: Reasons = decision.way == .offline ? [.rules, .load, .neverSignedIn] : .all
        var free = decision.candidates.filter { $0.reasons.isDisjoint(with: barring) }.map(\.agent)
        if decision.way == .phone {
            (cursor.isOnPhone, phoneTurns) = (true, phoneTurns + 1)
            free = decision.candidates.filter(Self.isFreeOnPhone).map(\.agent)
        }
        turns[cursor, default: []].append(
            Turn(chosen: chosen, candidates: members.intersection(free)))
    }

    /// The law of fairness for each cursor: among the same candidates counts differ by at most
    /// one, and nobody is overtaken: between two turns of X everyone who was a candidate at each
    /// decision after the first of them got one.
    mutating func checkFairness() {
        for (cursor, turns) in turns {
            for start in turns.indices {
                let candidates = turns[start].candidates
                var counts = Dictionary(uniqueKeysWithValues: candidates.map { ($0, 0) })
                for turn in turns[start...].prefix(while: { $0.candidates == candidates }) {
                    counts[turn.chosen, default: 0] += 1
                    guard let most = counts.values.max(), let least = counts.values.min(),
                        most - least > 1
                    else { continue }
                    broken.append("\(most) and \(least) in \(cursor)")
                }
            }
            for (first, turn) in turns.enumerated() {
                let rest = turns[(first + 1)...]
                guard let second = rest.firstIndex(where: { $0.chosen == turn.chosen }) else {
                    continue
                }
                var always = turns[first + 1].candidates
                for index in first + 1...second { always.formIntersection(turns[index].candidates) }
                let served = Set(turns[first...second].map(\.chosen))
                if !always.isSubset(of: served) { broken.append("overtaken in \(cursor)") }
            }
        }
    }
}
