import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Keywords that open a step, and the names by which people know a step.
@Suite struct MenuKeywordTests {
    @Test(arguments: [
        ("price", " Price?! ", true), ("how much", "HOW  MUCH 🙂", true), ("e-mail", "email", true),
        ("цена", "ЦЕНА.", true), ("счёт", "Счет", true), ("价格", "价格？", true),
        ("faq", "ＦＡＱ", true), ("größe", "GRÖSSE", true), ("τιμές", "ΤΙΜΈΣ", true),
        ("iletişim", "İLETİŞİM", true), ("café", "cafe\u{301}", true), ("سعر", "سِعر؟", true),
        ("1", "1️⃣", true), ("?", "？", true), ("💰", " 💰", true), ("💰", "💸", false),
        ("दाम", "दम", false), ("price", "prices", false),
        ("price", "the price was charged twice", false), ("价格", "价格扣了两次", false),
    ])
    func `Only a whole message matches`(keyword: String, message: String, matches: Bool) {
        var menu = Menu.shop()
        menu.steps[1].keywords = [Text(keyword)]
        #expect((menu.keyword(matching: Text(message)) != nil) == matches)
    }

    @Test func `A keyword opens its step like a command, and needs no person`() throws {
        var shop = MenuShop { $0.addChoices() }
        shop.write("My order!")
        #expect(shop.visits.map(\.via) == [.keyword] && shop.visits[0].text == "my order")
        #expect(shop.session.menuPlace?.due == nil)
        shop.tap("number")
        shop.write("营业时间？")
        #expect(shop.visits.last?.name == "Opening hours" && shop.session.state == .completed)
        try shop.world.checkRestart()
    }

    @Test func `A request, a caption and an edit still reach a person`() {
        var shop = MenuShop { $0.addChoices() }
        shop.write("my order was charged twice")
        shop.write("open")
        #expect(shop.visits.map(\.step) == ["main", "hours"] && shop.causes == [.freeText])
        shop.write("open")
        #expect(shop.visits.count == 2 && shop.session.owner == shop.ana)

        var other = MenuShop { $0.addChoices() }
        other.write()
        other.edit(other.messageID, to: "open")
        other.write("open") { $0.kind = "photo" }
        #expect(other.visits.count == 1 && other.causes == [.freeText])
    }

    @Test(arguments: [("where is my refund", true), ("退款", true), ("spring_sale-2", false)])
    func `Words after the start command are a request`(payload: String, isRequest: Bool) throws {
        var shop = MenuShop { $0.addChoices() }
        shop.write(Text("/start \(payload)")) { $0.start = .text(Text(payload)) }
        try shop.world.checkRestart()
        shop.write("open")
        #expect(shop.causes == (isRequest ? [.freeText] : []))
    }

    @Test(arguments: [("number", "42"), ("name", "open")])
    func `A valid answer is no keyword`(step: String, answer: String) {
        var shop = MenuShop { menu in
            menu.addChoices()
            menu.start = Text(step)
        }
        shop.write()
        shop.write(Text(answer))
        #expect(shop.answers == [Text(answer)] && shop.causes == [.menu])
    }

    @Test func `A keyword is a start, and belongs to one step`() {
        var menu = Menu(steps: ["a", "b"].map { Menu.Step(id: $0, text: "x", action: .end) })
        (menu.steps[0].keywords, menu.steps[1].keywords) = (["Hi", "hi"], ["ok", "HI!", "/go"])
        #expect(menu.problems.isEmpty && menu.forJournal.problems.isEmpty)
        #expect(
            menu.keywordProblems.map { "\($0.code) \($0.field)" } == [
                "duplicateKeyword steps[1].keywords[1]", "commandKeyword steps[1].keywords[2]",
            ])
        menu.steps[1].keywords = (1...99).map { Text("k\($0)") }
        #expect(menu.violation?.field == "steps[1].keywords")
        menu.steps[1].keywords = [""]
        #expect(menu.violation?.field == "steps[1].keywords[0]")
        menu.steps[0].name = "two\nlines"
        #expect(menu.violation?.field == "steps[0].name")
    }

    @Test func `A step without a name is known by its text or its button`() {
        var menu = Menu.shop()
        menu.steps[0].text = "\n Welcome \nto the shop"
        menu.steps[1].text = Localized(Text(String(repeating: "字", count: 41)))
        (menu.steps[2].name, menu.steps[3].text, menu.steps[5].text) = ("Hours", "", "")
        let long = Text(String(repeating: "字", count: 40) + "…")
        #expect(
            menu.steps.prefix(6).map { menu.title(of: $0) } == [
                "Welcome", long, "Hours", "Person", "Your number?", "email",
            ])
    }
}
