import Testing

@testable import Storage

@Suite struct DeferralTests {
    private var behind: Deferral {
        var deferral = Deferral(limit: .nanoseconds(60))
        deferral.stepped(isCaughtUp: false)
        return deferral
    }

    @Test func `Only a follower that is behind stops, and only while the loop is short`() {
        var deferral = Deferral(limit: .nanoseconds(60))
        var stops = [deferral.defers(isShort: true, now: 0)]
        deferral.stepped(isCaughtUp: false)
        stops.append(deferral.defers(isShort: true, now: 1))
        stops.append(deferral.defers(isShort: false, now: 2))
        #expect(stops == [false, true, false])
    }

    @Test func `The limit starts again only after catching up`() {
        var deferral = behind
        var stops = [100, 159, 160].map { deferral.defers(isShort: true, now: $0) }
        deferral.stepped(isCaughtUp: false)
        stops.append(deferral.defers(isShort: true, now: 170))
        deferral.stepped(isCaughtUp: true)
        deferral.stepped(isCaughtUp: false)
        stops.append(deferral.defers(isShort: true, now: 180))
        #expect(stops == [true, true, false, false, true])
    }

    @Test func `A request ends the stop until the follower has caught up`() {
        var deferral = behind
        var stops = [deferral.defers(isShort: true, now: 0)]
        deferral.cancel()
        deferral.stepped(isCaughtUp: false)
        stops.append(deferral.defers(isShort: true, now: 1))
        #expect(stops == [true, false])
    }
}
