import Raft

/// Tells a node's own trouble with the Bot API from an outage of Telegram. Times are nanoseconds of
/// one monotonic clock.
struct ReachJudge {
    /// A peer must reach the Bot API for this long while this node does not. That outlasts the
    /// delay of a shared status, so the start or end of a general outage changes nothing.
    static let evidence: Int64 = 5_000_000_000

    /// Since when each peer has reached the Bot API without a break.
    private var reachingSince: [NodeID: Int64] = [:]
    private var lastFailure = Int64.min

    /// Whether a peer reaches the Bot API and this node does not.
    var isCutOff: Bool { reachingSince.values.contains { $0 + Self.evidence <= lastFailure } }

    /// These peers reach the Bot API now, while this node does not.
    mutating func observe(reaching nodes: [NodeID], now: Int64) {
        reachingSince = Dictionary(
            uniqueKeysWithValues: nodes.map { ($0, reachingSince[$0] ?? now) })
    }

    /// This node's probe that began at `began` has failed.
    mutating func probeFailed(began: Int64) { lastFailure = began }
}
