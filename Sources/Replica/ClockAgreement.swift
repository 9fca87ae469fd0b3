import Raft
import Routing

/// A wall clock, as its distance from this node's monotonic clock. One reading then stays valid
/// while time passes.
struct WallOffset: Comparable, Sendable {
    let milliseconds: Int64

    /// The clock that showed `wall` at `now`.
    init(_ wall: LogTime, at now: Instant) {
        milliseconds =
            wall.milliseconds.clamped(to: LogClock.validMilliseconds) - now.nanoseconds / 1_000_000
    }

    /// The time that the clock shows at `now`.
    func time(at now: Instant) -> LogTime {
        LogTime(milliseconds: milliseconds + now.nanoseconds / 1_000_000)
    }

    static func < (a: Self, b: Self) -> Bool { a.milliseconds < b.milliseconds }
}

/// The span in which the true time lies, if a majority of the voters' clocks is right.
struct WallRange: Sendable {
    /// A majority of clocks shows this time or a later one.
    let earliest: WallOffset
    /// A majority of clocks shows this time or an earlier one.
    let latest: WallOffset

    /// Nil if fewer than a majority of the `voters` clocks are known.
    init?(_ clocks: [WallOffset], voters: Int) {
        let majority = Quorum.size(of: voters)
        guard clocks.count >= majority else { return nil }
        let sorted = clocks.sorted()
        (earliest, latest) = (sorted[sorted.count - majority], sorted[majority - 1])
    }

    /// Whether the clocks agree closely enough to tell the time.
    var isNarrow: Bool {
        latest.milliseconds - earliest.milliseconds <= ClockReport.toleranceMilliseconds
    }

    /// The span at `now`.
    func times(at now: Instant) -> ClosedRange<LogTime> {
        earliest.time(at: now)...latest.time(at: now)
    }

    /// How many milliseconds `time` is after the span (positive) or before it (negative).
    func distance(of time: LogTime, at now: Instant) -> Int64 {
        let valid = LogTime(milliseconds: time.milliseconds.clamped(to: LogClock.validMilliseconds))
        return valid.milliseconds - valid.clamped(to: times(at: now)).milliseconds
    }
}

/// How log time at this node relates to the voters' wall clocks.
struct ClockAgreement: Sendable {
    /// Smaller changes of the own clock's offset are noise from reading two clocks.
    private static let stepMilliseconds: Int64 = 5

    /// This node's wall clock when `majority` was computed.
    var own: WallOffset?
    /// Nil while too few clocks are known.
    var majority: WallRange?
    /// `majority`, unless it is a single clock that is too far from log time to be trusted.
    var slewTarget: WallRange?
    /// Whether the log clock was set by a new entry or by leading. Until then it lags by the time
    /// that passed between the newest entry and the start of this process.
    var isCurrent = false
    /// Whether log time has agreed with the majority's clocks since this process started. From
    /// then on it only slews, so that clocks which jump together move no deadline either.
    var isConfirmed = false
    /// The last jump that a single voter made by its own clock alone.
    var unwitnessedJump: (milliseconds: Int64, at: Instant)?

    /// Whether this node's wall clock was adjusted since `majority` was computed.
    func hasStepped(to wall: LogTime, at now: Instant) -> Bool {
        guard let own else { return true }
        return abs(WallOffset(wall, at: now).milliseconds - own.milliseconds)
            > Self.stepMilliseconds
    }
}
