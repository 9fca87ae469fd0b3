import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Agent gone, beyond the moment at which the time is over.
@Suite struct AgentGoneTests {
    private func desk(
        _ count: Int = 2, level: FeatureLevel, _ change: (inout Timers) -> Void = { _ in }
    ) -> (World, [AgentID], ProjectID) {
        var world = World()
        world.done(.raiseLevel(to: level))
        let agents = (0..<count).map { world.agent(Text("agent\($0)")) }
        let project = world.project(agents) { change(&$0.timers) }
        world.show(agents)
        return (world, agents, project)
    }

    /// Time passes while the pages of these agents stay open.
    private func pass(_ world: inout World, seconds: Int, _ present: AgentID...) {
        for _ in 0..<seconds {
            world.pass(milliseconds: 1000)
            for agent in present { world.page(agent, isVisible: true) }
        }
    }

    /// An answered session of the first agent, who has been gone for too long.
    private func abandoned(level: FeatureLevel) -> (World, [AgentID], ProjectID, SessionID) {
        var (world, agents, project) = desk(level: level)
        let session = world.write(project, user: 1)
        world.done(.reply(session, by: agents[0], text: "hello"))
        world.hide(agents[0])
        pass(&world, seconds: 901, agents[1])
        #expect(world.owner(session) == agents[0])
        return (world, agents, project, session)
    }

