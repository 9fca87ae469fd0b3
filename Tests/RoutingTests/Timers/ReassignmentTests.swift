import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// A customer who has waited too long for one agent moves to another.
@Suite struct ReassignmentTests {
    // MARK: First reply

    @Test func `A lead that reaches a locked screen moves at the first-reply deadline`() throws {
        var day = Workday(2) { $0.timers.firstReplyMilliseconds = 120_000 }
        day.lockScreen(0)
        day.pass(seconds: 30)
        let session = day.write()
        day.pass(seconds: 119)
        #expect(day.owner(session) == 0)
        try day.check()
        day.pass(seconds: 1)
        #expect(day.owner(session) == 1 && !day.isAlerted(session))
        let lost = day.world.state.lostSessions(of: day[0], at: day.world.time)
        #expect(lost.map(\.session) == [session] && lost.map(\.reason) == [.unanswered])
        try day.check()
    }

    @Test func `While nobody is present the timer pauses, and managers are alerted in time`() throws
    {
        var day = Workday(2) { $0.timers.firstReplyMilliseconds = 120_000 }
        let session = day.write()
        day.pass(seconds: 20)
        for place in 0...1 { day.setAway(place) }
        day.pass(seconds: 99)
        #expect(!day.isAlerted(session))
        try day.check()
        day.pass(seconds: 1)
        #expect(day.isAlerted(session))
        day.pass(seconds: 600)
        day.setAway(1, false)
        day.pass(seconds: 99)
        #expect(day.owner(session) == 0)
        day.pass(seconds: 1)
        #expect(day.owner(session) == 1)
    }

    @Test func `Colleagues who have not missed the wait come before the best language`() {
        var day = Workday(4) {
            ($0.timers.firstReplyMilliseconds, $0.timers.firstReplyMoves) = (60_000, 4)
        }
        day.world.tag(day.project, [["lang:de"], [], [], []])
        let session = day.write()
        var owners = [day.owner(session)]
        for _ in 0..<5 {
            day.pass(seconds: 60)
            owners.append(day.owner(session))
        }
        #expect(owners[0] == 0 && Set(owners[1...3]) == [1, 2, 3] && owners[4...] == [0, 0])
        #expect(day.isAlerted(session))
    }

    @Test func `A late session takes the first free slot in the order of its wait`() throws {
        var day = Workday(2) { ($0.timers.firstReplyMilliseconds, $0.openLimit) = (60_000, 1) }
        let late = day.write(1)
        let busy = day.answered(2)
        day.setAway(0)
        day.pass(seconds: 30)
        let newer = day.write(3)
        day.pass(seconds: 30)
        #expect(day.owner(late) == 0 && day.isAlerted(late))
        try day.check()
        day.complete(busy)
        #expect(day.owner(late) == 1 && day.owner(newer) == nil)
        try day.check()
    }

    @Test func `A late session stays once it is answered, or the timer is turned off`() {
        var day = Workday(2) { $0.timers.firstReplyMilliseconds = 60_000 }
        day.setAway(1)
        let sessions = [day.write(1), day.write(2)]
        day.pass(seconds: 60)
        day.reply(sessions[0])
        day.world.change(day.project) { $0.timers.firstReplyMilliseconds = nil }
        day.setAway(1, false)
        #expect(sessions.map(day.owner) == [0, 0])
    }

    @Test func `A late session keeps to its pool until the pool's time is up`() throws {
        var day = Workday(2) { $0.timers.firstReplyMilliseconds = 60_000 }
        let (kept, freed) = (day.write(1, pool: [0]), day.write(2, pool: [0], until: 300_000))
        day.setAway(0)
        day.pass(seconds: 299)
        #expect([kept, freed].map(day.owner) == [0, 0] && day.isAlerted(kept))
        try day.check()
        day.pass(seconds: 1)
        #expect([kept, freed].map(day.owner) == [0, 1])
    }

