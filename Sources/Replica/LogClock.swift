import Raft
import Routing

/// Log time at one node: the newest entry's time plus the monotonic time that has passed since.
///
/// It is slewed towards a target by at most a tenth of the elapsed time, so it never runs backwards
/// and never jumps by itself. `Replica+Time` decides when it is set.
struct LogClock: Sendable {
    /// Log time in nanoseconds at `at`.
    private var nanoseconds: Int64
    private var at: Instant

    /// No time beyond the year 2116 counts, and none before 1970: what another node says must not
    /// bring the arithmetic down.
    static let validMilliseconds = 0...Int64.max / 1_000_000 / 2

    init(last: LogTime, now: Instant) {
        nanoseconds = LogClock.nanoseconds(last)
        at = now
    }

    private static func nanoseconds(_ time: LogTime) -> Int64 {
        time.milliseconds.clamped(to: validMilliseconds) * 1_000_000
    }

    /// Moves the clock forward to `time`, unless it is already later.
    mutating func raise(to time: LogTime, now: Instant, towards target: WallRange?) {
        advance(to: now, towards: target)
        nanoseconds = max(nanoseconds, LogClock.nanoseconds(time))
    }

    /// Lets the clock run to `now` and gives its time.
    @discardableResult mutating func advance(to now: Instant, towards target: WallRange?) -> LogTime
    {
        nanoseconds = reading(at: now, towards: target)
        at = max(at, now)
        return LogTime(milliseconds: nanoseconds / 1_000_000)
    }

    /// The time at `now`, without letting the clock run.
    func time(at now: Instant, towards target: WallRange?) -> LogTime {
        LogTime(milliseconds: reading(at: now, towards: target) / 1_000_000)
    }

    private func reading(at now: Instant, towards target: WallRange?) -> Int64 {
        let elapsed = max(0, now.nanoseconds - at.nanoseconds)
        let run = nanoseconds + elapsed
        guard let range = target?.times(at: now) else { return run }
        let goal = run.clamped(
            to: LogClock.nanoseconds(range.lowerBound)...LogClock.nanoseconds(range.upperBound))
        return run + (goal - run).clamped(to: -elapsed / 10...elapsed / 10)
    }
}

extension Comparable {
    /// The value in `range` that is nearest to this one.
    func clamped(to range: ClosedRange<Self>) -> Self {
        min(max(self, range.lowerBound), range.upperBound)
    }
}
