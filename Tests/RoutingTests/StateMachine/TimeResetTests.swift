import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Simulation

/// Log time is set back after it ran 400 days ahead, which is longer than any timer.
@Suite struct TimeResetTests {
    private static let ahead: Int64 = 400 * 86_400_000

    private func reset(_ world: inout World) throws {
        world.time = world.time.adding(milliseconds: -Self.ahead)
        world.done(.resetTime)
        world.state.checkInvariants()
        #expect(try world.rebuilt() == world.state)
    }

    private var early: World {
        var world = World.newest
        world.time = world.time.adding(milliseconds: Self.ahead)
        return world
    }

    @Test func `Level 2 refuses it`() {
        var world = World()
        world.done(.raiseLevel(to: .second))
        #expect(world.apply(.resetTime) == .refused(.needsLevel(.third)))
    }

    @Test func `A lease ends 35 seconds later, and the rate limit does not hold for 40 days`()
        throws
    {
        var world = early
        let agent = world.agent("ana")
        let project = world.project([agent])
        world.limit(agent, perMinute: 1)
        world.show(agent)
        _ = world.write(project, user: 1)
        let waiting = world.write(project, user: 2)
        #expect(world.owner(waiting) == nil)
        try reset(&world)
        #expect(world.owner(waiting) == agent)
        world.pass(milliseconds: Connection.leaseMilliseconds)
        #expect(world.state.connections.isEmpty)
    }

    @Test func `Customers who waited stay ahead of those who come later`() throws {
        var world = early
        let agent = world.agent("ana")
        let project = world.project([agent]) { $0.assignOffline = .never }
        world.limit(agent, open: 1)
        let first = world.write(project, user: 1)
        try reset(&world)
        world.pass(milliseconds: 1000)
        let second = world.write(project, user: 2)
        world.show(agent)
        #expect(world.owner(first) == agent && world.owner(second) == nil)
    }

    @Test func `New updates are remembered although the table is full of future ones`() throws {
        var world = early
        let project = world.project([world.agent("ana")])
        let capacity = world.state.rooms[0].seen.capacity
        for _ in 0..<capacity {
            world.updateID += 2
            _ = world.write(project, user: 1)
        }
        try reset(&world)
        world.pass(milliseconds: 1000)
        let before = world.state.rooms[0].seen.intervals.last!.last
        for _ in 0..<3 {
            world.updateID += 2
            _ = world.write(project, user: 1)
        }
        #expect(world.state.rooms[0].seen.intervals.count { $0.first > before } == 3)
    }

    @Test(arguments: 0..<4 as Range<UInt64>)
    func `Random worlds stay consistent, and no timer is left in the future`(batch: UInt64) throws {
        for seed in seeds(batch * 25..<batch * 25 + 25) {
            let random = try RandomWorld(seed: 70_000 + seed, hasBots: batch == 0)
            if batch == 1 { random.faults.menus = 700 }
            random.commit(.raiseLevel(to: .newest))
            if batch == 2 { random.faults.phones = 400 }
            random.world.time = random.world.time.adding(milliseconds: Self.ahead)
            if batch == 3, seed.isMultiple(of: 5) { try random.serveConnectedChats() }
            for _ in 0..<120 { try random.step() }
            try reset(&random.world)
            var expiries = random.world.state.expiries
            while expiries.popDue(at: random.world.time.adding(milliseconds: Self.ahead - 1)) != nil
            {}
            #expect(expiries.count == 0, "seed \(seed)")
            for _ in 0..<60 { try random.step() }
            random.world.state.checkInvariants()
            #expect(try random.world.rebuilt() == random.world.state, "seed \(seed)")
        }
    }
}
