import Raft

/// Tells a node's own trouble with the Bot API from an outage of Telegram. It holds the evidence
/// since this node's last success. Times are nanoseconds of one monotonic clock.
struct ReachJudge {
    /// A peer must still reach the Bot API this long after this node's first failure. That outlasts
    /// the peer's next probe becoming overdue, so the start of a general outage changes nothing.
    static let afterFailure: Int64 = 6_000_000_000
    /// This node's unanswered probe must have begun this long after a peer's first success, so the
    /// end of a general outage changes nothing.
    static let afterSuccess: Int64 = 5_000_000_000

    /// Since when each peer has reached the Bot API without a failure.
    private var reachingSince: [NodeID: Int64] = [:]
    private var firstFailure: Int64?
    /// When the last probe began that has failed or is overdue.
    private var lastUnanswered = Int64.min
    /// Whether a peer reaches the Bot API and this node does not.
    private(set) var isCutOff = false

    /// These peers reach the Bot API now, while this node does not. A peer whose probe is `late`
    /// upholds a verdict but starts none, because its route may be slow or may have failed.
    /// Nor does one of `reaching` start a verdict while its successes are `brief`: a success shows
    /// for several seconds after the route has failed again.
    mutating func observe(reaching: [NodeID], late: [NodeID] = [], brief: [NodeID] = [], now: Int64)
    {
        reachingSince = reachingSince.filter { reaching.contains($0.key) || late.contains($0.key) }
        for peer in reaching { reachingSince[peer] = reachingSince[peer] ?? now }
        guard let firstFailure, firstFailure + Self.afterFailure <= now else { return }
        isCutOff = reachingSince.contains { peer, since in
            since + Self.afterSuccess <= lastUnanswered
                && (isCutOff || (reaching.contains(peer) && !brief.contains(peer)))
        }
    }

    /// This node's probe that began at `began` has no response yet.
    mutating func probeIsOverdue(began: Int64) { lastUnanswered = began }

    /// This node's probe that began at `began` has failed. Unless it timed out, the route may have
    /// worked until now, so the peers' earlier successes prove nothing.
    mutating func probeFailed(began: Int64, timedOut: Bool = false, now: Int64) {
        if firstFailure == nil, !timedOut { reachingSince = [:] }
        firstFailure = firstFailure ?? now
        lastUnanswered = began
    }
}
