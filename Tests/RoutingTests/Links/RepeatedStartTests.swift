import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// A start value whose click ID comes more than once.
@Suite struct RepeatedStartTests {
    private struct Campaign {
        var shop = CustomerOutcomeTests.Shop()
        let link: LinkID
        let destination: ConversionDestinationID

        init() {
            link = shop.world.link(shop.project, "ad")
            let rules = [ConversionRule.Trigger.started, .reachedPerson].map {
                ConversionRule($0, name: "event")
            }
            let settings = ConversionSettings(name: "tracker", kind: .postback, events: rules)
            destination = ConversionDestinationID(
                shop.world.done(
                    .conversions(.create(shop.project, by: nil, settings, sealedSecret: [1]))))
        }

        mutating func update(from user: Int64, hash: UInt64 = 1 << 60) -> Command {
            shop.world.pass(milliseconds: 10_000)
            shop.world.updateID += 1
            var start = CodeStart(
                link: link, value: "ad__N1", clickID: "N1", fingerprint: UInt64(user))
            start.clickHash = hash
            let message = shop.world.message(user, "/start ad__N1", start: .code(start))
            return .update(
                InboundUpdate(
                    project: shop.project, updateID: shop.world.updateID,
                    content: .message(message)))
        }

        @discardableResult mutating func start(_ user: Int64, hash: UInt64 = 1 << 60) -> SessionID {
            let command = update(from: user, hash: hash)
            #expect(shop.apply(command).isDone)
            return shop.world.state.latestSession(project: shop.project, user: TelegramID(user))!
        }

        var eventIDs: [String] {
            let queue = shop.world.state.features.revenue.queues[destination]
            return (queue?.all.values.map(\.eventID) ?? []).sorted()
        }

        var counts: [UInt64]? { shop.world.state.link(link).map { [$0.humanClicks, $0.starts] } }
        var click: Click? { shop.world.click(ClickKey(epoch: 0, sequence: 1 << 60)) }
    }

    @Test(arguments: [Int64(1), 3, 20])
    func `One click ID is one click, and belongs to its first customer`(customers: Int64) throws {
        var campaign = Campaign()
        campaign.start(1)
        let (events, click) = (campaign.eventIDs, campaign.click)
        for number in Int64(0)..<20 {
            let user = 1 + number % customers
            let id = campaign.start(user)
            let touch = campaign.shop.world.state.session(id)?.lastTouch
            #expect(touch?.link == campaign.link && touch?.via == (user == 1 ? .own : .shared))
        }
        #expect(events.count == 2 && campaign.eventIDs == events)
        #expect(click != nil && campaign.click == click && campaign.counts == [1, 1])
        campaign.start(30, hash: 1 << 61)
        #expect(campaign.counts == [2, 2])
        try campaign.shop.check()
    }

    @Test(arguments: [Int64(1), 2])
    func `It is recognised after eviction and a restart`(user: Int64) throws {
        var campaign = Campaign()
        let first = campaign.start(1)
        campaign.shop.complete(first)
        campaign.shop.world.done(.conversions(.remove(campaign.destination, by: nil)))
        let click = campaign.click
        campaign.shop.world.pass(milliseconds: 40 * 86_400_000)
        campaign.shop.evict()
        #expect(campaign.shop.world.state.isEvicted(first))
        campaign.shop.world.state = try campaign.shop.world.rebuilt()
        campaign.start(user)
        #expect(campaign.click == click && campaign.counts == [1, 1])
        try campaign.shop.check()
    }

    @Test(arguments: [Int64(1), 2]) func `An erasure does not renew it`(user: Int64) throws {
        var campaign = Campaign()
        campaign.start(1)
        let (project, chief) = (campaign.shop.project, campaign.shop.chief)
        campaign.shop.world.done(.erasure(.eraseCustomer(TelegramID(1), of: project, by: chief)))
        let (events, click) = (campaign.eventIDs, campaign.click)
        campaign.start(user)
        #expect(
            campaign.eventIDs == events && campaign.click == click && campaign.counts == [1, 1])
        try campaign.shop.check()
    }

    @Test func `A start that a restore has lost comes again with the same event IDs`() {
        var campaign = Campaign()
        var restored = campaign
        campaign.start(1)
        restored.shop.world.write(restored.shop.project, user: 9)
        restored.start(1)
        #expect(!campaign.eventIDs.isEmpty && restored.eventIDs == campaign.eventIDs)
    }

    @Test func `A replay recognises it too`() {
        var campaign = Campaign()
        for user in [Int64(1), 2] {
            let command = campaign.update(from: user)
            campaign.shop.world.done(command.forJournal)
        }
        #expect(campaign.counts == [1, 1])
    }
}
