import Testing
import Wire

@testable import Routing
@testable import RoutingModel

extension WaitingDesk {
    /// A desk with a reply target of one minute.
    fileprivate static var withTarget: WaitingDesk {
        WaitingDesk { $0.replyTargetMilliseconds = 60_000 }
    }

    fileprivate var deadline: LogTime? { world.state.replyDeadline(of: session) }

    fileprivate var results: [ReplyTargetResult] {
        world.history(id).compactMap {
            if case .replyTarget(let result) = $0.what { result } else { nil }
        }
    }
}

@Suite struct ReplyTargetTests {
    @Test func `Every wait has one result, and a miss alerts managers until the answer`() throws {
        var desk = WaitingDesk.withTarget
        let settings = HookSettings(url: "https://crm.example", events: .overdue)
        let hook = HookID(
            desk.world.done(.hooks(.createHook(by: nil, desk.project, settings, sealedSecret: [1])))
        )
        try desk.go(to: 59)
        desk.reply()
        desk.reply()
        try desk.go(to: 100)
        desk.world.write(desk.project, user: 1)
        try desk.go(to: 159)
        desk.world.write(desk.project, user: 1, "hello??")
        #expect(desk.deadline == desk.time(160) && !desk.session.isOverdue)
        try desk.go(to: 1000)
        #expect(desk.world.state.alerted(in: desk.project, limit: 9) == [desk.id])
        #expect(desk.session.owner == desk.ana && desk.deadline == nil)
        desk.reply()
        #expect(desk.world.state.alerted(in: desk.project, limit: 9).isEmpty)
        #expect(
            desk.results == [
                ReplyTargetResult(since: desk.start, isMet: true, agent: desk.ana),
                ReplyTargetResult(since: desk.time(100), isMet: false, agent: desk.ana),
            ])
        let deliveries = desk.world.state.deliveries(to: hook, after: 0, limit: 9)
        #expect(deliveries.map(\.what.kind) == [.overdue] && deliveries[0].at == desk.time(160))
    }

    @Test func `Only business hours count, and new hours apply to the time that is left`() throws {
        var desk = WaitingDesk.withTarget
        desk.open(0..<20, 1000..<2000)
        #expect(desk.deadline == desk.time(1040))
        try desk.go(to: 500)
        desk.open(0..<400, 600..<610, 700..<800, zone: "Asia/Tokyo")
        #expect(desk.deadline == desk.time(730))
        try desk.go(to: 729)
        #expect(desk.results.isEmpty)
        try desk.go(to: 730)
        #expect(desk.results.map(\.isMet) == [false])
    }

    @Test func `A changed target applies at once, and a new one counts from then`() throws {
        var desk = WaitingDesk.withTarget
        try desk.go(to: 30)
        desk.world.change(desk.project) { $0.replyTargetMilliseconds = 90_000 }
        #expect(desk.deadline == desk.time(90))
        desk.world.change(desk.project) { $0.replyTargetMilliseconds = nil }
        try desk.go(to: 200)
        #expect(desk.deadline == nil && desk.results.isEmpty)
        desk.world.change(desk.project) { $0.replyTargetMilliseconds = 60_000 }
        #expect(desk.deadline == desk.time(260))
        try desk.go(to: 220)
        desk.world.change(desk.project) { $0.replyTargetMilliseconds = 10_000 }
        try desk.go(to: 221)
        #expect(desk.results.map(\.isMet) == [false])
    }

    @Test func `Neither a deleted answer nor completing and reopening gains time`() throws {
        var desk = WaitingDesk.withTarget
        try desk.go(to: 20)
        let answer = desk.sent()
        desk.revise(answer, .deletion)
        try desk.go(to: 40)
        desk.world.done(.complete(desk.id, by: desk.ana, version: desk.session.version))
        try desk.go(to: 100)
        desk.world.done(.reopen(desk.id, by: desk.ana, version: desk.session.version))
        #expect(desk.deadline == desk.time(120))
        try desk.go(to: 120)
        let late = desk.sent()
        desk.revise(late, .deletion)
        try desk.go(to: 500)
        #expect(desk.results.map(\.isMet) == [true, false] && desk.session.isOverdue)
        #expect(desk.results.allSatisfy { $0.since == desk.start })
    }

    @Test func `The target pauses while the customer has blocked the bot`() throws {
        var desk = WaitingDesk.withTarget
        try desk.go(to: 10)
        _ = desk.world.update(desk.project, .blocked(TelegramID(1), true))
        try desk.go(to: 100)
        _ = desk.world.update(desk.project, .blocked(TelegramID(1), false))
        #expect(desk.deadline == desk.time(150))
    }

    @Test func `The target and its webhook event need level 4`() {
        var world = World()
        world.done(.raiseLevel(to: .third))
        let project = world.project([])
        var settings = world.state.project(project)!.settings
        settings.replyTargetMilliseconds = 1000
        let hook = HookSettings(url: "https://crm.example", events: .overdue)
        for command in [
            Command.updateProject(project, by: nil, settings),
            .hooks(.createHook(by: nil, project, hook, sealedSecret: [1])),
        ] {
            #expect(world.apply(command) == .refused(.needsLevel(.fourth)))
        }
    }

    @Test func `The encodings are fixed`() {
        let at = LogTime(milliseconds: 3)
        let result = ReplyTargetResult(since: at, isMet: true, agent: AgentID(2))
        #expect(HistoryItem.What.replyTarget(result).encodedAlone() == [108, 6, 1, 1, 4])
        #expect(BusinessClock(reading: 2, at: at, targetFrom: 1).encodedAlone() == [4, 6, 2])
        #expect(StandingAnswer(at: at, messages: 1, unread: 2).encodedAlone() == [6, 1, 2])
        let timers: [TargetTimer] = [.running(start: 1), .paused(elapsed: 2), .missed(index: 3)]
        #expect(timers.encodedAlone() == [3, 0, 2, 1, 4, 2, 6])
        let event = HookDelivery(
            sequence: 1, at: at, what: .overdue(SessionID(1), owner: nil, version: 5))
        #expect(event.encoded() == [6, 4, 2, 0, 5])
    }
}
