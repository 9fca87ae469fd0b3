import Testing

@testable import Base
@testable import NodeRuntime
@testable import Transport

@Suite struct WallClockTests {
    @Test func `A stall within a turn is no step of the wall clock`() {
        let stall: Int64 = 300_000
        let (wall, turn) = (WallClock.now() - stall, EventLoop.clock() - stall * 1_000_000)
        #expect(abs(WallClock.time(at: turn) - wall) < stall / 10)
    }
}
