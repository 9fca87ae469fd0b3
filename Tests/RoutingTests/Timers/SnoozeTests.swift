import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Snoozed sessions: capacity, timers, waking, and everything else that ends a snooze.
@Suite struct SnoozeTests {
    /// Two agents who are online, a manager, and one session of Ana's, whose customer has written
    /// again after her answer.
    private struct Team {
        var world = World()
        let ana, wei, chief: AgentID
        let project: ProjectID
        let session: SessionID

        init(level: FeatureLevel = .newest, _ change: (inout ProjectSettings) -> Void = { _ in }) {
            world.done(.raiseLevel(to: level))
            (ana, wei) = (world.agent("ana"), world.agent("wei"))
            chief = world.agent("chief", isAdmin: true)
            project = world.project([ana, wei], change)
            world.show(ana, wei)
            session = world.write(project, user: 1)
            guard level.has(.answerFirst) else { return }
            let reply = OutboxID(world.done(.reply(session, by: ana, text: "hello")))
            world.done(.startSending([reply], epoch: world.state.epoch))
            world.done(.finishSending(reply, epoch: world.state.epoch, .sent(messageID: 6)))
            world.write(project, user: 1)
        }

        var current: Session { world.state.session(session)! }
        var lastItem: HistoryItem.What? { world.history(session).last?.what }

        @discardableResult
        mutating func snooze(seconds: Int64, by agent: AgentID? = nil) -> Outcome {
            let until = world.time.adding(milliseconds: seconds * 1000)
            return world.apply(
                .snoozing(
                    .snooze(session, by: agent ?? ana, version: current.version, until: until)))
        }

        /// Time passes while the pages of these agents stay open.
        mutating func pass(seconds: Int, _ present: AgentID...) {
            for _ in 0..<seconds {
                world.pass(milliseconds: 1000)
                for agent in present { world.page(agent, isVisible: true) }
            }
        }

        func check() throws {
            world.state.checkInvariants()
            #expect(try world.rebuilt() == world.state)
        }
    }

    @Test func `A snooze frees capacity at once, and waking may exceed the limit`() throws {
        var team = Team { $0.openLimit = 1 }
        team.world.write(team.project, user: 2)
        let third = team.world.write(team.project, user: 3)
        #expect(team.world.owner(third) == nil)
        team.snooze(seconds: 5)
        #expect(team.world.owner(third) == team.ana)
        #expect(team.world.state.load(of: team.ana) == 1)
        #expect(team.world.state.projectLoads(at: team.world.time)[0].snoozedSessions == 1)
        try team.check()
        team.pass(seconds: 5, team.ana, team.wei)
        #expect(team.lastItem == .woke(.time) && team.current.wokeAt == team.world.time)
        #expect(team.world.state.activeSessions(of: team.ana) == [team.session, third])
        let fourth = team.world.write(team.project, user: 4)
        #expect(team.world.reasons(fourth, team.ana) == .atCapacity)
        try team.check()
    }

    @Test func `Auto-completion restarts when a woken session is opened; a reply ends no snooze`()
        throws
    {
        var team = Team { $0.timers.completeMilliseconds = 3000 }
        team.snooze(seconds: 10)
        team.world.done(.reply(team.session, by: team.ana, text: "tomorrow"))
        #expect(team.current.isSnoozed)
        team.pass(seconds: 20, team.ana)
        team.world.done(.phone(.opened(team.session, by: team.ana)))
        team.pass(seconds: 2, team.ana)
        #expect(team.current.state == .assigned && !team.current.isSnoozed)
        team.pass(seconds: 1, team.ana)
        #expect(team.lastItem == .autoCompleted)
        try team.check()
    }

    @Test func `At level 7, the first-reply timer restarts after a snooze`() throws {
        var team = Team(level: .seventh) { $0.timers.firstReplyMilliseconds = 3000 }
        team.snooze(seconds: 10)
        team.pass(seconds: 12, team.ana, team.wei)
        #expect(team.current.owner == team.ana)
        team.pass(seconds: 1, team.ana, team.wei)
        #expect(team.lastItem == .rerouted(from: team.ana, because: .unanswered))
        try team.check()
    }

    @Test func `A snooze suspends the customer's wait and the reply target`() throws {
        var team = Team { $0.replyTargetMilliseconds = 5000 }
        let since = team.current.unansweredSince
        team.pass(seconds: 2, team.ana)
        team.snooze(seconds: 10)
        #expect(team.world.state.unanswered(in: team.project).count == 0)
        team.pass(seconds: 12, team.ana)
        #expect(team.current.unansweredSince == since && !team.current.isOverdue)
        team.pass(seconds: 1, team.ana)
        #expect(team.current.isOverdue)
        try team.check()
    }

