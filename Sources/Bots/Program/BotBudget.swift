import Routing

/// One bot's rate limit as one node sees it, shared by the bot's program and the outbox.
///
/// Agents' replies take the next free place, the program's calls leave places for the replies that
/// are ready, and automatic messages go only while no call waits. Nodes learn of each other's
/// calls slightly late, so they can exceed the limit for a moment. All times are in nanoseconds.
struct BotBudget {
    enum Limits {
        /// Messages in any `span`.
        static let calls = SendingPace.Limits.calls
        /// A second and a little jitter. A program gets 97% of what it would get from Telegram.
        static let span: Int64 = 1_030_000_000
        /// The most places that are kept for replies, so that a stuck outbox cannot stop a program.
        static let reserved = 5
        /// How long another node's report that its calls wait is believed.
        static let waitingFor: Int64 = span + 250_000_000
    }

    /// When the latest messages were sent, ascending; `Limits.calls` at most.
    private var times: [Int64] = []
    /// The other nodes at which calls wait, and until when that is believed.
    private var waitingNodes: [UInt64: Int64] = [:]
    /// When this node may make its next call while other nodes compete.
    private var nextTurn = Int64.min

    /// Counts a message that this node sends.
    mutating func spend(now: Int64) {
        count(1, now: now)
        // Nodes that all wait would each take every place that becomes free, so they spread their
        // calls at an even share of the rate.
        let rivals = Int64(rivals(now: now))
        let interval = Limits.span / Int64(Limits.calls)
        nextTurn = rivals == 0 ? .min : now + (rivals + 1) * interval
    }

    /// Counts another node's messages.
    mutating func note(_ usage: BotUsage, now: Int64) {
        count(Int(usage.calls), now: now)
        waitingNodes[usage.node] = usage.isWaiting ? now + Limits.waitingFor : nil
    }

    /// How long a call of the program must wait while `replies` are ready; nil if it need not.
    func pauseOfCall(replies: Int, now: Int64) -> Int64? {
        let turn = nextTurn > now && rivals(now: now) > 0 ? nextTurn - now : nil
        return pause(leaving: min(replies, Limits.reserved), now: now) ?? turn
    }

    /// How long a message of the outbox must wait; `isCallWaiting` is about this node.
    func pause(of lane: OutboxLane, isCallWaiting: Bool, now: Int64) -> Int64? {
        switch lane {
        case .agent: return pause(leaving: 0, now: now)
        case .automatic, .broadcast:
            if isCallWaiting || rivals(now: now) > 0 { return Limits.span / 4 }
            return pause(leaving: Limits.reserved, now: now)
        }
    }

    private func rivals(now: Int64) -> Int { waitingNodes.values.count { $0 > now } }

    private func pause(leaving reserved: Int, now: Int64) -> Int64? {
        let places = Limits.calls - reserved
        guard times.count >= places else { return nil }
        let expiry = times[times.count - places] + Limits.span
        return expiry > now ? expiry - now : nil
    }

    private mutating func count(_ calls: Int, now: Int64) {
        times += repeatElement(now, count: min(calls, Limits.calls))
        times.removeFirst(max(0, times.count - Limits.calls))
    }
}
