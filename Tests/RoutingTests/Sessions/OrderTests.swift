import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// The outcomes that share a transaction ID.
@Suite struct OrderTests {
    private typealias Shop = CustomerOutcomeTests.Shop
    private static let day: Int64 = 86_400_000
    private let euros = Money(units: 30, Currency("EUR")!)!
    private let conflict = Outcome.refused(.alreadyExists)
    private let otherCurrency = Outcome.refused(.invalid(OutcomeCommand.otherCurrency))

    @Test(arguments: 0..<3)
    func `Partial refunds are credited as the sale, in any order and session`(place: Int) throws {
        var shop = Shop()
        var entries = [Shop.refund(30, "r1"), Shop.refund(20, "r2")]
        entries.insert(OutcomeEntry("sale", amount: .usd(100), transactionID: "A"), at: place)
        var links: [LinkID] = []
        var answers: [Outcome] = []
        for entry in entries {
            let link = shop.world.link(shop.project, Text("ad\(links.count)"))
            links.append(link)
            let start = shop.world.click(link)
            let session = shop.world.write(shop.project, user: 1, start: start)
            shop.evict()
            answers.append(shop.record(entry))
            shop.complete(session)
            shop.world.pass(milliseconds: 40 * Self.day)
        }
        shop.evict()
        shop.world.state = try shop.world.rebuilt()
        #expect(entries.map { shop.record($0) } == answers)
        #expect(shop.record(Shop.refund(31, "r1")) == conflict)
        #expect(shop.record(Shop.refund(5, "r3"), user: 2) == conflict)
        let outcomes = shop.outcomes
        #expect(outcomes.count == 3 && outcomes.map(\.revenueUnits).reduce(0, +) == 50)
        #expect(outcomes.allSatisfy { $0.credit == outcomes[place].credit })
        #expect(outcomes[place].credit.lastTouch?.link == links[place])
        #expect(shop.eventIDs.count == 3)
        try shop.check()
    }

    @Test func `A voided ID is free, and its identical repeat stays voided`() throws {
        var shop = Shop()
        let wrong = shop.record(id: "A")
        #expect(shop.correct(0, OutcomeChange(isVoided: true)).isDone)
        #expect(shop.record(id: "A") == wrong)
        let right = shop.record(id: "A", user: 2)
        #expect(right.isDone && right != wrong)
        #expect([shop.record(id: "A"), shop.record(id: "A", user: 2)] == [wrong, right])
        #expect(shop.record(Shop.refund(5, "r")) == conflict)
        #expect(shop.correct(0, OutcomeChange(isVoided: false)) == conflict)
        #expect(shop.correct(1, OutcomeChange(isVoided: true)).isDone)
        #expect(shop.record("sale", 90, id: "A", user: 2).isDone)
        #expect(shop.outcomes.map(\.revenueUnits) == [0, 0, 90] && shop.eventIDs.count == 3)
        try shop.check()
    }

    @Test func `A correction reads the order's evicted sessions`() throws {
        var shop = Shop()
        shop.record(id: "A")
        shop.correct(0, OutcomeChange(isVoided: true))
        shop.record(id: "A", user: 2)
        let restore = shop.correction(0, OutcomeChange(isVoided: false))
        shop.world.pass(milliseconds: 40 * Self.day)
        shop.evict()
        #expect(shop.outcomes.isEmpty)
        #expect(shop.apply(restore) == conflict)
        try shop.check()
    }

    @Test func `Refunds follow the sale that replaces a voided one`() throws {
        var shop = Shop()
        shop.record(id: "A")
        shop.record(Shop.refund(30, "r1"))
        shop.correct(0, OutcomeChange(isVoided: true))
        let link = shop.world.link(shop.project, "ad")
        let start = shop.world.click(link)
        shop.world.write(shop.project, user: 1, start: start)
        shop.record("sale", 90, id: "A")
        #expect(shop.outcomes.map(\.credit.lastTouch?.link) == [nil, link, link])
        try shop.check()
    }

