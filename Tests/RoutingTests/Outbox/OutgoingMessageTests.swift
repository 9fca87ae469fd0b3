import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// `send`, and the older commands that stand for it below level 4.
@Suite struct OutgoingMessageTests {
    /// The optional parts of a message.
    struct Shape: OptionSet, Sendable {
        let rawValue: Int
        static let entities = Shape(rawValue: 1)
        static let verdict = Shape(rawValue: 2)
        static let long = Shape(rawValue: 4)
        static let quote = Shape(rawValue: 8)
        static let topic = Shape(rawValue: 16)
        static let file = Shape(rawValue: 32)

        /// Every combination that the API produces below level 4.
        static let all = (0..<64).map(Shape.init).filter {
            (!$0.contains(.topic) || $0.contains(.quote))
                && (!$0.contains(.file) || $0.isDisjoint(with: [.quote, .long]))
        }
    }

    private struct Desk {
        var world = World()
        let agent: AgentID
        let session: SessionID

        init(at level: FeatureLevel) {
            if level > .first { world.done(.raiseLevel(to: level)) }
            agent = world.agent("ana")
            world.show(agent)
            session = world.write(world.project([agent]), user: 1)
        }

        func message(_ shape: Shape) -> OutgoingMessage {
            let text = Text(String(repeating: "word ", count: shape.contains(.long) ? 1000 : 1))
            var message = OutgoingMessage(session, by: agent, text: text)
            if shape.contains(.entities) { message.entities = [TextEntity(.bold, 0, 4)] }
            if shape.contains(.verdict) { message.verdict = Verdict(.flag, version: 1, rule: "r") }
            if shape.contains(.quote) {
                message.quote = SentMessage(ordinal: 0, messageID: 5, at: world.time)
            }
            if shape.contains(.topic) { message.topic = 7 }
            if shape.contains(.file) {
                message.file = Samples.offer(.photo, holder: 1, incarnation: 1)
            }
            return message
        }
    }

    @Test(arguments: Shape.all)
    func `Send and the older command write the same rows`(shape: Shape) throws {
        var (new, old) = (Desk(at: .fourth), Desk(at: .fourth))
        let message = new.message(shape)
        let (send, legacy) = (Command.send(message), message.legacyCommand(at: .third))
        #expect(legacy.level <= .third)
        let id = OutboxID(new.world.done(send))
        #expect(old.world.done(legacy) == id.rawValue)
        #expect(new.world.digest.value == old.world.digest.value)
        #expect(send.forJournal == legacy.forJournal && send.forJournal.isReply)
        let queued = try #require(new.world.state.outbox(id))
        #expect(queued.replyTo == message.quote && queued.file == message.file)
        #expect(queued.entities == message.entities && queued.topic == message.topic ?? 0)
        #expect(try new.world.rebuilt() == new.world.state)
    }

    @Test(arguments: Shape.all, [FeatureLevel.second, .third, .fourth])
    func `A cluster accepts and decodes the command for its level`(
        shape: Shape, level: FeatureLevel
    ) throws {
        var desk = Desk(at: level)
        let message = desk.message(shape)
        let command = level == .fourth ? .send(message) : message.legacyCommand(at: level)
        var writer = ByteWriter()
        command.encode(into: &writer)
        var reader = ByteReader(writer.bytes)
        #expect(try Command.decode(&reader) == command && reader.isAtEnd)
        desk.world.done(command)
    }

    @Test func `Send needs level 4`() {
        var desk = Desk(at: .third)
        #expect(desk.world.apply(.send(desk.message([]))) == .refused(.needsLevel(.fourth)))
    }

    @Test func `A file keeps its quote, which needs level 4`() throws {
        var (new, old) = (Desk(at: .fourth), Desk(at: .third))
        let message = new.message([.file, .quote, .topic])
        #expect(old.world.apply(.send(message)) == .refused(.needsLevel(.fourth)))
        let id = OutboxID(new.world.done(.send(message)))
        let item = try #require(new.world.state.outbox(id)).historyItem
        guard case .outbound(let stored) = try HistoryItem(value: item.encoded()).what else {
            throw CancellationError()
        }
        #expect(stored.replyTo == 0 && stored.file?.kind == .photo)
        #expect(try new.world.rebuilt() == new.world.state)
    }

    @Test(arguments: [FeatureLevel.third, .fourth])
    func `A blocked text has its own outcome from level 4 on`(level: FeatureLevel) {
        var desk = Desk(at: level)
        let verdict = Verdict(.block, version: 1, rule: "r")
        let outcome = desk.world.apply(
            .moderation(.refuseReply(desk.session, by: desk.agent, verdict)))
        #expect(outcome == (level == .fourth ? .blocked : .done(id: desk.session.rawValue)))
        #expect(desk.world.history(desk.session).last?.what == .moderated(by: desk.agent, verdict))
        #expect(desk.world.due().isEmpty)
    }
}
