import Raft
import Routing
import Wire

/// Decides for one bot whether its updates arrive, and what to do if they do not. It is pure: the
/// leader gives it each result of `getWebhookInfo`, and carries out the action.
///
/// A webhook works while Telegram's queue drains. Errors only explain a stall, because Telegram
/// records none for some faults and keeps them after others have ended. A stalled webhook first
/// moves to each other node that has its own URL, and is then replaced by polling. The phases of
/// that `WebhookFallback` are replicated. A new leader only has to measure a stall again.
struct IntakeMachine {
    /// Times are milliseconds.
    enum Limits {
        /// A queue that has not drained for this long is stalled. Each new URL gets as long.
        static let stall: Int64 = 15_000
        /// No move begins later in a stall, so that updates flow again within two minutes.
        static let moving: Int64 = 55_000
        /// A webhook that cannot fall back tries the other nodes again after this long.
        static let round: Int64 = 120_000
        /// Polling lasts this long at first, and twice as long after each further failure.
        static let firstPause: Int64 = 60_000
        static let longestPause: Int64 = 900_000
        /// Telegram posts at most this many updates, twice `max_connections`, while none succeeds.
        static let unacknowledged: Int64 = 80
        /// Nobody else has the bot while an update has arrived within this time.
        static let quiet: Int64 = 10_000
        /// A working webhook delivers an update within this time.
        static let transit: Int64 = 5_000
        /// A queue that holds old updates for this long does not drain, even if others pass it.
        static let lingering: Int64 = 30_000
    }

    /// What Telegram and the cluster know of the bot at one moment.
    struct Observation {
        var now: LogTime
        /// The webhook at Telegram; empty if there is none.
        var url: Text
        var owner: WebhookOwner
        /// The length of Telegram's queue.
        var pending: Int64
        /// Telegram's last delivery error, if it is recent.
        var error: Text?
        var hasCertificate = false

        /// The URL that was last registered through the cluster, and when Telegram confirmed it.
        var recordedURL: Text?
        var recordedAt: LogTime?
        /// When the cluster last received an update, even a repeated one.
        var lastUpdate: LogTime?
        /// Grows by one with each new update. It shrinks when old update IDs are forgotten.
        var received: Int64 = 0

        /// The only node behind `url`, and the nodes to which the webhook could move from there.
        var node: NodeID?
        var alternatives: [NodeID] = []
        /// Whether the cluster has begun a move and not finished it.
        var isMoving = false

        var isPolled = false
        var fallback: WebhookFallback?
        /// Whether a change has yet to reach Telegram, and why it has failed so far.
        var isSyncing = false
        var syncFailure: Text?
        /// False below level 8, and if the cluster lacks the webhook's secret.
        var mayFallBack = true
        /// Whether the leader, or a connected peer, accepts no updates now.
        var leaderRefuses = false
        var peerRefuses = false
    }

    enum Action: Equatable {
        /// Registers the URL of a node other than those that have failed.
        case move(from: NodeID, failed: Set<NodeID>)
        /// Begins or changes the fallback.
        case record(WebhookFallback)
        case endFallback
    }

    struct Verdict: Equatable {
        /// Why updates do not arrive. Nil if they do, or if the bot was never connected.
        var problem: BotProblem.Cause?
        var action: Action?
    }

    /// A queue that has not been seen to drain.
    private struct Stall {
        var since: LogTime
        /// `Observation.received` at that time.
        var received: Int64
        /// From the previous observation.
        var pending: Int64
        var lastUpdate: LogTime?
        /// When the present round of moves began, and the nodes that have failed in it.
        var roundBegan: LogTime
        var failed: Set<NodeID> = []
        /// When the present URL got its chance.
        var triedSince: LogTime
        /// Kept here, because a move clears the error at Telegram.
        var error: Text?
    }

    private var stall: Stall?
    private var previous: (at: LogTime, received: Int64)?
    /// Since when the queue has held old updates, and at least how many.
    private var lingering: (since: LogTime, count: Int64)?
    /// The start of a stall that an earlier leader has reported.
    private var inheritedStall: LogTime?
    /// Whether the cluster is known to have had the bot's webhook.
    private var hadWebhook = false
    /// Whether the bot is known to have had another URL before the present one.
    private var isReplaced = false
    /// The present URL, and when it was first seen.
    private var latest: (url: Text, since: LogTime)?

