import Raft
import Routing
import Testing

@testable import Replica

private let day: Int64 = 86_400_000

@Suite struct LogClockTests {
    private func at(_ milliseconds: Int64) -> Instant {
        Instant(nanoseconds: milliseconds * 1_000_000)
    }
    private func time(_ milliseconds: Int64) -> LogTime { LogTime(milliseconds: milliseconds) }
    /// Wall clocks that showed these times at instant 0.
    private func clocks(_ walls: Int64..., voters: Int = 3) -> WallRange? {
        WallRange(walls.map { WallOffset(time($0), at: at(0)) }, voters: voters)
    }

    @Test func `It slews by a tenth at most, and never runs backwards`() {
        var clock = LogClock(last: time(5_000), now: at(0))
        #expect(clock.advance(to: at(1_000), towards: clocks(day, day)) == time(6_100))
        #expect(clock.advance(to: at(2_000), towards: clocks(0, 0)) == time(7_000))
        #expect(clock.advance(to: at(500), towards: clocks(0, 0)) == time(7_000))
    }

    @Test func `It meets the majority's clocks and stays with them`() {
        var clock = LogClock(last: time(1_000), now: at(0))
        for step in 1...100 as ClosedRange<Int64> {
            clock.advance(to: at(step * 10), towards: clocks(1_050, 1_050, day))
        }
        #expect(clock.time(at: at(1_000), towards: nil) == time(2_050))
    }

    @Test func `One clock out of several does not pull it`() {
        let clock = LogClock(last: time(1_000), now: at(0))
        for target in [clocks(day), clocks(1_000, day), clocks(0, 1_000), clocks(0, 1_000, day)] {
            #expect(clock.time(at: at(10_000), towards: target) == time(11_000))
        }
    }

    @Test func `An old entry raises it but never lowers it`() {
        var clock = LogClock(last: time(1_000), now: at(0))
        clock.raise(to: time(1_500), now: at(9_000), towards: nil)
        #expect(clock.time(at: at(9_000), towards: nil) == time(10_000))
        clock.raise(to: time(day), now: at(9_000), towards: nil)
        #expect(clock.time(at: at(9_000), towards: nil) == time(day))
    }
}

/// Whole replicas whose wall clocks differ.
@Suite struct LogTimeTests {
    private func cluster(_ count: UInt64 = 3, skew: Int64 = 0) -> Desk {
        var desk = Desk(count)
        for id in desk.ids { desk.skews[id] = skew }
        for id in desk.ids { connect(id, &desk) }
        _ = desk.elect()
        desk.run(.seconds(1))
        return desk
    }

    private func connect(_ id: NodeID, _ desk: inout Desk) {
        desk.cut.remove(id)
        for peer in desk.ids where peer != id && !desk.cut.contains(peer) {
            desk.nodes[id]!.linkOpened(to: peer, newest: .newest)
            desk.nodes[peer]!.linkOpened(to: id, newest: .newest)
        }
    }

    /// Starts a node again from its log and state, with its wall clock ahead by `skew`.
    private func restart(_ node: UInt64, skew: Int64, _ desk: inout Desk) throws {
        let (id, old) = (NodeID(node), desk[node])
        desk.kill(node)
        let writes = desk.logs[id] ?? []
        desk.skews[id] = skew
        desk[node] = try Replica(
            id: id, incarnation: old.incarnation + 100, configuration: old.raft.configuration,
            stored: StoredLog(
                hardState: writes.compactMap(\.hardState).last!,
                last: (old.raft.lastIndex, old.raft.term(at: old.raft.lastIndex)!),
                tail: writes.flatMap(\.entries)),
            state: old.state, mark: old.mark, limits: desk.limits, seed: node, now: desk.now,
            wall: desk.wall.adding(milliseconds: skew))
        connect(id, &desk)
    }

    /// How far the time of a new entry is ahead of the true time, in seconds.
    private func error(_ desk: inout Desk) -> Int64 {
        let leader = desk.ids.first {
            !desk.cut.contains($0) && desk.nodes[$0]!.office.role == .leader
        }!
        desk.submit(.advance, 99, at: leader.rawValue)
        desk.settle()
        let error = desk.nodes[leader]!.appliedTime.milliseconds - desk.wall.milliseconds
        return Int64((Double(error) / 1000).rounded())
    }

    private func sync(at node: UInt64, _ desk: inout Desk) -> Answer? {
        desk[node].clockSyncRequested(
            request: RequestID(7), deadline: desk.now.advanced(by: .seconds(5)))
        desk.run(.seconds(1))
        return desk.answers.removeValue(forKey: RequestID(7))
    }

    @Test(arguments: [40 * day, 60_000, -900_000])
    func `A restarted node with a wrong clock leads without moving log time`(skew: Int64) throws {
        var desk = cluster()
        let (leader, wrong) = (desk.leader!, desk.follower)
        try restart(wrong, skew: skew, &desk)
        desk.run(.seconds(1))
        desk.transfer(to: wrong, 1, at: leader)
        desk.run(.milliseconds(100))
        #expect(desk.leader == wrong)
        desk.kill(leader)
        desk.run(.seconds(20))
        #expect(abs(error(&desk)) <= 1)
        #expect(desk[wrong].retentionTime! <= desk.wall.adding(milliseconds: 1_000))
        #expect(abs(desk[wrong].wallCorrection + skew) <= 1_500)
    }

