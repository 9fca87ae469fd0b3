import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Which events become conversions, and how their queue ends.
@Suite struct ConversionTests {
    private struct Shop {
        var world = World.newest
        var settings = ConversionSettings(
            name: "tracker", kind: .postback,
            events: [.started, .reachedPerson, .outcome("lead"), .outcome("sale")].map {
                ConversionRule($0, name: "event")
            })
        let ana: AgentID
        let project: ProjectID
        let link: LinkID
        let id: ConversionDestinationID

        init(isStaffed: Bool = true) {
            ana = world.agent("ana", isAdmin: true)
            project = world.project([ana])
            link = world.link(project, "ad")
            if isStaffed { world.show(ana) }
            let types = OutcomeTypes([
                .init(key: "lead", name: "Lead", kind: .lead),
                .init(key: "sale", name: "Sale", kind: .sale),
            ])
            world.done(.outcomes(.setTypes(project, by: nil, types)))
            id = ConversionDestinationID(
                world.done(.conversions(.create(project, by: nil, settings, sealedSecret: [1]))))
        }

        var waiting: [Conversion] {
            (world.state.features.revenue.queues[id]?.all ?? [:]).sorted { $0.key < $1.key }.map(
                \.value)
        }
        var triggers: [ConversionRule.Trigger?] { waiting.map(\.subject?.trigger) }
        var destination: ConversionDestination { world.state.conversionDestination(id)! }

        /// A customer starts the bot by a new click.
        @discardableResult mutating func start(_ user: Int64) -> SessionID {
            world.pass(milliseconds: 1000)
            let start = world.click(link)
            return world.write(project, user: user, "/start", start: start)
        }

        mutating func complete(_ session: SessionID) {
            world.done(.complete(session, by: ana, version: world.version(session)))
        }

        @discardableResult mutating func record(_ key: Text, in session: SessionID) -> OutcomeID {
            OutcomeID(world.done(.outcomes(.record(session, by: ana, OutcomeEntry(key)))))
        }

        mutating func update(_ change: (inout ConversionSettings) -> Void) {
            change(&settings)
            world.done(.conversions(.update(id, by: nil, settings, sealedSecret: [])))
        }

        /// Reports an attempt of the oldest conversion.
        mutating func finish(_ result: AttemptResult, failures: UInt32 = 0) {
            let attempt = AttemptReport(
                sequence: waiting[0].sequence, failures: failures, result: result)
            world.done(.conversions(.finish([ConversionReport(id, attempt)])))
        }

        func check() throws {
            world.state.checkInvariants()
            #expect(try world.rebuilt() == world.state)
        }
    }

    @Test func `A click is reported once as started and once as having reached a person`() throws {
        var shop = Shop(isStaffed: false)
        let start = shop.world.click(shop.link)
        let session = shop.world.write(shop.project, user: 1, "/start", start: start)
        #expect(shop.triggers == [.started])
        shop.world.show(shop.ana)
        #expect(shop.triggers == [.started, .reachedPerson])

        shop.world.write(shop.project, user: 1, "/start", start: start)
        shop.world.write(shop.project, user: 2, "/start", start: start)
        shop.world.write(shop.project, user: 3)
        shop.complete(session)
        shop.world.change(shop.project) { $0.reopenMilliseconds = 0 }
        let next = shop.world.write(shop.project, user: 1)
        #expect(next != session && shop.world.owner(next) == shop.ana)
        #expect(shop.waiting.count == 2)

        shop.start(1)
        #expect(shop.triggers == [.started, .reachedPerson, .started, .reachedPerson])
        #expect(Set(shop.waiting.map(\.eventID)).count == 4)
        #expect(Set(shop.waiting.map(\.lane)).count == 1)
        try shop.check()
    }

    @Test func `A new session reports its own click, and not the customer's earlier one`() {
        var shop = Shop()
        shop.update { $0.isEnabled = false }
        shop.complete(shop.start(1))
        #expect(shop.waiting.isEmpty)
        shop.update { $0.isEnabled = true }
        let session = shop.start(1)
        let key = shop.world.state.session(session)?.lastTouch?.key
        #expect(shop.waiting.map(\.subject?.touch?.key) == [key, key])
    }

    @Test func `Only a correction of the type is a new conversion, with the same event ID`() {
        var shop = Shop()
        let session = shop.start(1)
        let outcome = shop.record("lead", in: session)
        let amount = Money(units: 5, Currency("USD")!)
        for change in [
            OutcomeChange(amount: amount), .init(isVoided: true), .init(isVoided: false),
            .init(type: "sale"),
        ] {
            shop.world.done(.outcomes(.correct(outcome, in: session, by: shop.ana, change)))
        }
        #expect(shop.triggers.dropFirst(2) == [.outcome("lead"), .outcome("sale")])
        #expect(shop.waiting[2].eventID == shop.waiting[3].eventID)
    }

    @Test func `A destination is failing from a failure until a success, unless it is disabled`() {
        var shop = Shop()
        func failing() -> [Int] {
            shop.world.state.projectLoads(at: shop.world.time).map(\.failingDestinations)
        }
        shop.start(1)
        shop.start(2)
        #expect(failing() == [0])
        shop.finish(.failed(reason: "500"))
        shop.finish(.gone(reason: "gpc"), failures: 1)
        #expect(failing() == [1] && shop.waiting.count == 3)
        shop.update { $0.isEnabled = false }
        #expect(failing() == [0])
        shop.update { $0.isEnabled = true }
        shop.finish(.delivered)
        #expect(failing() == [0] && shop.waiting.count == 2)
    }

