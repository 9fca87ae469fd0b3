import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Buttons that set a customer's tag, field or language.
@Suite struct MenuEffectTests {
    private static let chinese = Menu.Effect(
        tag: "Gold", field: "contact", value: "chat", language: "zh")

    /// Puts a choice of two buttons with the same target before the shop's menu.
    private static func choose(_ menu: inout Menu, isReversed: Bool = false) {
        var buttons = [Menu.Button("English", step: "main"), Menu.Button("中文", step: "main")]
        (buttons[0].effect, buttons[1].effect) = (Menu.Effect(language: "en"), chinese)
        if isReversed { buttons.reverse() }
        menu.steps.append(Menu.Step(id: "choice", text: "Language?", action: .buttons(buttons)))
        menu.start = "choice"
    }

    private func shop() -> MenuShop {
        var shop = MenuShop { Self.choose(&$0) }
        changeSchema(of: &shop) { [pool = shop.pool] in
            $0.tags = [CustomerTag(name: "Gold", pool: pool)]
        }
        shop.write { $0.language = "en" }
        return shop
    }

    private func changeSchema(of shop: inout MenuShop, _ change: (inout CustomerSchema) -> Void) {
        var schema = shop.world.state.customerSchema(of: shop.project)
        change(&schema)
        shop.world.done(.profile(.setSchema(shop.project, by: nil, schema)))
    }

    private func tags(in shop: MenuShop) -> [Text] {
        shop.world.state.customerSchema(of: shop.project).tags(of: shop.session.profile).map(\.name)
    }

    @Test func `A press acts once and before the next step, and its tag routes`() throws {
        var shop = shop()
        shop.publish { menu in
            Self.choose(&menu)
            menu.steps[3].action = .handover(Menu.Destination())
        }
        shop.write()
        let data = shop.data("中文")
        #expect(shop.press(data) == .accepted)
        let revision = shop.session.profile.revision
        #expect(shop.press(data) == .repeated && shop.session.profile.revision == revision)
        #expect(shop.sent.last?.text == "你好" && tags(in: shop) == ["Gold"])
        #expect(shop.answers == ["chat"])
        shop.tap("Person")
        #expect(shop.session.pool == shop.pool && shop.session.routingTag != nil)
        try shop.world.checkRestart()
    }

    @Test func `Choosing a language discards the detected reply language`() throws {
        var shop = shop()
        let id = shop.session.id
        shop.world.done(.translation(.detectLanguage("en", of: id)))
        shop.tap("中文")
        #expect(shop.session.spokenLanguage == "zh" && shop.session.replyLanguage == nil)
        try shop.world.checkRestart()
    }

    @Test func `The language outlasts Telegram's, a handover's and the session`() throws {
        var shop = shop()
        shop.publish { menu in
            Self.choose(&menu)
            menu.steps[3].action = .handover(Menu.Destination(language: "de"))
        }
        shop.write()
        shop.tap("中文")
        shop.write { $0.language = "fr" }
        #expect(shop.session.spokenLanguage == "zh")
        shop.tap("中文", "Person")
        let first = shop.session
        #expect(first.spokenLanguage == "de")
        shop.world.done(.complete(first.id, by: shop.ana, version: first.version))
        shop.world.pass(milliseconds: 30 * 86_400_000)
        #expect(shop.session.affectsNextSession(at: shop.world.time))
        shop.write { $0.language = "en" }
        #expect(shop.session.id != first.id && shop.session.spokenLanguage == "zh")
        try shop.world.checkRestart()
        shop.tap("English")
        #expect(shop.session.spokenLanguage == "en")
        var erased = shop.session
        erased.forget(TelegramID(-1))
        #expect(erased.chosenLanguage.isEmpty)
    }

    @Test func `An old button is found by its label, and sets nothing once it is gone`() {
        var shop = shop()
        let (english, chinese) = (shop.data("English"), shop.data("中文"))
        shop.publish { Self.choose(&$0, isReversed: true) }
        shop.write()
        #expect(shop.press(chinese) == .accepted && shop.session.spokenLanguage == "zh")
        shop.publish { menu in
            Self.choose(&menu)
            var buttons = menu.steps.last!.action.buttons
            buttons[0].label = "Deutsch"
            menu.steps[menu.steps.count - 1].action = .buttons(buttons)
        }
        shop.write()
        #expect(shop.press(english) == .accepted && shop.visits.last?.via == .start)
        #expect(shop.session.spokenLanguage == "zh")
    }

    @Test func `Nothing is set while a person has the chat`() {
        var shop = shop()
        let data = shop.data("中文")
        shop.write("Help")
        #expect(shop.press(data) == .outdated)
        #expect(shop.session.spokenLanguage == "en" && !shop.session.hasProfile)
    }

    @Test func `A removed field or tag is skipped, and a renamed tag is followed`() throws {
        var shop = shop()
        changeSchema(of: &shop) { ($0.fields, $0.tags[0].name) = ([], "Premium") }
        let stored = shop.world.state.menu(of: shop.project)
        #expect(stored.draft == stored.published)
        shop.tap("中文")
        #expect(tags(in: shop) == ["Premium"] && shop.answers.isEmpty)
        try shop.world.checkRestart()

        var other = self.shop()
        changeSchema(of: &other) { $0.tags = [] }
        other.tap("中文")
        #expect(other.step == "main" && other.answers == ["chat"] && tags(in: other).isEmpty)
    }

    @Test func `The validator names what a button cannot set`() {
        let shop = shop()
        func menu(_ effect: Menu.Effect, button place: Int = 0) -> Menu {
            var menu = Menu.shop()
            var buttons = menu.steps[0].action.buttons
            buttons[place].effect = effect
            menu.steps[0].action = .buttons(buttons)
            return menu
        }
        func codes(_ effect: Menu.Effect) -> [MenuProblem.Code] {
            shop.world.state.problems(of: menu(effect), in: shop.project).filter(\.isBlocking)
                .map(\.code)
        }
        #expect(codes(Self.chinese).isEmpty)
        #expect(codes(.init(tag: "gold", field: "city")) == [.unknownCustomerTag, .unknownField])
        #expect(codes(.init(value: "1")) == [.unknownField])
        #expect(codes(.init(field: "order", value: "many")) == [.fieldValue])
        #expect(menu(Self.chinese, button: 2).violation?.field == "steps[0].buttons[2].sets")
        #expect(menu(.init(language: "中文")).violation?.field == "steps[0].buttons[0].sets.language")
    }

    @Test func `Level 4 refuses the new parts, and the journal has none of their words`() {
        var shop = MenuShop(in: .level4)
        var menu = Menu.shop()
        menu.addChoices()
        let command = Command.menu(.saveDraft(shop.project, by: nil, menu))
        shop.write()
        #expect(shop.visits.map(\.name) == [""])
        for form in [command, command.forJournal] {
            _ = shop.world.apply(form)
            #expect(shop.world.state.menu(of: shop.project).draft == Menu.shop(pool: shop.pool))
        }
        let journal = String(decoding: menu.forJournal.encodedAlone(), as: UTF8.self)
        for word in ["Opening", "my order", "VIP", "plan", "Orders"] {
            #expect(!journal.contains(word))
        }
    }
}
