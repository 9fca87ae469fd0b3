import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Menu steps whose message may not have arrived.
@Suite struct InterruptedStepTests {
    /// A new leader has interrupted the call for the first step, a question or buttons.
    private func interrupted(asks: Bool = true, in world: World = .newest) -> (MenuShop, OutboxID) {
        var shop = MenuShop(in: world) {
            guard asks else { return }
            $0.start = "number"
            $0.steps[4].action = .question(.init(.number, field: "order", next: "hours"))
        }
        shop.write()
        shop.deliver()
        shop.writeAtOnce("/start")
        let id = shop.world.due()[0]
        shop.world.done(.startSending([id], epoch: 1))
        shop.messageID = 50
        shop.world.done(.beginEpoch(2))
        return (shop, id)
    }

    @Test(arguments: [false, true])
    func `A late confirmation lets the answer count`(answersFirst: Bool) throws {
        var (shop, id) = interrupted()
        if answersFirst { shop.writeAtOnce("17") }
        try shop.world.checkRestart()
        shop.world.pass(milliseconds: 9000)
        shop.world.done(.finishSending(id, epoch: 1, .sent(messageID: 50)))
        #expect(shop.sent.first { $0.outbox == id }?.state == .sent(messageID: 50))
        if !answersFirst { shop.writeAtOnce("17") }
        #expect(shop.answers == ["17"] && shop.session.state == .completed && shop.causes.isEmpty)
        try shop.world.checkRestart()
    }

    @Test(arguments: [false, true], [false, true])
    func `A silent customer reaches a person unless the step is confirmed`(
        asks: Bool, isConfirmed: Bool
    ) throws {
        var (shop, id) = interrupted(asks: asks)
        shop.world.pass(milliseconds: 44_000)
        #expect(shop.causes.isEmpty)
        if isConfirmed { shop.world.done(.finishSending(id, epoch: 1, .sent(messageID: 50))) }
        shop.world.pass(milliseconds: 1000)
        #expect(shop.causes == (isConfirmed ? [] : [.undelivered]))
        #expect(shop.world.apply(.resend(id, by: shop.ana)) == .refused(.notFound))
        try shop.world.checkRestart()
    }

    @Test(arguments: [false, true])
    func `After a server error, only a silent customer is handed over`(presses: Bool) {
        var shop = MenuShop()
        shop.write()
        shop.deliver(.uncertain(reason: "502"))
        if presses { shop.tap("Hours") }
        shop.world.pass(milliseconds: 45_000)
        #expect(shop.causes == (presses ? [] : [.undelivered]))
    }

    @Test func `A message outlives a second election, and is forgotten after five minutes`() throws
    {
        var (shop, id) = interrupted()
        shop.world.done(.beginEpoch(3))
        #expect(shop.world.state.outbox(id) != nil)
        shop.world.pass(milliseconds: 300_001)
        shop.world.done(.startSending([], epoch: 3))
        #expect(shop.world.state.outbox(id) == nil)
        try shop.world.checkRestart()
    }

    @Test(arguments: [false, true])
    func `A lost ending is remembered until its customer is handed over`(hadAgent: Bool) throws {
        var shop = MenuShop()
        shop.write()
        if hadAgent {
            shop.write("A person, please")
            let session = shop.session
            shop.world.done(.bot(.returnToBot(session.id, by: shop.ana, version: session.version)))
        }
        shop.tap("Hours")
        shop.deliver(.uncertain(reason: "502"))
        shop.world.pass(milliseconds: 44_000)
        #expect(shop.world.state.customersWithoutEnding(at: shop.world.time).isEmpty)
        shop.world.pass(milliseconds: 600_000)
        shop.world.done(.beginEpoch(2))
        try shop.world.checkRestart()
        #expect(shop.world.state.customersWithoutEnding(at: shop.world.time) == [shop.chat])
        shop.world.done(.bot(.handOver(shop.chat, HandoverRequest(.undelivered))))
        #expect(shop.causes == [.undelivered])
        #expect(shop.world.state.customersWithoutEnding(at: shop.world.time).isEmpty)
    }

    @Test func `Level 5 keeps its rules`() {
        var world = World()
        world.done(.raiseLevel(to: .fifth))
        var (shop, id) = interrupted(in: world)
        shop.world.pass(milliseconds: 60_000)
        #expect(shop.world.state.outbox(id) == nil && shop.causes.isEmpty)
    }
}
