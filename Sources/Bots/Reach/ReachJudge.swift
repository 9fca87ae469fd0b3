import Raft

/// Tells a node's own trouble with the Bot API from an outage of Telegram. It holds the evidence
/// since this node's last success. Times are nanoseconds of one monotonic clock.
struct ReachJudge {
    /// A peer must still reach the Bot API this long after this node's first failure. That outlasts
    /// the peer's next probe becoming overdue, so the start of a general outage changes nothing.
    static let afterFailure: Int64 = 6_000_000_000
    /// A probe of this node must go unanswered that began this long after a peer's first success,
    /// so the end of a general outage changes nothing.
    static let afterSuccess: Int64 = 5_000_000_000

    /// From when to when each peer has reached the Bot API without a failure.
    private var successes: [NodeID: (first: Int64, last: Int64)] = [:]
    private var firstFailure: Int64?
    /// When the last probe began that has failed or is overdue.
    private var lastUnanswered = Int64.min

    /// Whether a peer reaches the Bot API and this node does not.
    var isCutOff: Bool {
        guard let firstFailure else { return false }
        return successes.values.contains {
            firstFailure + Self.afterFailure <= $0.last
                && $0.first + Self.afterSuccess <= lastUnanswered
        }
    }

    /// These peers reach the Bot API now, while this node does not. A peer whose probe is `late`
    /// keeps its evidence but gains none, because its route may be slow or may have failed.
    mutating func observe(reaching: [NodeID], late: [NodeID] = [], now: Int64) {
        successes = successes.filter { reaching.contains($0.key) || late.contains($0.key) }
        for peer in reaching { successes[peer] = (successes[peer]?.first ?? now, now) }
    }

    /// This node's probe that began at `began` has no response yet.
    mutating func probeIsOverdue(began: Int64) { lastUnanswered = began }

    /// This node's probe that began at `began` has failed.
    mutating func probeFailed(began: Int64, now: Int64) {
        firstFailure = firstFailure ?? now
        lastUnanswered = began
    }
}