    @Test func `A late session moves when its customer loses the tag that chose its pool`() throws {
        var day = Workday(2) { $0.timers.firstReplyMilliseconds = 60_000 }
        var tag = CustomerTag(name: "vip")
        tag.pool = day.world.pool(day.project, "vip", MemberRule(agents: [day[0]]))
        day.world.done(.profile(.setSchema(day.project, by: nil, CustomerSchema(tags: [tag]))))
        let session = day.write()
        let chat = Chat(project: day.project, user: TelegramID(1))
        var change = ProfileChange()
        change.addTags = [1]
        day.world.done(.profile(.change(chat, by: nil, change)))
        day.pass(seconds: 60)
        #expect(day.owner(session) == 0 && day.isAlerted(session))
        (change.replacesTags, change.addTags) = (true, [])
        day.world.done(.profile(.change(chat, by: nil, change)))
        #expect(day.owner(session) == 1)
        try day.check()
    }

    @Test func `Sending an earlier reply again leaves the colleague their full time`() throws {
        var day = Workday(3) { $0.timers.firstReplyMilliseconds = 60_000 }
        day.pass(seconds: 600)
        let session = day.write()
        let reply = OutboxID(day.world.done(.reply(session, by: day[0], text: "hello")))
        day.world.done(.startSending([reply], epoch: day.world.state.epoch))
        day.world.done(
            .finishSending(
                reply, epoch: day.world.state.epoch, .failed(reason: "no", unreachable: nil)))
        day.world.done(.giveBack(session, by: day[0], version: day.world.version(session)))
        day.pass(seconds: 30)
        day.world.done(.resend(reply, by: day[1]))
        #expect(day.world.state.session(session)!.isAnswered)
        day.pass(seconds: 29)
        #expect(day.owner(session) == 1)
        try day.check()
        day.pass(seconds: 1)
        #expect(day.owner(session) == 2 && day.moves(session) == [.unanswered])
    }

    @Test(arguments: ["complete", "unassign", "withdraw"])
    func `Taking an action back does not stop the first-reply timer`(action: String) throws {
        var day = Workday(2) { $0.timers.firstReplyMilliseconds = 120_000 }
        day.setAway(1)
        let session = day.write()
        switch action {
        case "complete":
            day.complete(session)
            day.world.done(.reopen(session, by: day[0], version: day.world.version(session)))
        case "unassign":
            day.world.done(.giveBack(session, by: day[0], version: day.world.version(session)))
            day.world.done(.claim(session, by: day[0], version: day.world.version(session)))
        default:
            let message = day.world.done(.reply(session, by: day[0], text: "."))
            day.world.done(.reviseQueued(OutboxID(message), by: day[0], .deletion, nil))
        }
        day.setAway(1, false)
        day.pass(seconds: 119)
        #expect(day.owner(session) == 0)
        try day.check()
        day.pass(seconds: 1)
        #expect(day.owner(session) == 1 && day.moves(session) == [.unanswered])
    }

    @Test func `A later message and a colleague's claim have no first-reply timer`() {
        var day = Workday(3) { $0.timers.firstReplyMilliseconds = 120_000 }
        for place in 1...2 { day.setAway(place) }
        let (later, claimed) = (day.answered(1), day.write(2))
        day.write(1)
        day.world.done(.giveBack(claimed, by: day[0], version: day.world.version(claimed)))
        day.world.done(.claim(claimed, by: day[1], version: day.world.version(claimed)))
        day.setAway(2, false)
        day.pass(seconds: 600)
        #expect([later, claimed].map(day.owner) == [0, 1])
    }

    @Test func `A miss counts although the session could not move`() {
        var day = Workday(3) { ($0.replyTargetMilliseconds, $0.reassignOverdue) = (60_000, true) }
        for place in 1...2 { day.setAway(place) }
        let session = day.write()
        day.pass(seconds: 60)
        day.transfer(session, to: 1)
        for place in 1...2 { day.setAway(place, false) }
        for user in 2...3 { _ = day.answered(Int64(user)) }
        day.pass(seconds: 60)
        #expect(day.owner(session) == 2)
    }

