/// How much a console is told: a bucket of messages, refilled all the time. A page that would be
/// told more than anybody can follow reads the lists anew instead; see decision 0031.
struct TellingPace {
    /// Bounds of what is told.
    enum Limits {
        /// Messages that a console may get at once after a pause.
        static let burst: Int64 = 400
        /// From one message to the next in the long run, in nanoseconds: 200 a second.
        static let interval: Int64 = 5_000_000
    }
    /// When the bucket is full again.
    private var fullAt = Int64.min

    /// Takes one message's place; false: there is none. `now` in nanoseconds of the loop.
    mutating func mayTell(now: Int64) -> Bool {
        let next = max(fullAt, now) + Limits.interval
        guard next - now <= Limits.burst * Limits.interval else { return false }
        fullAt = next
        return true
    }
}
