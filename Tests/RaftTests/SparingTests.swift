import Testing

@testable import Raft

/// Node 1 leads, the clients of node 2 ask, and nobody waits for node 3.
@Suite struct SparingTests {
    private func started(
        _ ids: [UInt64] = [1, 2, 3], limits: Raft.Limits = .init(), load: UInt64 = 0
    ) -> Network {
        var limits = limits
        limits.spareLoad = load
        var net = Network(ids, limits: limits)
        net.elect(1)
        net.run(.milliseconds(10))
        net.propose(1, "first")
        return net
    }

    private func forward(_ text: String, from peer: UInt64, in net: inout Network) throws {
        _ = try net[1].proposed(Array(text.utf8))
        net[1].awaited(by: NodeID(peer))
        net.settle()
    }

    @Test func `Who is not waited for gets in one append what came meanwhile`() throws {
        var net = started()
        net.sent = []
        for text in ["a", "b", "c"] { try forward(text, from: 2, in: &net) }
        #expect(net.texts(2) == ["first", "a", "b", "c"])
        #expect(net.sent.allSatisfy { $0.to != NodeID(3) })
        #expect(net[1].takeEffects().nextDeadline == net.now.advanced(by: .milliseconds(10)))
        net.run(.milliseconds(10))
        #expect(net.texts(3) == net.texts(2))
        #expect(net.sent.count { $0.to == NodeID(3) } == 1)
    }

    @Test func `A follower is spared only while the log grows fast`() throws {
        var net = started(load: Raft.Limits().spareLoad)
        for text in ["a", "b", "c"] {
            try forward(text, from: 2, in: &net)
            #expect(net.texts(3).last == text)
        }
        for number in 0..<20 { try forward("\(number)", from: 2, in: &net) }
        #expect(net.texts(3).last != "19")
        net.run(.milliseconds(30))
        try forward("d", from: 2, in: &net)
        #expect(net.texts(3).last == "d")
    }

    @Test func `A follower is spared no more once its own clients ask`() throws {
        var net = started()
        try forward("a", from: 2, in: &net)
        try forward("b", from: 3, in: &net)
        #expect(net.texts(3) == ["first", "a", "b"])
    }

    @Test func `Who still waits for an old request hears of its commit at once`() throws {
        var net = started()
        net.slowDisks = [NodeID(1), NodeID(2)]
        try forward("a", from: 3, in: &net)
        net.run(.milliseconds(15))
        try forward("b", from: 2, in: &net)
        net.slowDisks = []
        net.settle()
        #expect(net.texts(3) == ["first", "a", "b"])
    }

    @Test func `Nobody is spared whom a majority needs`() throws {
        var net = started([1, 2, 3, 4, 5])
        try forward("a", from: 2, in: &net)
        #expect((1...5).allSatisfy { net.texts($0) == ["first", "a"] })
    }

    @Test func `The leader's own clients wait one interval at most for a follower that died`()
        throws
    {
        var net = started()
        try forward("a", from: 2, in: &net)
        net.isolated = [NodeID(2)]
        net.propose(1, "b")
        #expect(net.texts(1) == ["first", "a"])
        net.run(.milliseconds(10))
        #expect(net.texts(1) == ["first", "a", "b"])
        net.propose(1, "c")
        #expect(net.texts(1) == ["first", "a", "b", "c"])
    }

    @Test func `Who lacks many entries is not spared`() throws {
        var limits = Raft.Limits()
        limits.spareEntries = 2
        var net = started(limits: limits)
        try forward("a", from: 2, in: &net)
        #expect(net.texts(3) == ["first"])
        try forward("b", from: 2, in: &net)
        #expect(net.texts(3).starts(with: ["first", "a"]))
    }

    @Test func `A successor is not spared`() throws {
        var net = started()
        try forward("a", from: 2, in: &net)
        net[1].transferRequested(to: NodeID(3))
        net.settle()
        #expect(net.leaders == [NodeID(3)])
    }
}
