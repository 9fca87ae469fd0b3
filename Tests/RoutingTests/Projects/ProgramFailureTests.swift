import Testing
import Wire

@testable import Routing
@testable import RoutingModel

private typealias Shop = ProgramBacklogTests.Shop

extension ProgramBacklogTests.Shop {
    /// Queues a press and returns its ID.
    @discardableResult fileprivate mutating func press(user: Int64 = 1) -> Int64 {
        send("press", .press, user: user, kind: "callback_query")
        return program.lastID
    }

    /// A customer whom Telegram describes presses a button.
    @discardableResult fileprivate mutating func pressAsGreta(_ data: Text) -> Command {
        world.updateID += 1
        var inbound = InboundUpdate(
            project: project, updateID: world.updateID,
            content: .callback(user: chat.user, data: data))
        inbound.presser = .customer(name: "Greta", username: "greta", language: "de")
        let asks: HandoverCause? = data == BotButton.agent ? .button : nil
        let command = Command.program(.update(inbound, asks: asks, nil))
        world.done(command)
        return command
    }

    fileprivate mutating func fail(_ ids: Int64...) {
        world.done(.program(.failDeliveries(project, ids)))
        finish(failure: "500")
    }

    fileprivate mutating func expire(after milliseconds: Int64) {
        world.pass(milliseconds: milliseconds)
        world.done(.program(.expire(project)))
        #expect(!world.state.hasExpiredUpdates(project, at: world.time))
    }

    fileprivate mutating func completeAndEvict(_ id: SessionID) {
        world.done(.claim(id, by: admin, version: world.version(id)))
        world.done(.complete(id, by: admin, version: world.version(id)))
        world.done(.eviction(.evict(world.evictable)))
        #expect(world.state.isEvicted(id))
    }

    @discardableResult fileprivate mutating func refuse(_ text: String) -> Outcome {
        let message = BotMessage(.refused, messageID: 0, kind: "text", text: Text(text))
        return world.apply(.botCall(.record(chat, message)))
    }

    fileprivate var chat: Chat { Chat(project: project, user: TelegramID(1)) }
    fileprivate var session: Session? {
        world.state.latestSession(project: project, user: chat.user).flatMap(world.state.session)
    }
}

