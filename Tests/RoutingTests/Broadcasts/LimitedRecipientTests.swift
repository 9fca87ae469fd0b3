import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// A broadcast ends without the recipients whom Telegram's rate limit holds back.
@Suite struct LimitedRecipientTests {
    @Test func `Only a queued message is given up, and it counts once as failed`() throws {
        var m = Mailing()
        m.begin()
        m.queue(1, 2)
        let hour = m.world.time.adding(milliseconds: 3_600_000)
        m.deliver(1, .retry(notBefore: hour, reason: "429"))
        let called = m.call(2)
        let all = m.world.state.pendingMessages(of: m.id).map(\.id)
        for _ in 0..<2 { m.apply(.giveUp(m.id, all)) }
        #expect(m.report.failed == 1 && m.world.state.pendingCount(of: m.id) == 1)
        #expect(m.session(1).unreachable == nil)
        m.world.done(.finishSending(called, epoch: m.world.state.epoch, .sent(messageID: 9)))
        m.world.done(.broadcast(.finish(m.id)))
        #expect(m.report.sent == 1 && m.broadcast.state == .done)
        try m.checkRestart()
    }

    @Test func `Nobody is given up below level 8`() {
        var m = Mailing(at: .seventh)
        let outcome = m.apply(.giveUp(m.id, []))
        #expect(outcome == .refused(.needsLevel(.eighth)))
    }
}
