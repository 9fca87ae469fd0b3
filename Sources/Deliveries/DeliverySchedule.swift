import Routing
import Wire

/// Decides which deliveries of one destination are sent and committed when, without I/O or a clock.
///
/// After a success a key goes on without waiting for the commit. After a failure it waits, because
/// the commit sets its backoff. A waiting key takes none of its endpoint's concurrency.
struct DeliverySchedule {
    enum Effect: Equatable {
        /// Start an attempt, and call `finished` when it ends.
        case send(DeliveryKey, sequence: Int64)
        /// Call `wake` after this time. It replaces an earlier timer of the key.
        case wake(DeliveryKey, after: Duration)
        /// Commit these attempts, and call `commitEnded`.
        case commit([FinishedAttempt])
        /// The endpoint has nothing to send now, so its connections can go.
        case release(endpoint: Int64)
    }

    enum Limits {
        /// Uncommitted attempts of one key, which a new leader would repeat.
        static let uncommitted = 100
        /// Attempts in one commit.
        static let batch = 500
        /// The longest timer, because log time can be corrected meanwhile.
        static let waitMilliseconds: Int64 = 3_600_000
    }

    /// What the committed state does not know yet about a key.
    private struct Lane {
        /// The last delivery that succeeded.
        var deliveredThrough: Int64 = 0
        var uncommitted = 0
        var hasUncommittedFailure = false
        var isSending = false
        var isWoken = false

        var isIdle: Bool { uncommitted == 0 && !isSending && !isWoken }
    }

    private struct Endpoint {
        var lanes: [Int64: Lane] = [:]
        /// Keys take turns in this order.
        var woken: ArraySlice<Int64> = []
        var sending = 0
        var isChanged = false
    }

    private let concurrency: Int
    private var endpoints: [Int64: Endpoint] = [:]
    private var changed: [Int64] = []
    private var uncommitted: [FinishedAttempt] = []
    /// How many of `uncommitted` are being committed.
    private var committing = 0

    init(concurrency: Int) { self.concurrency = concurrency }

    /// The key may have something to send.
    mutating func wake(_ key: DeliveryKey) {
        update(key) { _ in }
    }

    /// An attempt has ended. `report.failures` is the key's committed count.
    mutating func finished(_ attempt: FinishedAttempt) {
        var attempt = attempt
        update(attempt.key) { lane in
            // Uncommitted attempts are successes, which will have reset the count.
            if lane.uncommitted > 0 { attempt.report.failures = 0 }
            lane.isSending = false
            lane.uncommitted += 1
            switch attempt.report.result {
            case .delivered: lane.deliveredThrough = attempt.report.sequence
            case .failed, .gone: lane.hasUncommittedFailure = true
            }
        }
        endpoints[attempt.key.endpoint]?.sending -= 1
        uncommitted.append(attempt)
    }

    /// The last commit has ended. If it failed, its attempts are part of the next one.
    mutating func commitEnded(succeeded: Bool) {
        defer { committing = 0 }
        guard succeeded else { return }
        for attempt in uncommitted.prefix(committing) {
            update(attempt.key) { lane in
                lane.uncommitted -= 1
                if attempt.report.result != .delivered { lane.hasUncommittedFailure = false }
            }
        }
        uncommitted.removeFirst(committing)
    }

    /// What to do after the events since the last call.
    mutating func takeEffects(at now: LogTime, _ pending: some PendingDeliveries) -> [Effect] {
        var effects: [Effect] = []
        if committing == 0, !uncommitted.isEmpty {
            committing = min(uncommitted.count, Limits.batch)
            effects.append(.commit(Array(uncommitted.prefix(committing))))
        }
        for id in changed {
            guard var endpoint = endpoints.removeValue(forKey: id) else { continue }
            endpoint.isChanged = false
            let limit = min(concurrency, pending.concurrency(of: id) ?? .max)
            while endpoint.sending < limit, let ordering = endpoint.woken.popFirst() {
                var lane = endpoint.lanes[ordering, default: Lane()]
                lane.isWoken = false
                let key = DeliveryKey(endpoint: id, ordering: ordering)
                if let effect = Self.step(of: key, lane, at: now, pending) {
                    effects.append(effect)
                    if case .send = effect {
                        lane.isSending = true
                        endpoint.sending += 1
                    }
                }
                endpoint.lanes[ordering] = lane.isIdle ? nil : lane
            }
            if endpoint.lanes.isEmpty {
                effects.append(.release(endpoint: id))
            } else {
                endpoints[id] = endpoint
            }
        }
        changed.removeAll(keepingCapacity: true)
        return effects
    }

    private static func step(
        of key: DeliveryKey, _ lane: Lane, at now: LogTime, _ pending: some PendingDeliveries
    ) -> Effect? {
        guard !lane.isSending, !lane.hasUncommittedFailure, lane.uncommitted < Limits.uncommitted,
            let sequence = pending.next(for: key, after: lane.deliveredThrough)
        else { return nil }
        let pause = (pending.retryState(of: key).notBefore ?? now).milliseconds - now.milliseconds
        guard pause > 0 else { return .send(key, sequence: sequence) }
        return .wake(key, after: .milliseconds(min(pause, Limits.waitMilliseconds)))
    }

    /// Changes a key's lane and wakes it.
    private mutating func update(_ key: DeliveryKey, _ change: (inout Lane) -> Void) {
        // Taken out of the dictionary, so that changing it copies nothing.
        var endpoint = endpoints.removeValue(forKey: key.endpoint) ?? Endpoint()
        var lane = endpoint.lanes[key.ordering, default: Lane()]
        change(&lane)
        if !lane.isWoken { endpoint.woken.append(key.ordering) }
        if !endpoint.isChanged { changed.append(key.endpoint) }
        (lane.isWoken, endpoint.isChanged) = (true, true)
        endpoint.lanes[key.ordering] = lane
        endpoints[key.endpoint] = endpoint
    }
}
