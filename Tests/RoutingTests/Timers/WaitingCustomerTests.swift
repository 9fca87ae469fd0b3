import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// What a project with untouched settings does for a customer who waits (level 8).
@Suite struct WaitingCustomerTests {
    private var world = World.newest
    private let ana: AgentID
    private let ben: AgentID
    private let project: ProjectID
    /// The agents whose consoles are open, and those among them who use them.
    private var open: [AgentID]
    private var busy: [AgentID]

    init() {
        (ana, ben) = (world.agent("ana"), world.agent("ben"))
        project = world.project([ana, ben]) { $0 = .standard(name: "shop", botUsername: "") }
        (open, busy) = ([ana, ben], [ben])
        world.show(ana, ben)
    }

    private mutating func pass(minutes: Int) {
        for _ in 0..<minutes * 2 {
            world.pass(milliseconds: 30_000)
            for agent in open {
                world.page(agent, isVisible: true, isTouched: busy.contains(agent))
            }
        }
        world.state.checkInvariants()
        #expect((try? world.rebuilt()) == world.state)
    }

    /// A session that its agent has answered.
    private mutating func answered(_ user: Int64 = 1) -> SessionID {
        let id = world.write(project, user: user)
        world.done(.reply(id, by: world.owner(id)!, text: "Hello"))
        return id
    }

    private mutating func snooze(_ id: SessionID, minutes: Int64) -> Outcome {
        let until = world.time.adding(milliseconds: minutes * 60_000)
        return world.apply(
            .snoozing(.snooze(id, by: ana, version: world.version(id), until: until)))
    }

    private mutating func deliver(_ result: DeliveryResult) {
        let reply = world.due()[0]
        world.done(.startSending([reply], epoch: world.state.epoch))
        world.done(.finishSending(reply, epoch: world.state.epoch, result))
    }

    private func presence(_ agent: AgentID) -> Presence {
        world.state.presence(of: agent, in: project, at: world.time)
    }

    private func isListed(_ id: SessionID) -> Bool { world.state.needsManager(id, in: project) }

    // MARK: Absent agents

    @Test mutating func `An idle agent is warned, loses the customer, and returns with a touch`() {
        let id = answered()
        world.write(project, user: 1)
        pass(minutes: 8)
        #expect(world.state.reassignmentTime(of: world.state.session(id)!) != nil)
        #expect(world.state.awaitsTouch(of: ana) && world.owner(id) == ana)
        pass(minutes: 7)
        #expect(world.owner(id) == ben && presence(ana) == .idle)
        #expect(world.state.lostSessions(of: ana, at: world.time).map(\.reason) == [.idle])
        #expect(world.owners(project, users: 2...3) == [ben, ben])
        busy = [ana, ben]
        pass(minutes: 1)
        #expect(presence(ana) == .receiving)
    }

    @Test mutating func `An answer to another customer restarts the time of an agent`() {
        let (id, _, other) = (answered(1), answered(2), answered(3))
        world.write(project, user: 1)
        pass(minutes: 14)
        world.done(.reply(other, by: ana, text: "One more thing"))
        pass(minutes: 14)
        #expect(world.owner(id) == ana)
        pass(minutes: 1)
        #expect(world.owner(id) == ben)
    }

    @Test mutating func `An unattended console does not go on delaying new customers`() {
        for user: Int64 in 1...8 {
            let id = world.write(project, user: user)
            pass(minutes: 5)
            if let owner = world.owner(id), owner == ben {
                world.done(.reply(id, by: ben, text: "Hi"))
            }
        }
        #expect(presence(ana) == .idle)
    }

    @Test mutating func `The only agent keeps the customer when idle, and managers are alerted`() {
        world.hide(ben)
        open = [ana]
        let id = answered()
        world.write(project, user: 1)
        pass(minutes: 15)
        #expect(world.owner(id) == ana && isListed(id) && presence(ana) == .idle)
    }

    @Test mutating func `A customer of an active agent is listed after an hour`() {
        busy = [ana, ben]
        let id = answered()
        world.write(project, user: 1)
        pass(minutes: 59)
        #expect(!isListed(id))
        pass(minutes: 1)
        #expect(isListed(id) && world.owner(id) == ana)
    }

    enum Trick: CaseIterable { case failedReply, reopening, snoozing, claimingBack }

    @Test(arguments: Trick.allCases)
    mutating func `Nothing but an answer that stands restarts the hour`(trick: Trick) {
        world.done(.setAway(ben, true))
        busy = [ana]
        let id = answered()
        deliver(.sent(messageID: 6))
        world.write(project, user: 1)
        for minutes in [50, 10] {
            #expect(!isListed(id))
            pass(minutes: minutes)
            play(trick, in: id)
        }
        #expect(isListed(id) && world.owner(id) == ana)
        #expect(world.history(id).count { $0.what == .alerted(noReplyFrom: ana) } == 1)
    }

