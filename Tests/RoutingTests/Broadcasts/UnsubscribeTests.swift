import Testing
import Wire

@testable import Routing
@testable import RoutingModel

extension World {
    /// A customer's update as the ingress prepares it.
    fileprivate mutating func ingest(
        _ content: InboundUpdate.Content, in project: ProjectID,
        _ change: (inout InboundUpdate) -> Void = { _ in }
    ) {
        updateID += 1
        var update = InboundUpdate(project: project, updateID: updateID, content: content)
        if case .message(let message) = content {
            update.stop = state.stopRequest(in: message, to: project)
        }
        update.reading = state.menuReading(of: update)
        change(&update)
        done(
            state.hasProgram(project) ? .program(.update(update, asks: nil, nil)) : .update(update))
    }
}

extension Mailing {
    fileprivate mutating func write(_ text: Text, _ user: Int64, language: Text = "en") {
        world.ingest(.message(world.message(user, text, language: language)), in: project)
    }

    fileprivate func unsubscriber(_ user: Int64) -> Unsubscriber? {
        world.state.unsubscriber(of: chat(user))
    }

    fileprivate func events(_ user: Int64) -> [BroadcastItem] {
        items(user).compactMap { if case .broadcast(let item) = $0 { item } else { nil } }
    }

    fileprivate func confirmations(_ user: Int64) -> Int {
        world.state.outbox(of: chat(user)).count { $0.origin == nil && $0.keyboard != nil }
    }

    @discardableResult fileprivate mutating func set(
        _ user: Int64, isUnsubscribed: Bool, by agent: AgentID? = nil
    ) -> Outcome {
        world.apply(
            .subscription(.set(chat(user), by: agent ?? ana, isUnsubscribed: isUnsubscribed)))
    }
}

/// `/stop`, and what staff may do about a subscription.
@Suite struct UnsubscribeTests {
    @Test func `The command is recognised in any case, and only if it is for this bot`() {
        let m = Mailing()
        let cases: [(Text, StopRequest?)] = [
            ("/stop", .alone), ("/STOP \n", .alone), ("/Stop@Shop_Bot", .alone),
            ("/stop now", .withWords), ("/stop，别发了", .withWords),
            ("/stop@shop_bot now", .withWords), ("/stop@other_bot", nil), ("/stopped", nil),
            ("stop", nil), ("please /stop", nil), ("/stop!!", .alone), ("/stop@shop_bot。", .alone),
            ("/stop?", .withWords),
        ]
        for (text, request) in cases {
            let found = m.world.state.stopRequest(in: m.world.message(1, text), to: m.project)
            #expect(found == request, "\(text)")
        }
    }

    @Test func `A bare stop opens nothing, counts for the last broadcast and can be undone`() throws
    {
        var m = Mailing()
        m.send()
        m.write("/stop", 2, language: "zh-hans")
        m.write("/stop", 2, language: "zh-hans")
        #expect(m.unsubscriber(2) == .customer && m.session(2).state == .completed)
        #expect(m.events(2) == [BroadcastItem(event: .unsubscribed, broadcast: m.id)])
        #expect(m.confirmations(2) == 2 && m.report.unsubscribed == 1 && m.report.answered == 0)
        try m.checkRestart()
        m.press(m.button("重新订阅", 2), 2)
        #expect(m.unsubscriber(2) == nil && m.report.unsubscribed == 0)
    }

    @Test func `An unknown customer's stop names them and waits for nobody`() throws {
        var m = Mailing()
        m.write("/stop", 9, language: "de")
        #expect(m.unsubscriber(9) == .customer && m.message(9).text == "Sie sind abgemeldet.")
        #expect(m.session(9).isHolder && m.session(9).name == "Customer")
        try m.checkRestart()
    }

