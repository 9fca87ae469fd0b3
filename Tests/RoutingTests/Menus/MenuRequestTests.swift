import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// A menu loses no request of a customer who ignores its instructions.
@Suite struct MenuRequestTests {
    /// The question `name` leads to `number`, and that to `next`.
    private static func form(endingAt next: Text = "person", in world: World = .newest) -> MenuShop
    {
        MenuShop(in: world) { menu in
            menu.start = "name"
            menu.steps[7].action = .question(.init(.text, field: "contact", next: "number"))
            menu.steps[4].action = .question(.init(.number, field: "order", next: next))
        }
    }

    @Test(arguments: [false, true])
    func `An answer to a broadcast is not stored as the answer to a question`(isSplit: Bool) throws
    {
        var shop = Self.form(endingAt: "hours")
        let (project, user) = (shop.project, shop.chat.user)
        shop.write()
        shop.deliver()
        shop.world.pass(milliseconds: 1000)
        let segment = SegmentID(
            shop.world.done(
                .segments(.save(nil, in: project, by: nil, name: "All", CustomerFilter()))))
        let content = BroadcastContent(name: "Sale", segment: segment, text: "Sale")
        let id = BroadcastID(shop.world.done(.broadcast(.save(nil, in: project, by: nil, content))))
        shop.world.done(.broadcast(.start(id, by: nil)))
        shop.world.done(.broadcast(.begin(id, recipients: 1)))
        let next = try #require(shop.world.state.broadcast(id)).progress.next
        shop.world.done(.broadcast(.queue(id, from: next, [user])))
        let unsubscribe = try #require(shop.buttons.last).data
        #expect(ButtonPress(data: unsubscribe)?.feature == .subscription)

        shop.write("I want two")
        if isSplit { shop.writeAtOnce("in blue") }
        #expect(shop.step == "name" && shop.answers.isEmpty)
        shop.write("Ada")
        shop.deliver()
        shop.reply("3", toMessageWith: unsubscribe)
        if isSplit { shop.writeAtOnce("4") }
        #expect(shop.step == "number" && shop.answers == ["Ada"])
        shop.write("42")
        #expect(shop.session.owner == shop.ana)
        try shop.world.checkRestart()
    }

    @Test(arguments: [false, true])
    func `A text after a trial broadcast is no answer from level 6 on`(isNewest: Bool) throws {
        var start = World()
        start.done(.raiseLevel(to: isNewest ? .sixth : .fifth))
        var shop = Self.form(endingAt: "hours", in: start)
        shop.write()
        shop.deliver()
        let segment = SegmentID(
            shop.world.done(
                .segments(.save(nil, in: shop.project, by: nil, name: "All", CustomerFilter()))))
        let content = BroadcastContent(name: "Sale", segment: segment, text: "Sale")
        let id = shop.world.done(.broadcast(.save(nil, in: shop.project, by: nil, content)))
        shop.world.done(.broadcast(.trial(BroadcastID(id), by: nil, to: shop.chat.user)))

        shop.write("I want two")
        #expect(shop.step == (isNewest ? "name" : "number"))
        guard isNewest else { return }
        shop.write("Ada")
        shop.write("42")
        #expect(shop.answers.contains("Ada") && shop.session.owner == shop.ana)
        try shop.world.checkRestart()
    }

    @Test func `A reply to the question answers it after a notice`() {
        var shop = Self.form()
        shop.write()
        shop.deliver()
        let question = shop.messageID
        shop.world.done(.notice("Shipped", to: shop.chat, by: shop.ana))
        shop.write("Ada") { $0.extras.replyTo = question }
        #expect(shop.step == "number" && shop.answers == ["Ada"])
    }