    @Test func `A sale and its refunds have one currency`() {
        var shop = Shop()
        shop.record(id: "A")
        #expect(
            shop.record(OutcomeEntry("refund", amount: euros, transactionID: "A")) == otherCurrency)
        #expect(shop.record(Shop.refund(30, "r1")).isDone)
        for place in 0..<2 {
            #expect(shop.correct(place, OutcomeChange(amount: euros)) == otherCurrency)
        }
        #expect(shop.record(OutcomeEntry("refund", transactionID: "A", refundID: "r2")).isDone)
        #expect(shop.record(OutcomeEntry("refund", amount: euros, transactionID: "B")).isDone)
        #expect(shop.record(id: "B") == otherCurrency)
        shop.correct(3, OutcomeChange(isVoided: true))
        #expect(shop.record(id: "B").isDone)
        #expect(shop.correct(3, OutcomeChange(isVoided: false)) == otherCurrency)
    }

    @Test(arguments: [Int64(1), 2]) func `A lead does not block its order's sale`(buyer: Int64) {
        var shop = Shop()
        let lead = shop.record("lead", id: "A")
        let sale = shop.record(id: "A", user: buyer)
        #expect(sale.isDone && sale != lead && shop.record("lead", id: "A") == lead)
        #expect(shop.record("lead", 7, id: "A") == conflict)
        #expect(shop.correct(0, OutcomeChange(type: "sale")) == conflict)
        #expect(shop.eventIDs.count == 2)
    }

    @Test func `A lead that was corrected to a sale is the order's sale`() {
        var shop = Shop()
        let lead = shop.record("lead", id: "A")
        shop.correct(0, OutcomeChange(type: "sale"))
        #expect([shop.record(id: "A"), shop.record("lead", id: "A")] == [lead, lead])
        #expect(shop.record("sale", 7, id: "A") == conflict)
    }

    @Test func `Transactions of level 4 keep its rules, and count once afterwards`() throws {
        var shop = Shop(at: .fourth)
        let (sale, refund) = (shop.record(id: "A"), shop.record("refund", 30, id: "A"))
        shop.record("lead", id: "B")
        shop.record(id: "C")
        shop.correct(3, OutcomeChange(isVoided: true))
        #expect(shop.record(Shop.refund(20, "r2")) == .refused(.needsLevel(.fifth)))
        #expect([shop.record(id: "B"), shop.record(id: "C", user: 2)] == [conflict, conflict])
        #expect(shop.record(OutcomeEntry("refund", amount: euros, transactionID: "B")).isDone)
        shop.world.done(.raiseLevel(to: .fifth))
        shop.world.pass(milliseconds: 40 * Self.day)
        shop.evict()
        #expect([shop.record(id: "A"), shop.record("refund", 30, id: "A")] == [sale, refund])
        #expect(shop.record("sale", 7, id: "A") == conflict)
        #expect(shop.record(Shop.refund(20, "r2")).isDone && shop.record(id: "C", user: 2).isDone)
        try shop.check()
    }

    @Test func `A refund ID needs a refund, is limited and is erased`() throws {
        var shop = Shop()
        for entry in [
            OutcomeEntry("sale", transactionID: "A", refundID: "r"),
            OutcomeEntry("refund", refundID: "r"),
        ] {
            #expect(shop.record(entry) == .refused(.invalid(OutcomeCommand.strayRefundID)))
        }
        for number in 0..<OutcomeLimits.perTransaction {
            #expect(shop.record(Shop.refund(1, Text("payback-\(number)"))).isDone)
        }
        #expect(
            shop.record(Shop.refund(1, "more"))
                == .refused(.invalid(OutcomeCommand.fullTransaction)))
        #expect(shop.record(Shop.refund(1, "payback-0")).isDone)
        shop.world.done(.erasure(.eraseCustomer(TelegramID(1), of: shop.project, by: shop.chief)))
        #expect(!shop.world.rows.values.contains { $0.contains(Array("payback".utf8)) })
    }
}

extension CustomerOutcomeTests.Shop {
    /// A refund of the order A.
    fileprivate static func refund(_ cents: Int64, _ id: Text) -> OutcomeEntry {
        OutcomeEntry("refund", amount: .usd(cents), transactionID: "A", refundID: id)
    }

    fileprivate var eventIDs: Set<String> {
        Set(outcomes.compactMap { $0.transactionEventID(in: project) })
    }

    /// A correction of one of `outcomes`.
    fileprivate func correction(_ place: Int, _ change: OutcomeChange) -> Command {
        let (id, sessions) = (outcomes[place].id, world.state.sessions)
        let session = sessions.sortedKeys.first { sessions[$0]!.outcome(id) != nil }!
        return .outcomes(.correct(id, in: session, by: chief, change))
    }

    @discardableResult
    fileprivate mutating func correct(_ place: Int, _ change: OutcomeChange) -> Outcome {
        apply(correction(place, change))
    }
}
