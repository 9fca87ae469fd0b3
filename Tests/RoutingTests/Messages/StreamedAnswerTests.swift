import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// A message that a bot program edits again and again.
@Suite struct StreamedAnswerTests {
    private struct Dialogue {
        var shop: ProgramBacklogTests.Shop
        let chat: Chat
        let id: SessionID

        init(level: FeatureLevel = .newest) {
            shop = ProgramBacklogTests.Shop(level: level)
            shop.send("question")
            chat = Chat(project: shop.project, user: TelegramID(1))
            id = shop.world.state.latestSession(project: chat.project, user: chat.user)!
        }

        var session: Session { shop.world.state.session(id)! }
        var messages: [BotMessage] {
            shop.world.history(id).compactMap {
                if case .bot(let message) = $0.what { message } else { nil }
            }
        }
        var texts: [Text] { messages.map(\.text) }

        mutating func bot(
            _ action: BotMessage.Action, _ text: Text, id: Int64 = 900, button: Text? = nil,
            at: LogTime? = nil
        ) {
            var message = BotMessage(action, messageID: id, kind: "text", text: text)
            message.buttons = button.map { [[.init(text: $0, data: $0)]] } ?? []
            message.editedAt = at
            shop.world.done(.botCall(.record(chat, message)))
        }
    }

    @Test func `Sixty edits leave one item and a preview with the final text`() throws {
        var chat = Dialogue()
        chat.bot(.sent, "…")
        let (first, count) = (chat.shop.world.history(chat.id).last, chat.session.historyCount)
        for step in 1...60 {
            chat.shop.world.pass(milliseconds: 100)
            chat.bot(.edited, Text("part \(step)"))
        }
        #expect(chat.texts == ["part 60"] && chat.session.historyCount == count)
        #expect(chat.messages[0].action == .sent && chat.messages[0].editedAt != nil)
        #expect(chat.session.last?.text == "part 60")
        #expect(chat.shop.world.history(chat.id).last?.at == first?.at)
        try chat.shop.check()
    }

    @Test func `An answer takes the preview from a deleted status line`() throws {
        var chat = Dialogue()
        chat.bot(.sent, "…")
        chat.bot(.sent, "Searching", id: 901)
        chat.bot(.edited, "It")
        #expect(chat.session.last?.text == "Searching")
        chat.bot(.deleted, "", id: 901)
        for text: Text in ["It is", "It is here"] { chat.bot(.edited, text) }
        #expect(chat.session.last?.text == "It is here")
        try chat.shop.check()
    }

    @Test func `Storage recognises the rows that an edit can replace`() {
        var chat = Dialogue()
        chat.bot(.sent, "…")
        let rows = chat.shop.world.history(chat.id).map { [9] + $0.encoded() }
        #expect(rows.map { HistoryItem.isEditedInPlace($0, in: 1..<$0.count) } == [false, true])
    }

    @Test func `Level 4 keeps every edit`() {
        var chat = Dialogue(level: .fourth)
        chat.bot(.sent, "…")
        chat.bot(.edited, "done")
        #expect(chat.texts == ["…", "done"] && chat.session.last?.text == "…")
        #expect(chat.session.recentBotMessages.isEmpty)
        chat.shop.world.done(.raiseLevel(to: .fifth))
        for text: Text in ["again", "and again"] { chat.bot(.edited, text) }
        #expect(chat.texts == ["…", "done", "and again"])
    }

    @Test func `Streams go on while the customer writes and the bot begins another`() throws {
        var chat = Dialogue()
        chat.bot(.sent, "…")
        chat.shop.send("second question")
        chat.bot(.edited, "a")
        #expect(chat.session.last?.from == .customer)
        chat.bot(.sent, "…", id: 901)
        chat.bot(.edited, "b", id: 901)
        chat.bot(.edited, "aa")
        #expect(chat.texts == ["aa", "b"] && chat.session.last?.text == "b")
        try chat.shop.check()
    }

    @Test func `A version that the customer may have answered stays`() {
        var chat = Dialogue()
        chat.bot(.sent, "Tea or coffee?", button: "tea")
        chat.shop.send("press", .press)
        chat.bot(.edited, "…")
        chat.bot(.edited, "Which address?")
        chat.shop.world.pass(milliseconds: RecentBotMessages.Limits.streamMilliseconds + 1)
        chat.shop.send("Main Street")
        chat.bot(.edited, "Thanks")
        #expect(chat.texts == ["Tea or coffee?", "Which address?", "Thanks"])
        #expect(chat.messages.map(\.action) == [.sent, .edited, .edited])
    }

    @Test func `An edit that is committed late changes nothing`() {
        var chat = Dialogue()
        let time = chat.shop.world.time
        chat.bot(.sent, "…")
        chat.bot(.edited, "all of it", at: time.adding(milliseconds: 20))
        chat.bot(.edited, "all", at: time.adding(milliseconds: 10))
        #expect(chat.texts == ["all of it"])
        chat.bot(.deleted, "")
        chat.bot(.edited, "all of it!", at: time.adding(milliseconds: 30))
        #expect(chat.messages.map(\.action) == [.sent, .deleted])
    }

    @Test func `A session remembers only its latest messages`() throws {
        var chat = Dialogue()
        for id in 0...Int64(RecentBotMessages.Limits.messages) {
            chat.bot(.sent, "…", id: 900 + id)
        }
        for text: Text in ["a", "ab", "abc"] { chat.bot(.edited, text) }
        #expect(chat.texts == ["…", "…", "…", "…", "…", "abc"])
        try chat.shop.check()
    }
}
