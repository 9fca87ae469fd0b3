import Testing
import Wire

@testable import Routing
@testable import RoutingModel

@Suite struct QueueLawTests {
    @Test(arguments: seeds(1...300))
    func `After due deadlines no session waits while it has a candidate`(seed: UInt64) throws {
        let random = try RandomWorld(seed: seed)
        for _ in 0..<60 {
            try random.step()
            random.world.state.checkInvariants()
            let overlooked = random.world.state.overlooked()
            #expect(overlooked.isEmpty, "seed \(seed) at \(random.world.index)")
            if !overlooked.isEmpty { return }
        }
    }

    @Test func `Who waits although somebody could have them is found`() {
        var world = World.newest
        let ana = world.agent("ana")
        let project = world.project([ana]) {
            $0.claimOnly = true
            $0.assignOffline = .never
        }
        world.show(ana)
        let session = world.write(project, user: 1)
        #expect(world.state.overlooked().isEmpty)
        // Rules that no command changed: nobody looks at the queue for them.
        let slot = world.state.roomSlots[project]!
        world.state.rooms[slot].project.settings.claimOnly = false
        #expect(world.state.overlooked() == [session])
        world.hide(ana)
        #expect(world.state.overlooked().isEmpty)
        world.state.rooms[slot].project.settings.assignOffline = .after(milliseconds: 0)
        #expect(world.state.overlooked() == [session])
    }

    @Test(arguments: [false, true])
    func `States are not equal when one session differs`(isCompleted: Bool) {
        var world = World()
        let ana = world.agent("ana")
        let project = world.project([ana])
        world.show(ana)
        let session = world.write(project, user: 1)
        if isCompleted {
            world.done(.complete(session, by: ana, version: world.version(session)))
        }
        var twin = world.state
        var changed = twin.sessions[session]!
        changed.unread += 1
        twin.sessions.put(changed)
        #expect(twin != world.state)
        changed.unread -= 1
        twin.sessions.put(changed)
        #expect(twin == world.state)
    }

    @Test(arguments: seeds(1...60))
    func `A state rebuilt from rows equals the one that wrote them, and goes on alike`(
        seed: UInt64
    ) throws {
        let random = try RandomWorld(seed: 5000 + seed)
        for round in 0..<6 {
            for _ in 0..<25 { try random.step() }
            let twin = try random.world.rebuilt()
            #expect(twin == random.world.state, "seed \(seed), round \(round)")
            guard twin == random.world.state else { return }
            if round % 2 == 1 { random.world.state = twin }
        }
        // The same log without restarts gives the same rows.
        var again = World()
        for (time, command) in random.log {
            again.time = time
            again.apply(command)
        }
        #expect(again.digest == random.world.digest)
        #expect(again.rows == random.world.rows)
        #expect(again.state == random.world.state)
    }
}
