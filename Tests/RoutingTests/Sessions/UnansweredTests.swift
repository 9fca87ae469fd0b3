import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Ana's project at the newest level, with one customer who has just written.
struct WaitingDesk {
    var world = World.newest
    let ana: AgentID
    let project: ProjectID
    let id: SessionID
    let start: LogTime

    init(_ change: (inout ProjectSettings) -> Void = { _ in }) {
        ana = world.agent("ana")
        project = world.project([ana]) {
            $0.timers.goneMilliseconds = nil
            change(&$0)
        }
        world.done(.beginEpoch(1))
        world.show(ana)
        id = world.write(project, user: 1, "Send it to Main Street 1")
        start = world.time
    }

    var session: Session { world.state.session(id)! }

    func time(_ seconds: Int64) -> LogTime { start.adding(milliseconds: seconds * 1000) }

    /// Lets time pass until so many seconds after the first message, and checks the state.
    mutating func go(to seconds: Int64) throws {
        world.pass(milliseconds: time(seconds).milliseconds - world.time.milliseconds)
        world.state.checkInvariants()
        #expect(try world.rebuilt() == world.state)
    }

    @discardableResult mutating func reply(_ text: Text = "Will do") -> OutboxID {
        OutboxID(world.done(.reply(id, by: ana, text: text)))
    }

    mutating func deliver(_ message: OutboxID, _ result: DeliveryResult = .sent(messageID: 9)) {
        world.done(.startSending([message], epoch: 1))
        world.done(.finishSending(message, epoch: 1, result))
    }

    mutating func sent(_ text: Text = "Will do") -> SentMessage {
        let queued = reply(text)
        let message = world.state.outbox(queued)!
        deliver(message.id)
        return SentMessage(ordinal: message.ordinal, messageID: 9, at: message.at)
    }

    mutating func revise(_ target: SentMessage, _ revision: Revision) {
        deliver(OutboxID(world.done(.revise(id, by: ana, target, revision, nil))))
    }

    mutating func edit(_ text: Text, _ change: (inout InboundMessage) -> Void = { _ in }) {
        var message = world.message(1, text)
        change(&message)
        _ = world.update(project, .edit(message))
    }

    /// Gives the project business hours with these open spans, in seconds after the first message.
    mutating func open(_ spans: Range<Int64>..., zone: Text = "UTC") {
        let hours = Hours(zone: zone, week: [.init(day: 1, from: 540, to: 1020)])
        world.change(project) { $0.hours = hours }
        let times = spans.map { OpenTimes.Span(from: time($0.lowerBound), to: time($0.upperBound)) }
        world.done(.resolveHours(project, hours, OpenTimes(spans: times, end: time(100_000))))
    }
}

