import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Head starts and transfers to a pool, which both separate a session's place from its timers.
@Suite struct HeadStartTests {
    private var day = Workday(3) { $0.timers.completeMilliseconds = 60_000 }

    private var queue: [SessionID] { day.world.state.waiting(in: day.project, limit: 10) }

    private mutating func write(_ user: Int64, headStart: UInt32, pool: PoolID? = nil) -> SessionID
    {
        var settings = LinkSettings(code: Text("c\(user)"), name: "ad", project: day.project)
        var terms = LinkTerms()
        (settings.pool, terms.headStartSeconds) = (pool, headStart)
        let link = LinkID(day.world.done(.makeLink(by: nil, settings, terms)))
        return day.world.write(day.project, user: user, start: day.world.click(link))
    }

    private mutating func billing(_ places: [Int], acceptsTransfers: Bool = true) -> PoolID {
        let settings = PoolSettings(
            name: Text("pool\(day.world.index)"), only: MemberRule(agents: places.map { day[$0] }),
            untilMilliseconds: 300_000, acceptsTransfers: acceptsTransfers)
        return PoolID(day.world.done(.createPool(by: nil, day.project, settings)))
    }

    private mutating func transfer(_ session: SessionID, to pool: PoolID) -> Outcome {
        day.world.apply(
            .transfer(
                session, by: day.world.owner(session)!, to: .pool(pool),
                version: day.world.version(session), remark: "refund"))
    }

    @Test mutating func `A head start passes only those who have waited less`() throws {
        for place in 0...2 { day.setAway(place) }
        let old = day.write(1)
        day.pass(seconds: 600)
        let recent = day.write(2)
        day.pass(seconds: 60)
        let special = write(3, headStart: 300)
        #expect(queue == [old, special, recent])
        #expect(day.world.state.session(special)?.waitingSince == day.world.time)
        try day.check()
        day.world.limit(day[0], open: 2)
        day.setAway(0, false)
        #expect(queue == [recent])
    }

    @Test mutating func `A head start advances no timer, and delays none`() throws {
        day.world.change(day.project) { $0.assignOffline = .after(milliseconds: 120_000) }
        for place in 0...2 { day.setAway(place) }
        let plain = day.write(1)
        day.pass(seconds: 60)
        let special = write(2, headStart: 3600)
        day.pass(seconds: 60)
        #expect(queue == [special] && day.owner(plain) != nil)
        day.pass(seconds: 60)
        #expect(queue.isEmpty)
        day.setAway(0, false)
        day.world.change(day.project) { $0.assignOffline = nil }
        let pooled = write(3, headStart: 3600, pool: billing([1]))
        day.pass(seconds: 299)
        try day.check()
        #expect(queue == [pooled])
        day.pass(seconds: 1)
        #expect(day.owner(pooled) == 0)
    }

    @Test mutating func `A tag gives a waiting customer its head start at once`() throws {
        var tag = CustomerTag(name: "vip")
        tag.headStartSeconds = 600
        day.world.done(.profile(.setSchema(day.project, by: nil, CustomerSchema(tags: [tag]))))
        for place in 0...2 { day.setAway(place) }
        let (first, second) = (day.write(1), write(2, headStart: 0))
        var change = ProfileChange()
        change.addTags = [1]
        let chat = Chat(project: day.project, user: TelegramID(2))
        day.world.done(.profile(.change(chat, by: nil, change)))
        #expect(queue == [second, first])
        try day.check()
        change.replacesTags = true
        change.addTags = []
        day.world.done(.profile(.change(chat, by: nil, change)))
        #expect(queue == [first, second])
    }

    @Test mutating func `A transfer goes to a free member of the pool until it is completed`() {
        let (session, pool) = (day.answered(), billing([0, 2]))
        #expect(transfer(session, to: pool).isDone && day.owner(session) == 2)
        let record = day.records(session).last!
        #expect((record.reason, record.previous, record.actor) == (.transfer, day[0], day[0]))
        day.pass(seconds: 600)
        #expect(day.owner(session) == 2)
        day.complete(session)
        #expect(day.world.state.session(session)?.pool == nil)
    }

    @Test mutating func `It keeps its place, and the pool's time starts at the transfer`() throws {
        let (session, pool) = (day.write(1), billing([2]))
        let place = day.world.state.session(session)!.queuePlace
        day.setAway(2)
        day.pass(seconds: 900)
        day.reply(session)
        #expect(transfer(session, to: pool).isDone)
        #expect(day.world.state.session(session)?.queuePlace == place)
        day.pass(seconds: 299)
        #expect(queue == [session])
        try day.check()
        day.pass(seconds: 1)
        #expect(day.owner(session) == 1 && day.records(session).last?.reason == .transfer)
    }

    @Test mutating func `A link does not take a waiting session out of the pool`() {
        let (session, pool) = (day.answered(), billing([2]))
        day.setAway(2)
        #expect(transfer(session, to: pool).isDone)
        let clicked = write(1, headStart: 0)
        #expect(clicked == session && day.owner(session) == nil)
        #expect(day.world.state.session(session)?.pool == pool)
    }

    @Test mutating func `A pool must accept transfers, and have a colleague`() {
        let session = day.write()
        let closed = billing([1], acceptsTransfers: false)
        #expect(transfer(session, to: closed) == .refused(.invalid("the pool of a transfer")))
        #expect(transfer(session, to: billing([0])) == .refused(.noCandidate))
        #expect(day.owner(session) == 0)
    }
}
