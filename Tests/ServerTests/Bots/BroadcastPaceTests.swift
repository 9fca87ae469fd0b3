import Testing

@testable import Bots

/// When a broadcast may make its next call.
@Suite struct BroadcastPaceTests {
    private static let second: Int64 = 1_000_000_000

    /// Begins as many calls as are allowed, and returns their number.
    private func begin(_ pace: inout BroadcastPace, uploads: Bool = false, at now: Int64) -> Int {
        while pace.admits(uploads: uploads, now: now) == .go { pace.calls += 1 }
        defer { pace.calls = 0 }
        return pace.calls
    }

    @Test func `The first message and an upload go alone, and replies keep connections`() {
        var pace = BroadcastPace()
        #expect(begin(&pace, at: 0) == 1)
        pace.succeeded()
        #expect(begin(&pace, uploads: true, at: 0) == 1)
        #expect((2..<DeliveryScheduler.Limits.callsPerBot).contains(begin(&pace, at: 0)))
    }

    @Test func `An outage is waited out with probes, not with recipients`() {
        var pace = BroadcastPace()
        pace.succeeded()
        for _ in 0..<5 { pace.lostContact(now: 0) }
        // A call that was already in progress proves nothing.
        pace.succeeded()
        var now: Int64 = 0
        for seconds in [1, 2, 4, 8, 16, 32, 60, 60] as [Int64] {
            #expect(pace.admits(uploads: false, now: now) == .wait(seconds * Self.second))
            now += seconds * Self.second
            #expect(pace.admits(uploads: false, now: now) == .probe)
            #expect(pace.admits(uploads: false, now: now) == .waitForOthers)
            pace.probed(isUp: false, now: now)
        }
        now += 60 * Self.second
        #expect(pace.admits(uploads: false, now: now) == .probe)
        pace.probed(isUp: true, now: now)
        #expect(begin(&pace, at: now) == 1)
        pace.succeeded()
        #expect(begin(&pace, at: now) == BroadcastPace.Limits.calls)
        pace.lostContact(now: now)
        #expect(pace.admits(uploads: false, now: now) == .wait(Self.second))
    }

    @Test func `The pause grows while probes succeed and messages do not`() {
        var pace = BroadcastPace()
        var now: Int64 = 0
        for seconds in [1, 2, 4] as [Int64] {
            pace.lostContact(now: now)
            #expect(pace.admits(uploads: false, now: now) == .wait(seconds * Self.second))
            now += seconds * Self.second
            #expect(pace.admits(uploads: false, now: now) == .probe)
            pace.probed(isUp: true, now: now)
        }
    }

    @Test func `Only five rejections in a row pause a broadcast`() {
        var pace = BroadcastPace()
        #expect((0..<4).map { _ in pace.rejected() } == [false, false, false, false])
        pace.succeeded()
        #expect((0..<5).map { _ in pace.rejected() } == [false, false, false, false, true])
        #expect(begin(&pace, at: 0) == 1)
    }
}
