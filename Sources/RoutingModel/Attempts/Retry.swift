/// A destination's backoff and expiry. `apply` enforces both, so they survive a change of leader,
/// and changing a released policy needs a new feature level.
public struct RetryPolicy: Sendable {
    fileprivate let pausesMilliseconds: [Int64]
    private let expiryMilliseconds: Int64

    /// The pauses follow consecutive failures, and the last one repeats.
    public init(pausesMilliseconds: [Int64], expiryMilliseconds: Int64) {
        precondition(!pausesMilliseconds.isEmpty, "a retry policy needs a pause")
        self.pausesMilliseconds = pausesMilliseconds
        self.expiryMilliseconds = expiryMilliseconds
    }

    /// Whether a failure at `now` discards a delivery with the same ordering key.
    public func hasExpired(queuedAt: LogTime, now: LogTime) -> Bool {
        queuedAt <= now.adding(milliseconds: -expiryMilliseconds)
    }
}

/// The backoff of one ordering key.
public struct RetryState: Hashable, Sendable {
    /// Consecutive failed attempts.
    public package(set) var failures: UInt32 = 0
    /// The earliest time of the next attempt; nil: at once.
    public package(set) var notBefore: LogTime?

    /// The state of a key that has not failed.
    public init() {}

    /// Counts an attempt. Returns false and changes nothing for a failure that was already counted.
    public mutating func count(
        _ report: AttemptReport, at now: LogTime, policy: RetryPolicy
    ) -> Bool {
        switch report.result {
        case .delivered: self = RetryState()
        case .failed, .gone:
            guard report.failures == failures else { return false }
            let pauses = policy.pausesMilliseconds
            notBefore = now.adding(milliseconds: pauses[min(Int(failures), pauses.count - 1)])
            failures &+= 1
        }
        return true
    }
}
