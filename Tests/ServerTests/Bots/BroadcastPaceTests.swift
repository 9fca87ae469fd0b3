import Testing

@testable import Bots

/// When a broadcast may make its next call.
@Suite struct BroadcastPaceTests {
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

    @Test func `Only five rejections in a row pause a broadcast`() {
        var pace = BroadcastPace()
        #expect((0..<4).map { _ in pace.rejected() } == [false, false, false, false])
        pace.succeeded()
        #expect((0..<5).map { _ in pace.rejected() } == [false, false, false, false, true])
        #expect(begin(&pace, at: 0) == 1)
    }
}
