import Raft
import Routing
import Testing

@testable import Replica

/// The first start of a cluster whose nodes all have new data directories.
@Suite struct FoundingTests {
    @Test(arguments: [2, 3, 5] as [UInt64])
    func `Founders elect a leader although none saw a link open`(count: UInt64) throws {
        var desk = Desk(count)
        for id in desk.ids {
            var stored = StoredLog()
            stored.directories = Directories(startingFrom: stored, node: id, random: id.rawValue)
            desk.nodes[id] = try Replica(
                id: id, incarnation: id.rawValue, configuration: Configuration(voters: desk.ids),
                stored: stored, state: ReplicatedState(), mark: .init(), limits: desk.limits,
                seed: id.rawValue, now: desk.now, wall: desk.wall)
        }
        desk.run(.seconds(5))
        #expect(desk.leader != nil)
        #expect(desk.nodes.values.allSatisfy { !$0.raft.isPending })
        #expect(desk.nodes.values.allSatisfy { $0.founderProbeDeadline == nil })
    }
}
