import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Simulation

/// A customer's way through a menu ends with a person or an answer, whatever happens.
@Suite struct MenuTests {
    private typealias Shop = MenuShop

    @Test func `Buttons and a question lead to a person, who sees the path`() throws {
        var shop = Shop()
        shop.write()
        #expect(shop.sent.map(\.text) == ["Privacy", "Hello Customer"])
        #expect(shop.buttons.map(\.text) == ["Orders", "Hours", "Site", "Person"])
        shop.tap("Orders", "‹ Back", "Orders", "number")
        try shop.world.checkRestart()
        shop.world.pass(milliseconds: 2000)
        #expect(shop.session.state == .bot && shop.world.decisions.isEmpty)
        shop.write(" 0042 ")
        #expect(
            shop.visits.map(\.step) == ["main", "orders", "main", "orders", "number", "person"])
        #expect(
            shop.visits[1]
                == MenuVisit(
                    step: "orders", kind: .buttons, via: .button, text: "Orders", name: "Which?"))
        #expect(
            shop.visits.last
                == MenuVisit(
                    step: "person", kind: .handover, via: .answer, text: "42", field: "order",
                    name: "One moment"))
        #expect(
            shop.answers == ["42"] && shop.causes == [.menu] && shop.sent.last?.text == "One moment"
        )
        #expect(shop.session.owner == shop.ana && shop.session.pool == shop.pool)
        #expect(shop.session.place == shop.world.time)
        #expect(shop.world.state.tags(of: shop.session.id) == ["vip"])
        let erased = shop.world.history(shop.session.id).map(\.withoutWords.what)
        let visit = MenuVisit(step: "person", kind: .handover, via: .answer, name: "One moment")
        #expect(erased.contains(.menu(visit)))
        try shop.world.checkRestart()
    }

    @Test func `Texts and built-in labels follow the session's language`() {
        var shop = Shop()
        shop.write { $0.language = "zh-hans" }
        #expect(shop.sent.last?.text == "你好")
        shop.tap("订单", "‹ 返回")
    }

    @Test func `A double tap acts once, and at level 4 other presses are out of date`() {
        var shop = Shop(in: .level4)
        shop.write()
        shop.write(user: 8)
        let (orders, hours) = (shop.data("Orders"), shop.data("Hours"))
        let prompt = shop.session.menuPlace!.prompt
        for numbers: [Int64] in [[], [prompt], [prompt, 0], [prompt, 3], [prompt, .max]] {
            #expect(shop.press(ButtonPress(.menu, numbers).data) == .outdated)
        }
        #expect(shop.press(orders, user: 8) == .outdated)
        #expect(
            [shop.press(orders), shop.press(orders), shop.press(hours)] == [
                .accepted, .repeated, .outdated,
            ])
        shop.tap("‹ Back")
        #expect(shop.press(orders) == .outdated && shop.visits.count == 3)
        let person = shop.data("Person")
        #expect([shop.press(person), shop.press(person)] == [.accepted, .repeated])
        shop.world.pass(milliseconds: 10_000)
        #expect(shop.press(person) == .outdated && shop.causes == [.menu])
    }

    @Test func `Free text reaches a person, but the rest of an album is not free text`() {
        var shop = Shop()
        for _ in 0..<3 { shop.write("") { ($0.kind, $0.extras.album) = ("photo", "a") } }
        #expect(shop.step == "main")
        shop.write("/unknown")
        #expect(shop.causes == [.freeText] && shop.session.owner == shop.ana)
        shop.write("/hours")
        #expect(shop.session.owner == shop.ana && shop.visits.count == 1)
    }

    @Test func `Silence reaches a person only after the customer has asked something`() throws {
        var shop = Shop()
        shop.write()
        shop.world.pass(milliseconds: 3_599_000)
        #expect(shop.step == "main")
        shop.world.pass(milliseconds: 1000)
        #expect(shop.items.last == .botEnded(by: nil))
        shop.write("where is my order?")
        shop.world.pass(milliseconds: 29_000)
        shop.tap("Orders")
        shop.world.pass(milliseconds: 29_000)
        #expect(shop.step == "orders")
        try shop.world.checkRestart()
        // No entry was applied for longer than a conversation may be idle.
        shop.world.time = shop.world.time.adding(milliseconds: 7_200_000)
        shop.world.apply(.advance)
        #expect(shop.causes == [.timeout])
        try shop.world.checkRestart()
    }

    @Test func `More timeouts than one entry takes all reach the queue`() throws {
        var shop = Shop { $0.timeoutSeconds = 3600 }
        for user in 1...150 { shop.write("help", user: Int64(user)) }
        shop.world.pass(milliseconds: 3_600_000)
        #expect(shop.world.state.openCount(in: shop.project) == 150)
        try shop.world.checkRestart()
    }

    @Test func `A second invalid answer reaches a person`() {
        var shop = Shop { $0.start = "number" }
        shop.write()
        shop.write("twelve")
        #expect(shop.sent.last?.text == "Digits, please" && shop.step == "number")
        shop.write("a dozen")
        #expect(shop.causes == [.invalidAnswer] && shop.answers.isEmpty)
    }

    @Test func `Only the customer's own contact is a phone number`() {
        var shop = Shop { $0.start = "phone" }
        shop.write()
        for isOwn in [false, true] {
            #expect(shop.sent.last?.keyboard == .requestContact(label: "Share my phone number"))
            var card = ContactCard(phoneNumber: "4917", firstName: "C")
            card.isOwn = isOwn
            shop.write("") { ($0.kind, $0.extras.enclosure) = ("contact", .contact(card)) }
        }
        #expect(shop.answers == ["+4917"] && shop.sent.last?.keyboard == .remove)
    }

    @Test func `The contact button is removed after a command has left its question`() {
        var shop = Shop { $0.start = "phone" }
        shop.write()
        shop.write("/hours")
        #expect(shop.sent.last?.text == "Nine to five" && shop.sent.last?.keyboard == .remove)
    }

    @Test func `Words after a command reach a person after the timeout`() {
        var shop = Shop { $0.commands[0].step = "orders" }
        shop.write("/hours ")
        shop.world.pass(milliseconds: 31_000)
        #expect(shop.step == "orders")
        shop.write("/hours my parcel is lost")
        shop.world.pass(milliseconds: 31_000)
        #expect(shop.causes == [.timeout])
    }

    @Test func `Numbers and addresses may be typed in full-width characters`() {
        let cases: [(Text, Text, Text)] = [
            ("number", "４２．５　", "42.5"), ("email", "a＠b。example", "a@b.example"),
        ]
        for (step, typed, stored) in cases {
            var shop = Shop { $0.start = step }
            shop.write()
            shop.write(typed)
            #expect(shop.answers == [stored])
        }
    }

    @Test func `Outside business hours a handover branches once`() {
        var shop = Shop()
        shop.close()
        shop.write()
        shop.tap("Person")
        #expect(shop.visits.last?.via == .closed && shop.sent.last?.text == "Your email?")
        shop.write("a@b.example")
        #expect(shop.session.state == .unassigned && shop.answers == ["a@b.example"])
    }

    @Test func `Commands and links start a menu that new conversations skip`() {
        var shop = Shop()
        let link = shop.world.link(shop.project, "ad")
        shop.publish { ($0.start, $0.links) = ("", [Menu.LinkStart(link: link, step: "orders")]) }
        shop.write("/Hours@shop_bot")
        #expect(shop.session.state == .completed && shop.sent.last?.text == "Nine to five")
        let click = shop.world.click(link)
        shop.write { $0.start = click }
        #expect(shop.visits.last?.via == .link && shop.step == "orders")
        shop.write()
        #expect(shop.step == "orders" && shop.sent.suffix(2).map(\.text) == ["Which?", "Which?"])
        shop.write("/hours")
        shop.write("/hours@other_bot")
        #expect(shop.session.owner == shop.ana && shop.visits.isEmpty)
    }

    @Test func `A completed session reopens for its agent, who can return it to the menu`() {
        var shop = Shop()
        shop.write()
        shop.tap("Person")
        let id = shop.session.id
        shop.world.done(.complete(id, by: shop.ana, version: shop.session.version))
        shop.write("one more thing")
        #expect(shop.session.id == id && shop.session.owner == shop.ana)
        shop.world.done(.bot(.returnToBot(id, by: shop.ana, version: shop.session.version)))
        shop.tap("Hours")
        #expect(shop.session.state == .completed)
        shop.write()
        #expect(shop.session.id != id && shop.sent.map(\.text) == ["Hello Customer"])
    }

    @Test func `An uncertain prompt is repeated with the same buttons, but not forever`() {
        var shop = Shop()
        shop.write()
        let buttons = shop.buttons
        for count in 3...4 {
            shop.deliver(.uncertain(reason: "lost"))
            shop.write("hello?")
            #expect(shop.sent.count == count && shop.buttons == buttons && shop.visits.count == 1)
        }
        shop.deliver(.uncertain(reason: "lost"))
        shop.write("hello?")
        #expect(shop.causes == [.freeText])
    }

    @Test(arguments: [nil, Unreachable.blockedBot])
    func `A failed prompt reaches a person unless the customer is gone`(why: Unreachable?) throws {
        var shop = Shop()
        shop.write()
        shop.deliver(.failed(reason: "no", unreachable: why))
        shop.world.pass(milliseconds: 1)
        #expect(shop.causes == (why == nil ? [.undelivered] : []))
        #expect(shop.session.state == (why == nil ? .assigned : .completed))
        try shop.world.checkRestart()
    }

    @Test func `A conversation stays in its version, which is kept no longer than needed`() throws {
        var shop = Shop()
        shop.write()
        shop.publish {
            $0.steps = [$0.steps[2]]; $0.start = "hours"
        }
        try shop.world.checkRestart()
        shop.tap("Orders", "name")
        shop.write("Zoë")
        #expect(shop.causes == [.menu])
        #expect(Array(shop.world.state.menu(of: shop.project).versions.keys) == [2])
    }

    @Test func `A conversation whose version was dropped reaches a person`() throws {
        var shop = Shop()
        for user in 7...7 + Menu.Limits.olderVersions {
            shop.write(user: Int64(user))
            shop.publish()
        }
        try shop.world.checkRestart()
        shop.tap("Orders")
        #expect(shop.causes == [.disabled])
    }

    @Test func `A project has a menu or a program, and unpublishing hands over`() throws {
        var shop = Shop()
        shop.write()
        var settings = shop.world.state.project(shop.project)!.settings
        settings.botProgram.enabled = true
        let (enable, conflict) = (
            Command.updateProject(shop.project, by: nil, settings),
            Outcome.refused(.invalid(MenuCommand.conflict))
        )
        #expect(shop.world.apply(enable) == conflict)
        #expect(
            shop.world.apply(.menu(.unpublish(shop.project, by: shop.ana))) == .refused(.forbidden))
        shop.world.done(.menu(.unpublish(shop.project, by: nil)))
        let line = try AuditLine(
            value: shop.world.applied.rows.first { $0.table == .audit }!.value!)
        #expect(line.act == .unpublishedMenu && line.changes.map(\.field) == ["enabled"])
        shop.world.done(enable)
        #expect(shop.causes == [.disabled])
        #expect(shop.world.apply(.menu(.publish(shop.project, by: nil))) == conflict)
    }

    @Test func `The journal has none of the words`() throws {
        var shop = Shop()
        shop.write()
        shop.tap("Orders", "name")
        var update = InboundUpdate(
            project: shop.project, updateID: 1, content: .message(shop.world.message(7, "/hours")))
        update.reading = shop.world.state.menuReading(of: update)
        var writer = ByteWriter()
        Command.update(update).forJournal.encode(into: &writer)
        Command.menu(.saveDraft(shop.project, by: nil, .shop())).forJournal.encode(into: &writer)
        let bytes = try Tape.rows(of: shop.world).flatMap(\.1) + writer.bytes
        for word: Text in ["hours", "rders", "contact", "vip", "example", "Hello", "Digits"] {
            #expect(!bytes.indices.contains { bytes[$0...].starts(with: word.utf8) }, "\(word)")
        }
    }

    @Test(.tags(.slow))
    func `Random traffic keeps the invariants, and a what-if replays it exactly`() throws {
        var causes: Set<HandoverCause> = []
        for seed in 0..<16 as Range<UInt64> {
            let random = try RandomWorld(seed: 35_000 + 2 * seed, hasBots: seed % 4 == 3)
            random.faults.menus = 700
            for _ in 0..<100 { try random.step() }
            var tape = try Tape(after: random.world)
            let (first, start) = (random.world.index, random.world.time)
            for _ in 0..<300 {
                try random.step { world, _ in
                    world.state.checkMenus()
                    for case .handedOver(_, let cause) in world.applied.events {
                        causes.insert(cause)
                    }
                }
            }
            try random.world.checkRestart()
            tape.take(random.log, after: first)
            let made = Tape.decisions(of: random.log).filter { $0.index > first }
            var whatIf = WhatIf(
                base: tape.base, project: random.projects[0], from: start,
                until: random.world.time.adding(milliseconds: 1), changes: RuleChanges())
            let recorded = tape.entries.flatMap { entry in
                whatIf.record(entry)
                return Tape.decisions(in: whatIf.recording!.applied.rows, by: entry.index)
            }
            #expect(Tape.difference(recorded, made) == nil, "recording, seed \(seed)")
            #expect(whatIf.beginRehearsal() == nil)
            let rehearsed = tape.entries.flatMap { entry in
                whatIf.rehearse(entry)
                return Tape.decisions(in: whatIf.rehearsal!.applied.rows, by: entry.index)
            }
            #expect(Tape.difference(rehearsed, made) == nil, "rehearsal, seed \(seed)")
        }
        #expect(causes.isSuperset(of: [.menu, .freeText, .timeout, .invalidAnswer, .undelivered]))
    }
}
