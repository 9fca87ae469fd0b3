import Testing
import Wire

@testable import Routing
@testable import RoutingModel

@Suite struct BlockedBroadcastTests {
    @Test func `The report counts the failures that the wallet rule caused`() throws {
        var mailing = Mailing()
        mailing.begin()
        mailing.queue(1, 2)
        mailing.deliver(1, .failed(reason: WalletRule.failure, unreachable: nil))
        mailing.deliver(2, .failed(reason: "no", unreachable: nil))
        #expect(mailing.report.failed == 2 && mailing.report.walletBlocked == 1)
        mailing.apply(.halt(mailing.id, .walletBlocked))
        #expect(mailing.broadcast.problem == .walletBlocked)
        #expect(BroadcastCommand.halt(mailing.id, .walletBlocked).traits.level == .fifth)
        try mailing.checkRestart()
    }
}
