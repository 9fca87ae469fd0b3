import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// The records say why a session needed an agent, who had it, and how the next one was chosen.
@Suite struct AssignmentRecordTests {
    @Test(arguments: timerLevels)
    func `A move from an offline agent with an empty queue is recorded as that`(level: FeatureLevel)
    {
        var day = Workday(2, level: level)
        let session = day.write()
        day.goOffline(0)
        day.pass(seconds: 900)
        let record = day.records(session)[1]
        #expect(record.cause == .gone && record.reason == .gone && record.previous == day[0])
        #expect(level == .sixth || !day.world.decisions.contains { $0.way == .behindQueue })
    }

    @Test func `A wait in the queue keeps the reason and the previous agent`() {
        var day = Workday(2) { $0.openLimit = 1 }
        let (session, busy) = (day.write(1), day.write(2))
        day.work(1)
        day.goOffline(0)
        day.pass(seconds: 930)
        day.complete(busy)
        let record = day.records(session)[1]
        #expect(record.cause == .drain && record.reason == .gone && record.previous == day[0])
    }

    @Test func `A claim names the agent who unassigned the session`() {
        var day = Workday(2) { $0.claimOnly = true }
        let session = day.write()
        day.world.done(.claim(session, by: day[0], version: 1))
        day.world.done(.giveBack(session, by: day[0], version: 2))
        day.world.done(.claim(session, by: day[1], version: 3))
        let records = day.records(session)
        #expect(
            records.map(\.reason) == [.new, .giveBack]
                && records.map(\.previous) == [nil, day[0]])
        #expect(records.allSatisfy { $0.cause == .claim && $0.method == .named })
    }

    @Test func `A removed agent's sessions move directly, the longest wait first`() throws {
        var day = Workday(2)
        day.setAway(1)
        let answered = day.answered(1)
        day.pass(seconds: 10)
        let waiting = day.write(2)
        day.setAway(1, false)
        day.world.limit(day[1], open: 1)
        day.world.done(
            .setMembers(day.project, by: nil, [Member(agent: day[1], permissions: .reply)]))
        #expect(day.owner(waiting) == 1 && day.owner(answered) == nil)
        #expect(day.world.decision(waiting).cause == .leaving)
        #expect(day.records(waiting)[1].previous == day[0])
        try day.check()
    }

    @Test func `A customer who returns to their agent is no new lead`() {
        var day = Workday(2) { ($0.preferPreviousAgent, $0.reopenMilliseconds) = (true, 0) }
        day.complete(day.answered())
        let session = day.write()
        let record = day.records(session)[0]
        #expect(record.reason == .returning && record.method == .previousAgent)
        #expect(record.agent == day[0] && record.previous == nil)
    }
}
