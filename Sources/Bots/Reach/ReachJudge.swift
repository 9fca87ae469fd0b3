import Raft

/// Tells a node's own trouble with the Bot API from an outage of Telegram. Times are nanoseconds of
/// one monotonic clock.
struct ReachJudge {
    /// A peer must reach the Bot API for this long while this node does not. That outlasts the
    /// delay of a shared status, so the start or end of a general outage changes nothing.
    static let evidence: Int64 = 5_000_000_000

    /// From when to when each peer has reached the Bot API without a failure.
    private var successes: [NodeID: (first: Int64, last: Int64)] = [:]
    private var lastFailure = Int64.min

    /// Whether a peer reaches the Bot API and this node does not.
    var isCutOff: Bool {
        successes.values.contains { $0.first + Self.evidence <= min($0.last, lastFailure) }
    }

    /// These peers reach the Bot API now, while this node does not. A peer whose probe is `late`
    /// keeps its evidence but gains none, because its route may be slow or may have failed.
    mutating func observe(reaching: [NodeID], late: [NodeID] = [], now: Int64) {
        successes = successes.filter { reaching.contains($0.key) || late.contains($0.key) }
        for peer in reaching { successes[peer] = (successes[peer]?.first ?? now, now) }
    }

    /// This node's probe that began at `began` has failed.
    mutating func probeFailed(began: Int64) { lastFailure = began }
}
