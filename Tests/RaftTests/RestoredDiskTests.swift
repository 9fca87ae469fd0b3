import Testing

@testable import Raft

/// Node 2 is restored from an older copy and elects a leader with node 3, which was away. Node 1
/// alone holds what was committed since the copy was made.
@Suite struct RestoredDiskTests {
    private let keeper = NodeID(1)

    /// Returns the network with node 1 cut off and node 2 restored. Both histories share entries 1
    /// and 2; node 1 has committed entries 3 to 6 in term 2.
    private func splitHistory() -> Network {
        var net = Network()
        net.elect(1)
        net.propose(1, "shared")
        let copy = net.disks[NodeID(2)]!
        net.isolated = [NodeID(3)]
        for id: UInt64 in 1...3 { net.restart(id, applied: LogIndex(2)) }
        net.elect(2)
        net.propose(2, "a", "b", "c")
        #expect(net.texts(1) == ["shared", "a", "b", "c"])

        net.isolated = [keeper]
        net.disks[NodeID(2)] = copy
        net.restart(2, applied: LogIndex(2))
        return net
    }

    /// Reconnects all nodes but `isolated` for a few heartbeats.
    private func reconnect(_ net: inout Network, isolated: Set<NodeID> = []) {
        let admissions = net.ids.map {
            Directories.Admission(node: $0, directory: $0.rawValue, position: .zero)
        }
        for own in admissions {
            net.members[own.node]!.directories = Directories(only: own)
            for peer in admissions where peer.node != own.node {
                let report = DirectoryReport(directories: Directories(only: peer), isBlank: false)
                _ = net.members[own.node]!.directoriesReported(report, by: peer.node)
            }
        }
        net.isolated = isolated
        net.run(net.limits.heartbeatInterval * 2)
    }

    @Test(arguments: [2, 3] as [UInt64])
    func `A follower stops when a second leader of its term has a shorter log`(leader: UInt64) {
        var net = splitHistory()
        net.elect(leader)
        net.propose(leader, "other")
        #expect(net[leader].term == net[1].term)
        net.restart(1, applied: LogIndex(6))
        reconnect(&net)
        let fence = Fence.leaderLostCommitted(leader: NodeID(leader), index: LogIndex(5))
        #expect(net.fences == [keeper: fence])
        #expect(net.disks[keeper]!.entries.count == 6)
        #expect(net.leaders == [NodeID(leader)])
    }

    @Test func `A follower stops when the entries that differ have left its memory`() {
        var net = splitHistory()
        net.elect(2)
        net.restart(2, applied: LogIndex(2))
        net.restart(3, applied: LogIndex(2))
        net.elect(2)
        #expect(net[2].log.last == at(4, 3))
        net.restart(1, applied: LogIndex(6), tail: 1)
        reconnect(&net)
        #expect(net.fences == [keeper: .leaderLostCommitted(leader: NodeID(2), index: LogIndex(5))])
    }

    @Test func `A deposed leader does not stop a follower with a snapshot of a later term`() {
        var net = Network([1, 2, 3, 4, 5])
        net.elect(1)
        net.isolated = [NodeID(1), NodeID(5)]
        for id: UInt64 in 2...4 { net.restart(id) }
        net.elect(2)
        net.propose(2, "later")
        net.install(from: 2, to: 5, through: 3)
        reconnect(&net, isolated: [NodeID(2), NodeID(3), NodeID(4)])
        #expect(net.sent.contains { $0.body == .logEnds(last: LogIndex(1)) })
        #expect(net.fences.isEmpty)
    }

    @Test func `A follower that holds no more than the leader ignores the message`() {
        var net = Network()
        net.elect(1)
        net.queue.append(
            Message(
                from: NodeID(1), to: NodeID(2), term: net[1].term,
                body: .logEnds(last: net[1].lastIndex)))
        net.settle()
        #expect(net.fences.isEmpty)
    }
}
