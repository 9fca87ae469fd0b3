import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Net amounts, the choice of a click, corrections for Meta, and resending.
@Suite struct NetConversionTests {
    private struct Shop {
        var world = World.newest
        var settings: ConversionSettings
        var types = OutcomeTypes([
            .init(key: "lead", name: "Lead", kind: .lead),
            .init(key: "sale", name: "Sale", kind: .sale),
            .init(key: "gift", name: "Gift", kind: .sale),
            .init(key: "refund", name: "Refund", kind: .refund),
        ])
        let ana: AgentID
        let project: ProjectID
        let link: LinkID
        let id: ConversionDestinationID
        let session: SessionID

        init(_ kind: ConversionSettings.Kind) {
            settings = ConversionSettings(
                name: "d", kind: kind,
                events: [
                    .init(.outcome("lead"), name: "lead"),
                    .init(.outcome("sale"), name: kind == .meta ? "Purchase" : "sale"),
                ])
            settings.sendsNetAmounts = kind == .postback
            ana = world.agent("ana", isAdmin: true)
            project = world.project([ana])
            link = world.link(project, "ad")
            world.done(.outcomes(.setTypes(project, by: nil, types)))
            id = ConversionDestinationID(
                world.done(.conversions(.create(project, by: nil, settings, sealedSecret: [1]))))
            let start = world.click(link)
            session = world.write(project, user: 1, "/start", start: start)
        }

        var waiting: [Conversion] {
            (world.state.features.revenue.queues[id]?.all ?? [:]).values.sorted {
                $0.sequence < $1.sequence
            }
        }
        var journey: CustomerJourney {
            let types = world.state.outcomeTypes(of: project)
            return CustomerJourney([world.state.session(session)!], types)
        }

        var orderTouches: [Touch] { journey.choices(for: journey.orders[0]).flatMap(\.touches) }

        /// The status and amount of all orders together.
        var net: String {
            let net = NetRevenue(of: journey.orders, settings, journey.types)
            let total = net.total.map { "\($0.units) \($0.currency.code)" }
            return "\(net.status ?? "rejected") \(total ?? "none")"
        }

        mutating func click() {
            world.pass(milliseconds: 1000)
            let start = world.click(link)
            world.write(project, user: 1, "/start", start: start)
        }

        @discardableResult mutating func record(
            _ key: Text, _ units: Int64? = nil, _ code: Text = "USD", order: Text = ""
        ) -> OutcomeID {
            var entry = OutcomeEntry(key)
            entry.amount = units.flatMap { Money(units: $0, Currency(code)!) }
            entry.transactionID = order
            return OutcomeID(world.done(.outcomes(.record(session, by: ana, entry))))
        }

        mutating func correct(_ outcome: OutcomeID, _ change: OutcomeChange) {
            world.done(.outcomes(.correct(outcome, in: session, by: ana, change)))
        }

        /// Ends the oldest conversion, and returns its sequence number.
        @discardableResult mutating func finish(_ result: AttemptResult, isSkip: Bool = false)
            -> Int64
        {
            let attempt = AttemptReport(
                sequence: waiting[0].sequence, failures: 0, result: result,
                milliseconds: isSkip ? nil : 1)
            world.done(.conversions(.finish([ConversionReport(id, attempt)])))
            return attempt.sequence
        }

        mutating func resend(_ sequence: Int64, by agent: AgentID? = nil) -> Outcome {
            world.apply(.conversions(.resend(id, sequence: sequence, by: agent)))
        }

        func check() throws {
            world.state.checkInvariants()
            #expect(try world.rebuilt() == world.state)
        }
    }

    private static func dollars(_ units: Int64) -> Money? { Money(units: units, Currency("USD")!) }

    @Test func `Every change of an order is queued, and nets under one ID`() throws {
        var shop = Shop(.postback)
        let sale = shop.record("sale", 100, order: "A")
        let id = shop.journey.orders[0].id(in: shop.project)
        #expect(shop.net == "sale 100 USD")
        let refund = shop.record("refund", 30, order: "A")
        #expect(shop.net == "sale 70 USD")
        shop.correct(refund, .init(amount: Self.dollars(100)))
        #expect(shop.net == "rejected 0 USD")
        shop.correct(refund, .init(isVoided: true))
        #expect(shop.net == "sale 100 USD")
        shop.correct(sale, .init(type: "gift"))
        #expect(shop.net == "rejected 0 USD")
        #expect(shop.waiting.count == 5 && Set(shop.waiting.map(\.lane)).count == 1)
        #expect(shop.journey.orders.map { $0.id(in: shop.project) } == [id])
        try shop.check()
    }

    @Test func `A refund without an order lowers the total`() {
        var shop = Shop(.postback)
        shop.record("lead")
        #expect(shop.net == "lead none")
        shop.record("sale", 100)
        shop.record("refund", 40)
        #expect(shop.net == "sale 60 USD")
        let alone = NetRevenue(of: [shop.journey.orders[2]], shop.settings, shop.journey.types)
        #expect(alone.status == "sale" && alone.total?.units == -40)
        shop.record("refund", 60)
        #expect(shop.net == "rejected 0 USD")
    }

    @Test func `An early refund is reported only with its sale, for the click of the sale`() {
        var shop = Shop(.postback)
        shop.world.pass(milliseconds: 1000)
        shop.record("refund", 30, order: "A")
        #expect(shop.orderTouches.isEmpty)
        shop.click()
        shop.record("sale", 100, order: "A")
        let reported = shop.orderTouches.first?.key
        #expect(reported == shop.journey.touches[0].key)
        #expect(shop.net == "sale 70 USD")
    }