    /// Continues from a problem with the webhook that an earlier leader has reported.
    mutating func inherit(_ problem: BotProblem) {
        hadWebhook = true
        if problem.cause == .updatesFailing {
            inheritedStall = problem.since
        } else {
            isReplaced = true
        }
    }

    mutating func step(_ seen: Observation) -> Verdict {
        defer { inheritedStall = nil }
        guard !seen.isPolled else {
            (stall, previous, lingering) = (nil, nil, nil)
            return seen.fallback.map { Self.whilePolling($0, seen) } ?? Verdict()
        }
        let drains = measureQueue(seen)
        let isOwn = leadsHere(seen)
        if case .trial(let since)? = seen.fallback?.phase {
            let hasDelivered = drains && (seen.lastUpdate ?? since) > since
            // Whoever has removed or replaced the webhook has also ended its trial.
            let isTaken = seen.owner != .cluster && !seen.isMoving
            if hasDelivered || isTaken { return Verdict(action: .endFallback) }
        }
        guard isOwn else { return Verdict(problem: problem(ofForeign: seen)) }
        guard var stall, stall.since.adding(milliseconds: Limits.stall) <= seen.now else {
            return Verdict()
        }
        let action = Self.repair(&stall, seen)
        self.stall = stall
        return Verdict(problem: .updatesFailing, action: action)
    }

    // MARK: The queue

    /// Whether Telegram's queue is empty, or has certainly lost an update to the cluster.
    ///
    /// An arrival alone proves nothing, because a proxy can pass on a request and drop the
    /// response. But all such updates stay in the queue, so more arrivals than it holds prove it.
    private mutating func measureQueue(_ seen: Observation) -> Bool {
        let isStuck = holdsStuckUpdates(seen)
        guard seen.pending > 0 else {
            stall = nil
            return true
        }
        var drains = false
        if let known = stall, !isStuck {
            let arrived = seen.received &- known.received
            // A queue also shrinks when its updates expire.
            drains =
                arrived > min(seen.pending, Limits.unacknowledged)
                || (seen.pending < known.pending && seen.lastUpdate != known.lastUpdate)
            if drains || arrived < 0 { stall = nil }
        }
        let since = inheritedStall ?? seen.now
        var current =
            stall
            ?? Stall(
                since: since, received: seen.received, pending: seen.pending, roundBegan: since,
                triedSince: seen.now)
        (current.pending, current.lastUpdate) = (seen.pending, seen.lastUpdate)
        current.error = seen.error ?? current.error
        // The webhook is not at fault then, and gets its full time afterwards.
        if seen.leaderRefuses || (seen.peerRefuses && Self.reports([503], seen)) {
            (current.roundBegan, current.triedSince) = (seen.now, seen.now)
        }
        stall = current
        return drains
    }

    /// Whether some updates stay in the queue while others pass, as when a firewall rejects some.
    ///
    /// A working webhook's queue holds no more than the arrivals of `Limits.transit`, unless it is
    /// shrinking or the webhook is saturated.
    private mutating func holdsStuckUpdates(_ seen: Observation) -> Bool {
        defer { previous = (seen.now, seen.received) }
        let arrived = seen.received &- (previous?.received ?? seen.received)
        let elapsed = seen.now.milliseconds - (previous?.at ?? seen.now).milliseconds
        guard (0...Limits.unacknowledged).contains(arrived), elapsed > 0,
            seen.pending > arrived * Limits.transit / elapsed
        else {
            lingering = nil
            return false
        }
        guard let known = lingering, known.count <= seen.pending else {
            lingering = (seen.now, seen.pending)
            return false
        }
        return known.since.adding(milliseconds: Limits.lingering) <= seen.now
    }

    /// Whether Telegram's error is a response with one of these statuses.
    private static func reports(_ statuses: [Int], _ seen: Observation) -> Bool {
        let message = seen.error?.string ?? ""
        return statuses.contains { message.hasPrefix("Wrong response from the webhook: \($0)") }
    }

    // MARK: Repairs

