import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Simulation

/// Archiving, restoring and deleting projects, links and agents.
@Suite struct LifecycleTests {
    private func delete(_ target: Archivable, in world: inout World) {
        world.done(.lifecycle(.setLifecycle(target, by: nil, .archived)))
        world.done(.lifecycle(.setLifecycle(target, by: nil, .deleted)))
    }

    private func check(_ world: World) throws {
        world.state.checkInvariants()
        #expect(try world.rebuilt() == world.state)
    }

    @Test func `An archived project's sessions are completed in bounded steps`() throws {
        var world = World.newest
        let (chief, ana) = (world.agent("chief", isAdmin: true), world.agent("ana"))
        let project = world.project([ana])
        world.limit(ana, open: 3)
        world.show(ana)
        let sessions = (1...150).map { world.write(project, user: Int64($0)) }
        world.done(.lifecycle(.setLifecycle(.project(project), by: chief, .archived)))
        for remaining in [86, 22] {
            #expect(world.state.openCount(in: project) == remaining)
            #expect(world.state.nextDeadline == world.time)
            try check(world)
            world.done(.advance)
        }
        #expect(world.state.openCount(in: project) == 0 && world.state.cleanups.isEmpty)
        #expect(sessions.allSatisfy { world.history($0).last?.what == .completed(by: chief) })
        let message = world.message(1, "again")
        #expect(world.update(project, .message(message)) == .refused(.invalid("archived")))
        try check(world)
    }

    @Test func `A deleted link's code stays with its project`() throws {
        var world = World.newest
        let (own, other) = (world.project([]), world.project([]))
        let old = world.link(own, "ad")
        delete(.link(old), in: &world)
        let foreign = Command.createLink(
            by: nil, LinkSettings(code: "ad", name: "", project: other))
        #expect(world.apply(foreign) == .refused(.alreadyExists))
        let new = world.link(own, "ad")
        try check(world)
        world.done(.updateLink(new, by: nil, LinkSettings(code: "ad2", name: "", project: own)))
        #expect(world.apply(foreign) == .refused(.alreadyExists))
        try check(world)
    }

    @Test func `A deleted agent leaves large projects one log entry at a time`() throws {
        var world = World.newest
        let agents = (0..<FieldLimits.members).map { world.agent(Text("agent\($0)")) }
        let projects = [world.project(agents), world.project(agents)]
        delete(.agent(agents[0]), in: &world)
        #expect(projects.map { world.state.project($0)!.members.count } == [999, 1000])
        try check(world)
        world.done(.advance)
        #expect(projects.map { world.state.project($0)!.members.count } == [999, 999])
        #expect(world.agent("agent0") != agents[0])
        try check(world)
    }

    @Test func `The last administrator cannot be archived`() {
        var world = World.newest
        let chief = world.agent("chief", isAdmin: true)
        #expect(
            world.apply(.lifecycle(.setLifecycle(.agent(chief), by: nil, .archived)))
                == .refused(.invalid("the last administrator")))
    }

    @Test(.tags(.slow), arguments: seeds(1...40))
    func `Invariants hold under random traffic`(seed: UInt64) throws {
        let random = try RandomWorld(seed: 80_000 + 2 * seed, hasBots: seed > 30)
        if seed % 8 == 1 { random.faults.translation = 400 }
        if seed % 5 == 1 { random.faults.menus = 700 }
        random.archives = true
        for step in 0..<600 {
            try random.step { world, _ in
                world.state.checkInvariants()
                #expect(world.state.overlooked().isEmpty)
            }
            if step.isMultiple(of: 50) { try check(random.world) }
        }
    }
}