/// What counts as unanswered, and what session lists show of edits and deletions.
@Suite struct UnansweredTests {
    @Test func `Further messages and a change of agent restart no wait`() throws {
        var desk = WaitingDesk()
        try desk.go(to: 5)
        desk.world.write(desk.project, user: 1, "hello??")
        let second = desk.world.write(desk.project, user: 2)
        let state = desk.world.state
        #expect(state.unansweredSessions(of: nil, in: desk.project, limit: 9) == [desk.id, second])
        desk.world.done(.giveBack(desk.id, by: desk.ana, version: desk.session.version))
        try desk.go(to: 6)
        #expect(
            desk.world.state.unanswered(in: desk.project)
                == UnansweredLoad(count: 2, since: desk.start))
        #expect(
            desk.world.state.unanswered(of: desk.ana, in: desk.project)
                == UnansweredLoad(count: 1, since: desk.time(5)))
    }

    @Test func `An answered session in the queue keeps its place and starts a new wait`() throws {
        var desk = WaitingDesk()
        desk.reply()
        desk.world.done(.giveBack(desk.id, by: desk.ana, version: desk.session.version))
        #expect(desk.session.unansweredSince == nil)
        try desk.go(to: 5)
        desk.world.write(desk.project, user: 1)
        #expect(desk.session.waitingSince == desk.start)
        #expect(desk.session.unansweredSince == desk.time(5))
    }

    @Test(
        arguments: [.failed(reason: "no", unreachable: nil), .uncertain(reason: "lost")]
            as [DeliveryResult])
    func `The wait resumes if the answer does not arrive, until it is repeated`(
        result: DeliveryResult
    ) throws {
        var desk = WaitingDesk()
        try desk.go(to: 5)
        let reply = desk.reply()
        #expect(desk.session.unansweredSince == nil)
        desk.deliver(reply, result)
        #expect(desk.session.unansweredSince == desk.start && desk.session.unread == 1)
        try desk.go(to: 6)
        desk.world.done(.resend(reply, by: desk.ana))
        #expect(desk.session.unansweredSince == nil && desk.session.unread == 0)
        desk.deliver(reply, result)
        #expect(desk.session.unansweredSince == desk.start)
        try desk.go(to: 7)
    }

    @Test func `An answer in doubt counts again when it turns out to have arrived`() throws {
        var desk = WaitingDesk()
        let reply = desk.reply()
        desk.world.done(.startSending([reply], epoch: 1))
        desk.world.done(.beginEpoch(2))
        #expect(desk.session.unansweredSince == desk.start)
        desk.world.done(.finishSending(reply, epoch: 1, .sent(messageID: 9)))
        #expect(desk.session.unansweredSince == nil)
        try desk.go(to: 1)
    }

    @Test func `The preview follows an agent's edits, and the last deletion resumes the wait`()
        throws
    {
        var desk = WaitingDesk()
        let (first, second) = (desk.sent("one"), desk.sent("two"))
        desk.revise(first, .text("first", []))
        #expect(desk.session.last?.text == "two")
        desk.revise(second, .text("second", []))
        #expect(desk.session.last?.text == "second")
        desk.revise(second, .deletion)
        #expect(desk.session.last?.text == "" && desk.session.last?.kind == "deleted")
        #expect(desk.session.unansweredSince == nil)
        desk.revise(first, .deletion)
        #expect(desk.session.unansweredSince == desk.start)
        let queued = desk.reply("three")
        desk.world.done(.reviseQueued(queued, by: desk.ana, .text("third", []), nil))
        #expect(desk.session.last?.text == "third" && desk.session.unansweredSince == nil)
        desk.world.done(.reviseQueued(queued, by: desk.ana, .deletion, nil))
        #expect(desk.session.last?.kind == "deleted" && desk.session.unansweredSince == desk.start)
        try desk.go(to: 1)
    }

    @Test func `An edit after the answer starts a wait, and no auto-complete ends it`() throws {
        var desk = WaitingDesk { $0.timers.completeMilliseconds = 10_000 }
        desk.reply()
        try desk.go(to: 5)
        desk.edit("Send it to Main Street 7")
        try desk.go(to: 12)
        desk.edit("Send it to Main Street 8")
        try desk.go(to: 60)
        let session = desk.session
        #expect(session.unansweredSince == desk.time(5) && session.editedAt == desk.time(12))
        #expect(session.unread == 1 && session.last?.text == "Send it to Main Street 8")
    }

    @Test func `An edit of an earlier unanswered message leaves the preview and the count`() {
        var desk = WaitingDesk()
        desk.edit("earlier") { $0.messageID = 4 }
        #expect(desk.session.last?.text == "Send it to Main Street 1")
        #expect(desk.session.unread == 1 && desk.session.editedAt == desk.start)
    }

    @Test func `Reactions and live locations need no answer, and a correction reopens a session`()
        throws
    {
        var desk = WaitingDesk()
        desk.reply()
        desk.edit("+1") { $0.kind = HistoryItem.Edited.reactionKind }
        desk.edit("") {
            $0.extras = MessageExtras(enclosure: .location(Location(latitude: 1, longitude: 2)))
        }
        #expect(desk.session.unansweredSince == nil && desk.session.last?.from == .agent)
        desk.world.done(.complete(desk.id, by: desk.ana, version: desk.session.version))
        try desk.go(to: 5)
        desk.edit("Main Street 7")
        #expect(desk.session.state == .assigned && !desk.session.isEditedAfterCompletion)
        #expect(desk.world.state.unanswered(in: desk.project).count == 1)
    }

    @Test func `Waits from before level 4 are known after the raise`() throws {
        var world = World()
        world.done(.raiseLevel(to: .third))
        let project = world.project([world.agent("ana")])
        let (id, start) = (world.write(project, user: 1), world.time)
        world.pass(milliseconds: 5000)
        world.done(.raiseLevel(to: .fourth))
        world.change(project) { $0.replyTargetMilliseconds = 1000 }
        #expect(world.state.unanswered(in: project) == UnansweredLoad(count: 1, since: start))
        world.pass(milliseconds: 999)
        #expect(world.state.session(id)?.isOverdue == false)
        world.pass(milliseconds: 1)
        #expect(world.state.session(id)?.isOverdue == true)
    }

    @Test func `The out-of-hours message goes out once per closed period`() throws {
        var desk = WaitingDesk()
        var book = DeskBook()
        book.outOfHours = "We are closed"
        desk.world.done(.setDeskBook(desk.project, by: nil, book))
        desk.open(0..<10, 100..<110)
        func told(after seconds: Int64) throws -> Int {
            try desk.go(to: seconds)
            desk.world.write(desk.project, user: 1)
            return desk.world.state.outbox(of: desk.session.chat).count { $0.agent == .automatic }
        }
        #expect(try [5, 10, 20].map(told) == [0, 1, 1])
        desk.open(100..<110, zone: "Europe/London")
        desk.world.done(.complete(desk.id, by: desk.ana, version: desk.session.version))
        #expect(try [60, 105, 120, 130].map(told) == [1, 1, 2, 2])
        #expect(desk.session.unansweredSince == desk.time(60), "it is no answer")
    }
}
