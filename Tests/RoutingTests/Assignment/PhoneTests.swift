import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Simulation

/// A project that allows phones for an hour, with two minutes to open a session.
private struct Team {
    var world = World.newest
    var agents: [AgentID] = []
    var project = ProjectID(0)

    init(_ count: Int, _ change: (inout ProjectSettings) -> Void = { _ in }) {
        agents = (0..<count).map { world.agent(Text("agent\($0)")) }
        for agent in agents { world.limit(agent) }
        project = world.project(agents) {
            ($0.pushNotifications, $0.phoneAvailabilityMilliseconds) = (true, 3_600_000)
            change(&$0)
        }
    }

    subscript(_ place: Int) -> AgentID { agents[place] }

    mutating func write(_ user: Int64) -> SessionID { world.write(project, user: user) }

    /// A customer writes, and the agent who gets the session opens it.
    mutating func served(_ user: Int64) -> AgentID? {
        let session = write(user)
        if let owner = world.owner(session) { world.done(.phone(.opened(session, by: owner))) }
        return world.owner(session)
    }

    /// Time passes while the pages of these agents stay open.
    mutating func pass(seconds: Int, _ present: AgentID...) {
        for start in stride(from: 0, to: seconds, by: 10) {
            world.pass(milliseconds: Int64(min(10, seconds - start)) * 1000)
            for agent in present { world.page(agent, isVisible: true, shown: UInt64(world.index)) }
        }
    }

    /// The first agent signs in for a day at most.
    mutating func signIn(_ hash: [UInt8], idle: Int64) {
        world.done(
            .signIn(
                agents[0], tokenHash: hash, idleMilliseconds: idle, absoluteMilliseconds: 86_400_000
            ))
    }

    var signedIn: [[UInt8]] { world.state.signIns(of: agents[0]).map(\.tokenHash) }

    func isAvailable(_ agent: AgentID) -> Bool {
        world.state.phoneUntil(of: agent, at: world.time) != nil
    }

    func check() throws {
        world.state.checkInvariants()
        #expect(world.state.overlooked().isEmpty)
        #expect(try world.rebuilt() == world.state)
    }
}

@Suite struct PhoneTests {
    @Test func `A phone comes after consoles, also when those are first in turn`() throws {
        var team = Team(2)
        team.world.takePhone(team[0])
        team.world.show(team[1])
        team.world.limit(team[1], open: 2)
        #expect([team.served(1), team.served(2)] == [team[1], team[1]])
        let session = team.write(3)
        #expect(team.world.owner(session) == team[0])
        #expect(team.world.decision(session).way == .phone)
        #expect(team.world.reasons(session, team[0]) == [.offline, .onPhone])
        #expect(team.world.reasons(session, team[1]) == .atCapacity)
        try team.check()
    }

    @Test func `A phone comes before offline agents, and holds them back while it is full`() {
        var team = Team(2) { $0.assignOffline = .after(milliseconds: 0) }
        team.world.signIn(team[0])
        team.world.takePhone(team[1])
        #expect(team.world.owners(team.project, users: 1...3) == [team[1], team[1], nil])
        team.world.done(.phone(.setAvailable(team[1], seconds: 0)))
        #expect(team.world.state.openSessions(of: team[0]).count == 1)
    }

    @Test func `Phones take turns whatever consoles get in between`() {
        var team = Team(3)
        team.world.takePhone(team[1])
        team.world.takePhone(team[2])
        var owners: [AgentID?] = []
        for round: Int64 in 1...4 {
            team.world.show(team[0])
            #expect(team.served(10 + round) == team[0])
            team.world.hide(team[0])
            owners.append(team.served(round))
        }
        #expect(owners == [team[1], team[2], team[1], team[2]])
    }

    @Test func `Limits, pools and languages apply among phones`() {
        var team = Team(2)
        team.world.tag(team.project, [[], ["lang:de"]])
        for agent in team.agents { team.world.takePhone(agent) }
        team.world.limit(team[1], open: 2)
        #expect((1...3).map { team.served($0) } == [team[1], team[1], team[0]])
        let pool = team.world.pool(team.project, "second", MemberRule(agents: [team[1]]))
        let click = team.world.click(team.world.link(team.project, "ad") { $0.pool = pool })
        let session = team.world.write(team.project, user: 4, start: click)
        #expect(team.world.owner(session) == nil)
    }

    @Test func `An agent with a visible page is simply receiving`() {
        var team = Team(1)
        team.world.takePhone(team[0])
        team.world.page(team[0], isVisible: true)
        let sessions = (1...3).map { team.write($0) }
        team.pass(seconds: 300, team[0])
        #expect(sessions.allSatisfy { team.world.owner($0) == team[0] })
        #expect(team.world.decision(sessions[2]).way == .mode)
    }

    @Test func `A page that was just hidden must open its sessions too`() {
        var team = Team(1)
        team.world.takePhone(team[0])
        team.world.page(team[0], isVisible: false)
        let session = team.write(1)
        team.pass(seconds: 120)
        #expect(team.world.owner(session) == nil)
    }

