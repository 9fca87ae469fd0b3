import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// What a bot program learns of handovers, and when it can take a chat back.
@Suite struct ProgramHandoverTests {
    private typealias Shop = ProgramBacklogTests.Shop

    /// A shop whose program has answered a customer.
    private func shop(level: FeatureLevel = .newest, optsIn: Bool = true) -> Shop {
        var shop = Shop(level: level)
        shop.poll { $0.allowedUpdates = AllowedUpdates(optsIn ? ["roundhouse_handover"] : []) }
        shop.send("hello")
        let last = shop.program.lastID
        shop.poll { $0.confirmed = last }
        return shop
    }

    @Test func `The program is told of each start and end, in order with the messages`() throws {
        var shop = shop()
        let id = shop.handOver()
        let queued = try #require(shop.program.backlog.first)
        let expected =
            #"{"update_id":\#(queued.id),"roundhouse_handover":{"chat":{"id":1,"type":"private"},"#
            + #""date":\#(shop.world.time.milliseconds / 1000),"session_id":\#(id.rawValue),"#
            + #""status":"started","cause":"program"}}"#
        #expect(Text(queued.json).string == expected)
        shop.world.done(.bot(.returnToBot(id, by: shop.admin, version: shop.world.version(id))))
        shop.send("thanks, bye")
        #expect(shop.program.backlog.count == 3 && shop.program.backlog.queues.count == 1)
        shop.world.done(.claim(id, by: shop.admin, version: shop.world.version(id)))
        shop.world.done(.complete(id, by: shop.admin, version: shop.world.version(id)))
        shop.world.done(.reopen(id, by: shop.admin, version: shop.world.version(id)))
        #expect(
            shop.news == [
                "started program", "ended returned", "started agent", "ended completed",
                "started agent",
            ])
        try shop.check()
    }

    @Test func `The updates need the opt-in and level 5, and Telegram is not asked for them`() {
        for var shop in [shop(optsIn: false), shop(level: .fourth)] {
            _ = shop.handOver()
            #expect(shop.queued.isEmpty)
            let kinds = shop.world.state.programUpdateKinds(of: shop.project)
            #expect(kinds.sorted() == AllowedUpdates().kinds.sorted())
        }
    }

    @Test func `An erasure leaves no update about the customer`() throws {
        var shop = shop()
        _ = shop.handOver()
        shop.world.done(.erasure(.eraseCustomer(TelegramID(1), of: shop.project, by: shop.admin)))
        #expect(shop.queued.isEmpty)
        try shop.check()
    }

    @Test func `A waiting chat is taken back, also after a repeated request`() throws {
        var shop = shop()
        let id = shop.handOver()
        _ = shop.handOver()
        #expect(shop.objection(id) == nil && shop.takeBack(id).isDone)
        #expect(shop.world.state.session(id)?.state == .bot)
        #expect(shop.world.state.waitingCount(in: shop.project) == 0)
        #expect(shop.world.history(id).last?.what == .returnedToBot(by: .automatic))
        #expect(shop.news == ["started program", "ended takenBack"])
        try shop.check()
    }

    @Test(arguments: [ProgramUpdate.Role.message, .change])
    func `A chat in which the customer has written stays in the queue`(role: ProgramUpdate.Role) {
        var shop = shop()
        let id = shop.handOver()
        shop.send("my order is broken", role)
        _ = shop.handOver()
        #expect(shop.objection(id) == .unseenRequest)
        #expect(shop.takeBack(id) == .refused(.wrongState))
    }

    @Test func `A press of the program's button does not prevent it`() {
        var shop = shop()
        let id = shop.handOver()
        shop.send("cancel", .press)
        #expect(shop.objection(id) == nil)
    }

    @Test func `An agent keeps a chat, also one that is assigned meanwhile`() {
        var shop = shop()
        let id = shop.handOver()
        let (chat, version) = (shop.world.state.session(id)!.chat, shop.world.version(id))
        shop.world.done(.claim(id, by: shop.admin, version: version))
        #expect(!shop.world.apply(.program(.takeBack(chat, version: version))).isDone)
        #expect(shop.objection(id) == .withAgent && !shop.takeBack(id).isDone)
        #expect(shop.world.owner(id) == shop.admin)
    }

    @Test(arguments: [(1, 0, false), (2, 0, true), (1, 5_000, true)])
    func `Messages that the handover took from the backlog keep the chat in the queue`(
        messages: Int, age: Int64, isKept: Bool
    ) {
        var shop = shop()
        for _ in 0..<messages { shop.send("help") }
        shop.world.pass(milliseconds: age)
        let id = shop.handOver()
        #expect(shop.objection(id) == (isKept ? .unseenRequest : nil))
    }

    @Test(arguments: [
        ("/agent", false), ("/agent@shop_bot", false), ("/agent my order is broken", true),
        ("/agent,refund", true), ("/agent退款", true), ("/agent\u{3000}退款", true),
    ])
    func `So do the words after a handover command`(text: String, isKept: Bool) {
        var shop = shop()
        var message = shop.world.message(1)
        message.text = Text(text)
        let update = InboundUpdate(
            project: shop.project, updateID: 9_000, content: .message(message))
        let id = SessionID(shop.world.done(.program(.update(update, asks: .command, nil))))
        #expect(shop.objection(id) == (isKept ? .unseenRequest : nil))
    }

    @Test func `A chat that the program failed to serve is not taken back`() {
        var shop = shop()
        let chat = Chat(project: shop.project, user: TelegramID(1))
        let id = SessionID(shop.world.done(.bot(.handOver(chat, HandoverRequest(.unreachable)))))
        #expect(shop.takeBack(id) == .refused(.wrongState))
    }
}

extension ProgramBacklogTests.Shop {
    /// The status and cause of each queued update about a handover.
    fileprivate var news: [String] {
        program.backlog.page().filter { $0.update.kind == ProgramUpdate.handoverKind }.map {
            let words = Text($0.update.fields).string.split(separator: "\"" as Character)
            return "\(words[words.count - 6]) \(words[words.count - 2])"
        }
    }

    fileprivate func objection(_ id: SessionID) -> TakeBackObjection? {
        world.state.objection(toTakingBack: world.state.session(id)!)
    }

    fileprivate mutating func takeBack(_ id: SessionID) -> Outcome {
        let session = world.state.session(id)!
        return world.apply(.program(.takeBack(session.chat, version: session.version)))
    }
}