    @Test func `More words reach a person, and so does a bare stop in an open session`() {
        var m = Mailing()
        m.write("/stop and refund me", 1)
        m.write("Hello", 3)
        m.write("/stop", 3)
        #expect(
            m.session(1).state == .unassigned && m.session(1).last?.text == "/stop and refund me")
        #expect(m.session(3).state == .unassigned && m.session(3).last?.text == "/stop")
        for user: Int64 in [1, 3] {
            #expect(m.unsubscriber(user) == .customer && m.confirmations(user) == 1)
            #expect(m.events(user).map(\.event) == [.unsubscribed])
        }
    }

    @Test func `A block, the flood limit and a rule suppress only the confirmation`() {
        var m = Mailing { $0.messagesPerMinute = 1 }
        m.write("/stop", 1)
        m.world.pass(milliseconds: 120_000)
        m.world.done(.bar(TelegramID(3), of: m.project, by: m.boss, true, version: nil))
        m.write("/stop", 3)
        m.world.ingest(.message(m.world.message(4, "/stop, idiots")), in: m.project) {
            $0.verdict = Verdict(.block, version: 1, rule: "idiots")
        }
        for user: Int64 in [1, 3, 4] {
            #expect(m.unsubscriber(user) == .customer && m.confirmations(user) == 0, "\(user)")
        }
    }

    @Test func `The command unsubscribes and still joins a program's conversation`() throws {
        var m = Mailing()
        m.world.change(m.project) { $0.botProgram.enabled = true }
        m.write("/stop", 1)
        #expect(m.unsubscriber(1) == .customer && m.confirmations(1) == 1)
        #expect(m.session(1).state == .bot)
        m.press(m.button("Subscribe again", 1), 1)
        #expect(m.unsubscriber(1) == nil)
        try m.checkRestart()
    }

    @Test func `At level 7, only a program gets the command unless a person has the chat`() {
        var m = Mailing(at: .seventh)
        m.write("Hello", 3)
        m.world.change(m.project) { $0.botProgram.enabled = true }
        m.write("/stop", 1)
        m.write("/stop", 3)
        #expect(m.unsubscriber(1) == nil && m.session(1).state == .bot)
        #expect(m.unsubscriber(3) == .customer && m.confirmations(3) == 1)
    }

    @Test func `A stop that is kept from the program unsubscribes`() {
        var m = Mailing()
        m.world.change(m.project) { $0.botProgram.enabled = true }
        m.world.done(.bar(TelegramID(3), of: m.project, by: m.boss, true, version: nil))
        m.write("/stop", 3)
        m.world.ingest(.message(m.world.message(4, "/stop, idiots")), in: m.project) {
            $0.verdict = Verdict(.block, version: 1, rule: "idiots")
        }
        #expect(m.unsubscriber(3) == .customer && m.unsubscriber(4) == .customer)
    }

    @Test func `A stop beyond the flood limit unsubscribes although a program has the chat`() {
        var m = Mailing { $0.messagesPerMinute = 1 }
        m.world.change(m.project) { $0.botProgram.enabled = true }
        m.write("Hello", 9)
        m.write("/stop", 9)
        #expect(m.unsubscriber(9) == .customer && m.confirmations(9) == 0)
    }

    @Test func `A stop that is edited into a request reaches a person`() throws {
        var m = Mailing()
        m.write("/stop", 9)
        m.world.ingest(.edit(m.world.message(9, "Refund me")), in: m.project)
        #expect(m.session(9).state == .unassigned && m.session(9).last?.text == "Refund me")
        try m.checkRestart()
    }

    @Test func `Each quick change of mind is confirmed`() {
        var m = Mailing()
        for _ in 1...2 {
            m.write("/stop", 1)
            m.press(m.button("Subscribe again", 1), 1)
        }
        #expect(m.unsubscriber(1) == nil && m.confirmations(1) == 4)
    }

    @Test(arguments: [false, true])
    func `A menu keeps its question, unless it has a command of that name`(hasCommand: Bool) {
        var shop = MenuShop {
            guard hasCommand else { return }
            $0.commands.append(.init(command: "stop", description: "Cancel", step: "orders"))
        }
        shop.write()
        shop.tap("Orders", "name")
        shop.deliver()
        shop.world.ingest(.message(shop.world.message(7, "/stop")), in: shop.project)
        #expect(shop.world.state.unsubscriber(of: shop.chat) == .customer)
        #expect(shop.step == (hasCommand ? "orders" : "name") && shop.answers.isEmpty)
        #expect(shop.sent.count { $0.text == "Sie sind abgemeldet." } == 1)
    }

    @Test func `Staff undo their own change, but never the customer's`() throws {
        var m = Mailing()
        m.begin()
        m.queue(1)
        m.set(1, isUnsubscribed: true)
        #expect(m.world.applied.rows.count { $0.table == .audit } == 1)
        #expect(m.unsubscriber(1) == .staff && m.due.isEmpty && m.report.unsubscribed == 0)
        m.set(1, isUnsubscribed: true)
        #expect(m.world.applied.rows.isEmpty)
        try m.checkRestart()
        m.set(1, isUnsubscribed: false)
        #expect(m.unsubscriber(1) == nil && m.events(1).map(\.agent) == [m.ana, m.ana])
        m.set(1, isUnsubscribed: true)
        m.write("/stop", 1)
        m.set(1, isUnsubscribed: true)
        #expect(m.set(1, isUnsubscribed: false, by: m.boss) == .refused(.wrongState))
        #expect(m.unsubscriber(1) == .customer)
        let stranger = m.world.agent("eve")
        #expect(m.set(2, isUnsubscribed: true, by: stranger) == .refused(.forbidden))
    }

    @Test(arguments: [false, true], [ButtonPress.Feature.broadcast, .subscription])
    func `A press replaces imported names, and names an unknown customer`(
        isImported: Bool, feature: ButtonPress.Feature
    ) {
        var m = Mailing()
        m.send()
        if isImported {
            var customer = ImportedCustomer(user: TelegramID(9))
            (customer.name, customer.language) = ("From the file", "fr")
            m.world.done(.profile(.importCustomer(m.project, by: m.boss, customer)))
        }
        let data = m.button(feature == .broadcast ? "Yes" : "Unsubscribe", 1)
        m.world.ingest(.callback(user: TelegramID(9), data: data), in: m.project) {
            $0.presser = .customer(name: "Ida", username: "ida", language: "de")
        }
        let session = m.session(9)
        #expect(
            session.name == "Ida" && session.username == "ida" && session.spokenLanguage == "de")
    }
}
