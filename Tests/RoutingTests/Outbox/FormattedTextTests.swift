import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Formatting and fallbacks in automatic messages, menus and broadcasts. `rules.json` has the
/// cases for single placeholders.
@Suite struct FormattedTextTests {
    private static func link(_ offset: UInt32, _ length: UInt32) -> TextEntity {
        TextEntity(.textLink, offset, length, value: "https://a.example/{customer}")
    }

    private static func bold(_ offset: UInt32, _ length: UInt32) -> TextEntity {
        TextEntity(.bold, offset, length)
    }

    /// What a new customer is sent.
    private func greeting(
        _ welcome: Localized, to name: Text, language: Text = "en", in start: World = .newest
    ) throws -> [FormattedText] {
        var world = start
        let project = world.project([world.agent("ana")])
        var book = DeskBook()
        book[.welcome] = welcome
        world.done(.setDeskBook(project, by: nil, book))
        var message = world.message(7, language: language)
        message.name = name
        _ = world.update(project, .message(message))
        #expect(try world.rebuilt() == world.state)
        return world.state.outbox(of: Chat(project: project, user: TelegramID(7)))
            .map { FormattedText($0.text, $0.entities) }
    }

    @Test func `A name moves the entities, and changes no link's target`() throws {
        let welcome = Localized("{customer|you}: shop", [.init("de", "Hallo"), .init("zh", "你好")])
            .with(entities: [[Self.bold(0, 14), Self.link(16, 4)], [], [Self.bold(1, 1)]])
        #expect(
            try greeting(welcome, to: "😀*a*") == [
                FormattedText("😀*a*: shop", [Self.bold(0, 5), Self.link(7, 4)])
            ])
        #expect(
            try greeting(welcome, to: "") == [
                FormattedText("you: shop", [Self.bold(0, 3), Self.link(5, 4)])
            ])
        #expect(try greeting(welcome, to: "", language: "de") == [FormattedText("Hallo")])
        #expect(
            try greeting(welcome, to: "", language: "zh-hans") == [
                FormattedText("你好", [Self.bold(1, 1)])
            ])
    }

    @Test func `An omitted line takes its entities with it, and a fallback keeps its line`() throws
    {
        let welcome = Localized("{minutes}\nIn {minutes|a few}\n{minutes}")
            .with(entities: [[Self.link(0, 9), Self.bold(13, 25)]])
        #expect(try greeting(welcome, to: "") == [FormattedText("In a few", [Self.bold(3, 5)])])
    }

    @Test func `A text that a name makes too long is split with its entities`() throws {
        let welcome = Localized("{customer} end").with(entities: [[Self.bold(0, 14)]])
        let parts = try greeting(welcome, to: Text(String(repeating: "a", count: 4100)))
        #expect(parts.map(\.entities) == [[Self.bold(0, 4096)], [Self.bold(0, 8)]])
    }

    @Test func `Level 4 has no fallbacks, and no level reads markup`() throws {
        let welcome: Localized = "*a* _b_ `c` {customer|you}"
        #expect(try greeting(welcome, to: "", in: .level4) == [FormattedText(welcome.standard)])
        #expect(try greeting(welcome, to: "") == [FormattedText("*a* _b_ `c` you")])
    }

    @Test func `Formatting needs level 5, and entities that can be sent`() {
        func commands(_ entity: TextEntity, in project: ProjectID) -> [Command] {
            let text = Localized("Hi").with(entities: [[entity]])
            var book = DeskBook()
            book[.outOfHours] = text
            let ask = Menu.Action.question(.init(.text, field: "", next: "", retry: text))
            let steps = [
                Menu.Step(id: "a", text: text, action: .end),
                Menu.Step(id: "a", text: "?", action: ask),
            ]
            let content = BroadcastContent(name: "a", segment: SegmentID(1), text: text)
            return [
                .setDeskBook(project, by: nil, book),
                .broadcast(.save(nil, in: project, by: nil, content)),
            ] + steps.map { .menu(.saveDraft(project, by: nil, Menu(steps: [$0]))) }
        }
        var world = World.newest
        let project = world.project([])
        for command in commands(Self.bold(0, 2), in: project) {
            #expect(command.traits.level == .fifth)
            world.done(command)
        }
        for entity in [Self.bold(1, 2), TextEntity(.textLink, 0, 2, value: "javascript:a")] {
            for command in commands(entity, in: project) {
                let outcome = world.apply(command)
                let isInvalid = if case .refused(.invalid) = outcome { true } else { false }
                #expect(isInvalid)
            }
        }
    }

    @Test func `A step and its retry are formatted, also after a hint`() {
        var shop = MenuShop { menu in
            let retry = Localized("Digits").with(entities: [[Self.bold(0, 6)]])
            menu.start = "number"
            menu.steps = [
                Menu.Step(
                    id: "number", text: Localized("Order?").with(entities: [[Self.link(0, 5)]]),
                    action: .question(.init(.number, field: "order", next: "end", retry: retry))),
                Menu.Step(id: "end", text: "Thanks", action: .end),
            ]
            menu.commands = []
        }
        shop.write()
        #expect(shop.sent.last?.entities == [Self.link(0, 5)])
        shop.write("1,500")
        let sent = shop.sent.last!
        #expect(sent.text.utf16Units > 6)
        #expect(sent.entities == [Self.bold(UInt32(sent.text.utf16Units - 6), 6)])
    }

    @Test func `A broadcast's message and its copy above an answer are formatted`() throws {
        var m = Mailing()
        var content = m.content
        content.text = Localized("{customer}: sale").with(entities: [[Self.link(12, 4)]])
        m.apply(.save(m.id, in: m.project, by: nil, content))
        m.send()
        #expect(m.message(1).entities == [Self.link(10, 4)])
        m.world.write(m.project, user: 1)
        var copy = BroadcastItem(event: .answered, broadcast: m.id, text: "Customer: sale")
        copy.entities = [Self.link(10, 4)]
        #expect(m.items(1).first == .broadcast(copy))
        #expect(try BroadcastItem(alone: copy.encodedAlone()) == copy)
        try m.checkRestart()
    }

    @Test func `A cut caption loses the entities beyond its end`() {
        let text = FormattedText("ab😀cd", [Self.bold(1, 4), Self.link(5, 1)])
        #expect(text.characterPrefix(bytes: 6) == FormattedText("ab😀", [Self.bold(1, 3)]))
    }
}