    @Test func `Every node reports which clock is wrong`() {
        var desk = cluster()
        desk.skews[NodeID(2)] = day
        desk.run(.seconds(2))
        for id in desk.ids {
            let report = desk.nodes[id]!.clockReport
            #expect(report.clocks.map { $0.skewMilliseconds / 1000 } == [0, 86_400, 0])
            #expect(abs(report.logSkewMilliseconds!) < 100)
        }
    }

    @Test func `After downtime log time jumps as far as a majority's clocks have come`() throws {
        var desk = cluster()
        for (node, days) in [(1, 30), (2, 30), (3, 70)] as [(UInt64, Int64)] {
            try restart(node, skew: days * day, &desk)
        }
        desk.run(.seconds(2))
        #expect(error(&desk) == 30 * 86_400)
    }

    @Test func `Clocks that jump together while the cluster runs only slew it`() {
        var desk = cluster()
        for id in desk.ids { desk.skews[id] = day }
        desk.run(.seconds(10))
        #expect(error(&desk) == 1)
    }

    @Test func `A single node follows a short gap, but retention does not`() throws {
        var desk = cluster(1)
        try restart(1, skew: 2 * day, &desk)
        desk.run(.seconds(1))
        #expect(error(&desk) == 2 * 86_400)
        #expect(desk[1].retentionTime! <= desk.wall.adding(milliseconds: 1_000))
    }

    @Test func `A single node waits for the operator before a long jump`() throws {
        var desk = cluster(1)
        try restart(1, skew: 40 * day, &desk)
        desk.run(.seconds(20))
        #expect(abs(error(&desk)) <= 2)
        #expect(desk[1].clockReport.logSkewMilliseconds! / day == -40)
        #expect(sync(at: 1, &desk) != nil)
        #expect(error(&desk) == 40 * 86_400)
        #expect(desk[1].retentionTime! >= desk.wall.adding(milliseconds: 40 * day - 100))
    }

    @Test(arguments: [0, 3_000, -20 * 3_600_000] as [Int64])
    func `A single node accepts a long jump that Telegram's date confirms`(age: Int64) throws {
        var desk = cluster(1)
        try restart(1, skew: 10 * day, &desk)
        desk.run(.seconds(1))
        let date = desk.wall.adding(milliseconds: 10 * day + age)
        desk[1].timeWitnessed(date)
        #expect(error(&desk) == 10 * 86_400)
        #expect(!desk[1].needsTimeWitness)
        #expect(desk[1].retentionTime! <= date.adding(milliseconds: 1_000))
    }

    @Test func `A single node that was suspended follows Telegram's date`() {
        var desk = cluster(1)
        desk.skews[NodeID(1)] = 2 * day
        desk.run(.seconds(1))
        #expect(abs(error(&desk)) <= 1)
        let date = desk.wall.adding(milliseconds: 2 * day)
        desk[1].timeWitnessed(date)
        #expect(error(&desk) == 2 * 86_400)
    }

    @Test(arguments: [(0, 0), (-3, 0), (4, 4), (400, 0)] as [(Int64, Int64)])
    func `A wrong clock takes log time no further than Telegram's date`(
        days: Int64, expected: Int64
    ) throws {
        var desk = cluster(1)
        try restart(1, skew: 10 * day, &desk)
        desk.run(.seconds(1))
        let date = desk.wall.adding(milliseconds: days * day)
        desk[1].timeWitnessed(date)
        #expect(abs(error(&desk) - expected * 86_400) <= 1)
    }

    @Test func `Telegram's date does not outvote other nodes`() {
        var desk = cluster()
        let leader = desk.leader!
        desk.skews[NodeID(leader)] = 10 * day
        desk.run(.seconds(1))
        let date = desk.wall.adding(milliseconds: 10 * day)
        desk[leader].timeWitnessed(date)
        #expect(error(&desk) == 0)
    }

    @Test func `An operator sets log time back, and the next leader continues from there`() {
        var desk = cluster(skew: 40 * day)
        desk.skews = [:]
        desk.run(.seconds(2))
        #expect(desk[1].clockReport.logSkewMilliseconds! > 39 * day)
        #expect(desk[desk.leader!].retentionTime! <= desk.wall)
        #expect(sync(at: desk.follower, &desk) != nil)
        #expect(error(&desk) == 0)
        desk.kill(desk.leader!)
        desk.run(.seconds(1))
        #expect(error(&desk) == 0)
    }

    @Test func `Log time is not set while the known clocks disagree`() {
        var desk = cluster()
        let leader = desk.leader!
        desk.kill(desk.follower)
        desk.skews[NodeID(leader)] = day
        desk.run(.seconds(1))
        #expect(sync(at: leader, &desk) == .refused(.clocksDisagree))
    }
}