    private mutating func play(_ trick: Trick, in id: SessionID) {
        switch trick {
        case .failedReply:
            world.done(.reply(id, by: ana, text: "."))
            deliver(.failed(reason: "400", unreachable: nil))
        case .reopening:
            world.done(.complete(id, by: ana, version: world.version(id)))
            world.done(.reopen(id, by: ana, version: world.version(id)))
        case .snoozing:
            #expect(snooze(id, minutes: 5).isDone)
            world.done(.snoozing(.wake(id, by: ana, version: world.version(id))))
        case .claimingBack:
            world.done(.giveBack(id, by: ana, version: world.version(id)))
            world.done(.claim(id, by: ana, version: world.version(id)))
        }
    }

    @Test mutating func `In the queue, only the time in which agents are present counts`() {
        world.change(project) { $0.claimOnly = true }
        let id = world.write(project, user: 1)
        pass(minutes: 30)
        for agent in open { world.hide(agent) }
        world.pass(milliseconds: 8 * 3_600_000)
        world.show(ana, ben)
        pass(minutes: 29)
        #expect(!isListed(id))
        pass(minutes: 1)
        #expect(isListed(id))
    }

    @Test
    mutating func `An answered session frees capacity after ten minutes, until it is written in`() {
        world.change(project) { $0.openLimit = 1 }
        let (first, _) = (answered(1), answered(2))
        let waiting = world.write(project, user: 3)
        pass(minutes: 9)
        #expect(world.owner(waiting) == nil)
        pass(minutes: 1)
        #expect(world.owner(waiting) == ana)
        world.write(project, user: 1)
        #expect(world.owner(first) == ana && world.state.load(of: ana) == 2)
    }

    @Test mutating func `No session stays overdue without a target`() {
        world.change(project) { $0.replyTargetMilliseconds = 60_000 }
        let id = world.write(project, user: 1)
        pass(minutes: 2)
        #expect(isListed(id))
        world.change(project) { $0.replyTargetMilliseconds = nil }
        pass(minutes: 1)
        #expect(!isListed(id))
    }

    // MARK: Requests and promises

    @Test mutating func `An edit reopens a completed session`() {
        let id = answered()
        world.done(.complete(id, by: ana, version: world.version(id)))
        _ = world.update(project, .edit(world.message(1, "CANCEL the order")))
        #expect(world.owner(id) == ana && world.state.session(id)?.unansweredSince != nil)
    }

    @Test mutating func `Without seen, only an answered session is completed`() {
        let id = world.write(project, user: 1)
        let complete = Command.ifSeen(
            .complete(id, by: ana, version: world.version(id), seen: SeenCommand.nothing))
        #expect(world.apply(complete) == .refused(.customerWrote))
        world.done(.reply(id, by: ana, text: "Done"))
        world.done(complete)
    }

    @Test mutating func `A snooze needs an earlier answer`() {
        let id = world.write(project, user: 1)
        #expect(snooze(id, minutes: 60) == .refused(.notAnswered))
        world.done(.reply(id, by: ana, text: "I will call you"))
        world.write(project, user: 1, "Thanks")
        #expect(snooze(id, minutes: 60).isDone)
        world.done(.complete(id, by: ana, version: world.version(id)))
        world.write(project, user: 1, "I want to buy another")
        #expect(snooze(id, minutes: 60) == .refused(.notAnswered))
    }

    @Test mutating func `An answered session for an absent colleague lasts until it is opened`() {
        world.change(project) { $0.timers.completeMilliseconds = 600_000 }
        let id = answered()
        world.hide(ben)
        open = [ana]
        world.done(
            .transfer(id, by: ana, to: ben, version: world.version(id), remark: "", confirmed: true)
        )
        pass(minutes: 20)
        #expect(world.owner(id) == ben && isListed(id))
    }

    @Test mutating func `A reminder waits for its agent, and lasts until it is opened`() {
        world.change(project) { $0.timers.completeMilliseconds = 600_000 }
        let id = answered()
        #expect(snooze(id, minutes: 60).isDone)
        world.hide(ana)
        open = [ben]
        pass(minutes: 74)
        #expect(world.owner(id) == ana)
        pass(minutes: 30)
        #expect(world.owner(id) == ben && world.state.session(id)!.isReminder)
        world.done(.phone(.opened(id, by: ben)))
        pass(minutes: 10)
        #expect(world.state.session(id)?.state == .completed)
    }

