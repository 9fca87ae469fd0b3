import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Placeholders filled with long values.
@Suite struct ExpansionTests {
    private let template = Text(String(repeating: "{customer}", count: 409) + "Bye.")

    /// The welcome messages that a customer with this name gets.
    private func welcome(at level: FeatureLevel, name: Text) -> [Text] {
        var world = World()
        world.done(.raiseLevel(to: level))
        let project = world.project([world.agent("ana")])
        var book = DeskBook()
        book.welcome = template
        world.done(.setDeskBook(project, by: nil, book))
        var message = world.message(1)
        message.name = name
        _ = world.update(project, .message(message))
        return world.state.outbox(of: Chat(project: project, user: TelegramID(1))).map(\.text)
    }

    @Test func `At level 2 a name of a megabyte yields the first 16 messages`() {
        let name = Text(String(repeating: "n", count: 1_000_000))
        let full = Text(String(repeating: "n", count: 4096))
        #expect(welcome(at: .second, name: name) == Array(repeating: full, count: 16))
    }

    @Test func `At level 3 values are truncated and the template's own words are kept`() {
        let parts = welcome(at: .third, name: Text(String(repeating: "钱", count: 1000)))
        let expected = String(repeating: "钱", count: Placeholder.maxAddedBytes / 3) + "Bye."
        #expect(parts.map(\.string).joined() == expected)
    }

    @Test func `A value is truncated between code points`() {
        let value = Text("a" + String(repeating: "😀", count: Placeholder.maxAddedBytes))
        let kept = String(repeating: "😀", count: Placeholder.maxAddedBytes / 4 - 1)
        #expect(Text("{v}-{v}!").filled([Placeholder("v", value)]) == Text("a\(kept)-!"))
    }

    @Test(.tags(.slow))
    func `Splitting piece by piece gives the parts of the whole text`() {
        var dice = Dice(seed: 3)
        let words = ["a", " ", "\n", "word ", "钱", "e\u{301}", "👩\u{200d}", "🇩🇪", "\t"]
        var outcomes = Set<Bool>()
        for _ in 0..<60 {
            let pool = (0..<dice.roll(1...5)).map { _ in
                String(repeating: dice.pick(words), count: dice.roll(0...dice.pick([9, 5000])))
            }
            let pieces = (0..<dice.roll(1...120)).map { _ in Array(dice.pick(pool).utf8)[...] }
            let whole = Text(pieces.reduce(into: []) { $0 += $1 }).messageParts
            #expect(Text.leadingMessageParts(of: pieces) == Array(whole.prefix(17)))
            outcomes.insert(whole.count > 16)
        }
        #expect(outcomes == [true, false])
    }
}
