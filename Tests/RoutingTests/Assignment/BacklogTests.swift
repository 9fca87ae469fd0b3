import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// The leads that arrive while nobody is receiving, in the mode `fairShare`.
@Suite struct BacklogTests {
    /// A team of three that went home some time ago.
    private func office(emptyFor seconds: Int = 7200) -> Workday {
        var day = Workday(3) { ($0.mode, $0.timers.goneMilliseconds) = (.fairShare, nil) }
        for place in 0...2 { day.goOffline(place) }
        day.pass(seconds: seconds)
        return day
    }

    @Test func `The first agent gets their share, and the rest after the period`() throws {
        var day = office()
        day.setWeights([100, 100, 200])
        let backlog = day.newSessions(10)
        day.show(0)
        #expect(day.counts(backlog) == [3, 0, 0])
        #expect(day.claim(backlog[9], by: 0) == .refused(.refusedBy(.backlogShare)))
        #expect(day.leads(2) == [2, 0, 0])
        let end = day.world.time.adding(milliseconds: 1_800_000)
        #expect(
            day.world.state.releases(of: backlog[9], at: day.world.time).found.contains(.time(end)))
        day.pass(seconds: 600)
        day.show(1)
        try day.check()
        day.world.state = try day.world.rebuilt()
        day.pass(seconds: 1199)
        #expect(day.counts(backlog) == [3, 3, 0])
        day.pass(seconds: 1)
        #expect(day.counts(backlog) == [5, 5, 0])
    }

    @Test func `Returning customers do not enlarge a share of the new leads`() throws {
        var day = office()
        day.show(0)
        for user in Int64(1)...12 { day.complete(day.answered(user)) }
        day.goOffline(0)
        day.pass(seconds: 7200)
        let new = day.newSessions(6)
        let returning = (Int64(1)...12).map { day.write($0) }
        day.show(0)
        #expect(day.counts(new) == [2, 0, 0] && day.counts(returning) == [12, 0, 0])
        try day.check()
    }

    @Test func `Nor do an agent's own customers enlarge their share of a colleague's`() {
        var day = office()
        for (place, users) in [(1, Int64(1)...3), (0, 4...12)] {
            day.show(place)
            for user in users { day.complete(day.answered(user)) }
            day.goOffline(place)
        }
        day.pass(seconds: 7200)
        let returning = (Int64(1)...12).map { day.write($0) }
        day.show(0)
        #expect(day.counts(returning) == [10, 0, 0])
    }

    @Test func `Claiming before anybody is receiving is limited too, and starts the period`() {
        var day = office()
        let backlog = day.newSessions(6)
        #expect(backlog.map { day.claim($0, by: 0).isDone }.count { $0 } == 2)
        day.pass(seconds: 1800)
        #expect(day.claim(backlog[5], by: 0).isDone)
    }

    @Test(arguments: [Hours.Outside.hold, .route])
    func `With business hours the period runs from opening time`(outside: Hours.Outside) throws {
        var day = office()
        day.open(900..<30_000, outside: outside)
        let backlog = day.newSessions(6)
        day.show(0)
        #expect(day.counts(backlog) == [outside == .hold ? 0 : 2, 0, 0])
        day.pass(seconds: 900 + 1799)
        #expect(day.counts(backlog) == [2, 0, 0])
        try day.check()
        day.pass(seconds: 1)
        #expect(day.counts(backlog) == [6, 0, 0])
    }

    @Test func `A short break holds nothing`() {
        var day = office(emptyFor: 3600)
        let backlog = day.newSessions(6)
        day.show(0)
        #expect(day.counts(backlog) == [6, 0, 0])
        // The others catch up.
        for place in 1...2 { day.show(place) }
        #expect(day.leads(12) == [0, 6, 6])
    }

    @Test func `No lead is held twice`() {
        var day = office()
        let first = day.newSessions(6)
        day.show(0)
        day.goOffline(0)
        day.pass(seconds: 7200)
        let second = day.newSessions(6)
        day.show(1)
        #expect(day.counts(first) == [2, 4, 0] && day.counts(second) == [0, 2, 0])
    }

    @Test func `A pool's leads are shared among its members`() throws {
        var day = office()
        let pool = day.world.pool(day.project, "vip", MemberRule(agents: [day[0], day[1]]))
        let link = day.world.link(day.project, "vip") { $0.pool = pool }
        let special = (1...6).map {
            day.world.write(day.project, user: $0, start: day.world.click(link))
        }
        let others = day.newSessions(6)
        day.show(0)
        #expect(day.counts(special) == [3, 0, 0] && day.counts(others) == [2, 0, 0])
        try day.check()
    }

    @Test(arguments: [true, false])
    func `A manager can release the backlog`(byMode: Bool) throws {
        var day = office()
        let backlog = day.newSessions(6)
        day.show(0)
        day.world.change(day.project) {
            if byMode { $0.mode = .roundRobin } else { $0.backlogMilliseconds = 0 }
        }
        #expect(day.counts(backlog) == [6, 0, 0])
        try day.check()
    }

    @Test func `A dedicated customer goes to their agent beyond that agent's share`() {
        var day = Workday(3) { ($0.mode, $0.dedicatedAgents) = (.fairShare, true) }
        day.complete(day.answered(1))
        for place in 0...2 { day.goOffline(place) }
        day.pass(seconds: 7200)
        let backlog = day.newSessions(5)
        let own = day.write(1)
        day.show(0)
        #expect(day.counts(backlog) == [2, 0, 0] && day.owner(own) == 0)
    }
}
