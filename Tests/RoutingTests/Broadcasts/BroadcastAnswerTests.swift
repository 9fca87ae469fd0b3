import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// What customers do after a broadcast: answer, press its buttons, buy and unsubscribe.
@Suite struct BroadcastAnswerTests {
    @Test func `An answer counts once, and has the broadcast above it`() throws {
        var m = Mailing()
        m.world.write(m.project, user: 3)
        m.send()
        for user: Int64 in [2, 2, 3] { m.world.write(m.project, user: user, language: "zh") }
        m.world.write(m.project, user: 4, "/start", start: .plain)
        let copy = BroadcastItem(event: .answered, broadcast: m.id, text: "你好")
        #expect(m.items(2).first == .broadcast(copy) && m.items(2).count == 3)
        #expect(!m.world.history(m.session(3).id).contains { $0.isBroadcastCopy })
        #expect(m.world.history(m.session(2).id)[0].withoutWords.what != .broadcast(copy))
        m.world.pass(milliseconds: Broadcast.Limits.answerMilliseconds)
        m.world.write(m.project, user: 1)
        #expect(m.report.answered == 2 && m.items(1).count == 1)
        try m.checkRestart()
    }

    @Test func `An edit that opens a session is no answer`() {
        var m = Mailing()
        m.send()
        _ = m.world.update(m.project, .edit(m.world.message(1, "Refund me")))
        #expect(m.session(1).state == .unassigned && m.report.answered == 0)
        #expect(!m.world.history(m.session(1).id).contains { $0.isBroadcastCopy })
    }

    @Test func `A reply to an earlier broadcast has that one above it`() throws {
        var m = Mailing()
        m.send()
        let (earlier, button) = (m.id, m.button("Unsubscribe", 1))
        m.draft()
        m.send()
        var update = InboundUpdate(
            project: m.project, updateID: 900,
            content: .message(
                InboundMessage(user: TelegramID(1), name: "Li", messageID: 9, text: "Yes")))
        update.repliedButton = button
        #expect(try InboundUpdate(alone: update.encodedAlone()) == update && update.level == .fifth)
        m.world.done(.update(update))
        let copy = BroadcastItem(event: .answered, broadcast: earlier, text: "Hi Li")
        #expect(m.items(1).first == .broadcast(copy) && m.report.answered == 0)
        try m.checkRestart()
    }

    @Test(arguments: [false, true])
    func `A button's label reaches a person once, also past a bot program`(hasProgram: Bool) {
        var m = Mailing()
        m.send()
        m.world.change(m.project) { $0.botProgram.enabled = hasProgram }
        let yes = m.button("Yes", 1)
        #expect([m.press(yes, 1), m.press(yes, 1)] == [.accepted, .repeated])
        #expect(m.session(1).state == .unassigned && m.session(1).last?.text == "Yes")
        #expect(m.session(1).name == "Customer" && m.session(1).unread == 1)
        #expect(m.report.answered == 1 && m.world.history(m.session(1).id)[0].isBroadcastCopy)
        for numbers: [Int64] in [
            [m.id.rawValue, 2], [m.id.rawValue, 3], [m.id.rawValue], [1, 0],
        ] {
            #expect(m.press(ButtonPress(.broadcast, numbers).data, 2) == .outdated)
        }
        #expect(m.session(2).state == .completed)
    }

