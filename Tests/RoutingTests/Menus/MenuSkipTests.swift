import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Back and Skip at a question.
@Suite struct MenuSkipTests {
    /// A shop whose customer is at a question. The phone question leads to `afterPhone`.
    private func shop(at question: Text, afterPhone: Text = "person") -> MenuShop {
        var shop = MenuShop { menu in
            menu.addChoices()
            var phone = menu.steps[6].action.question!
            phone.next = afterPhone
            menu.steps[6].action = .question(phone)
        }
        shop.write()
        shop.tap("Orders", question)
        return shop
    }

    @Test func `Back returns, and Skip goes on without an answer`() throws {
        var shop = shop(at: "number")
        #expect(shop.buttons.map(\.text) == ["Skip", "‹ Back"])
        shop.tap("‹ Back", "number")
        try shop.world.checkRestart()
        let skip = shop.data("Skip")
        #expect([shop.press(skip), shop.press(skip)] == [.accepted, .repeated])
        #expect(shop.visits.suffix(3).map(\.via) == [.back, .button, .skip])
        #expect(shop.answers.isEmpty && shop.causes == [.menu])
    }

    @Test func `A first question has no Back, and other questions have neither button`() {
        var shop = MenuShop { menu in
            menu.addChoices()
            menu.start = "name"
        }
        shop.write()
        #expect(shop.buttons.map(\.text) == ["Skip"])
        shop.publish { $0.start = "name" }
        shop.write()
        for choice in [MenuPress.back, MenuPress.skip] {
            let press = ButtonPress(.menu, [shop.session.menuPlace!.prompt, choice])
            #expect(shop.press(press.data) == .outdated)
        }
        shop.write("Skip")
        #expect(shop.answers == ["Skip"])
    }

    @Test func `Old buttons work while the menu still has them`() {
        var shop = shop(at: "phone", afterPhone: "name")
        shop.write("‹ Back")
        shop.tap("number")
        let (skip, back) = (shop.data("Skip"), shop.data("‹ Back"))
        shop.write("many")
        shop.tap("‹ Back", "name")
        shop.world.pass(milliseconds: 11_000)
        #expect(shop.press(back) == .accepted && shop.step == "orders")
        #expect(shop.press(skip) == .accepted && shop.visits.last?.step == "person")

        var other = self.shop(at: "number")
        let gone = other.data("Skip")
        other.publish()
        other.write()
        #expect(other.press(gone) == .accepted && other.visits.last?.via == .start)
    }

    @Test(arguments: [false, true])
    func `A phone question takes its labels as messages, once`(isBeforeReceipt: Bool) throws {
        var shop = shop(at: "phone", afterPhone: "name")
        let keyboard = Keyboard.requestContact(
            label: "Share my phone number", others: ["Skip", "‹ Back"])
        #expect(shop.sent.last?.keyboard == keyboard)
        if isBeforeReceipt {
            for id: Int64 in [100, 101] { shop.writeAtOnce("Skip") { $0.messageID = id } }
        } else {
            shop.write("Skip")
            shop.writeAtOnce("Skip")
        }
        try shop.world.checkRestart()
        shop.deliver()
        #expect(shop.step == "name" && shop.session.menuPlace?.hasUnreadMessage == false)
        shop.write("Ann")
        #expect(shop.answers == ["Ann"] && shop.sent.last?.keyboard == .remove)
    }

    @Test func `The keyboard that stays under inline buttons gets nobody stuck`() {
        var shop = shop(at: "phone")
        shop.write("‹ Back")
        shop.writeAtOnce("‹ Back")
        #expect(shop.step == "orders")
        shop.world.pass(milliseconds: 11_000)
        shop.write("‹ Back")
        #expect(shop.step == "main")
        shop.world.pass(milliseconds: 11_000)
        shop.write("Skip")
        #expect(shop.step == "main" && shop.causes.isEmpty)
        shop.write("Skip")
        #expect(shop.causes == [.freeText])
    }
}