    @Test mutating func `A reminder outlasts the removal of its agent`() {
        world.change(project) { $0.timers.completeMilliseconds = 600_000 }
        let id = answered()
        #expect(snooze(id, minutes: 600).isDone)
        world.done(.setMembers(project, by: nil, [Member(agent: ben, permissions: .reply)]))
        pass(minutes: 60)
        #expect(world.owner(id) == ben && isListed(id))
    }

    // MARK: The right agent

    /// Ana is the dedicated agent of a customer whose session Ben has now.
    private mutating func covered() -> SessionID {
        world.change(project) { $0.dedicatedAgents = true }
        let id = answered()
        world.done(
            .transfer(id, by: ana, to: ben, version: world.version(id), remark: "", confirmed: true)
        )
        return id
    }

    @Test mutating func `A customer returns to their dedicated agent when a colleague leaves`() {
        let (id, chen) = (covered(), world.agent("chen"))
        world.show(chen)
        world.done(
            .setMembers(
                project, by: nil, [ana, chen].map { Member(agent: $0, permissions: .reply) }))
        #expect(world.owner(id) == ana && world.decision(id).way == .dedicatedAgent)
    }

    @Test mutating func `The dedicated agent finds and reopens a covered session`() {
        let id = covered()
        #expect(!world.state.canSee(ana, id))
        world.done(.complete(id, by: ben, version: world.version(id)))
        let version = world.version(id)
        deliver(.sent(messageID: 6))
        world.done(.eviction(.evict([id])))
        pass(minutes: 1)
        #expect(world.state.canSee(ana, id))
        #expect(
            world.state.sessions(seenBy: ana, in: [project]).newest(before: nil, limit: 9) == [id])
        world.done(.eviction(.restore([world.evicted(id)], readAt: world.index)))
        world.done(.reopen(id, by: ana, version: version))
    }

    @Test
    mutating func `A pool outside the scope gets transfers, and one back ends its restriction`() {
        world.change(project) { $0.scope = .specifiedAgents }
        let members = [ana, ben].map {
            Member(agent: $0, permissions: world.desk, isInScope: $0 == ana)
        }
        world.done(.setMembers(project, by: nil, members))
        let settings = PoolSettings(
            name: "billing", only: MemberRule(agents: [ben]), untilMilliseconds: nil,
            acceptsTransfers: true)
        let pool = PoolID(world.done(.createPool(by: nil, project, settings)))
        let id = answered()
        world.done(.setAway(ben, true))
        world.done(.transfer(id, by: ana, to: .pool(pool), version: world.version(id), remark: ""))
        world.done(.setAway(ben, false))
        #expect(world.owner(id) == ben)
        #expect(world.owners(project, users: 2...3) == [ana, ana])
        world.done(
            .transfer(id, by: ben, to: ana, version: world.version(id), remark: "", confirmed: true)
        )
        #expect(world.state.session(id)?.pool == nil)
    }

    /// Ana and then Ben work a shift, and four leads come in the night. Returns those.
    private mutating func nightAfterTwoShifts(benStays: Bool) -> [SessionID] {
        world.change(project) { $0.mode = .fairShare }
        if !benStays { world.hide(ben) }
        world.hide(ana)
        for agent in [ana, ben] {
            world.show(agent)
            open = benStays && agent == ana ? [ana, ben] : [agent]
            pass(minutes: 40)
            for each in open { world.hide(each) }
            world.pass(milliseconds: 680 * 60_000)
        }
        let leads = (1...4).map { world.write(project, user: $0) }
        world.show(ana)
        return leads
    }

    @Test(arguments: [false, true])
    mutating func `A backlog is held only for those who usually work then`(benWorksThen: Bool) {
        let leads = nightAfterTwoShifts(benStays: benWorksThen)
        #expect(leads.count { world.owner($0) == ana } == (benWorksThen ? 2 : 4))
    }

    @Test mutating func `A backlog is released within the reply target`() {
        world.change(project) { $0.replyTargetMilliseconds = 240_000 }
        let leads = nightAfterTwoShifts(benStays: true)
        (open, busy) = ([ana], [ana])
        pass(minutes: 1)
        #expect(world.state.waitingCount(in: project) == 2)
        pass(minutes: 1)
        #expect(leads.allSatisfy { world.owner($0) == ana })
    }

    // MARK: The raise

    @Test mutating func `The raise gives an existing project the protections`() {
        world = World()
        world.done(.raiseLevel(to: .seventh))
        let agent = world.agent("ana")
        let old = world.project([agent]) { $0.claimOnly = true }
        world.show(agent)
        let id = world.write(old, user: 1)
        world.done(.raiseLevel(to: .eighth))
        let settings = world.state.project(old)!.settings
        #expect(settings.reassignWhenAway && settings.botProgram.handoverCommands == ["/agent"])
        open = [agent]
        pass(minutes: 61)
        #expect(world.state.needsManager(id, in: old))
    }
}