/// Updates that a bot program does not accept, calls that it may not make, and customers who are
/// known only by a press.
@Suite struct ProgramFailureTests {
    @Test func `Presses and each kind of query have their own queue`() {
        var shop = Shop()
        shop.press()
        shop.send("message")
        shop.send("edit", .change, kind: "edited_message")
        shop.send("order", .press)
        for kind: Text in ["inline_query", "shipping_query", "pre_checkout_query", "novelty"] {
            shop.send(kind.string, .other, kind: kind)
        }
        let backlog = shop.program.backlog
        let heads = backlog.queues.compactMap { backlog.next(in: $0, after: 0) }
        #expect(
            Set(heads.map { Text($0.update.fields).string }) == [
                "press", "message", "inline_query", "shipping_query", "novelty",
            ])
    }

    @Test(arguments: [
        ("inline_query", 30), ("callback_query", 150), ("shipping_query", 150),
        ("pre_checkout_query", 150), ("chosen_inline_result", 600),
    ])
    func `A query expires early from level 5 on`(kind: String, seconds: Int) throws {
        for level in [FeatureLevel.fourth, .fifth] {
            var shop = Shop(level: level)
            shop.send("paid", .payment)
            shop.send("query", .other, kind: Text(kind))
            shop.expire(after: Int64(seconds) * 1000 - 1)
            #expect(shop.queued == ["paid", "query"])
            shop.expire(after: 1)
            #expect(shop.queued == (level == .fifth ? ["paid"] : ["paid", "query"]))
            #expect(shop.status.dropped == 0)
            try shop.check()
        }
    }

    @Test(arguments: [ProgramUpdate.Role.message, .change, .press, .payment])
    func `A chat whose update keeps failing gets a person while others are served`(
        role: ProgramUpdate.Role
    ) throws {
        var shop = Shop()
        shop.setWebhook()
        shop.send("hello")
        shop.finish([shop.program.lastID])
        shop.send("poison", role, kind: role == .change ? "edited_message" : "message")
        let poison = shop.program.lastID
        for pause: Int64 in [0, 19_999, 1] {
            #expect(shop.stranded == [])
            shop.world.pass(milliseconds: pause)
            shop.fail(poison)
            shop.send("fine", user: 2)
            shop.finish([shop.program.lastID])
            #expect(!shop.status.isConnected && shop.status.failing == 1)
            try shop.check()
        }
        #expect(shop.stranded == [1] && !shop.status.isUnreachable)
        shop.finish([poison])
        #expect(shop.stranded == [] && shop.status.isConnected)
    }

    @Test func `A payment that fails during a handover brings the customer back once`() throws {
        var shop = Shop()
        shop.setWebhook()
        shop.pressAsGreta(BotButton.agent)
        shop.send("paid", .payment)
        let payment = shop.program.lastID
        for expected: [Int64] in [[1], []] {
            shop.fail(payment)
            shop.world.pass(milliseconds: 20_000)
            shop.fail(payment)
            #expect(shop.stranded == [])
            let session = try #require(shop.session)
            shop.world.done(.complete(session.id, by: shop.admin, version: session.version))
            #expect(shop.stranded == expected)
            shop.world.done(.bot(.handOver(shop.chat, HandoverRequest(.unreachable))))
        }
        try shop.check()
    }

    @Test func `One failing update does not hand over a chat that is having its first try`() {
        var shop = Shop()
        shop.setWebhook()
        shop.send("poison")
        let poison = shop.program.lastID
        shop.fail(poison)
        shop.world.pass(milliseconds: 20_000)
        shop.send("slow", user: 2)
        shop.fail(poison)
        #expect(shop.status.isUnreachable && shop.stranded == [1])
    }

    @Test(arguments: [true, false])
    func `An expired press still leads to a person`(hasWebhook: Bool) throws {
        var shop = Shop()
        shop.world.change(shop.project) { $0.botProgram.unreachableSeconds = 300 }
        if hasWebhook { shop.setWebhook() }
        for user: Int64 in 1...3 { shop.send("hello", user: user) }
        if hasWebhook {
            shop.finish(shop.program.backlog.page().map(\.id))
        } else {
            shop.poll { $0.confirmed = .max }
        }
        for user: Int64 in 1...3 { shop.press(user: user) }
        shop.expire(after: 150_000)
        #expect(shop.queued == [] && shop.status.bytes == 0 && shop.stranded == [])
        try shop.check()
        shop.world.done(.erasure(.eraseCustomer(TelegramID(3), of: shop.project, by: shop.admin)))
        shop.world.pass(milliseconds: 160_000)
        #expect(shop.stranded == [1, 2])
        shop.world.done(.bot(.handOver(shop.chat, HandoverRequest(.unreachable))))
        shop.send("again", user: 2)
        if hasWebhook { shop.finish([shop.program.lastID]) } else { shop.poll() }
        #expect(shop.program.backlog.lapsed.isEmpty && shop.stranded == [])
        try shop.check()
    }

    @Test(arguments: [FeatureLevel.seventh, .eighth])
    func `A widget query expires after 150 seconds from level 8`(level: FeatureLevel) throws {
        var shop = Shop(level: level)
        shop.send("query", .other, kind: "widget_query")
        shop.expire(after: 140_000)
        #expect(shop.queued == ["query"])
        shop.expire(after: 10_000)
        #expect(shop.queued.isEmpty == (level == .eighth))
        try shop.check()
    }

    @Test func `A press gets a person also when the last session was an agent's`() throws {
        var shop = Shop()
        shop.send("hello")
        let first = shop.handOver()
        shop.world.done(.claim(first, by: shop.admin, version: shop.world.version(first)))
        shop.world.done(.complete(first, by: shop.admin, version: shop.world.version(first)))
        shop.press()
        // Nobody can be asked for a customer who is not known.
        shop.press(user: 2)
        shop.world.pass(milliseconds: 30_000)
        #expect(shop.stranded == [1])
        shop.world.done(.bot(.handOver(shop.chat, HandoverRequest(.unreachable))))
        #expect(shop.world.state.isWithPerson(shop.chat) && shop.stranded == [])
        try shop.check()
    }

    @Test(arguments: [Text("support"), BotButton.agent], [false, true])
    func `A press makes a customer known by name and language`(data: Text, wasNotified: Bool)
        throws
    {
        var shop = Shop()
        if wasNotified {
            let news = BotMessage(.sent, messageID: 1, kind: "text", text: "news")
            shop.world.done(.botCall(.record(shop.chat, news)))
        }
        let press = shop.pressAsGreta(data)
        #expect(press.level == .fifth)
        #expect(shop.world.state.isWithPerson(shop.chat) == (data == BotButton.agent))
        _ = shop.handOver()
        let session = try #require(shop.session)
        #expect(session.name == "Greta" && session.username == "greta")
        #expect(session.spokenLanguage == "de")
        try shop.check()
        // Telegram repeats the update after an erasure.
        shop.world.done(.erasure(.eraseCustomer(shop.chat.user, of: shop.project, by: shop.admin)))
        #expect(shop.world.apply(press) == .duplicate && shop.session == nil)
    }

    @Test func `The journal keeps only the language of a press`() throws {
        var shop = Shop()
        guard
            case .receive(let kept, _)? = shop.pressAsGreta("support").forJournal.of(
                BotCommand.self)
        else {
            Issue.record("the journal has no press")
            return
        }
        #expect(kept.presser == .customer(name: "", username: "", language: "de"))
    }

    @Test func `A press and a handover restore an evicted session`() {
        var shop = Shop()
        shop.send("hello")
        let id = shop.handOver()
        let press = shop.pressAsGreta("support")
        shop.completeAndEvict(id)
        for command in [press, .bot(.handOver(shop.chat, HandoverRequest(.program)))] {
            #expect(shop.world.state.evictedSessions(neededBy: command) == [id])
        }
    }

    @Test func `Refusals are recorded once and up to a limit, which an order renews`() throws {
        var shop = Shop()
        #expect(shop.refuse("nobody") == .refused(.notFound))
        shop.send("hello")
        let id = shop.handOver()
        let before = try #require(shop.session)
        for number in 0..<50 {
            shop.refuse("retried")
            shop.refuse("part \(number)")
        }
        var refusals: [BotMessage] {
            shop.world.history(id).compactMap {
                if case .bot(let message) = $0.what { message } else { nil }
            }
        }
        #expect(refusals.count == RoutingState.maxRefusedCalls)
        #expect(refusals.count { $0.text == "retried" } == 1)
        #expect(refusals.filter(\.isLastRefusal) == [refusals.last!])
        #expect(shop.session?.last == before.last && shop.session?.isAnswered == false)
        try shop.check()
        var order = shop.world.message(1)
        order.kind = "web_app_data"
        let inbound = InboundUpdate(project: shop.project, updateID: 900, content: .message(order))
        shop.world.done(.program(.update(inbound, asks: nil, nil)))
        shop.refuse("the goods")
        #expect(refusals.last?.text == "the goods")
        shop.world.done(.erasure(.eraseCustomer(shop.chat.user, of: shop.project, by: shop.admin)))
        #expect(shop.world.state.session(id)?.refusedCalls == [])
    }

    @Test func `Level 4 records no refusal`() {
        var shop = Shop(level: .fourth)
        shop.send("hello")
        #expect(shop.refuse("late") == .refused(.needsLevel(.fifth)))
    }
}
