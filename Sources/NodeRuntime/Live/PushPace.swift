/// A token bucket that may be overdrawn: work is charged afterwards, and the next work waits until
/// the debt is paid. All times are nanoseconds on the loop's clock.
struct PushPace {
    /// One console: 100 pushes at once, and 500 pushes or 10,000 messages per second under load.
    static let console = PushPace(burst: 200_000_000, maxWait: 500_000_000)
    /// What a console is charged for a push.
    static let pushCost: Int64 = 2_000_000
    /// What a console is charged for each message in a push.
    static let messageCost: Int64 = 100_000
    /// The same for an agent's console while commands queue. 200 messages per second are still far
    /// more than a person reads, and unlike a manager's, their encoding serves no other console.
    static let saturatedMessageCost: Int64 = 5_000_000

    /// The charge that is possible without a wait.
    let burst: Int64
    private let maxWait: Int64
    private var paidAt = Int64.min / 2

    init(burst: Int64, maxWait: Int64? = nil) {
        (self.burst, self.maxWait) = (burst, maxWait ?? burst)
    }

    /// The time until the next work may start; zero if it may start now.
    func wait(now: Int64) -> Int64 { max(0, paidAt - burst - now) }

    /// Charges for work. The debt never causes a wait longer than `maxWait`.
    mutating func charge(_ cost: Int64, now: Int64) {
        paidAt = min(max(paidAt, now) + cost, now + burst + maxWait)
    }
}
