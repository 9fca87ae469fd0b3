import Routing
import Testing
import Wire

@testable import Server

/// Which of a program's edits reach the log.
@Suite struct EditStreamTests {
    private let chat = Chat(project: ProjectID(1), user: TelegramID(7))
    private var streams = EditStreams()
    private var now: Int64 = 0
    private var recorded: [Text] = []

    private mutating func call(
        _ text: Text, _ action: BotMessage.Action = .edited, id: Int64 = 9, button: Text = "stop"
    ) {
        var message = BotMessage(action, messageID: id, kind: "text", text: text)
        message.buttons = [[.init(text: text, data: button)]]
        recorded += streams.take(message, in: chat, now: now).map(\.message.text)
    }

    private mutating func pass(milliseconds: Int64) {
        now += milliseconds * 1_000_000
        recorded += streams.due(now: now).map(\.message.text)
    }

    @Test mutating func `A stream records its first edit, one in ten seconds and its last`() {
        for step in 1...60 {
            call(Text("\(step)"))
            pass(milliseconds: 400)
        }
        pass(milliseconds: 1_500)
        #expect(recorded == ["1", "25", "50", "60"] && streams.isEmpty)
    }

    @Test mutating func `Another page of a menu is recorded at once`() {
        call("a")
        call("ab")
        call("page", button: "next")
        pass(milliseconds: 2_000)
        #expect(recorded == ["a", "page"])
    }

    @Test mutating func `A held edit precedes the chat's next message`() {
        call("a")
        call("ab")
        call("next", .sent, id: 10)
        #expect(recorded == ["a", "ab", "next"] && streams.isEmpty)
    }

    @Test mutating func `Beyond the limit, edits are not held`() {
        for id in 0..<Int64(EditStreams.Limits.streams) { call("a", id: 100 + id) }
        call("b")
        call("c")
        #expect(recorded.suffix(2) == ["b", "c"] && streams.flushAll().isEmpty)
    }
}