    @Test(arguments: timerLevels)
    func `Who writes to an agent who has been gone is routed anew at once`(level: FeatureLevel)
        throws
    {
        var (world, agents, project, session) = abandoned(level: level)
        #expect(try world.rebuilt() == world.state)
        world.write(project, user: 1, "and another thing")
        #expect(world.owner(session) == agents[1])
        #expect(
            world.history(session).last?.what == .rerouted(from: agents[0], because: .gone))
        #expect(world.decision(session).cause == .gone)
        #expect(try world.rebuilt() == world.state)
        world.state.checkInvariants()
    }

    @Test(arguments: timerLevels)
    func `Who writes to an agent who has been gone waits with them for a candidate`(
        level: FeatureLevel
    ) throws {
        var (world, agents, project, session) = abandoned(level: level)
        world.done(.setAway(agents[1], true))
        world.write(project, user: 1, "and another thing")
        pass(&world, seconds: 60, agents[1])
        #expect(world.owner(session) == agents[0])
        #expect(try world.rebuilt() == world.state)
        world.done(.setAway(agents[1], false))
        world.pass(milliseconds: 1)
        #expect(world.owner(session) == agents[1])
        world.state.checkInvariants()
    }

    @Test(arguments: timerLevels)
    func `An agent who has been gone and is back keeps who writes then`(level: FeatureLevel) {
        var (world, agents, project, session) = abandoned(level: level)
        world.page(agents[0], isVisible: true)
        world.write(project, user: 1, "and another thing")
        pass(&world, seconds: 1000, agents[0], agents[1])
        #expect(world.owner(session) == agents[0])
        world.state.checkInvariants()
    }

    @Test
    func `Below level 7, a transfer to an offline agent outlasts further messages`() {
        var (world, agents, project) = desk(level: .sixth)
        world.hide(agents[0])
        let session = world.write(project, user: 1)
        let version = world.version(session)
        world.done(
            .transfer(
                session, by: agents[1], to: agents[0], version: version, remark: "",
                confirmed: true))
        world.done(.reply(session, by: agents[0], text: "by a token"))
        world.write(project, user: 1)
        pass(&world, seconds: 2000, agents[1])
        #expect(world.owner(session) == agents[0])
        world.state.checkInvariants()
    }

    @Test(arguments: timerLevels)
    func `While the project is closed and holds its sessions nobody's time runs`(
        level: FeatureLevel
    ) throws {
        var (world, agents, project) = desk(level: level)
        let hours = Hours(zone: "UTC", week: [.init(day: 1, from: 540, to: 1020)], outside: .hold)
        world.change(project) { $0.hours = hours }
        let from = world.time
        func moment(_ seconds: Int64) -> LogTime { from.adding(milliseconds: seconds * 1000) }
        world.done(
            .resolveHours(
                project, hours,
                OpenTimes(
                    spans: [
                        .init(from: from, to: moment(600)),
                        .init(from: moment(2000), to: moment(9000)),
                    ], end: moment(10_000))))
        let session = world.write(project, user: 1)
        world.hide(agents[0])
        pass(&world, seconds: 1990, agents[1])
        #expect(world.owner(session) == agents[0])
        #expect(try world.rebuilt() == world.state)
        // 600 of the 900 seconds had passed.
        pass(&world, seconds: 300, agents[1])
        #expect(world.owner(session) == agents[0])
        pass(&world, seconds: 15, agents[1])
        #expect(world.owner(session) == agents[1])
        world.state.checkInvariants()
    }

    @Test(arguments: timerLevels)
    func `Who unblocks the bot while their agent is gone is routed anew`(level: FeatureLevel) throws
    {
        var (world, agents, project) = desk(level: level)
        let session = world.write(project, user: 1)
        world.hide(agents[0])
        #expect(world.update(project, .blocked(TelegramID(1), true)).isDone)
        pass(&world, seconds: 1000, agents[1])
        #expect(world.owner(session) == agents[0])
        #expect(world.update(project, .blocked(TelegramID(1), false)).isDone)
        #expect(world.owner(session) == agents[1])
        #expect(try world.rebuilt() == world.state)
        world.state.checkInvariants()
    }

    @Test(arguments: timerLevels)
    func `Switched on later, the time of who is gone already begins then`(level: FeatureLevel)
        throws
    {
        var (world, agents, project) = desk(level: level) { $0.goneMilliseconds = nil }
        let session = world.write(project, user: 1)
        world.hide(agents[0])
        pass(&world, seconds: 1000, agents[1])
        world.change(project) { $0.timers.goneMilliseconds = 60_000 }
        #expect(try world.rebuilt() == world.state)
        pass(&world, seconds: 59, agents[1])
        #expect(world.owner(session) == agents[0])
        pass(&world, seconds: 2, agents[1])
        #expect(world.owner(session) == agents[1])
    }

    @Test(arguments: timerLevels)
    func `Manual choices cancel what was pending for an agent who is gone`(level: FeatureLevel) {
        var (world, agents, project) = desk(level: level)
        let session = world.write(project, user: 1)
        world.hide(agents[0])
        pass(&world, seconds: 800, agents[1])
        for (from, to) in [(agents[0], agents[1]), (agents[1], agents[0])] {
            let version = world.version(session)
            world.done(
                .transfer(
                    session, by: from, to: to, version: version, remark: "", confirmed: true))
        }
        pass(&world, seconds: 2000, agents[1])
        #expect(world.owner(session) == agents[0])
    }

    @Test(arguments: timerLevels)
    func `What nobody else has room for waits for who has first, who was gone too`(
        level: FeatureLevel
    ) throws {
        var (world, agents, project) = desk(level: level)
        for agent in agents { world.limit(agent) }
        world.done(.setAway(agents[1], true))
        let sessions = (1...8).map { world.write(project, user: $0) }
        world.limit(agents[1], open: 1)
        world.done(.setAway(agents[1], false))
        world.hide(agents[0])
        pass(&world, seconds: 900, agents[1])
        #expect(world.owner(sessions[0]) == agents[1])
        #expect(world.state.waitingCount(in: project) == 7)
        #expect(try world.rebuilt() == world.state)
        let version = world.version(sessions[0])
        world.done(.complete(sessions[0], by: agents[1], version: version))
        #expect(world.owner(sessions[1]) == agents[1])
        world.page(agents[0], isVisible: true)
        #expect(sessions[2...].allSatisfy { world.owner($0) == agents[0] })
        world.state.checkInvariants()
    }

    @Test func `More may be gone from a project than it has members`() throws {
        var watch = GoneWatch()
        watch.dues = (0...Int64(FieldLimits.members)).map { number in
            GoneWatch.Due(reading: number, agent: AgentID(number))
        }
        #expect(try GoneWatch(alone: watch.encodedAlone()) == watch)
    }

    @Test(arguments: timerLevels)
    func `Who comes back while many sessions are being put back keeps the rest`(level: FeatureLevel)
    {
        var (world, agents, project) = desk(level: level)
        for agent in agents { world.limit(agent) }
        world.done(.setAway(agents[1], true))
        for user in Int64(1)...300 { world.write(project, user: user) }
        world.done(.setAway(agents[1], false))
        world.hide(agents[0])
        for _ in 0..<2000 where world.state.load(of: agents[0]) == 300 {
            world.time = world.time.adding(milliseconds: 1000)
            world.page(agents[1], isVisible: true)
        }
        #expect((1..<300).contains(world.state.load(of: agents[0])))
        world.page(agents[0], isVisible: true)
        let rest = Set(world.state.openSessions(of: agents[0]))
        #expect(!rest.isEmpty)
        pass(&world, seconds: 10, agents[0], agents[1])
        #expect(rest.isSubset(of: world.state.openSessions(of: agents[0])))
        world.state.checkInvariants()
    }
}
