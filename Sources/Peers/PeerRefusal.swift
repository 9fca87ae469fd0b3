import Base
import Raft
import Wire

/// Why a connection between nodes is refused.
package enum PeerRefusal: Error, Hashable, CustomStringConvertible {
    /// The other end does not speak this protocol.
    case notAPeer
    /// It speaks another version of it.
    case version(theirs: UInt16)
    /// It belongs to another cluster.
    case cluster(theirs: Text)
    /// It is not the node that was dialled, or says that it is this one.
    case node(theirs: NodeID)
    /// It is no member of the cluster, as far as this node knows.
    case stranger(NodeID)
    /// It was a member and was removed.
    case removed(NodeID)
    /// It does not know the cluster's key.
    case wrongKey
    /// One of the two belongs to a rehearsal, and the other cannot join it.
    case rehearsal
    /// Its certificate is no node's: the URI name is missing or of another form.
    case certificate(uri: String?)
    /// Its certificate is of another cluster.
    case certificateCluster(theirs: Text)
    /// Its certificate is of another node than expected or claimed.
    case certificateNode(theirs: NodeID, expected: NodeID)
    /// It speaks TLS, and this node does not.
    case speaksTLS
    /// It closed the connection, in clear here, before its first word.
    case closedAtOnce
    /// It refused this node, and said why.
    case refusedThere(String)
    /// It says that this node was removed from the cluster.
    case removedThere
    /// It sent a damaged or too long frame.
    case badFrame
    /// The cluster is at a feature level that this node does not know.
    case outdated(knows: FeatureLevel, needs: FeatureLevel)
    /// The cluster is at a feature level that the other node does not know.
    case outdatedThere(NodeID, knows: FeatureLevel, needs: FeatureLevel)
    /// The other node supports no level that this release serves.
    case tooOld(NodeID)

    package var description: String {
        switch self {
        case .notAPeer:
            "the other end is not a Roundhouse node; check the peer address in `members`"
        case .version(let theirs):
            "the other node uses peer protocol \(theirs), but this node uses "
                + "\(PeerHandshake.version); run the same release on every node"
        case .cluster(let theirs):
            "the other node belongs to cluster \"\(theirs)\"; "
                + "check `cluster` in both configurations"
        case .node(let theirs):
            "the other node identifies as node \(theirs), which is not expected at this address; "
                + "check `node` and `members` in both configurations"
        case .stranger(let node):
            "node \(node) is not a member of this cluster; add it with `roundhouse members add`"
        case .removed(let node):
            "node \(node) was removed from this cluster and its ID cannot be reused; start a new "
                + "node with a new ID"
        case .removedThere: "the other node reports that this node was removed from the cluster"
        case .wrongKey:
            "the other node has a different cluster key; copy the same key file to every node"
        case .rehearsal:
            "only one of the two nodes belongs to a rehearsal; a node joins a rehearsal only with "
                + "an empty data directory"
        case .certificate(let uri):
            "the other node's certificate has "
                + (uri.map { "the name \($0)" } ?? "no single URI name")
                + ", so it is not a node certificate; use `roundhouse certificate issue`"
        case .certificateCluster(let theirs):
            "the other node's certificate belongs to cluster \"\(theirs)\"; create one for this "
                + "cluster with `roundhouse certificate issue`"
        case .certificateNode(let theirs, let expected):
            "the other node's certificate belongs to node \(theirs), not node \(expected); give "
                + "each node its own certificate and check the addresses in `members`"
        case .speaksTLS:
            "the other node uses TLS and this node does not; set `peer.tls` on every node or on "
                + "none"
        case .closedAtOnce:
            "the other node closed the connection before the handshake; check that `peer.tls` is "
                + "set on both nodes or on neither"
        case .refusedThere(let why): "the other node rejected this node: \(why)"
        case .badFrame:
            "the other node sent a corrupt frame; closing the connection"
        case .outdated(let knows, let needs):
            "the cluster is at feature level \(needs), but this node supports levels up to "
                + "\(knows); "
                + (needs <= .newest ? "remove `newestLevel`" : "run a newer release on this node")
        case .outdatedThere(let node, let knows, let needs):
            "node \(node) supports feature levels up to \(knows), but the cluster is at level "
                + "\(needs); run a newer release on that node"
        case .tooOld(let node):
            "node \(node) is older than release 0.6.0, or has a `newestLevel` below "
                + "\(FeatureLevel.oldestServed); upgrade every node to 0.6.0 first, which needs no "
                + "downtime, or stop all nodes, install \(Roundhouse.version) and start them"
        }
    }
}

extension PeerRefusal {
    /// Longest text that a node takes of another's refusal.
    private static let maxTextBytes = 512
    private static let magic: [UInt8] = Array("RHNO".utf8)

    /// The frame that tells the other node why it was refused.
    var frame: [UInt8] {
        var isRemoved: UInt8 = 0
        if case .removed = self { isRemoved = 1 }
        return PeerRefusal.magic + [isRemoved] + description.utf8.prefix(PeerRefusal.maxTextBytes)
    }

    /// The refusal in a frame of the handshake; nil when it is none. That this node was removed
    /// counts only from a node that has proved itself.
    init?(frame: [UInt8], isProved: Bool) {
        guard frame.starts(with: PeerRefusal.magic) else { return nil }
        let rest = frame.dropFirst(PeerRefusal.magic.count)
        if rest.first == 1, isProved {
            self = .removedThere
            return
        }
        // Only what can't disturb a terminal that shows the log.
        let text = rest.dropFirst().prefix(PeerRefusal.maxTextBytes)
            .filter { $0 >= 0x20 && $0 < 0x7F }
        self = .refusedThere(String(decoding: text, as: UTF8.self))
    }
}
