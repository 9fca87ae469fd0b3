import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// What a menu makes of the answers that people really type. `rules.json` has more inputs.
@Suite struct MenuAnswerTests {
    /// A customer who has been asked one question. The field `order` holds a number.
    private func asked(
        _ answer: Menu.Answer, into field: Text = "contact", next: Text = "hours",
        retry: Localized = "", in world: World = .newest
    ) -> MenuShop {
        var shop = MenuShop(in: world) {
            $0.start = "number"
            $0.steps[4].action = .question(.init(answer, field: field, next: next, retry: retry))
        }
        shop.write { $0.language = "en" }
        return shop
    }

    @Test(arguments: ["004512", "1.000", "1,50", "۰۰۴۵", "12345678901234567890"] as [Text])
    func `A text field keeps a number as typed`(typed: Text) throws {
        var shop = asked(.number)
        shop.write(Text(" \(typed)\n"))
        #expect(shop.answers == [typed] && shop.visits.last?.text == typed)
        #expect(shop.session.state == .completed)
        try shop.world.checkRestart()
    }

    @Test(arguments: [false, true])
    func `An ambiguous number is asked for again, with both meanings`(isHeld: Bool) throws {
        var shop = asked(.number, into: "order", retry: "Digits, please")
        if isHeld {
            shop.writeAtOnce("1.000") { $0.messageID = 99 }
            try shop.world.checkRestart()
            shop.deliver()
        } else {
            shop.write("1.000")
        }
        let hint = "This number can be read in two ways. Please send 1000 or 1."
        #expect(shop.answers.isEmpty && shop.sent.last?.text == Text("\(hint)\n\nDigits, please"))
        shop.write("١٠٠٠")
        #expect(shop.answers == ["1000"])
    }

    @Test func `Level 4 reads answers as before`() {
        var shop = asked(.number, in: .level4)
        shop.write("004512")
        #expect(shop.answers == ["4512"] && shop.session.menuProgress == nil)
        shop = asked(.phone, in: .level4)
        shop.write("+49 171 2345678")
        #expect(shop.sent.last?.text == "Your number?")
        var menu = Menu.shop()
        menu.steps[4].action = .question(.init(.anyPhone, field: "contact", next: "person"))
        #expect(Command.menu(.saveDraft(shop.project, by: nil, menu)).level == .fifth)
    }

    @Test func `A caption answers, and its file reaches a person`() {
        var shop = asked(.email)
        shop.write("ann@example.com!") { ($0.kind, $0.fileID) = ("photo", "F") }
        #expect(shop.answers == ["ann@example.com"] && shop.causes == [.freeText])
        #expect(
            shop.items.contains { if case .inbound(let m) = $0 { m.fileID == "F" } else { false } })
    }

    @Test(arguments: [0, 2])
    func `An album answers once, whichever part has the caption`(place: Int) {
        var shop = asked(.number, into: "order", next: "name")
        shop.deliver()
        for part in 0..<3 {
            shop.writeAtOnce(part == place ? "17" : "") {
                ($0.kind, $0.extras.album) = ("document", "A")
            }
        }
        shop.deliver()
        #expect(shop.answers == ["17"] && shop.step == "name")
    }

    @Test(arguments: ["name", "hours", "person"] as [Text])
    func `An edit corrects the last answer, in the menu and after it`(next: Text) throws {
        var shop = asked(.number, into: "order", next: next)
        shop.write("17")
        let (id, state, causes) = (shop.messageID, shop.session.state, shop.causes)
        for text: Text in ["18", "18", "19"] {
            try shop.world.checkRestart()
            shop.edit(id, to: text)
        }
        #expect(shop.answers == ["19"] && shop.session.state == state && shop.causes == causes)
        #expect(shop.visits.filter { $0.via == .edit }.map(\.text) == ["18", "19"])
        #expect(shop.session.menuPlace?.hasUnreadMessage != true)
    }

    @Test(arguments: [(Menu.Answer.number, "17"), (.text, "18, and it is broken")])
    func `An edit that may hold a request reaches a person`(answer: Menu.Answer, stored: String) {
        var shop = asked(answer)
        shop.write("17")
        shop.edit(shop.messageID, to: "18, and it is broken")
        #expect(shop.answers == [Text(stored)] && shop.causes == [.freeText])
    }

    @Test func `An edit changes neither an earlier answer nor the team's value`() {
        var shop = asked(.number, into: "order", next: "name")
        shop.write("17")
        let first = shop.messageID
        shop.write("Zoë")
        shop.edit(first, to: "18")
        let field = shop.world.state.customerSchema(of: shop.project).field("contact")!
        var change = ProfileChange()
        change.values = [.init(field: field.number, text: "Zoë Lee")]
        shop.world.done(.profile(.change(shop.chat, by: nil, change)))
        shop.edit(shop.messageID, to: "Zoe")
        #expect(shop.answers == ["17", "Zoë Lee"])
    }

    @Test func `An edit turns an invalid answer into a valid one`() {
        var shop = asked(.email, next: "person")
        shop.write("ann@example")
        let id = shop.messageID
        shop.deliver()
        // The message that started the menu was written before the question.
        shop.edit(1, to: "eve@example.com")
        shop.edit(id, to: "ann@example,com")
        #expect(shop.step == "number" && shop.answers.isEmpty)
        shop.edit(id, to: "ann@example.com")
        #expect(shop.answers == ["ann@example.com"] && shop.causes == [.menu])
    }

    @Test func `A phone question takes a typed number, or says to press the button`() {
        let button = Keyboard.requestContact(label: "Share my phone number")
        var shop = asked(.anyPhone)
        #expect(shop.sent.last?.keyboard == button)
        shop.write("+49 171 234-5678")
        #expect(shop.answers == ["+491712345678"] && shop.sent.last?.keyboard == .remove)
        shop = asked(.phone)
        shop.write("+49 171 234-5678")
        #expect(shop.answers.isEmpty && shop.sent.last?.keyboard == button)
        #expect(
            shop.sent.last?.text.string.hasPrefix("Please press the button “Share my phone") == true
        )
        shop = asked(.phone, retry: "Tap below")
        shop.write("+49 171 234-5678")
        #expect(shop.sent.last?.text == "Tap below")
    }

    @Test(arguments: ["name", "hours"] as [Text])
    func `Erasure forgets the last answer`(next: Text) throws {
        var shop = asked(.email, next: next)
        shop.write("ann@example.com")
        let id = shop.session.id
        let chief = shop.world.agent("chief", isAdmin: true)
        shop.world.done(.erasure(.eraseCustomer(shop.chat.user, of: shop.project, by: chief)))
        #expect(try #require(shop.world.state.session(id)).lastMenuAnswer == nil)
        try shop.world.checkRestart()
    }

    @Test func `The journal has no answer, field or step`() {
        var shop = asked(.number)
        shop.write("004512")
        let message = shop.world.message(7, "1.000")
        var update = InboundUpdate(project: shop.project, updateID: 1, content: .edit(message))
        update.reading = shop.world.state.menuReading(of: update)
        let kept = shop.session.forJournal.lastMenuAnswer!
        #expect(kept.field.isEmpty && kept.digest.isEmpty && kept.step != "number")
        #expect(update.forJournal.reading?.accepts(.number, at: kept.step) == true)
    }
}