    // MARK: Absent agents

    @Test(arguments: [true, false])
    func `An agent who is away or hidden is warned, and has the time from the oldest message`(
        isAway: Bool
    ) throws {
        var day = Workday(2) { $0.reassignWhenAway = true }
        let session = day.answered()
        if isAway { day.setAway(0) } else { day.lockScreen(0) }
        day.pass(seconds: 3600)
        let due = day.world.time.adding(milliseconds: 900_000)
        func warning() -> LogTime? {
            day.world.state.reassignmentTime(of: day.world.state.session(session)!)
        }
        for _ in 0..<3 {
            day.write()
            #expect(warning() == nil)
            day.pass(seconds: 150)
        }
        #expect(warning() == due)
        try day.check()
        day.pass(seconds: 449)
        #expect(day.owner(session) == 0)
        day.pass(seconds: 1)
        #expect(day.owner(session) == 1 && day.moves(session) == [.away])
    }

    @Test func `An agent who returns after the warning keeps the session, and is warned again`() {
        var day = Workday(2) { $0.reassignWhenAway = true }
        let session = day.write()
        for _ in 0..<2 {
            day.setAway(0)
            day.pass(seconds: 899)
            #expect(day.world.state.session(session)!.timer.warnedAt != nil)
            day.setAway(0, false)
            #expect(day.world.state.session(session)!.timer.warnedAt == nil)
        }
        #expect(day.moves(session).isEmpty)
    }

    @Test func `A locked laptop that goes to sleep gains no time`() {
        var day = Workday(2) {
            ($0.reassignWhenAway, $0.hiddenGraceMilliseconds) = (true, 0)
            $0.timers.goneMilliseconds = 900_000
        }
        let session = day.write()
        day.lockScreen(0)
        day.pass(seconds: 420)
        day.goOffline(0)
        day.pass(seconds: 479)
        #expect(day.owner(session) == 0)
        day.pass(seconds: 1)
        #expect(day.owner(session) == 1)
    }

    @Test func `A laptop that wakes now and then does not keep a session`() {
        var day = Workday(2) { ($0.reassignWhenAway, $0.hiddenGraceMilliseconds) = (true, 0) }
        let session = day.write()
        for _ in 0..<4 {
            day.goOffline(0)
            day.pass(seconds: 290)
            day.lockScreen(0)
            day.pass(seconds: 10)
        }
        #expect(day.owner(session) == 1)
    }

    @Test func `With the switch off managers are alerted, and turning it on warns first`() throws {
        var day = Workday(2)
        let session = day.answered()
        day.setAway(0)
        day.write()
        day.pass(seconds: 899)
        #expect(!day.isAlerted(session))
        day.pass(seconds: 1)
        #expect(day.isAlerted(session))
        day.pass(seconds: 3600)
        try day.check()
        day.world.change(day.project) { $0.reassignWhenAway = true }
        day.pass(seconds: 449)
        #expect(day.owner(session) == 0)
        day.pass(seconds: 1)
        #expect(day.owner(session) == 1)
    }

    @Test func `A snoozed session waits, and its time begins when it wakes`() {
        var day = Workday(2) { $0.reassignWhenAway = true }
        let session = day.answered()
        let until = day.world.time.adding(milliseconds: 3_600_000)
        day.world.done(.snoozing(.snooze(session, by: day[0], version: 2, until: until)))
        day.setAway(0)
        day.pass(seconds: 3600 + 899)
        #expect(day.owner(session) == 0)
        day.pass(seconds: 1)
        #expect(day.owner(session) == 1)
    }

    @Test func `A busy team gets an offline agent's session before newer ones`() throws {
        var day = Workday(2) { $0.openLimit = 1 }
        let left = day.write(1)
        let busy = day.write(2)
        day.work(1)
        day.goOffline(0)
        day.pass(seconds: 60)
        let newer = day.write(3)
        day.pass(seconds: 840)
        #expect(day.owner(left) == nil && day.isAlerted(left))
        try day.check()
        day.complete(busy)
        #expect(day.owner(left) == 1 && day.owner(newer) == nil)
    }