    private static func repair(_ stall: inout Stall, _ seen: Observation) -> Action? {
        let triedSince = max(stall.triedSince, seen.recordedAt ?? stall.triedSince)
        guard triedSince.adding(milliseconds: Limits.stall) <= seen.now else { return nil }
        if seen.now < stall.roundBegan.adding(milliseconds: Limits.moving) {
            if seen.isMoving { return nil }
            // Every node would give these responses, or `RefusalWatch` deals with them.
            if let node = seen.node, !reports([400, 401, 413, 503], seen) {
                let failed = stall.failed.union([node])
                stall.failed = failed
                if seen.alternatives.contains(where: { !failed.contains($0) }) {
                    stall.triedSince = seen.now
                    return .move(from: node, failed: failed)
                }
            }
        } else if stall.roundBegan.adding(milliseconds: Limits.round) <= seen.now {
            (stall.roundBegan, stall.failed) = (seen.now, [])
        }
        // Telegram does not reveal everything that another registration has set.
        let isRegistered = seen.owner == .cluster && (seen.url == seen.recordedURL || seen.isMoving)
        guard seen.mayFallBack, isRegistered else { return nil }
        return poll(since: stall.since, error: stall.error, seen)
    }

    /// Begins the next period of polling.
    private static func poll(since: LogTime, error: Text?, _ seen: Observation) -> Action {
        let before = seen.fallback
        let failures = before?.failures ?? 0
        let pause = min(Limits.firstPause << Int64(min(failures, 10)), Limits.longestPause)
        return .record(
            WebhookFallback(
                .polling(until: seen.now.adding(milliseconds: pause)),
                since: before?.since ?? since, failures: failures &+ 1,
                reason: error ?? before?.reason ?? "",
                hasCertificate: seen.url.isEmpty
                    ? before?.hasCertificate == true : seen.hasCertificate))
    }

    private static func whilePolling(_ fallback: WebhookFallback, _ seen: Observation) -> Verdict {
        guard let retryAt = fallback.retryAt else {
            // Each refused registration interrupts the poller, so it is not repeated at once.
            return Verdict(
                action: seen.syncFailure.map { poll(since: fallback.since, error: $0, seen) })
        }
        guard !seen.isSyncing else {
            let isBlocked = seen.syncFailure != nil && !seen.url.isEmpty && seen.pending > 0
            return Verdict(problem: isBlocked ? .updatesFailing : nil)
        }
        var retry = fallback
        retry.phase = .registering
        switch seen.owner {
        case .nobody: return Verdict(action: retryAt <= seen.now ? .record(retry) : nil)
        // A late call or a person has registered it, which has ended the polling.
        case .cluster: return Verdict(action: .record(retry))
        case .unknown, .otherProgram: return Verdict(action: .endFallback)
        }
    }

    // MARK: Whose webhook it is

    /// Whether the webhook is meant for this cluster.
    private mutating func leadsHere(_ seen: Observation) -> Bool {
        let since = latest.flatMap { $0.url == seen.url ? $0.since : nil } ?? seen.now
        if let before = latest?.url, !before.isEmpty, before != seen.url { isReplaced = true }
        latest = (seen.url, since)
        // A proxy may forward any URL to this cluster.
        let isProven =
            seen.url == seen.recordedURL
            || (seen.lastUpdate ?? since) > since.adding(milliseconds: Limits.transit)
        let isOwn =
            switch seen.owner {
            case .nobody: false
            case .cluster: true
            // This cluster's load balancer, or another cluster, such as a staging copy.
            case .unknown: isProven || (seen.recordedURL == nil && !isReplaced)
            case .otherProgram: isProven
            }
        hadWebhook = hadWebhook || isOwn || seen.recordedURL != nil
        return isOwn
    }

    private func problem(ofForeign seen: Observation) -> BotProblem.Cause? {
        if let last = seen.lastUpdate, seen.now < last.adding(milliseconds: Limits.quiet) {
            return nil
        }
        let hasReceived = seen.lastUpdate != nil
        if seen.url.isEmpty {
            return hadWebhook || (hasReceived && seen.pending > 0) ? .noWebhook : nil
        }
        return hadWebhook || hasReceived ? .otherWebhook : nil
    }
}
