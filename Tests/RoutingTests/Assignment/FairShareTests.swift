import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Simulation

/// The balances of the mode `fairShare`.
@Suite struct FairShareTests {
    private func team(_ count: Int, _ change: (inout ProjectSettings) -> Void = { _ in }) -> Workday
    {
        Workday(count) {
            $0.mode = .fairShare
            change(&$0)
        }
    }

    @Test func `Leads are shared by weight, exactly across a restart`() throws {
        var day = team(3)
        day.setWeights([50, 100, 150])
        let first = day.newSessions(31)
        try day.check()
        day.world.state = try day.world.rebuilt()
        let second = day.newSessions(29)
        #expect(day.counts(first + second) == [10, 20, 30])
    }

    @Test func `Specialists get their own leads, and fewer of the others`() {
        var day = team(10)
        day.world.tag(day.project, [["lang:de"], ["lang:de"]] + Array(repeating: [], count: 8))
        let counts = day.leads(100) { $0 % 5 == 0 ? "de" : "en" }
        #expect(counts.allSatisfy { (9...11).contains($0) }, "\(counts)")
    }

    @Test func `Weights hold on both sides when specialists exceed their share`() throws {
        var day = team(5)
        day.setWeights([100, 200, 100, 100, 200])
        day.world.tag(day.project, [["lang:de"], ["lang:de"], [], [], []])
        let counts = day.leads(400) { $0 % 4 == 0 ? "en" : "de" }
        #expect(zip(counts, [100, 200, 25, 25, 50]).allSatisfy { abs($0 - $1) <= 1 }, "\(counts)")
        // Their debt is bounded, so they soon get other leads again.
        #expect(day.leads(70)[0] >= 4)
        try day.check()
    }

    @Test func `Nobody is flooded after an absence or on joining`() {
        var day = team(3)
        day.goOffline(2)
        #expect(day.leads(40) == [20, 20, 0])
        day.show(2)
        #expect(day.leads(6) == [2, 2, 2])
        day.agents.append(day.world.agent("new"))
        day.world.done(
            .setMembers(
                day.project, by: nil, day.agents.map { Member(agent: $0, permissions: .all) }))
        day.world.limit(day[3])
        day.world.show(day[3])
        #expect(day.leads(8) == [2, 2, 2, 2])
    }

    @Test func `Nights of leave earn at most one lead`() {
        var day = team(2) { $0.backlogMilliseconds = 0 }
        day.goOffline(1)
        for _ in 0..<3 {
            day.goOffline(0)
            _ = day.newSessions(12)
            day.world.pass(milliseconds: 80_000_000)
            day.world.signIn(day[0])
            day.show(0)
        }
        day.world.signIn(day[1])
        day.show(1)
        #expect(day.leads(10) == [4, 6])
    }

    /// The second agent misses the second day, and is not repaid for its backlog.
    @Test(arguments: ["leaves in time", "lingers", "late lead", "quiet second night"])
    func `A missed day is noticed whenever the nights' leads come`(evening: String) {
        var day = team(2) { $0.backlogMilliseconds = 0 }
        let hour: Int64 = 3600
        day.open(0..<600, 24 * hour..<24 * hour + 600, 48 * hour..<49 * hour)
        let closing = day.world.time.adding(milliseconds: 600_000)
        func skip(toHour end: Int64, _ minutes: Int64 = 0) {
            let time = closing.adding(milliseconds: (end * hour + minutes * 60) * 1000)
            day.world.pass(milliseconds: time.milliseconds - day.world.time.milliseconds)
        }
        day.pass(seconds: 630)
        if evening == "lingers" { _ = day.newSessions(1) }
        for place in 0...1 { day.goOffline(place) }
        skip(toHour: evening == "late lead" ? 6 : 1)
        _ = day.newSessions(evening == "lingers" ? 7 : 8)
        skip(toHour: 24, -10)
        day.world.signIn(day[0])
        day.show(0)
        day.pass(seconds: 630)
        day.goOffline(0)
        if evening != "quiet second night" { _ = day.newSessions(1) }
        skip(toHour: 48, -10)
        for place in 0...1 {
            day.world.signIn(day[place])
            day.show(place)
        }
        #expect(day.leads(10) == [4, 6])
    }

    @Test func `An early riser makes up for the leads that nobody else was there to take`() {
        var day = team(4)
        for place in 0...3 { day.goOffline(place) }
        day.pass(seconds: 6000)
        _ = day.newSessions(4)
        day.show(0)
        #expect(day.leads(3) == [3, 0, 0, 0])
        for place in 1...3 { day.show(place) }
        #expect(day.leads(9) == [0, 3, 3, 3])
    }

