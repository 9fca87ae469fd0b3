import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// The order in which a poller finds sessions.
@Suite struct SessionChangeTests {
    private var world = World()
    private let ana: AgentID
    private let project: ProjectID

    init() {
        world.done(.raiseLevel(to: .fifth))
        ana = world.agent("ana", isAdmin: true)
        project = world.project([ana])
    }

    private mutating func evictedSession(of user: Int64) -> SessionID {
        let id = world.write(project, user: user)
        world.done(.complete(id, by: ana, version: world.version(id)))
        #expect(world.done(.eviction(.evict([id]))) == 1)
        return id
    }

    private func changed(since: LogTime) throws -> [SessionID] {
        let start = QueuePlace(since: since, session: SessionID(0))
        let lists = [world.state, try world.rebuilt()].map {
            $0.changePlaces(in: [project], after: start, limit: 9, at: world.time)
        }
        #expect(lists[0] == lists[1])
        world.state.checkInvariants()
        return lists[0].map(\.session)
    }

    @Test mutating func `Earlier sessions count as changed by the upgrade`() throws {
        let ids = [evictedSession(of: 1), world.write(project, user: 2)]
        world.pass(milliseconds: 5)
        world.done(.raiseLevel(to: .sixth))
        #expect(try changed(since: world.time) == ids)
        #expect(try changed(since: world.time.adding(milliseconds: 1)).isEmpty)
    }

    @Test mutating func `A change moves a session to the end, and an eviction does not`() throws {
        world.done(.raiseLevel(to: .sixth))
        let (start, first) = (world.time, world.write(project, user: 1))
        world.pass(milliseconds: 5)
        let second = evictedSession(of: 2)
        world.pass(milliseconds: 5)
        let reply = OutboxID(world.done(.reply(first, by: ana, text: "hi")))
        #expect(try changed(since: start) == [second, first])
        world.pass(milliseconds: 5)
        world.done(.startSending([reply], epoch: 0))
        #expect(try changed(since: world.time).isEmpty)
        world.done(.finishSending(reply, epoch: 0, .sent(messageID: 9)))
        #expect(try changed(since: world.time) == [first])
    }

    @Test mutating func `No change stays in the future after a reset of log time`() throws {
        world.done(.raiseLevel(to: .sixth))
        let present = world.time
        world.pass(milliseconds: 3_600_000)
        let id = world.write(project, user: 1)
        world.time = present
        world.done(.resetTime)
        #expect(try changed(since: present) == [id])
        #expect(world.state.lastChange(of: world.state.session(id)!, at: present) == present)
    }
}
