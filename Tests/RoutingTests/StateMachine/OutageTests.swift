import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Nodes that die, alone or all together: nobody is offline before their lease ends, and a time of
/// which nothing is known is nobody's.
@Suite struct OutageTests {
    private func desk(
        level: FeatureLevel = .newest, _ change: (inout Timers) -> Void = { _ in }
    ) -> (World, [AgentID], ProjectID) {
        var world = World()
        world.done(.raiseLevel(to: level))
        let agents = (0..<2).map { world.agent(Text("agent\($0)")) }
        let project = world.project(agents) { change(&$0.timers) }
        world.show(agents)
        return (world, agents, project)
    }

    /// Time passes while the pages of these agents stay open.
    private func pass(_ world: inout World, seconds: Int, _ present: [AgentID]) {
        for _ in 0..<seconds {
            world.pass(milliseconds: 1000)
            for agent in present { world.page(agent, isVisible: true) }
        }
    }

    /// For a while there is no majority; then a new leader is in office.
    private func outage(_ world: inout World, seconds: Int64) {
        world.time = world.time.adding(milliseconds: seconds * 1000)
        world.done(.beginEpoch(world.state.epoch + 1))
    }

    @Test func `A node's death does not make its agents offline before their leases end`() {
        var (world, agents, project) = desk()
        let (ana, wei) = (agents[0], agents[1])
        world.hide(wei)
        let renewal = Command.renewLeases(
            node: 2, incarnation: 22, [Lease(connection: 1, agent: wei, isVisible: true)])
        world.done(renewal)
        // Node 1 has died, node 2 goes on.
        for _ in 0..<34 {
            world.pass(milliseconds: 1000)
            world.done(renewal)
        }
        #expect(world.state.presence(of: ana, in: project, at: world.time) == .receiving)
        #expect(world.owners(project, users: 1...2) == [ana, wei])
        world.pass(milliseconds: 1000)
        #expect(world.state.presence(of: ana, in: project, at: world.time) == .offline)
        #expect(world.owners(project, users: 3...4) == [wei, wei])
    }

    @Test(arguments: timerLevels)
    func `Without a majority no time for a first reply passes`(level: FeatureLevel) throws {
        var (world, agents, project) = desk(level: level) { $0.firstReplyMilliseconds = 60_000 }
        let session = world.write(project, user: 1)
        pass(&world, seconds: 10, agents)
        outage(&world, seconds: 600)
        #expect(world.owner(session) == agents[0])
        #expect(try world.rebuilt() == world.state)
        // The leases went on for 35 seconds: 45 have counted.
        pass(&world, seconds: 14, agents)
        #expect(world.owner(session) == agents[0])
        pass(&world, seconds: 1, agents)
        #expect(world.owner(session) == agents[1])
        world.state.checkInvariants()
    }

    @Test(arguments: timerLevels)
    func `Without a majority nobody's time of being gone passes`(level: FeatureLevel) throws {
        var (world, agents, project) = desk(level: level)
        let session = world.write(project, user: 1)
        world.hide(agents[0])
        pass(&world, seconds: 100, [agents[1]])
        outage(&world, seconds: 3600)
        #expect(world.owner(session) == agents[0])
        #expect(try world.rebuilt() == world.state)
        // 135 of the 900 seconds have counted.
        pass(&world, seconds: 764, [agents[1]])
        #expect(world.owner(session) == agents[0])
        pass(&world, seconds: 1, [agents[1]])
        #expect(world.owner(session) == agents[1])
        world.state.checkInvariants()
    }

    @Test func `Without a majority nobody is online after the end of their lease`() throws {
        var (world, agents, _) = desk()
        let start = world.time
        pass(&world, seconds: 10, agents)
        outage(&world, seconds: 600)
        let row = try #require(world.applied.rows.first { $0.table == .onlineSpan })
        #expect(row.major == agents[0].rawValue)
        let span = try OnlineSpan(from: row.minor, value: row.value!)
        #expect(span == OnlineSpan(from: start, to: start.adding(milliseconds: 45_000)))
        #expect(try world.rebuilt() == world.state)
        pass(&world, seconds: 5, agents)
        let ana = try #require(world.state.agent(agents[0]))
        #expect(ana.onlineMilliseconds(at: world.time) == 50_000)
        world.state.checkInvariants()
    }

    @Test(arguments: timerLevels)
    func `A change of leaders within a lease leaves no time out`(level: FeatureLevel) {
        var (world, agents, project) = desk(level: level) { $0.firstReplyMilliseconds = 60_000 }
        let session = world.write(project, user: 1)
        pass(&world, seconds: 10, agents)
        outage(&world, seconds: 30)
        #expect(!world.applied.rows.contains { $0.table == .onlineSpan })
        pass(&world, seconds: 19, agents)
        #expect(world.owner(session) == agents[0])
        pass(&world, seconds: 1, agents)
        #expect(world.owner(session) == agents[1])
    }
}
