import Base
import Transport

extension WallClock {
    /// Milliseconds since 1970 at an earlier reading of the monotonic clock, such as the start of a
    /// turn. Paired with the present time, a stall since then would look like a step of this clock.
    static func time(at monotonic: Int64) -> Int64 {
        now() - (EventLoop.clock() - monotonic) / 1_000_000
    }
}
