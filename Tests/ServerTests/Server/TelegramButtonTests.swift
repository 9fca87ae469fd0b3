import Testing
import Wire

@testable import APIModels
@testable import Routing
@testable import RoutingModel

/// The buttons that Telegram would refuse.
@Suite struct TelegramButtonTests {
    private func problems(_ buttons: [Menu.Button], back: Localized = "") -> [String] {
        let step = Menu.Step(id: "a", text: "x", action: .buttons(buttons))
        let menu = Menu(start: "a", back: back, steps: [step])
        // A menu that is already stored or in the log must stay valid.
        #expect(menu.violation == nil && menu.problems.isEmpty)
        return menu.buttonProblems.map { "\($0.code.rawValue) \($0.field)" }
    }

    @Test(arguments: [
        "https://localhost", "http://intranet/a.b", "https://a.example:0",
        "https://a.example:65536",
        "https://a.example:", "https://a.example:x", "https://{project}.example", "https://.",
        "https://a%zz.example", "https://[1:2]", "https://a@", "https://https://a.example",
        "https://a.example\\b", "tg://a.b", "tg://a:80", "tg://u@a", "tg://путь", "tg://[::1]",
    ])
    func `A URL that Telegram refuses is named`(url: String) {
        #expect(problems([.init("x", url: Text(url))]) == ["refusedUrl steps[0].buttons[0].url"])
    }

    @Test(arguments: [
        "https://a.example:8443/{x}?q=%", "http://192.0.2.1", "https://[2001:db8::1]/",
        "tg://a_b/c.d",
        "https://u:p@пример.рф", "tg://resolve?domain=a.b", "tg://user?id=7",
    ])
    func `Other URLs pass`(url: String) {
        #expect(problems([.init("x", url: Text(url))]).isEmpty)
    }

    @Test(arguments: ["\u{200b}", "\u{202e}", "\u{1}", "\u{a0} ", "\u{2800}", "\u{3000}"])
    func `An invisible label is named, in any language`(text: String) {
        let label = Localized("x", [.init("zh", Text(text))])
        #expect(
            problems([.init(label, url: "tg://a")], back: Localized(Text(text))) == [
                "invisibleLabel back", "invisibleLabel steps[0].buttons[0].label",
            ])
        var content = BroadcastContent(name: "n", segment: SegmentID(1), text: "x")
        content.unsubscribeLabel = label
        #expect(throws: Problem.self) { try TelegramButtons.check(content) }
    }

    @Test func `The buttons of one message have a limit together`() {
        let url = Text("https://a.example/" + String(repeating: "a", count: 981))
        let button = Menu.Button("x", url: url)
        #expect(problems(Array(repeating: button, count: 9)).isEmpty)
        #expect(
            problems(Array(repeating: button, count: 10)) == ["buttonsTooLarge steps[0].buttons"])
    }
}
