/// A token bucket that may be overdrawn: work is charged afterwards, and the next work waits until
/// the debt is paid. All times are nanoseconds on the loop's clock.
struct PushPace {
    /// One console: 100 pushes at once, and 500 pushes or 10,000 messages per second under load.
    static let console = PushPace(burst: 200_000_000)
    /// What a console is charged for a push.
    static let pushCost: Int64 = 2_000_000
    /// What a console is charged for each message in a push.
    static let messageCost: Int64 = 100_000

    /// The charge that is possible without a wait.
    let burst: Int64
    private var paidAt = Int64.min / 2

    init(burst: Int64) { self.burst = burst }

    /// The time until the next work may start; zero if it may start now.
    func wait(now: Int64) -> Int64 { max(0, paidAt - burst - now) }

    /// Charges for work. The debt never causes a wait longer than `burst`.
    mutating func charge(_ cost: Int64, now: Int64) {
        paidAt = min(max(paidAt, now) + cost, now + 2 * burst)
    }
}
