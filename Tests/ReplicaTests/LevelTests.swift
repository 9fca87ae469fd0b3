import Raft
import Routing
import Testing
import Wire

@testable import Replica

/// The leader raises the feature level, once every member is known to apply it.
@Suite struct LevelTests {
    private let newest = Int64(FeatureLevel.newest.rawValue)

    /// Nodes whose releases know levels up to these.
    private func desk(_ newest: [FeatureLevel]) -> Desk {
        var desk = Desk(UInt64(newest.count))
        for (id, newest) in zip(desk.ids, newest) {
            var limits = desk.limits
            limits.newestLevel = newest
            desk.nodes[id] = try! Replica(
                id: id, incarnation: 1_000 + id.rawValue,
                configuration: Configuration(voters: desk.ids), stored: StoredLog(),
                state: ReplicatedState(), mark: .init(), limits: limits, seed: id.rawValue,
                now: desk.now, wall: desk.wall)
        }
        return desk
    }

    /// A new link of a node to each other tells what its release knows.
    private func connect(_ node: UInt64, _ newest: FeatureLevel, _ desk: inout Desk) {
        for id in desk.ids where id != NodeID(node) {
            desk.nodes[id]!.linkOpened(to: NodeID(node), newest: newest)
        }
    }

    private func raise(
        to level: FeatureLevel, _ request: UInt64, at node: UInt64, _ desk: inout Desk
    ) {
        desk[node].raiseRequested(
            to: level, request: RequestID(request), deadline: desk.now.advanced(by: .seconds(2)))
        desk.run(.milliseconds(100))
    }

    /// Somebody uses the cluster: operators alone raise it.
    private func use(_ desk: inout Desk, at node: UInt64) {
        let settings = ProjectSettings(name: "desk", botUsername: "b")
        desk.submit(.createProject(by: nil, settings), 90, at: node)
        desk.run(.milliseconds(50))
    }

    private func levels(_ desk: Desk) -> [FeatureLevel] {
        desk.ids.map { desk.nodes[$0]!.status.level }
    }

    @Test(arguments: [1, 3])
    func `A cluster that nobody uses yet starts at the newest level`(count: Int) {
        var desk = desk(.init(repeating: .newest, count: count))
        for id in desk.ids { connect(id.rawValue, .newest, &desk) }
        _ = desk.elect()
        #expect(levels(desk) == .init(repeating: .newest, count: count))
    }

    @Test func `A quorum raises an old level, and no command enters the log before that`() {
        var desk = desk([.newest, .newest, .newest])
        desk.kill(3)
        for node: UInt64 in 1...2 {
            desk.submit(.forceOffline(AgentID(1), by: nil), node, at: node)
        }
        _ = desk.elect()
        #expect(levels(desk) == [.oldestServed, .oldestServed, .first])
        for request: UInt64 in 1...2 {
            // At the first level, the command would be refused with `needsLevel`.
            guard case .applied(_, .refused(.notFound)) = desk.answer(request) else {
                Issue.record("\(String(describing: desk.answer(request)))")
                return
            }
        }
    }

    @Test func `A cluster in use stays at its level until an operator asks`() {
        var desk = desk([.newest, .newest, .newest])
        let leader = desk.elect()
        use(&desk, at: leader)
        for node: UInt64 in 1...3 { connect(node, .newest, &desk) }
        desk.run(.milliseconds(500))
        #expect(levels(desk) == [.oldestServed, .oldestServed, .oldestServed])
        raise(to: .newest, 1, at: desk.follower, &desk)
        #expect(desk.done(1) == newest && levels(desk) == [.newest, .newest, .newest])
        raise(to: .newest, 2, at: leader, &desk)
        #expect(desk.done(2) == newest, "asking again does no harm")
        raise(to: FeatureLevel.newest.next, 3, at: desk.follower, &desk)
        #expect(desk.answer(3) == .refused(.unknownLevel))
    }

    @Test func `The level is raised only when every member is known to apply it`() {
        var desk = desk([.newest, .newest, .newest])
        let leader = desk.elect()
        use(&desk, at: leader)
        let others = desk.ids.map(\.rawValue).filter { $0 != leader }
        let (follower, old) = (others[0], others[1])
        connect(leader, .newest, &desk)
        connect(follower, .newest, &desk)
        connect(old, .oldestServed, &desk)
        raise(to: .newest, 1, at: follower, &desk)
        #expect(desk.answer(1) == .refused(.memberTooOld))
        desk[leader].linkClosed(to: NodeID(old))
        raise(to: .newest, 2, at: follower, &desk)
        #expect(desk.answer(2) == .refused(.memberTooOld), "not known is not enough")
        connect(old, .newest, &desk)
        raise(to: .newest, 3, at: follower, &desk)
        #expect(desk.done(3) == newest && levels(desk) == [.newest, .newest, .newest])
    }

    @Test func `A node that does not know the level stops where it is raised`() {
        var desk = desk([.newest, .newest, .newest])
        let leader = desk.elect()
        use(&desk, at: leader)
        for node: UInt64 in 1...3 { connect(node, .newest, &desk) }
        let outdated = desk.follower
        let mark = desk[outdated].mark
        desk[outdated].limits.newestLevel = .oldestServed
        raise(to: .newest, 1, at: leader, &desk)
        #expect(desk.done(1) == newest)
        let failure = desk.failures[NodeID(outdated)]
        #expect(failure == .newerLevel(index: mark.index.next, .newest))
        #expect(failure?.isNewerRelease == true && desk[outdated].mark == mark)
    }

    @Test func `No peer can have the level raised past the leader's check`() {
        var desk = desk([.newest, .newest, .newest])
        let leader = desk.elect()
        use(&desk, at: leader)
        var writer = ByteWriter()
        Command.raiseLevel(to: .newest).encode(into: &writer)
        desk[leader].forwarded(
            .init(
                client: 7, settledBelow: 0,
                commands: [.init(sequence: 1, flags: 0, command: writer.bytes[...])]),
            from: NodeID(desk.follower))
        desk.run(.milliseconds(100))
        #expect(levels(desk) == [.oldestServed, .oldestServed, .oldestServed])
    }
}
