import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// The handover that the sender requests when the wallet rule blocks a menu's message.
@Suite struct BlockedStepTests {
    private func block(_ shop: inout MenuShop) {
        shop.world.done(.bot(.handOver(shop.session.chat, HandoverRequest(.undelivered))))
    }

    @Test func `A customer at a blocked step goes to the menu's pool, once`() throws {
        var shop = MenuShop { $0.steps[0].action = .buttons([Menu.Button("Help", step: "person")]) }
        shop.write()
        block(&shop)
        block(&shop)
        shop.deliver(.failed(reason: WalletRule.failure, unreachable: nil))
        shop.world.pass(milliseconds: 1)
        #expect(shop.causes == [.undelivered] && shop.session.pool == shop.pool)
        try shop.world.checkRestart()
    }

    @Test func `A blocked last step reopens the session that shows it`() throws {
        var shop = MenuShop()
        shop.world.change(shop.project) { $0.reopenMilliseconds = 0 }
        shop.write()
        shop.tap("Hours")
        let ended = shop.session
        #expect(ended.state == .completed)
        shop.world.pass(milliseconds: 1000)
        block(&shop)
        #expect(shop.session.id == ended.id && shop.session.state == .assigned)
        #expect(shop.causes == [.undelivered])
        try shop.world.checkRestart()
    }

    @Test(arguments: [false, true])
    func `A last step that is handed over while queued survives a new leader`(isBegun: Bool) throws
    {
        var shop = MenuShop()
        shop.write()
        shop.deliver()
        shop.tap("Hours")
        let step = try #require(shop.world.due().first)
        block(&shop)
        if isBegun { shop.world.done(.startSending([step], epoch: 1)) }
        shop.world.done(.beginEpoch(2))
        #expect(shop.session.state == .assigned && shop.causes == [.undelivered])
        let state = try #require(shop.world.state.outbox(step)).state
        #expect(isBegun ? state.isStuck : state == .queued)
        try shop.world.checkRestart()
    }
}