    @Test(arguments: [false, true])
    func `A text after a rating is no answer`(changesScore: Bool) throws {
        var shop = Self.form()
        shop.world.change(shop.project) {
            ($0.ratings.enabled, $0.ratings.delaySeconds, $0.ratings.askComment) = (true, 0, false)
        }
        for text: Text in ["/start", "Ada", "42"] { shop.write(text) }
        let id = shop.session.id
        shop.world.done(.reply(id, by: shop.ana, text: "Solved"))
        shop.world.done(.complete(id, by: shop.ana, version: shop.world.version(id)))
        shop.world.pass(milliseconds: 1000)
        let (poor, good) = (shop.data("1 ★"), shop.data("5 ★"))
        if changesScore { #expect(shop.press(good) == .accepted) }
        shop.world.pass(milliseconds: 7_200_000)
        shop.write()
        shop.deliver()
        #expect(shop.step == "name" && shop.press(poor) == .accepted)

        shop.write("Nobody helped me")
        #expect(shop.step == "name" && shop.answers.contains("Ada"))
        shop.write("Ida")
        #expect(shop.step == "number" && shop.answers.contains("Ida"))
        try shop.world.checkRestart()
    }

    @Test func `An old button leads to its step, in the menu and after its end`() throws {
        var shop = MenuShop()
        shop.write()
        let (orders, hours, person) = (shop.data("Orders"), shop.data("Hours"), shop.data("Person"))
        #expect(
            [orders, orders, hours].map { shop.press($0) } == [.accepted, .repeated, .accepted])
        #expect(shop.session.state == .completed && shop.press(hours) == .repeated)
        #expect(shop.press(orders) == .accepted)
        shop.tap("‹ Back")
        #expect([person, person].map { shop.press($0) } == [.accepted, .repeated])
        #expect(
            shop.visits.map(\.step) == ["main", "orders", "hours", "orders", "main", "person"])
        #expect(shop.session.owner == shop.ana && shop.session.pool == shop.pool)
        #expect(shop.press(orders) == .outdated && shop.session.owner == shop.ana)
        try shop.world.checkRestart()
    }

    @Test func `An old button survives a new version, or brings a fresh menu`() throws {
        var shop = MenuShop()
        shop.write()
        let (orders, person) = (shop.data("Orders"), shop.data("Person"))
        shop.tap("Hours")
        shop.publish {
            $0.steps[0].action = .buttons([Menu.Button("Help", step: "person")])
            $0.steps.reverse()
        }
        #expect(shop.press(orders) == .accepted && shop.visits.last?.via == .start)
        #expect(shop.buttons.map(\.text) == ["Help"] && shop.press(orders) == .repeated)
        #expect(shop.press(person) == .accepted && shop.visits.last?.text == "Help")
        #expect(shop.causes == [.menu])
        try shop.world.checkRestart()
    }

    @Test func `Data that names no button of the menu only brings a fresh menu`() {
        var shop = MenuShop()
        let (main, name) = (Menu.key(of: "main"), Menu.key(of: "name"))
        for numbers in [[1, 1], [2, 1, main, name], [3, 0, main, name], [4, .max, .max, 0]] {
            #expect(shop.press(ButtonPress(.menu, numbers).data) == .accepted)
            #expect(shop.step == "main" && shop.visits.last?.via == .start)
        }
        #expect(shop.sent.first?.text == "Privacy")
    }

    @Test(arguments: [false, true])
    func `With the menu off, an old button still reaches a person`(hasProgram: Bool) throws {
        var shop = MenuShop()
        shop.write()
        let (orders, person) = (shop.data("Orders"), shop.data("Person"))
        shop.tap("Hours")
        shop.world.done(.menu(.unpublish(shop.project, by: nil)))
        shop.world.change(shop.project) { $0.botProgram.enabled = hasProgram }
        let presses: [(Text, PressResult)] =
            hasProgram ? [(orders, .outdated), (person, .accepted)] : [(orders, .accepted)]
        for (data, result) in presses {
            shop.world.updateID += 1
            let update = InboundUpdate(
                project: shop.project, updateID: shop.world.updateID,
                content: .callback(user: shop.chat.user, data: data))
            #expect(shop.world.done(.bot(.receive(update, asks: nil))) == result.rawValue)
        }
        #expect(shop.causes == [.button] && shop.session.pool == (hasProgram ? shop.pool : nil))
        try shop.world.checkRestart()
    }

    @Test(arguments: ["answer", "silence", "back", "command"])
    func `Whoever asks for a person at night is queued`(sequel: String) throws {
        var shop = MenuShop {
            $0.steps[5].action = .question(.init(.email, field: "contact", next: "hours"))
        }
        shop.close()
        shop.write()
        let hours = shop.data("Hours")
        shop.tap("Person")
        try shop.world.checkRestart()
        switch sequel {
        case "answer": shop.write("a@b.example")
        case "silence": shop.world.pass(milliseconds: 30_000)
        case "back": #expect(shop.press(hours) == .accepted)
        default: shop.write("/hours")
        }
        #expect(shop.session.state == .unassigned && shop.session.pool == shop.pool)
        #expect(shop.world.state.tags(of: shop.session.id) == ["vip"])
        #expect(shop.causes == [sequel == "silence" ? .timeout : .menu])
        try shop.world.checkRestart()
    }

    @Test func `A message from before a question does not answer it`() throws {
        var shop = Self.form()
        shop.write()
        shop.write("Zoë")
        shop.writeAtOnce("17")
        try shop.world.checkRestart()
        shop.deliver()
        // This one was written before the question too, but arrives after its confirmation.
        shop.write("18") { $0.messageID -= 2 }
        #expect(shop.step == "number" && shop.answers == ["Zoë"] && shop.sent.count == 3)
        shop.write("19")
        #expect(shop.visits.last?.text == "19" && shop.causes == [.menu])
    }

    @Test(arguments: [true, false])
    func `An answer that overtakes the confirmation waits for it`(isConfirmed: Bool) throws {
        var shop = Self.form()
        shop.write()
        shop.write("Zoë")
        let question = try #require(shop.world.due().first)
        shop.world.done(.startSending([question], epoch: 1))
        shop.writeAtOnce("17")
        shop.messageID += 1
        let sent = DeliveryResult.sent(messageID: shop.messageID)
        for text: Text in ["one moment", "18", "19"] { shop.writeAtOnce(text) }
        #expect(shop.step == "number")
        try shop.world.checkRestart()
        shop.world.done(isConfirmed ? .finishSending(question, epoch: 1, sent) : .beginEpoch(2))
        shop.world.pass(milliseconds: MenuPlace.holdMilliseconds)
        #expect(shop.visits.last?.text == (isConfirmed ? "18" : "Zoë"))
        #expect(shop.causes == [isConfirmed ? .menu : .undelivered])
        try shop.world.checkRestart()
    }

    @Test func `Nothing answers a question that may be lost`() {
        var shop = Self.form()
        shop.write()
        shop.write("Zoë")
        shop.deliver(.uncertain(reason: "lost"))
        shop.write("17")
        #expect(shop.sent.suffix(2).map(\.text) == ["Your number?", "Your number?"])
        shop.write("18")
        #expect(shop.visits.last?.text == "18")
    }

    @Test(arguments: ["none", "opening", "early", "invalid"])
    func `An end hands over unless every message was a command or an answer`(extra: String) {
        var shop = Self.form(endingAt: "hours")
        shop.write(extra == "opening" ? "My parcel is lost" : "/start")
        shop.write("Zoë")
        if extra == "early" { shop.writeAtOnce("My parcel is lost") }
        if extra == "invalid" { shop.write("") { $0.kind = "photo" } }
        shop.write("17")
        #expect(shop.sent.last?.text == "Nine to five")
        #expect(shop.causes == (extra == "none" ? [] : [.freeText]))
        #expect(shop.session.state == (extra == "none" ? .completed : .assigned))
    }

    @Test(arguments: [true, false], [HandoverCause.invalidAnswer, .timeout, .disabled])
    func `A handover uses the only pool that it could reach`(isOnly: Bool, cause: HandoverCause) {
        var shop = MenuShop { menu in
            menu.start = "number"
            menu.steps[4].action = .question(.init(.number, field: "order", next: "main"))
            if !isOnly { menu.steps[2].action = .handover(Menu.Destination()) }
        }
        shop.write()
        shop.write("twelve")
        if cause == .invalidAnswer { shop.write("a dozen") }
        if cause == .disabled { shop.world.done(.menu(.unpublish(shop.project, by: nil))) }
        shop.world.pass(milliseconds: 30_000)
        #expect(shop.causes == [cause] && shop.session.pool == (isOnly ? shop.pool : nil))
    }

    @Test func `The next message without buttons removes the contact button`() throws {
        var shop = MenuShop { $0.start = "phone" }
        shop.write("hello")
        shop.world.pass(milliseconds: 30_000)
        try shop.world.checkRestart()
        for text: Text in ["One", "Two"] {
            shop.world.done(.reply(shop.session.id, by: shop.ana, text: text))
        }
        #expect(shop.sent.suffix(2).map(\.keyboard) == [.remove, nil])

        // A customer who lets the question expire gets it removed in their next conversation.
        shop = MenuShop { $0.start = "phone" }
        shop.write()
        shop.world.pass(milliseconds: 3 * 86_400_000)
        shop.publish()
        shop.write()
        shop.tap("Hours")
        #expect(shop.sent.count { $0.keyboard == .remove } == 1)
        #expect(!shop.session.hasStaleContactButton)
    }

    @Test func `The contact button is removed again if its removal fails`() {
        var shop = MenuShop { $0.start = "phone" }
        shop.write()
        for _ in 0..<2 { shop.write("no") }
        for text: Text in ["One", "Two"] {
            shop.world.done(.reply(shop.session.id, by: shop.ana, text: text))
            #expect(shop.sent.last?.keyboard == .remove)
            shop.deliver(.failed(reason: "400", unreachable: nil))
        }
    }

    @Test(arguments: ["answer", "silence", "ended"])
    func `An edit reaches a person`(sequel: String) throws {
        var shop = Self.form(endingAt: "hours")
        shop.write()
        shop.write("Zoë")
        if sequel == "ended" { shop.write("17") }
        _ = shop.world.update(shop.project, .edit(shop.world.message(7, "Zoë. Please call me")))
        try shop.world.checkRestart()
        if sequel == "answer" { shop.write("17") }
        shop.world.pass(milliseconds: 30_000)
        #expect(shop.causes == [sequel == "silence" ? .timeout : .freeText])
        #expect(shop.session.owner == shop.ana)
    }

    @Test func `An edit reaches a person after a session that no agent had`() throws {
        var shop = MenuShop()
        let chief = shop.world.agent("chief", isAdmin: true)
        shop.write()
        shop.close()
        shop.world.done(.bot(.handOver(shop.chat, HandoverRequest(.program))))
        let waiting = shop.session
        #expect(waiting.state == .unassigned)
        shop.world.done(.complete(waiting.id, by: chief, version: waiting.version))
        _ = shop.world.update(shop.project, .edit(shop.world.message(7, "Please call me")))
        #expect(shop.session.state == .unassigned && shop.session.last?.text == "Please call me")
        try shop.world.checkRestart()
    }

    @Test(arguments: [false, true])
    func `An edit reaches a person after a session, also if its agent has left`(hasLeft: Bool)
        throws
    {
        var shop = MenuShop()
        shop.write()
        shop.world.done(.bot(.handOver(shop.chat, HandoverRequest(.program))))
        shop.world.done(.complete(shop.session.id, by: shop.ana, version: shop.session.version))
        if hasLeft { shop.world.done(.setMembers(shop.project, by: nil, [])) }
        _ = shop.world.update(shop.project, .edit(shop.world.message(7, "Please call me")))
        #expect(shop.session.state == (hasLeft ? .unassigned : .assigned))
        try shop.world.checkRestart()
    }

    @Test(arguments: [true, false])
    func `A late edit reopens the session that has it`(isPublished: Bool) throws {
        var shop = Self.form(endingAt: "hours")
        shop.world.change(shop.project) { $0.reopenMilliseconds = 0 }
        shop.write()
        shop.write("Zoë")
        shop.write("17")
        let ended = shop.session
        if !isPublished { shop.world.done(.menu(.unpublish(shop.project, by: nil))) }
        shop.world.pass(milliseconds: 5_000)
        _ = shop.world.update(shop.project, .edit(shop.world.message(7, "18, and it is broken")))
        #expect(ended.state == .completed && shop.session.id == ended.id)
        #expect(shop.causes == [.freeText] && shop.session.owner == shop.ana)
        try shop.world.checkRestart()
    }

    @Test func `The same button brings a person again straight after Complete`() {
        var shop = MenuShop()
        shop.write()
        let person = shop.data("Person")
        shop.tap("Person")
        shop.world.done(.complete(shop.session.id, by: shop.ana, version: shop.session.version))
        #expect([person, person].map { shop.press($0) } == [.accepted, .repeated])
        #expect(shop.session.state == .assigned)
    }

    @Test func `A double tap ends a returned session once`() {
        var shop = MenuShop()
        shop.write()
        shop.tap("Person")
        let (id, version) = (shop.session.id, shop.session.version)
        shop.world.done(.bot(.returnToBot(id, by: shop.ana, version: version)))
        let hours = shop.data("Hours")
        #expect([hours, hours].map { shop.press($0) } == [.accepted, .repeated])
        #expect(shop.session.state == .completed)
    }

    @Test(arguments: ["menu", "button", "requestAgent"])
    func `A request for a person ends an answer and a snooze`(way: String) throws {
        var shop = MenuShop()
        shop.write()
        let person = shop.data("Person")
        shop.tap("Person")
        let id = shop.session.id
        shop.world.done(.reply(id, by: shop.ana, text: "Solved"))
        shop.world.pass(milliseconds: 10_000)
        let (version, until) = (shop.session.version, shop.world.time.adding(milliseconds: 600_000))
        shop.world.done(.snoozing(.snooze(id, by: shop.ana, version: version, until: until)))
        #expect(shop.session.isAnswered && shop.session.isSnoozed)
        let seen = shop.world.index
        switch way {
        case "menu": _ = shop.press(person)
        case "button": shop.pressProgramsButton()
        default: shop.world.done(.bot(.handOver(shop.chat, HandoverRequest(.program))))
        }
        #expect(!shop.session.isAnswered && !shop.session.isSnoozed && shop.session.unread == 1)
        let complete = SeenCommand.complete(
            id, by: shop.ana, version: shop.session.version, seen: seen)
        #expect(shop.world.apply(.ifSeen(complete)) == .refused(.customerWrote))
        try shop.world.checkRestart()
    }

    @Test(arguments: ["in the menu", "menu off", "unknown customer"])
    func `A program's button for a person works without the program`(state: String) throws {
        var shop = MenuShop()
        if state != "unknown customer" { shop.write() }
        if state == "menu off" { shop.tap("Hours") }
        if state != "in the menu" { shop.world.done(.menu(.unpublish(shop.project, by: nil))) }
        shop.pressProgramsButton()
        #expect(shop.causes == [.button] && shop.session.owner == shop.ana)
        #expect(shop.session.pool == (state == "in the menu" ? shop.pool : nil))
        try shop.world.checkRestart()
    }

    @Test(arguments: [true, false])
    func `A request for a person stops a Complete that is on its way`(isOfMenu: Bool) {
        var shop = MenuShop()
        shop.write()
        let person = shop.data("Person")
        shop.tap("Person")
        shop.world.pass(milliseconds: 10_000)
        let complete = SeenCommand.complete(
            shop.session.id, by: shop.ana, version: shop.session.version, seen: shop.world.index)
        if isOfMenu { _ = shop.press(person) } else { shop.pressProgramsButton() }
        #expect(shop.items.last == .callback(data: BotButton.agent))
        #expect(shop.world.apply(.ifSeen(complete)) == .refused(.customerWrote))
    }

    @Test(arguments: ["command", "press", "old press", "answer"], [false, true])
    func `The flood limit spares the way to a person, once`(way: String, isClosed: Bool) throws {
        var shop = MenuShop { $0.commands[0].step = "person" }
        shop.world.change(shop.project) { $0.messagesPerMinute = way == "answer" ? 3 : 2 }
        if isClosed { shop.close() }
        shop.write()
        let person = shop.data("Person")
        shop.tap("Orders")
        switch way {
        case "command": shop.write("/hours")
        case "old press": #expect(shop.press(person) == .accepted)
        default: shop.tap("number")
        }
        if way == "answer" { shop.write("17") }
        #expect(shop.items.contains(.flooded))
        #expect(shop.world.state.isWithPerson(shop.chat) && shop.session.pool == shop.pool)
        let count = shop.items.count
        shop.writeAtOnce("/hours")
        #expect(shop.items.count == count)
        try shop.world.checkRestart()
    }

    @Test(arguments: [false, true])
    func `A message that was read before a publication is read again`(hadMenu: Bool) throws {
        var shop = MenuShop()
        if !hadMenu { shop.world.done(.menu(.unpublish(shop.project, by: nil))) }
        var update = InboundUpdate(
            project: shop.project, updateID: 900, content: .message(shop.world.message(7, "/help")))
        update.reading = shop.world.state.menuReading(of: update)
        shop.publish { $0.commands = [.init(command: "help", description: "Help", step: "person")] }
        for form in [update, update.forJournal] {
            #expect(shop.world.apply(.update(form)) == .refused(.wrongState))
        }
        update.reading = shop.world.state.menuReading(of: update)
        #expect(try InboundUpdate(alone: update.encodedAlone()) == update && update.level == .sixth)
        shop.world.done(.update(update))
        #expect(shop.causes == [.menu])
    }

    @Test func `Presses count towards the flood limit`() {
        var shop = MenuShop()
        shop.world.change(shop.project) { $0.messagesPerMinute = 3 }
        shop.write()
        let hours = shop.data("Hours")
        shop.tap("Orders", "‹ Back")
        #expect(shop.press(shop.data("Orders")) == .limited && shop.press(hours) == .limited)
        #expect(shop.visits.count == 3 && shop.items.last == .flooded)
        shop.world.pass(milliseconds: 60_000)
        shop.tap("Orders")
    }
}

extension MenuShop {
    fileprivate mutating func pressProgramsButton() {
        world.updateID += 1
        let update = InboundUpdate(
            project: project, updateID: world.updateID,
            content: .callback(user: chat.user, data: BotButton.agent))
        world.done(.program(.update(update, asks: .button, nil)))
    }
}