    @Test func `A failure delays only its customer, counts once, and ends with a change or a day`()
        throws
    {
        var shop = Shop()
        shop.start(1)
        shop.start(2)
        let (first, second) = (shop.waiting[0].lane, shop.waiting[2].lane)
        for _ in 0..<2 { shop.finish(.failed(reason: "500")) }
        #expect(shop.world.state.retryState(for: shop.id, in: first).failures == 1)
        #expect(shop.world.state.retryState(for: shop.id, in: second) == RetryState())
        try shop.check()

        shop.update { _ in }
        #expect(shop.world.state.retryState(for: shop.id, in: first) == RetryState())
        #expect(shop.world.applied.events.contains(.conversionDue(shop.id, lane: first)))

        shop.world.pass(milliseconds: 24 * 3_600_000)
        shop.finish(.failed(reason: "500"))
        shop.finish(.gone(reason: "gpc"))
        shop.finish(.delivered)
        let totals = shop.destination
        #expect([totals.givenUp, totals.skipped, totals.delivered] == [1, 1, 1])
        let attempts = shop.world.state.history(ofDestination: shop.id).attempts
        #expect(attempts.map { $0.retryAt != nil } == [true, false, false, false])
        #expect(attempts.map(\.isSkipped) == [false, false, true, false])
        try shop.check()
    }

    @Test func `Skips do not push failures out of the history`() {
        var shop = Shop()
        let session = shop.world.write(shop.project, user: 1)
        shop.record("sale", in: session)
        shop.finish(.failed(reason: "500"))
        shop.finish(.delivered)
        for _ in 0...DeliveryHistory.Limits.attempts {
            shop.record("sale", in: session)
            shop.finish(.gone(reason: "noClick"))
        }
        let attempts = shop.world.state.history(ofDestination: shop.id).attempts
        #expect(attempts.count == 32 && attempts[0].result == .failed(reason: "500"))
    }

    @Test func `A disabled destination sends only a test, and tries it once`() throws {
        var shop = Shop()
        shop.start(1)
        shop.update { $0.isEnabled = false }
        let sequence = shop.world.done(.conversions(.test(shop.id, by: nil)))
        #expect(shop.world.done(.conversions(.test(shop.id, by: nil))) == sequence)
        let due = shop.world.state.conversionLanes.compactMap {
            shop.world.state.nextConversion(for: $0.destination, in: $0.lane, after: 0)
        }
        #expect(due.map(\.sequence) == [sequence])
        let attempt = AttemptReport(sequence: sequence, failures: 0, result: .failed(reason: "404"))
        shop.world.done(.conversions(.finish([ConversionReport(shop.id, attempt)])))
        #expect(shop.triggers == [.started, .reachedPerson] && shop.destination.givenUp == 0)
        try shop.check()
    }

    @Test func `A queue that is half full takes only outcomes`() {
        var shop = Shop()
        shop.start(1)
        let (sample, limit) = (shop.waiting[0], ConversionDestination.Limits.pendingBeforeOutcomes)
        for sequence in 1...Int64(limit - 2) {
            shop.world.state.features.revenue.queues[shop.id]?.put(
                Conversion(sequence: sample.sequence + 1 + sequence, at: sample.at, subject: nil))
        }
        shop.record("sale", in: shop.start(2))
        #expect(shop.destination.dropped == 2)
        #expect(shop.world.state.conversionCount(for: shop.id) == limit + 1)
    }

    @Test func `A session is not evicted while its conversion waits`() {
        var shop = Shop()
        let session = shop.world.write(shop.project, user: 1)
        shop.complete(session)
        shop.record("sale", in: session)
        #expect(shop.world.evictable.isEmpty)
        #expect(shop.world.done(.eviction(.evict([session]))) == 0)
        shop.finish(.delivered)
        #expect(shop.world.done(.eviction(.evict([session]))) == 1)
    }

    @Test func `Deleting the project removes its destinations with all their rows`() throws {
        var shop = Shop()
        shop.start(1)
        shop.finish(.delivered)
        for state in [Lifecycle.archived, .deleted] {
            shop.world.done(.lifecycle(.setLifecycle(.project(shop.project), by: nil, state)))
        }
        let revenue = shop.world.state.features.revenue
        #expect(revenue.destinations.isEmpty && revenue.ofProject.isEmpty)
        #expect(revenue.queues.isEmpty && revenue.histories.isEmpty)
        try shop.check()
    }

    @Test func `The audit log says that the secret changed, and not to what`() throws {
        var shop = Shop()
        shop.settings.sendsContactDetails = true
        shop.world.done(.conversions(.update(shop.id, by: nil, shop.settings, sealedSecret: [65])))
        let row = try #require(shop.world.applied.rows.first { $0.table == .audit }?.value)
        let line = try AuditLine(value: row)
        #expect(line.act == .changedDestination && line.project == shop.project)
        #expect(line.changes.map(\.field) == ["sendContactDetails", "url"])
        #expect(line.changes.map(\.after) == ["yes", ""])
    }

    @Test func `Only managers configure destinations, and names are unique`() {
        var shop = Shop()
        let (stranger, settings) = (shop.world.agent("bo"), shop.settings)
        for command: ConversionCommand in [
            .create(shop.project, by: stranger, settings, sealedSecret: [1]),
            .update(shop.id, by: stranger, settings, sealedSecret: []),
            .remove(shop.id, by: stranger), .test(shop.id, by: stranger),
        ] {
            #expect(shop.world.apply(.conversions(command)) == .refused(.forbidden))
        }
        let twin = ConversionCommand.create(shop.project, by: nil, settings, sealedSecret: [1])
        #expect(shop.world.apply(.conversions(twin)) == .refused(.alreadyExists))
    }
}