    @Test func `A long queue reaches a phone two sessions at a time`() throws {
        var team = Team(1)
        let sessions = (1...5).map { team.write($0) }
        team.world.takePhone(team[0])
        #expect(team.world.state.openSessions(of: team[0]) == Array(sessions[..<2]))
        let reasons = team.world.state.question(sessions[2], at: team.world.time)!.candidates[0]
        #expect(reasons.reasons == [.unopened, .offline, .onPhone])
        team.world.done(.phone(.opened(sessions[0], by: team[0])))
        team.world.done(.reply(sessions[1], by: team[0], text: "hello"))
        #expect(team.world.state.openSessions(of: team[0]) == Array(sessions[..<4]))
        try team.check()
    }

    @Test func `The two sessions count across projects`() throws {
        var team = Team(1)
        let other = team.world.project(team.agents) {
            ($0.pushNotifications, $0.phoneAvailabilityMilliseconds) = (true, 3_600_000)
        }
        let sessions = [team.write(1), team.world.write(other, user: 2), team.write(3)]
        team.world.takePhone(team[0])
        #expect(sessions.map(team.world.owner) == [team[0], team[0], nil])
        try team.check()
    }

    @Test func `An unopened session moves on at its deadline, and an opened one stays`() throws {
        var team = Team(2)
        team.world.takePhone(team[0])
        let (opened, unopened) = (team.write(1), team.write(2))
        team.world.show(team[1])
        team.world.done(.phone(.opened(opened, by: team[0])))
        team.pass(seconds: 119, team[1])
        #expect(team.world.owner(unopened) == team[0])
        team.pass(seconds: 1, team[1])
        #expect([team.world.owner(opened), team.world.owner(unopened)] == team.agents)
        #expect(
            team.world.history(unopened).last?.what == .rerouted(from: team[0], because: .unopened))
        #expect(team.world.reasons(unopened, team[0]).contains(.excluded))
        #expect(team.isAvailable(team[0]))
        try team.check()
    }

    @Test func `A manager's look does not open a colleague's session`() {
        var team = Team(1)
        let manager = team.world.agent("boss", isAdmin: true)
        team.world.takePhone(team[0])
        let session = team.write(1)
        team.world.done(.phone(.opened(session, by: manager)))
        team.pass(seconds: 120)
        #expect(team.world.owner(session) == nil)
    }

    @Test func `Two misses in a row end the availability, and the queue keeps its order`() throws {
        var team = Team(1)
        team.world.takePhone(team[0])
        var sessions: [SessionID] = []
        for user: Int64 in 1...3 {
            sessions.append(team.write(user))
            team.pass(seconds: 10)
        }
        team.pass(seconds: 90)
        #expect(sessions.map(team.world.owner) == [nil, team[0], nil])
        team.pass(seconds: 10)
        #expect(team.world.state.waiting(in: team.project, limit: 5) == sessions)
        #expect(!team.isAvailable(team[0]))
        #expect(team.world.state.phoneStoppedAt(of: team[0]) == team.world.time)
        try team.check()
    }

    @Test func `Opening a session forgives the miss before it`() {
        var team = Team(1)
        team.world.takePhone(team[0])
        for round: Int64 in 1...3 {
            _ = team.write(round)
            team.pass(seconds: 120)
            #expect(team.served(10 + round) == team[0])
        }
    }

    @Test func `A new leader gives an unopened session its whole time again`() {
        var team = Team(1) { $0.timers.firstReplyMilliseconds = 300_000 }
        team.world.takePhone(team[0])
        let session = team.write(1)
        team.world.time = team.world.time.adding(milliseconds: 600_000)
        team.world.done(.beginEpoch(1))
        team.pass(seconds: 119)
        #expect(team.world.owner(session) == team[0])
        #expect(!team.world.state.session(session)!.isAlerted)
        team.pass(seconds: 1)
        #expect(team.world.owner(session) == nil)
    }

    @Test func `The offline timer starts only when the availability ends`() throws {
        var team = Team(2) { $0.timers.goneMilliseconds = 60_000 }
        team.world.takePhone(team[0], seconds: 300)
        #expect(team.served(1) == team[0])
        team.world.show(team[1])
        team.pass(seconds: 359, team[1])
        #expect(team.world.state.openSessions(of: team[0]).count == 1)
        team.pass(seconds: 1, team[1])
        #expect(team.world.state.openSessions(of: team[1]).count == 1)
        try team.check()
    }

    @Test func `The first-reply timer runs on a phone, and can move a session to one`() {
        var team = Team(2) { $0.timers.firstReplyMilliseconds = 30_000 }
        for agent in team.agents { team.world.takePhone(agent) }
        #expect(team.served(1) == team[0])
        team.pass(seconds: 30)
        #expect(team.world.state.openSessions(of: team[1]).count == 1)
    }

    @Test func `Each project applies its own maximum`() throws {
        var team = Team(1)
        let short = team.world.project(team.agents) {
            ($0.pushNotifications, $0.phoneAvailabilityMilliseconds) = (true, 60_000)
        }
        let without = team.world.project(team.agents) { $0.phoneAvailabilityMilliseconds = 60_000 }
        team.world.takePhone(team[0])
        #expect(team.world.owners(without, users: 1...1) == [nil])
        team.pass(seconds: 60)
        #expect(team.world.owners(short, users: 1...1) == [nil])
        #expect(team.served(1) == team[0])
        try team.check()
    }

    @Test func `Only projects that allow phones consider them`() {
        var team = Team(1)
        let other = team.world.project(team.agents)
        team.world.takePhone(team[0])
        let state = team.world.state
        #expect(
            [team.project, other].map { state.usesPhones(state.roomSlots[$0]!) } == [true, false])
    }

    @Test func `An unopened session still moves on after the project disallows phones`() throws {
        var team = Team(2) { $0.timers.goneMilliseconds = 600_000 }
        team.world.takePhone(team[0])
        let (opened, unopened) = (team.write(1), team.write(2))
        team.world.change(team.project) { $0.phoneAvailabilityMilliseconds = nil }
        team.world.show(team[1])
        team.world.done(.phone(.opened(opened, by: team[0])))
        try team.check()
        #expect(try team.world.rebuilt().unopenedCount == 1)
        team.pass(seconds: 120, team[1])
        #expect([team.world.owner(opened), team.world.owner(unopened)] == team.agents)
        #expect(team.world.state.unopenedCount == 0)
    }

    @Test func `It needs a project that allows it, a device and a permitted period`() {
        var team = Team(1)
        let outsider = team.world.agent("outsider")
        let cases: [(AgentID, UInt32, Text)] = [
            (outsider, 60, PhoneCommand.notAllowed), (team[0], 3601, PhoneCommand.tooLong),
            (team[0], 3600, PhoneCommand.noDevice),
        ]
        for (agent, seconds, reason) in cases {
            let outcome = team.world.apply(.phone(.setAvailable(agent, seconds: seconds)))
            #expect(outcome == .refused(.invalid(reason)))
        }
    }

    enum Ending: CaseIterable { case time, choice, away, signOut, setting }

    @Test(arguments: Ending.allCases)
    func `Once it has ended it does not resume`(ending: Ending) throws {
        var team = Team(1)
        let agent = team[0]
        team.world.takePhone(agent, seconds: 600)
        switch ending {
        case .time: team.pass(seconds: 600)
        case .choice: team.world.done(.phone(.setAvailable(agent, seconds: 0)))
        case .away: team.world.done(.setAway(agent, true))
        case .signOut: team.world.done(.signOut(agent, tokenHash: team.world.cookie(agent)))
        case .setting: team.world.change(team.project) { $0.pushNotifications = false }
        }
        team.world.done(.setAway(agent, false))
        team.world.change(team.project) { $0.pushNotifications = true }
        #expect(team.served(1) == nil && team.world.state.phones.isEmpty)
        try team.check()
    }

    @Test func `A phone stays signed in while its agent is at a console`() throws {
        var team = Team(1)
        let (phone, desk) = (team.world.cookie(team[0]), [UInt8](repeating: 7, count: 32))
        team.signIn(phone, idle: 60_000)
        team.world.takePhone(team[0], seconds: 0)
        team.pass(seconds: 10)
        team.signIn(desk, idle: 600_000)
        team.pass(seconds: 100, team[0])
        team.world.hide(team[0])
        team.pass(seconds: 59)
        #expect(team.signedIn == [phone, desk])
        team.pass(seconds: 1)
        #expect(team.signedIn == [desk] && team.world.state.hasPushDevice(team[0]))
        try team.check()
    }

    @Test func `Availability keeps only the phone signed in`() throws {
        var team = Team(1)
        let (phone, desk) = (team.world.cookie(team[0]), [UInt8](repeating: 7, count: 32))
        for hash in [phone, desk] { team.signIn(hash, idle: 60_000) }
        team.world.takePhone(team[0], seconds: 150)
        team.pass(seconds: 149)
        #expect(team.signedIn == [phone])
        try team.check()
        team.pass(seconds: 60)
        #expect(team.signedIn.isEmpty)
    }

    @Test func `It outlives the sign-in`() {
        var team = Team(1) { $0.phoneAvailabilityMilliseconds = 86_400_000 }
        team.signIn(team.world.cookie(team[0]), idle: 86_400_000)
        team.world.takePhone(team[0], seconds: 0)
        team.world.pass(milliseconds: 86_000_000)
        team.world.done(.phone(.setAvailable(team[0], seconds: 3600)))
        team.world.pass(milliseconds: 1_000_000)
        #expect(team.world.state.signIns.isEmpty && team.served(1) == team[0])
    }

    @Test(arguments: seeds(1...(isLongRun ? 400 : 30)))
    func `Invariants hold in random worlds, and rows rebuild the state`(seed: UInt64) throws {
        let random = try RandomWorld(seed: 37_000 + 2 * seed, hasBots: seed % 7 == 0)
        random.archives = seed % 3 == 0
        random.faults.phones = 400
        for step in 1...200 {
            try random.step { world, _ in world.state.checkInvariants() }
            #expect(random.world.state.overlooked().isEmpty)
            if step % 50 == 0 { #expect(try random.world.rebuilt() == random.world.state) }
        }
    }
}