    @Test(arguments: [false, true])
    func `A refund does not tie its order to a click after the sale`(wasLead: Bool) {
        var shop = Shop(.postback)
        shop.world.pass(milliseconds: 31 * 86_400_000)
        let sale = shop.record(wasLead ? "lead" : "sale", 100, order: "A")
        shop.correct(sale, .init(type: "sale"))
        shop.click()
        shop.world.pass(milliseconds: 1000)
        shop.record("refund", 30, order: "A")
        #expect(shop.orderTouches.isEmpty)
    }

    @Test(arguments: [Int64(7), 90])
    func `An order keeps its clicks when the window changes`(days: Int64) throws {
        var shop = Shop(.postback)
        for _ in 1...2 {
            shop.world.pass(milliseconds: 20 * 86_400_000)
            shop.click()
        }
        shop.record("sale", 100, order: "A")
        let before = shop.orderTouches
        #expect(Set(before.map(\.key)).count == 2)
        shop.types.attributionDays = days
        shop.world.done(.outcomes(.setTypes(shop.project, by: nil, shop.types)))
        shop.record("refund", 100, order: "A")
        #expect(shop.orderTouches == before)
        try shop.check()
    }

    @Test func `Currencies are added or converted only with a rate`() throws {
        var shop = Shop(.postback)
        let stars = try #require(Money(units: 500, Currency("XTR")!))
        shop.record("sale", 500, "XTR")
        #expect(shop.net == "sale 500 XTR" && shop.types.inISOCurrency(stars) == nil)
        shop.record("sale", 100)
        #expect(shop.net == "sale none")
        shop.types.exchange = ExchangeRates(
            to: Currency("USD")!, [try ExchangeRate(stars.currency, decimal: "0.013")])
        shop.world.done(.outcomes(.setTypes(shop.project, by: nil, shop.types)))
        #expect(shop.net == "sale 750 USD" && shop.types.inISOCurrency(stars) == Self.dollars(650))
    }

    @Test func `The last click with the platform's ID is chosen, up to an opt-out`() throws {
        var shop = Shop(.meta)
        shop.click()
        shop.click()
        let sale = shop.record("sale", 1)
        shop.click()
        let outcome = try #require(shop.world.state.session(shop.session)?.outcome(sale))
        let keys = Array(shop.journey.touches.map(\.key).reversed())
        // One word for each click, oldest first.
        func chosen(_ ids: Text...) -> Int? {
            let clicks = ConversionClicks(in: shop.journey, kinds: [.fbclid]) { touch in
                let id = ids[keys.firstIndex(of: touch.key)!]
                var click = Click(
                    key: touch.key, link: touch.link, at: touch.clickedAt, node: 1, flag: .human)
                click.tracking = ClickTracking()
                click.tracking?[.fbclid] = id
                return id == "gpc" ? .withheld(.gpc) : .click(click)
            }
            guard case .click(let click) = clicks.click(of: outcome) else { return nil }
            return keys.firstIndex(of: click.key)
        }
        #expect(chosen("a", "b", "c", "d") == 2)
        #expect(chosen("a", "b", "", "d") == 1)
        #expect(chosen("a", "", "", "d") == 0)
        #expect(chosen("a", "gpc", "", "d") == nil)

        shop.world.pass(milliseconds: 31 * 86_400_000)
        let since = shop.world.time.adding(milliseconds: -shop.types.attributionMilliseconds)
        #expect(shop.journey.touches(from: shop.journey.touches[0], since: since).count == 1)
    }

    @Test func `A correction is queued for Meta only until it has the Purchase`() throws {
        var shop = Shop(.meta)
        let sale = shop.record("sale")
        shop.finish(.gone(reason: "noAmount"), isSkip: true)
        shop.correct(sale, .init(amount: Self.dollars(5)))
        shop.correct(sale, .init(amount: Self.dollars(6)))
        #expect(shop.waiting.map(\.isRepeat) == [true])
        shop.finish(.delivered)
        for change in [
            OutcomeChange(amount: .some(nil)), .init(amount: Self.dollars(7)),
            .init(isVoided: true), .init(isVoided: false), .init(type: "gift"), .init(type: "sale"),
        ] { shop.correct(sale, change) }
        #expect(shop.waiting.isEmpty)
        try shop.check()
    }

    @Test func `A refusal ends at once, and a manager can resend it once`() throws {
        var shop = Shop(.meta)
        shop.record("sale", 1)
        shop.record("sale", 2)
        let refused = shop.finish(.gone(reason: "400"))
        #expect(shop.world.state.retryState(for: shop.id, in: shop.waiting[0].lane) == RetryState())
        let delivered = shop.finish(.delivered)
        #expect(shop.world.state.conversionDestination(shop.id)?.givenUp == 1)
        let stranger = shop.world.agent("bo")
        #expect(shop.resend(refused, by: stranger) == .refused(.forbidden))
        #expect(shop.resend(delivered) == .refused(.wrongState))
        #expect(shop.resend(1) == .refused(.notFound))
        #expect(shop.resend(refused).isDone)
        let row = try #require(shop.world.applied.rows.first { $0.table == .audit }?.value)
        #expect(try AuditLine(value: row).act == .resentConversion)
        #expect(shop.resend(refused) == .refused(.wrongState) && shop.waiting.count == 1)
        try shop.check()
    }

    @Test func `Refusals outlast the history, up to a limit`() throws {
        var shop = Shop(.meta)
        var sequences: [Int64] = []
        for _ in 0...ConversionRecord.maxResendable {
            shop.record("lead")
            sequences.append(shop.finish(.gone(reason: "400")))
        }
        let listed = shop.world.state.conversionAttempts(of: shop.id).map(\.sequence)
        #expect(listed == Array(sequences.dropFirst()))
        try shop.check()
    }
}
