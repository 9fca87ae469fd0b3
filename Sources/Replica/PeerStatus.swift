import Raft

/// A peer's state as of its last probe reply. Used only for monitoring.
public struct PeerStatus: Sendable {
    /// The limit of `Replica.sharedStatus`.
    public static let maxBytes = 1024

    /// How many more entries the peer had applied than this node when the reply arrived. Unlike an
    /// index, the difference does not go stale between two probes.
    public let lead: Int64
    /// The peer's `Replica.sharedStatus`.
    public let bytes: [UInt8]

    init(applied: LogIndex, ownApplied: LogIndex, bytes: [UInt8]) {
        lead = Int64(clamping: applied.rawValue) - Int64(clamping: ownApplied.rawValue)
        self.bytes = bytes
    }
}

extension Replica {
    /// Nil if the peer is unreachable.
    public func status(of peer: NodeID) -> PeerStatus? {
        probes.peers.first { $0.id == peer }?.status
    }
}