    @Test func `A session never circles among the absent members of a pool`() throws {
        var day = Workday(3) {
            ($0.mode, $0.timers.firstReplyMilliseconds) = (.onlineFirst, 60_000)
        }
        for place in 0...1 { day.goOffline(place) }
        let session = day.write(1, pool: [0, 1])
        #expect(day.owner(session) == 0)
        day.pass(seconds: 7200)
        #expect(day.owner(session) == nil && day.moves(session) == [.gone])
        #expect(day.isAlerted(session))
        try day.check()
        day.show(1)
        #expect(day.owner(session) == 1)
    }

    @Test func `Outside business hours an empty office alerts nobody`() throws {
        var day = Workday(1)
        day.open(0..<60, 7200..<9000, outside: .route)
        let session = day.write()
        day.goOffline(0)
        day.pass(seconds: 7200 + 899)
        #expect(!day.isAlerted(session))
        try day.check()
        day.pass(seconds: 1)
        #expect(day.isAlerted(session))
    }

    // MARK: Transfers

    @Test func `A transfer to an absent colleague holds until the customer writes again`() throws {
        var day = Workday(2)
        day.goOffline(1)
        let session = day.answered()
        day.transfer(session, to: 1)
        day.pass(seconds: 7200)
        day.write()
        day.pass(seconds: 899)
        #expect(day.owner(session) == 1)
        try day.check()
        day.pass(seconds: 1)
        #expect(day.owner(session) == 0)
    }

    @Test func `A missed reply target ends the hold, if it reassigns`() throws {
        var day = Workday(2) { ($0.reassignOverdue, $0.replyTargetMilliseconds) = (true, 60_000) }
        day.goOffline(1)
        let session = day.write()
        day.pass(seconds: 30)
        day.transfer(session, to: 1)
        day.pass(seconds: 59)
        #expect(day.owner(session) == 1)
        day.pass(seconds: 1)
        #expect(day.owner(session) == 0 && day.moves(session) == [.overdue])
        try day.check()
    }

    @Test func `The hold of an unanswered session outlasts other limits, but alerts managers`() {
        var day = Workday(2) { ($0.reassignWhenAway, $0.replyTargetMilliseconds) = (true, 60_000) }
        day.goOffline(1)
        let session = day.write()
        day.transfer(session, to: 1)
        day.pass(seconds: 3600)
        #expect(day.owner(session) == 1 && day.world.state.session(session)!.isAlerted)
        day.write()
        #expect(day.owner(session) == 0)
    }

    @Test func `The hold ends when the colleague has been back`() {
        var day = Workday(2)
        day.goOffline(1)
        let session = day.write()
        day.transfer(session, to: 1)
        day.show(1)
        day.goOffline(1)
        day.pass(seconds: 900)
        #expect(day.owner(session) == 0)
    }

    @Test func `The colleague's return also ends the hold of an answered session`() throws {
        var day = Workday(2)
        day.goOffline(1)
        let session = day.write()
        let reply = day.world.done(.reply(session, by: day[0], text: "."))
        day.transfer(session, to: 1)
        day.pass(seconds: 3600)
        #expect(day.owner(session) == 1 && day.world.state.session(session)!.timer.isReminder)
        try day.check()
        day.show(1)
        day.goOffline(1)
        day.world.done(.startSending([OutboxID(reply)], epoch: day.world.state.epoch))
        day.world.done(
            .finishSending(
                OutboxID(reply), epoch: day.world.state.epoch,
                .failed(reason: "no", unreachable: nil)))
        day.pass(seconds: 900)
        #expect(day.owner(session) == 0)
        try day.check()
    }

    // MARK: Reply target

