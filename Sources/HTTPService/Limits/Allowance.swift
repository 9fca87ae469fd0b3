/// A token bucket in one number: the time at which everything spent so far has been refilled.
package struct Allowance {
    package init() {}

    private var refilledAt = Int64.min

    /// Spends `cost`, expressed as the time that refilling it takes, from a bucket that refills
    /// completely in `window`. False, and nothing is spent, if too little is left. All times are
    /// nanoseconds.
    package mutating func spend(_ cost: Int64, window: Int64, now: Int64) -> Bool {
        let then = max(refilledAt, now) + cost
        guard then - now <= window else { return false }
        refilledAt = then
        return true
    }
}
