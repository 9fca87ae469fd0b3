import Raft
import Routing
import Testing
import Transport
import Wire

@testable import Peers

/// Where nodes stand with feature levels, as their handshake tells.
@Suite struct LevelHandshakeTests {
    private func hello(_ levels: PeerHandshake.Levels) -> PeerHandshake.Hello {
        PeerHandshake.Hello(
            purpose: .messages, cluster: "demo", node: NodeID(2), incarnation: 5, url: "http://x",
            nonce: [UInt8](repeating: 9, count: PeerHandshake.nonceBytes), levels: levels)
    }

    @Test func `a hello tells the newest level and the one in force`() throws {
        let levels = PeerHandshake.Levels(newest: FeatureLevel(7), inForce: .second)
        var reader = ByteReader(hello(levels).encoded())
        #expect(try PeerHandshake.Hello(&reader).levels == levels)
    }

    @Test func `a hello has the two flags that the previous release reads`() {
        #expect(hello(.init()).nonce.dropFirst(PeerHandshake.nonceBytes + 8) == [1, 1])
    }

    private func identity(
        _ node: UInt64, newest: FeatureLevel, inForce: FeatureLevel
    ) -> PeerLink.Identity {
        var identity = LinkedNodes.identity(node)
        identity.levels = .init(newest: newest, inForce: inForce)
        return identity
    }

    @Test func `each learns what the other knows`() throws {
        let nodes = try LinkedNodes()
        let one = try nodes.start(identity(1, newest: .newest, inForce: .first))
        let two = try nodes.start(identity(2, newest: .oldestServed, inForce: .first))
        nodes.run { one.isUp(2) && two.isUp(1) }
        #expect(one.levels(of: 2).newest == .oldestServed && two.levels(of: 1).newest == .newest)
    }

    /// Whether the one that is too old dials or is dialled, it hears why.
    @Test(arguments: [1, 2] as [UInt64])
    func `a release that does not know the level in force takes no part`(old: UInt64) throws {
        let nodes = try LinkedNodes()
        var heard: [NodeID: [PeerRefusal]] = [:]
        for node in [1, 2] as [UInt64] {
            let levels: FeatureLevel = node == old ? .oldestServed : .newest
            let links = try nodes.start(identity(node, newest: levels, inForce: levels))
            links.onOutdated = { heard[NodeID(node), default: []].append($0) }
        }
        nodes.run { heard[NodeID(old)] != nil }
        #expect(heard[NodeID(old)]?.first == .outdated(knows: .oldestServed, needs: .newest))
        #expect(heard.count == 1 && nodes.news.isEmpty)
    }

    @Test(arguments: [1, 2] as [UInt64])
    func `a release before the previous one is refused`(old: UInt64) throws {
        let nodes = try LinkedNodes()
        _ = try nodes.start(identity(old, newest: .sixth, inForce: .sixth))
        let upgraded = try nodes.start(identity(3 - old, newest: .newest, inForce: .sixth))
        nodes.run { upgraded.oldPeer != nil }
        #expect(upgraded.oldPeer == NodeID(old) && !upgraded.isUp(NodeID(old)))
    }
}