    @Test(arguments: [(FeatureLevel.seventh, 9), (.eighth, 11)])
    func `An offline agent keeps a snoozed session until it is due`(
        level: FeatureLevel, seconds: Int
    ) throws {
        var team = Team(level: level) { $0.timers.goneMilliseconds = 2000 }
        team.snooze(seconds: 10)
        team.world.hide(team.ana)
        team.pass(seconds: seconds, team.wei)
        #expect(team.current.owner == team.ana)
        team.pass(seconds: 1, team.wei)
        #expect(team.current.owner == team.wei && team.current.wokeAt != nil)
        #expect(team.lastItem == .rerouted(from: team.ana, because: .gone))
        try team.check()
    }

    @Test func `At level 7, a session that wakes while nobody is online joins the queue`() throws {
        var team = Team(level: .seventh)
        team.world.done(.reply(team.session, by: team.ana, text: "tomorrow"))
        team.snooze(seconds: 3)
        for agent in [team.ana, team.wei] { team.world.hide(agent) }
        team.pass(seconds: 3)
        #expect(team.current.waitingSince == team.world.time)
        try team.check()
        team.world.show(team.ana)
        #expect(team.current.owner == team.ana)
    }

    @Test(arguments: [false, true])
    func `A customer's message or edit wakes the session`(isEdit: Bool) throws {
        var team = Team()
        team.snooze(seconds: 3600)
        let message = team.world.message(1, "one more thing")
        _ = team.world.update(team.project, isEdit ? .edit(message) : .message(message))
        #expect(team.world.history(team.session).contains { $0.what == .woke(.customer) })
        #expect(team.current.owner == team.ana && !team.current.isSnoozed)
        try team.check()
    }

    @Test func `An answer that fails wakes the session`() throws {
        var team = Team()
        let since = team.current.unansweredSince
        let reply = OutboxID(team.world.done(.reply(team.session, by: team.ana, text: "tomorrow")))
        team.snooze(seconds: 3600)
        let epoch = team.world.state.epoch
        team.world.done(.startSending([reply], epoch: epoch))
        team.world.done(
            .finishSending(reply, epoch: epoch, .failed(reason: "no", unreachable: nil)))
        #expect(team.lastItem == .woke(.lostAnswer) && team.current.wokeAt != nil)
        #expect(team.current.owner == team.ana && team.current.unansweredSince == since)
        try team.check()
    }

    @Test func `Whatever takes the session from its agent ends the snooze`() throws {
        let actions: [(Team) -> Command] = [
            { .giveBack($0.session, by: $0.ana, version: $0.current.version) },
            { .complete($0.session, by: $0.ana, version: $0.current.version) },
            {
                .transfer(
                    $0.session, by: $0.ana, to: $0.wei, version: $0.current.version, remark: "",
                    confirmed: true)
            },
            { .setMembers($0.project, by: nil, [Member(agent: $0.wei, permissions: .reply)]) },
            { .lifecycle(.setLifecycle(.agent($0.ana), by: nil, .archived)) },
            { .lifecycle(.setLifecycle(.project($0.project), by: nil, .archived)) },
            { .erasure(.eraseCustomer(TelegramID(1), of: $0.project, by: $0.chief)) },
        ]
        for action in actions {
            var team = Team()
            team.snooze(seconds: 3600)
            team.world.done(action(team))
            #expect(!team.current.isSnoozed && team.current.owner != team.ana)
            #expect(team.world.state.snoozedSessions(of: team.ana).isEmpty)
            try team.check()
        }
    }

    @Test func `Only the owner or a manager snoozes, and only within the limit`() throws {
        var team = Team()
        #expect(team.snooze(seconds: 5, by: team.wei) == .refused(.ownedBy(team.ana)))
        for seconds in [0, -1, Snooze.maxDays * 86_400 + 1] {
            #expect(team.snooze(seconds: seconds) == .refused(.invalid("the end of the snooze")))
        }
        let wake = Command.snoozing(
            .wake(team.session, by: team.ana, version: team.current.version))
        #expect(team.world.apply(wake) == .refused(.wrongState))
        #expect(team.snooze(seconds: 5, by: team.chief).isDone)
        team.world.done(wake)
        #expect(team.lastItem == .woke(.agent(team.ana)) && team.current.wokeAt == nil)
        try team.check()
    }

    @Test func `A snooze from a wrong clock keeps its duration after a time reset`() throws {
        var team = Team()
        let trueTime = team.world.time
        team.world.time = trueTime.adding(milliseconds: 5000)
        team.snooze(seconds: 60)
        team.world.time = trueTime
        team.world.done(.resetTime)
        #expect(team.current.snooze?.until == trueTime.adding(milliseconds: 60_000))
        try team.check()
    }
}
