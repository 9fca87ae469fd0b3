import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Topics and times of writing in the state machine.
@Suite struct MessageContextTests {
    private func message(topic: Int64 = 0, writtenAt: LogTime? = nil) -> InboundUpdate.Content {
        var context = MessageContext()
        (context.topic, context.writtenAt, context.quote) = (topic, writtenAt, "secret")
        context.forwardedFrom = Origin(
            type: "user", name: "secret", username: "", signature: "", sentAt: nil)
        var message = InboundMessage(user: TelegramID(1), name: "Kim", messageID: 5, text: "Hi")
        message.extras.context = context
        return .message(message)
    }

    @Test func `Topics of sessions and queued replies survive a restart`() throws {
        var world = World.newest
        let ana = world.agent("ana")
        let project = world.project([ana])
        world.show(ana)
        let session = world.write(project, user: 1)
        _ = world.update(project, message(topic: 7))
        let reply = world.done(.reply(session, by: ana, text: "one"))
        let target = SentMessage(ordinal: 0, messageID: 5, at: world.time)
        let long = Text(Array(repeating: UInt8(ascii: "a"), count: 5_000))
        let first = world.done(.answer(session, by: ana, to: target, text: long, [], nil, topic: 9))
        _ = world.update(project, message(topic: 8))
        let topics = [reply, first, first + 1].map { world.state.outbox(OutboxID($0))?.topic }
        #expect(topics == [7, 9, 9])
        #expect(try world.rebuilt() == world.state)
    }

    @Test func `Dates in the future do not evade the flood limit`() {
        var world = World.newest
        let ana = world.agent("ana")
        let project = world.project([ana]) { $0.messagesPerMinute = 2 }
        let session = world.write(project, user: 1)
        for hours: Int64 in 1...5 {
            let future = world.time.adding(milliseconds: hours * 3_600_000)
            _ = world.update(project, message(writtenAt: future))
        }
        #expect(world.state.session(session)?.unread == 2)
    }

    @Test func `A context needs level 3, and the journal keeps only its time`() {
        let time = LogTime(milliseconds: 1000)
        let command = Command.update(
            InboundUpdate(
                project: ProjectID(1), updateID: 1, content: message(topic: 7, writtenAt: time)))
        #expect(command.level == .third)
        var kept = MessageContext()
        kept.writtenAt = time
        guard case .update(let update) = command.forJournal else {
            Issue.record("not an update")
            return
        }
        #expect(update.extras?.context == kept)
    }
}