    @Test func `A missed target moves a later message, and each agent has the full time`() throws {
        var day = Workday(4) { ($0.replyTargetMilliseconds, $0.reassignOverdue) = (300_000, true) }
        let session = day.answered()
        day.write()
        day.pass(seconds: 200)
        day.transfer(session, to: 3)
        var owners: [Int?] = []
        for _ in 0..<3 {
            day.pass(seconds: 299)
            owners.append(day.owner(session))
            day.pass(seconds: 1)
            try day.check()
        }
        #expect(owners == [3, 1, 2] && day.moves(session) == [.overdue, .overdue])
    }

    @Test func `By default a missed target moves nothing`() {
        var day = Workday(2) { $0.replyTargetMilliseconds = 60_000 }
        let session = day.write()
        day.pass(seconds: 600)
        #expect(day.owner(session) == 0 && day.world.state.session(session)!.isOverdue)
    }

    @Test func `Where agents claim, a missed target returns the session to the queue`() {
        var day = Workday(2) {
            ($0.claimOnly, $0.replyTargetMilliseconds, $0.reassignOverdue) = (true, 60_000, true)
        }
        let session = day.write()
        day.world.done(.claim(session, by: day[0], version: 1))
        day.pass(seconds: 60)
        #expect(day.world.state.waiting(in: day.project, limit: 5) == [session])
    }

    // MARK: Pools, upgrades and limits

    @Test(arguments: [0, 300_000] as [Int64])
    func `A pool's time does not run while sessions are held`(until: Int64) throws {
        var day = Workday(2)
        day.open(3600..<9000)
        let session = day.write(1, pool: [1], until: until)
        day.pass(seconds: 1800)
        try day.check()
        day.pass(seconds: 1800)
        #expect(day.owner(session) == 1)
    }

    @Test func `A pool's time adds up over a night, also if the hours are resolved again`() {
        var day = Workday(2)
        day.setAway(1)
        day.open(0..<100, 3600..<9000)
        let session = day.write(1, pool: [1], until: 300_000)
        day.pass(seconds: 1800)
        day.open(1800..<7200)
        day.pass(seconds: 1800 + 199)
        #expect(day.owner(session) == nil)
        day.pass(seconds: 1)
        #expect(day.owner(session) == 0)
    }

    @Test(arguments: ["open early", "route", "remove"])
    func `A change of the hours does not change the time that was held`(change: String) throws {
        var day = Workday(2)
        day.setAway(1)
        day.open(7200..<9000)
        let session = day.write(1, pool: [1], until: 300_000)
        day.pass(seconds: 1800)
        switch change {
        case "open early": day.open(-7200..<9000)
        case "route": day.open(7200..<9000, outside: .route)
        default: day.world.change(day.project) { $0.hours = nil }
        }
        day.pass(seconds: 299)
        #expect(day.owner(session) == nil)
        try day.check()
        day.pass(seconds: 1)
        #expect(day.owner(session) == 0)
    }

    @Test func `Raising the level restarts the running timers`() throws {
        var day = Workday(3, level: .sixth) { $0.timers.firstReplyMilliseconds = 120_000 }
        let (paused, later) = (day.write(1), day.answered(2))
        day.write(2)
        day.setAway(0)
        day.goOffline(1)
        day.pass(seconds: 600)
        day.world.done(.raiseLevel(to: .seventh))
        try day.check()
        day.pass(seconds: 119)
        #expect(day.owner(paused) == 0)
        day.pass(seconds: 1)
        #expect(day.owner(paused) == 2 && day.owner(later) == 1)
        day.reply(paused)
        day.pass(seconds: 780)
        #expect(day.owner(later) == 2)
        try day.check()
    }

    @Test func `An agent's last losses are kept until the session returns`() {
        var day = Workday(2)
        day.setAway(1)
        let sessions = (1...Int64(LostSession.limit + 5)).map { day.write($0) }
        day.setAway(1, false)
        day.goOffline(0)
        day.pass(seconds: 900)
        day.transfer(sessions.last!, to: 0)
        let lost = day.world.state.lostSessions(of: day[0], at: day.world.time)
        #expect(lost.map(\.session) == sessions.suffix(LostSession.limit).dropLast())
    }
}
