/// Decides when a `Follower` stops working to leave the processors to a burst of traffic.
///
/// A follower that keeps up is never stopped. One that is behind shows outdated results anyway, so
/// it stops while the loop is short of a processor. It does so for a limited time, which starts
/// again only once it has caught up.
struct Deferral {
    /// The longest stop, in nanoseconds.
    private let limit: Int64
    private var isBehind = false
    /// The monotonic time from which work goes on; nil before the first stop.
    private var end: Int64?

    init(limit: Duration) { self.limit = nanoseconds(limit) }

    /// Whether the next step must wait.
    mutating func defers(isShort: Bool, now: Int64) -> Bool {
        guard isShort, isBehind else { return false }
        let end = end ?? now + limit
        self.end = end
        return now < end
    }

    /// Somebody needs the results: there is no stop until the follower has caught up.
    mutating func cancel() { end = .min }

    /// A step was taken.
    mutating func stepped(isCaughtUp: Bool) {
        isBehind = !isCaughtUp
        if isCaughtUp { end = nil }
    }
}
