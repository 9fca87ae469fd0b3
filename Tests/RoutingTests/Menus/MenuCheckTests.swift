import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// What a draft may contain, and what keeps it from being published.
@Suite struct MenuCheckTests {
    private func changed(_ change: (inout Menu) -> Void) -> Menu {
        var menu = Menu.shop()
        change(&menu)
        return menu
    }

    private func step(_ id: Text, to targets: Text...) -> Menu.Step {
        Menu.Step(id: id, text: "x", action: .buttons(targets.map { Menu.Button("y", step: $0) }))
    }

    /// Also checks that the journal's form has the same problems, so that a replay publishes too.
    private func problems(_ menu: Menu) -> [String] {
        #expect(menu.violation == nil && menu.forJournal.violation == nil)
        #expect(menu.forJournal.problems.map(\.code) == menu.problems.map(\.code))
        return menu.problems.map { "\($0.code.rawValue) \($0.field)" }
    }

    @Test func `A value beyond its limit is named`() {
        func field(_ change: (inout Menu) -> Void) -> String? { changed(change).violation?.field }
        func text(_ count: Int) -> Localized {
            Localized(Text(String(repeating: "字", count: count)))
        }
        #expect(field { $0.steps[1].text = text(4096) } == nil)
        #expect(field { $0.steps[1].text = text(4097) } == "steps[1].text")
        #expect(
            field { ($0.steps[1].text, $0.steps[1].picture) = (text(1025), StoredFileID(1)) }
                == "steps[1].text")
        #expect(field { $0.steps[2].id = "main" } == "steps[2].id")
        #expect(field { $0.steps[2].id = "a b" } == "steps[2].id")
        #expect(field { $0.timeoutSeconds = 0 } == "timeoutSeconds")
        #expect(field { $0.commands[0].command = "Hours" } == "commands[0].command")
        #expect(field { $0.steps = (0...100).map { step(Text("s\($0)")) } } == "steps")
        for url: Text in ["javascript:alert(1)", "https://", "https://a b", "https:///x"] {
            #expect(
                field { $0.steps[0].action = .buttons([Menu.Button("x", url: url)]) }
                    == "steps[0].buttons[0].url")
        }
        let large = (0..<30).map { Menu.Step(id: Text("s\($0)"), text: text(4096), action: .end) }
        #expect(Menu(steps: large).violation?.field == "steps")
    }

    @Test func `Dead ends, loops and unreachable steps are named`() {
        #expect(problems(.shop()).isEmpty)
        #expect(problems(Menu()) == ["noStart start"])
        #expect(
            problems(changed { $0.steps.append(step("lost", to: "main")) }) == [
                "unreachable steps[8]"
            ])
        #expect(problems(changed { $0.steps[2].text = " " }) == ["missingText steps[2].text"])
        #expect(problems(changed { $0.steps[3].text = "" }).isEmpty)
        #expect(
            problems(Menu(start: "a", steps: [step("a", to: "b", "", "z"), step("b")])) == [
                "deadEnd steps[0].buttons[1].step", "unknownStep steps[0].buttons[2].step",
                "deadEnd steps[1].buttons",
            ])
        #expect(
            problems(Menu(start: "a", steps: [step("a", to: "b"), step("b", to: "a")])) == [
                "noWayOut steps[0]", "noWayOut steps[1]",
            ])
        for depth in [10, 11] {
            let chain = (1..<depth).map { step(Text("s\($0)"), to: Text("s\($0 + 1)")) }
            let last = Menu.Step(id: Text("s\(depth)"), text: "x", action: .end)
            let found = problems(Menu(start: "s1", steps: chain + [last]))
            #expect(found == (depth == 10 ? [] : ["tooDeep steps[10]"]))
        }
    }

    @Test func `References to the project are checked`() {
        var world = World.newest
        let project = world.project([])
        let fields = [CustomerField(key: "contact", label: "Contact", kind: .number)]
        world.done(.profile(.setSchema(project, by: nil, CustomerSchema(fields: fields))))
        var menu = Menu.shop(pool: PoolID(99))
        menu.links = [Menu.LinkStart(link: LinkID(99), step: "main")]
        menu.steps[0].picture = StoredFileID(99)
        #expect(
            world.state.problems(of: menu, in: project).map(\.code) == [
                .unknownLink, .unknownPicture, .unknownPool, .unknownTag, .noHours, .unknownField,
                .fieldType, .fieldType, .fieldType,
            ])
    }

    @Test func `Level 4 classifies messages without surrounding space`() {
        func answers(_ text: Text, kind: Text = "text") -> [Menu.Answer] {
            let message = InboundMessage(
                user: TelegramID(1), name: "", messageID: 1, kind: kind, text: text)
            return Menu.Answer.allCases.filter { $0.legacyValue(in: message) != nil }
        }
        #expect(answers(" -12.50\n") == [.text, .number])
        #expect(answers("zoë+x@例子.中国 ") == [.text, .email])
        for text: Text in ["a@b", "@b.c", "a@b..c", "a b@c.d", "a@b@c.d", "12 apples", "+49 171"] {
            #expect(answers(text) == [.text])
        }
        #expect(answers("12", kind: "photo").isEmpty && answers(" ").isEmpty)
    }
}
