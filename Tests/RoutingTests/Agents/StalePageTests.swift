import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// A page that hangs is open in front of somebody who learns nothing from it.
@Suite struct StalePageTests {
    private var world = World.newest
    private let ana: AgentID
    private let wei: AgentID

    init() {
        (ana, wei) = (world.agent("ana"), world.agent("wei"))
        for agent in [ana, wei] { world.limit(agent) }
        world.show(ana, wei)
    }

    /// Time passes in which pages renew their leases, showing what they are said to show.
    private mutating func pass(seconds: Int, _ shown: [AgentID: UInt64]) {
        for _ in 0..<seconds / 10 {
            world.pass(milliseconds: 10_000)
            for agent in shown.keys.sorted() {
                world.page(agent, isVisible: true, shown: shown[agent]!)
            }
        }
        world.pass(milliseconds: Int64(seconds % 10) * 1000)
    }

    /// Who is given a new customer's session.
    private mutating func given(_ project: ProjectID, user: Int64) -> AgentID? {
        let session = world.write(project, user: user)
        return world.owner(session)
    }

    @Test mutating func `A page that has not shown for a minute what came is not receiving`() throws
    {
        let project = world.project([ana, wei])
        let old = UInt64(world.index)
        #expect(given(project, user: 1) == ana)
        pass(seconds: 10, [ana: old, wei: old])
        let since = world.time
        pass(seconds: 59, [ana: old, wei: old])
        #expect(given(project, user: 2) == wei)
        #expect(given(project, user: 3) == ana, "not stale yet")
        pass(seconds: 1, [:])
        let fourth = world.write(project, user: 4)
        #expect(world.owner(fourth) == wei)
        #expect(given(project, user: 5) == wei, "Ana is passed over")
        let seen = world.decision(fourth).candidates.first { $0.agent == ana }!
        #expect(seen.reasons == .notReceiving && seen.since == since)
        #expect(world.state.stalePages(in: project, at: world.time) == [ana: since])
        #expect(try world.rebuilt() == world.state)
        world.page(ana, isVisible: true, shown: UInt64(world.index))
        #expect(given(project, user: 6) == ana)
        #expect(world.state.stalePages(in: project, at: world.time).isEmpty)
    }

    @Test mutating func `Who waited for somebody whose page hung is given once it shows more`() {
        let project = world.project([ana])
        let old = UInt64(world.index)
        world.write(project, user: 1)
        pass(seconds: 70, [ana: old])
        let waiting = world.write(project, user: 2)
        #expect(world.reasons(waiting, ana) == .notReceiving)
        world.page(ana, isVisible: true, shown: old + 1)
        #expect(world.owner(waiting) == ana, "less than everything, but it lives")
    }

    @Test mutating func `A page that does not tell what it shows is not judged by it`() {
        let project = world.project([ana])
        world.write(project, user: 1)
        pass(seconds: 120, [ana: 0])
        #expect(given(project, user: 2) == ana)
    }

    @Test mutating func `A hidden page is judged by its grace alone`() {
        let project = world.project([ana]) { $0.hiddenGraceMilliseconds = nil }
        let old = UInt64(world.index)
        world.write(project, user: 1)
        for _ in 0..<12 {
            world.page(ana, isVisible: false, shown: old)
            world.pass(milliseconds: 10_000)
        }
        #expect(given(project, user: 2) == ana)
    }

    @Test mutating func `When all pages are stale a session may go to whoever is offline`() {
        let project = world.project([ana]) { $0.assignOffline = .after(milliseconds: 0) }
        let old = UInt64(world.index)
        world.limit(ana, open: 1)
        world.write(project, user: 1)
        world.limit(ana)
        pass(seconds: 70, [ana: old])
        let session = world.write(project, user: 2)
        #expect(world.owner(session) == ana && world.decision(session).way == .offline)
    }

    @Test mutating func `A stale page does not stop the timer for a first reply`() {
        let project = world.project([ana, wei]) { $0.timers.firstReplyMilliseconds = 90_000 }
        let old = UInt64(world.index)
        let session = world.write(project, user: 1)
        pass(seconds: 89, [ana: old, wei: old])
        #expect(world.owner(session) == ana)
        pass(seconds: 1, [:])
        #expect(world.owner(session) == wei)
    }

    @Test mutating func `The first level knows no stale pages`() {
        world = World()
        let ana = world.agent("ana")
        world.show(ana)
        world.limit(ana)
        let project = world.project([ana])
        let old = UInt64(world.index)
        world.write(project, user: 1)
        pass(seconds: 120, [ana: old])
        #expect(given(project, user: 2) == ana)
        #expect(world.state.connections.values.allSatisfy { $0.behindSince == nil })
    }
}