    @Test func `A button opens its menu step, unless a person has the chat or the step is gone`() {
        var m = Mailing()
        m.world.write(m.project, user: 3)
        let pool = m.world.pool(m.project, "Sales", MemberRule(agents: [m.ana]))
        m.world.done(.menu(.saveDraft(m.project, by: nil, Menu.shop(pool: pool))))
        m.world.done(.menu(.publish(m.project, by: nil)))
        m.send()
        let (orders, yes) = (m.button("Orders", 1), m.button("Yes", 1))
        m.press(orders, 1)
        #expect(
            m.items(1).contains(
                .menu(MenuVisit(step: "orders", kind: .buttons, via: .broadcast, name: "Which?"))))
        #expect(m.session(1).state == .bot && m.session(1).menuPlace?.due == nil)
        m.press(yes, 1)
        m.press(orders, 3)
        m.world.done(.menu(.unpublish(m.project, by: nil)))
        m.press(orders, 4)
        #expect([1, 3, 4].allSatisfy { m.session($0).state == .unassigned })
        #expect(m.session(3).last?.text == "Orders" && m.report.answered == 3)
    }

    @Test(arguments: [FeatureLevel.fifth, .sixth])
    func `Revenue follows outcomes, refunds and corrections within the window`(level: FeatureLevel)
        throws
    {
        var m = Mailing(at: level)
        var types = OutcomeTypes([
            .init(key: "sale", name: "Sale", kind: .sale),
            .init(key: "refund", name: "Refund", kind: .refund),
        ])
        types.attributionDays = 1
        m.world.done(.outcomes(.setTypes(m.project, by: nil, types)))
        let (usd, eur) = (Currency("USD")!, Currency("EUR")!)
        @discardableResult func record(_ key: Text, _ units: Int64, _ transaction: Text) -> Int64 {
            let entry = OutcomeEntry(
                key, amount: Money(units: units, usd), transactionID: transaction)
            return m.world.done(.outcomes(.recordForCustomer(m.chat(1), by: m.boss, entry)))
        }
        var revenue: [String] { m.report.revenue.map { "\($0.units) \($0.currency.code)" } }
        record("sale", 1, "before")
        m.send()
        m.world.write(m.project, user: 1)
        record("sale", 1000, "a")
        record("sale", 1000, "a")
        let wrong = OutcomeID(record("sale", 50, "b"))
        #expect(revenue == ["1050 USD"])
        record("refund", 9, "late")
        #expect(revenue == [level == .fifth ? "1041 USD" : "1050 USD"])
        let change = OutcomeChange(amount: Money(units: 70, eur))
        m.world.done(.outcomes(.correct(wrong, in: m.session(1).id, by: m.boss, change)))
        m.world.pass(milliseconds: 86_400_001)
        record("sale", 5, "late")
        record("refund", 1200, "a")
        #expect(revenue == ["70 EUR", "-200 USD"])
        try m.checkRestart()
    }

    @Test func `Unsubscribing is confirmed, counted once and can be taken back`() throws {
        var m = Mailing()
        m.send()
        let (first, leave) = (m.id, m.button("退订", 2))
        m.draft()
        m.begin()
        m.queue(1, 2)
        #expect([m.press(leave, 2), m.press(leave, 2)] == [.accepted, .repeated])
        #expect(m.report == BroadcastReport(skipped: 1) && m.session(2).state == .completed)
        #expect(m.world.state.outbox(of: m.chat(2)).map(\.text) == ["您已退订我们的群发消息。"])
        m.id = first
        #expect(m.report.unsubscribed == 1 && m.report.answered == 0)
        #expect(m.items(2).contains(.broadcast(.init(event: .unsubscribed, broadcast: first))))
        try m.checkRestart()
        m.press(m.button("重新订阅", 2), 2)
        #expect(m.report.unsubscribed == 0)
        #expect(!m.world.state.isUnsubscribed(TelegramID(2), of: m.project))
        try m.checkRestart()
    }

    @Test func `Unsubscribing works after retention and outlasts it, but not an erasure`() throws {
        var m = Mailing()
        m.send()
        let leave = m.button("退订", 2)
        m.apply(.remove(m.id, by: nil))
        m.expireAll()
        let update = InboundUpdate(
            project: m.project, updateID: 1, content: .callback(user: TelegramID(2), data: leave))
        #expect(!m.world.state.discards(update) && m.press(leave, 2) == .accepted)
        #expect(m.message(2).text == "您已退订我们的群发消息。")
        m.deliver(2)
        m.expireAll()
        #expect(m.world.state.sessions.count == 0)
        try m.checkRestart()

        let session = m.world.write(m.project, user: 2)
        m.draft()
        m.begin()
        #expect(m.queue(2) == .done(id: 0))
        m.world.done(.complete(session, by: m.boss, version: m.world.version(session)))
        m.expireAll()
        m.world.done(.erasure(.eraseCustomer(TelegramID(2), of: m.project, by: m.boss)))
        #expect(!m.world.rows.keys.contains { $0.table == RowTable.unsubscribed.rawValue })
    }

    @Test func `An entry that creates a holder opens no second session`() {
        var m = Mailing()
        m.world.change(m.project) { $0.botProgram.enabled = true }
        let leave = SubscriptionPress(m.id, unsubscribes: true, language: "en").data
        let update = InboundUpdate(
            project: m.project, updateID: 900, content: .callback(user: TelegramID(9), data: leave))
        m.world.apply(.bot(.receive(update, asks: .button)))
        #expect(m.session(9).isHolder && m.session(9).state == .completed)
        m.world.state.checkInvariants()
    }

    @Test func `Many unsubscribed customers take a few bytes each, and survive a restart`() throws {
        var m = Mailing()
        let leave = SubscriptionPress(m.id, unsubscribes: true, language: "").data
        var dice = Dice(seed: 1)
        let users = (0..<400).map { _ in Int64(dice.roll(5...8_000_000_000)) }
        for user in users { m.press(leave, user) }
        let pages = m.world.rows.filter { $0.key.table == RowTable.unsubscribed.rawValue }
        #expect(pages.count > 1 && pages.values.reduce(0) { $0 + $1.count } < 8 * users.count)
        let restarted = try m.world.rebuilt()
        #expect(users.allSatisfy { restarted.isUnsubscribed(TelegramID($0), of: m.project) })
    }
}
