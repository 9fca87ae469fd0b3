import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// What a bot program sends, in the history.
@Suite struct BotMessageTests {
    private static var message: BotMessage {
        var message = BotMessage(.sent, messageID: 9, kind: "photo", text: "secret")
        message.fileID = "file"
        message.extras = MessageExtras(album: "album", replyTo: 5)
        (message.buttons, message.isReplyKeyboard) = ([[.init(text: "Tea")]], true)
        return message
    }

    private var world = World.newest
    private let ana: AgentID
    private let chat: Chat
    private let session: SessionID

    init() {
        ana = world.agent("ana")
        chat = Chat(project: world.project([ana]), user: TelegramID(1))
        world.show(ana)
        session = world.write(chat.project, user: 1)
    }

    @Test mutating func `A bot's message is stored whole and answers nobody`() throws {
        var expected = try #require(world.state.session(session))
        world.done(.botCall(.record(chat, Self.message)))
        #expect(world.history(session).last?.what == .bot(Self.message))
        expected.historyCount += 1
        expected.unsharedMessages.remove(Self.message.messageID)
        expected.recentBotMessages.note(
            Self.message, replacing: nil, historyCount: expected.historyCount, at: world.time)
        #expect(world.state.session(session) == expected)
        #expect(try world.rebuilt() == world.state)
    }

    @Test mutating func `It needs the latest session even if that is evicted`() {
        world.done(.complete(session, by: ana, version: world.version(session)))
        world.pass(milliseconds: 86_400_000)
        #expect(world.done(.eviction(.evict([session]))) == 1)
        let command = Command.botCall(.record(chat, Self.message))
        #expect(world.state.evictedSessions(neededBy: command) == [session])
        #expect(world.apply(command) == .refused(.evicted))
    }

    @Test func `Erasure and the journal keep none of its words`() {
        let item = HistoryItem(
            index: 1, at: LogTime(milliseconds: 1), what: .bot(Self.message), decision: nil)
        #expect(item.withoutWords.what == .bot(BotMessage(.sent, messageID: 0, kind: "photo")))
        let command = Command.botCall(.record(chat, Self.message))
        #expect(command.forJournal == .advance)
        #expect(command.customerTraces == [.customer(chat)])
    }
}
