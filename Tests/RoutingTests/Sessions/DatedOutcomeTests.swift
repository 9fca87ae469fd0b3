import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Outcomes that are recorded after they happened, and refunds without a sale.
@Suite struct DatedOutcomeTests {
    private typealias Shop = CustomerOutcomeTests.Shop
    private static let day: Int64 = 86_400_000

    @Test func `Both routes give the credit of the time, from evicted sessions too`() throws {
        var shop = Shop()
        let first = shop.visit("first")
        shop.record()
        let (time, expected) = (shop.world.time, shop.outcomes[0].credit)
        #expect(expected.lastTouch?.link == first.link && expected.agent == shop.ana)
        var latest = first.session
        for code in ["b", "c", "d"] as [Text] {
            shop.complete(latest)
            shop.world.pass(milliseconds: 40 * Self.day)
            latest = shop.visit(code).session
        }
        shop.evict()
        let command = Command.outcomes(.record(latest, by: shop.chief, .sale(at: time)))
        let previous = try #require(shop.world.state.session(latest)?.previous)
        #expect(shop.world.state.evictedPast(neededBy: command) == previous)
        shop.apply(command)
        shop.record(.sale(at: time))
        #expect(shop.outcomes.map(\.credit) == [expected, expected, expected])
        #expect(shop.outcomes.map(\.happenedAt) == [time, time, time])
        try shop.check()
    }

    @Test func `A transfer after the sale does not move its credit`() throws {
        var shop = Shop()
        let before = shop.world.time
        let session = shop.visit("ad").session
        let time = shop.world.time
        shop.world.pass(milliseconds: 1000)
        shop.world.done(
            .transfer(
                session, by: shop.chief, to: shop.bo, version: shop.world.version(session),
                remark: "", confirmed: true))
        for moment in [before, time, shop.world.time] {
            shop.apply(.outcomes(.record(session, by: shop.bo, .sale(at: moment))))
            shop.record(.sale(at: moment))
        }
        let expected: [AgentID?] = [nil, nil, shop.ana, shop.ana, shop.bo, shop.bo]
        #expect(shop.outcomes.map(\.credit.agent) == expected)
        try shop.check()
    }

    @Test func `A sale in a session without an agent counts for whoever records it`() throws {
        var shop = Shop()
        shop.world.done(.setMembers(shop.project, by: nil, []))
        let session = shop.visit("ad").session
        let time = shop.world.time
        shop.world.pass(milliseconds: 60_000)
        shop.apply(.outcomes(.record(session, by: shop.chief, .sale(at: time))))
        #expect(shop.outcomes.map(\.credit.agent) == [shop.chief])
        try shop.check()
    }

    @Test func `A holder keeps its agent, and its retention counts from the recording`() throws {
        var shop = Shop { $0.sessionRetentionMilliseconds = 10 * Self.day }
        let before = shop.world.time
        let session = shop.visit("ad").session
        shop.complete(session)
        shop.expire(afterDays: 9)
        shop.record(.sale(at: before))
        shop.record("refund", id: "unknown")
        shop.record()
        shop.expire(afterDays: 9)
        #expect(shop.outcomes.map(\.credit.agent) == [nil, nil, shop.ana])
        try shop.check()
    }

    @Test func `A correction moves a sale and its refund, and a retry does not undo it`() throws {
        var shop = Shop()
        let old = shop.visit("old").link
        let time = shop.world.time
        let (new, session) = shop.visit("new")
        let entry = OutcomeEntry.sale(at: shop.world.time, order: "A")
        let answer = shop.record(entry)
        shop.record("refund", 30, id: "A")
        let sale = shop.outcomes[0].id
        shop.apply(.outcomes(.correct(sale, in: session, by: shop.chief, .time(time))))
        #expect(shop.record(entry) == answer && shop.outcomes[0].happenedAt == time)
        #expect(shop.outcomes.map(\.credit.lastTouch?.link) == [old, old])
        #expect(shop.outcomes[0].namingTouch?.link == new)
        try shop.check()
    }

    @Test func `The broadcast is the last before the time, also after a correction`() throws {
        var m = Mailing()
        m.world.done(.outcomes(.setTypes(m.project, by: nil, .sample)))
        var ids: [BroadcastID] = []
        var times = [m.world.time]
        for _ in 0..<2 {
            m.world.pass(milliseconds: 60_000)
            m.send()
            ids.append(m.id)
            times.append(m.world.time.adding(milliseconds: 1))
            m.draft()
        }
        m.world.pass(milliseconds: 60_000)
        let sale = OutcomeID(
            m.world.done(.outcomes(.recordForCustomer(m.chat(1), by: m.boss, .sale(at: times[1])))))
        func revenue(after time: LogTime) -> [Int128] {
            m.world.done(.outcomes(.correct(sale, in: m.session(1).id, by: m.boss, .time(time))))
            return ids.map {
                m.world.state.broadcast($0)?.progress.report.revenue.first?.units ?? 0
            }
        }
        #expect(revenue(after: times[1]) == [100, 0])
        #expect(revenue(after: times[2]) == [0, 100])
        #expect(revenue(after: times[0]) == [0, 0])
        #expect(revenue(after: times[1]) == [100, 0])
        try m.checkRestart()
    }

    @Test(arguments: [FeatureLevel.fifth, .sixth])
    func `From level 6, a refund without its sale has no credit`(level: FeatureLevel) {
        var shop = Shop(at: level)
        let (link, session) = shop.visit("ad")
        shop.record("refund", id: "deleted")
        shop.record("refund")
        let (orphan, usual) = (shop.outcomes[0], shop.outcomes[1].credit)
        #expect(usual.lastTouch?.link == link)
        #expect(orphan.credit == (level == .fifth ? usual : OutcomeCredit()))
        _ = shop.visit("later")
        shop.apply(.outcomes(.correct(orphan.id, in: session, by: shop.chief, .init(type: "sale"))))
        #expect(shop.outcomes[0].credit == usual)
    }

    @Test func `A time needs level 6, and may be only slightly ahead`() {
        var shop = Shop(at: .fifth)
        let now = shop.world.time
        #expect(shop.record(.sale(at: now)) == .refused(.needsLevel(.sixth)))
        shop.world.done(.raiseLevel(to: .sixth))
        for time in [now.adding(milliseconds: 300_001), LogTime(milliseconds: .min)] {
            let answer = shop.record(.sale(at: time))
            #expect(answer == .refused(.invalid(OutcomeCommand.impossibleTime)))
        }
        shop.record(.sale(at: now.adding(milliseconds: 300_000)))
        #expect(shop.outcomes.map(\.happenedAt) == [now])
    }
}

extension CustomerOutcomeTests.Shop {
    /// A second later, the customer comes through a new link.
    fileprivate mutating func visit(_ code: Text) -> (link: LinkID, session: SessionID) {
        world.pass(milliseconds: 1000)
        let link = world.link(project, code)
        let start = world.click(link)
        return (link, world.write(project, user: 1, start: start))
    }
}