    @Test(arguments: ["unassign", "transfer", "miss"])
    func `Losing a lead refunds nothing`(action: String) {
        var day = team(3) { $0.timers.firstReplyMilliseconds = 60_000 }
        let session = day.write()
        switch action {
        case "unassign":
            day.world.done(.giveBack(session, by: day[0], version: day.world.version(session)))
        case "transfer": day.transfer(session, to: 1)
        default: day.pass(seconds: 60)
        }
        #expect(day.owner(session) == 1)
        #expect(day.leads(action == "transfer" ? 2 : 1) == [0, action == "transfer" ? 1 : 0, 1])
    }

    @Test func `A claim counts, but only once for each agent`() {
        var day = team(2) { $0.claimOnly = true }
        let sessions = day.newSessions(4)
        for session in sessions { #expect(day.claim(session, by: 0).isDone) }
        day.world.done(.giveBack(sessions[0], by: day[0], version: day.world.version(sessions[0])))
        #expect(day.claim(sessions[0], by: 0).isDone)
        #expect(day.records(sessions[0]).map(\.isLead) == [true, false])
        day.world.change(day.project) { $0.claimOnly = false }
        #expect(day.leads(4) == [0, 4])
        #expect(day.leads(4) == [2, 2])
    }

    @Test func `An agent makes up for many claims`() {
        var day = team(3) { $0.claimOnly = true }
        for session in day.newSessions(30) { #expect(day.claim(session, by: 0).isDone) }
        day.world.change(day.project) { $0.claimOnly = false }
        #expect(day.leads(60) == [0, 30, 30])
        #expect(day.leads(6) == [2, 2, 2])
    }

    @Test func `A customer who reaches their own agent by way of a colleague is no new lead`() {
        var day = team(2) { ($0.dedicatedAgents, $0.reopenMilliseconds) = (true, 0) }
        day.complete(day.answered())
        day.setAway(0)
        let session = day.write()
        day.setAway(0, false)
        day.world.done(.giveBack(session, by: day[1], version: day.world.version(session)))
        #expect(day.owner(session) == 0 && day.records(session).map(\.isLead) == [true, false])
    }

    @Test func `Time at the limit of open sessions earns no share`() {
        var day = team(2)
        day.world.limit(day[0], open: 1)
        #expect(day.leads(21) == [1, 20])
        day.world.limit(day[0])
        #expect(day.leads(5) == [2, 3])
    }

    @Test func `A customer who returns to their own agent is no new lead`() {
        var day = team(2) { ($0.preferPreviousAgent, $0.reopenMilliseconds) = (true, 0) }
        for _ in 0..<5 { day.complete(day.answered(1)) }
        #expect(day.leads(5) == [2, 3])
    }

    @Test func `A decision says how far behind its agent was`() {
        var day = team(2)
        day.setWeights([100, 200])
        let shares = day.newSessions(3).map { day.world.decision($0).share! }
        #expect(shares.map(\.tenthsBehind) == [0, 3, 3] && shares[0].weights == [100, 200])
    }

    @Test func `Leads wait for a present agent unless offline agents may have them`() {
        var day = team(2)
        day.setWeights([100, 200])
        for place in 0...1 { day.goOffline(place) }
        let sessions = day.newSessions(9)
        #expect(day.counts(sessions) == [0, 0])
        day.world.change(day.project) { $0.assignOffline = .after(milliseconds: 0) }
        #expect(day.counts(sessions) == [3, 6])
    }

    @Test func `The mode and the weights need level 7`() {
        var day = Workday(1, level: .sixth)
        var settings = day.world.state.project(day.project)!.settings
        settings.mode = .fairShare
        let weighted = [Member(agent: day[0], permissions: .all, weight: 50)]
        for command: Command in [
            .updateProject(day.project, by: nil, settings),
            .setMembers(day.project, by: nil, weighted),
        ] { #expect(day.world.apply(command) == .refused(.needsLevel(.seventh))) }
    }

    @Test(arguments: seeds(1...24))
    func `Random worlds keep the queue's law, and a restart changes nothing`(seed: UInt64) throws {
        let random = try RandomWorld(seed: 9200 + 2 * seed, hasBots: seed % 3 == 0)
        (random.faults.leads, random.archives) = (350, seed % 4 == 0)
        if seed % 5 == 0 { random.faults.phones = 400 }
        for step in 1...600 {
            try random.step { world, _ in #expect(world.state.overlooked().isEmpty) }
            guard step % 50 == 0 else { continue }
            random.world.state.checkInvariants()
            #expect(try random.world.rebuilt() == random.world.state)
        }
        #expect(random.world.decisions.contains { $0.mode == .fairShare })
    }
}
