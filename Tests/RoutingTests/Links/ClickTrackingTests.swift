import Testing
import Wire

@testable import Routing
@testable import RoutingModel

/// Click IDs, their retention, and a link's code as the start value.
@Suite struct ClickTrackingTests {
    private static let day: Int64 = 86_400_000

    private struct Shop {
        var world = World.newest
        let chief: AgentID
        let project: ProjectID
        let link: LinkID

        init() {
            chief = world.agent("chief", isAdmin: true)
            project = world.project([]) {
                ($0.clickRetentionDays, $0.clickIDParameter) = (7, "subid")
            }
            link = world.link(project, "ad")
        }

        func click(_ number: UInt64, _ tracking: ClickTracking?) -> Click {
            var click = world.visit(link, ClickKey(epoch: 9, sequence: number))
            click.tracking = tracking
            return click
        }

        mutating func start(_ click: Click, user: Int64) -> SessionID {
            world.write(
                project, user: user, start: .click(link: link, key: click.key, clickedAt: click.at))
        }

        func report(_ id: SessionID) -> ReportableClick {
            let touch = world.state.session(id)?.customersLastTouch
            return world.state.reportableClick(
                of: touch, in: id, stored: touch.flatMap { world.click($0.key) }, at: world.time)
        }
    }

    private var google: ClickTracking {
        var tracking = ClickTracking()
        tracking[.gclid] = "Cj0-KCQ"
        return tracking
    }

    @Test func `Only a visitor's own click without GPC is reportable`() {
        var shop = Shop()
        let clicks = [
            shop.click(1, google), shop.click(2, ClickTracking(hasOptedOut: true)),
            shop.click(3, nil),
        ]
        let sessions = clicks.enumerated().map { shop.start($1, user: Int64($0) + 1) }
        #expect(sessions.map(shop.report) == [.pending, .pending, .pending])
        shop.world.done(.clicks(clicks))
        #expect(
            sessions.map(shop.report) == [.click(clicks[0]), .withheld(.gpc), .withheld(.notKept)])
        let friend = shop.start(clicks[0], user: 4)
        #expect(shop.report(friend) == .withheld(.shared))
        let stranger = shop.world.write(shop.project, user: 5)
        #expect(shop.report(stranger) == .withheld(.noClick))

        let lost = shop.start(shop.click(4, google), user: 6)
        shop.world.pass(milliseconds: Self.day)
        #expect(shop.report(lost) == .withheld(.noClick))
        let state = shop.world.state
        let awaited = [lost, stranger].map {
            state.reportableClick(
                of: state.session($0)?.customersLastTouch, in: $0, stored: nil, at: shop.world.time,
                awaitsSpools: true)
        }
        #expect(awaited == [.pending, .withheld(.noClick)])

        shop.world.done(.erasure(.eraseCustomer(TelegramID(1), of: shop.project, by: shop.chief)))
        #expect(shop.report(sessions[0]) == .withheld(.erased), "before the row is redacted")
        var late = clicks[0].withoutVisitor
        late.tracking = google
        shop.world.done(.erasure(.forgetClicks([late])))
        #expect(shop.world.click(late.key) == late.withoutVisitor)
    }

    @Test func `A click whose row is not written yet is awaited, also in a full session`() {
        var shop = Shop()
        for number in 1...UInt64(Touch.limit + 1) {
            let click = shop.click(number, google)
            shop.world.done(.clicks([click]))
            let id = shop.start(click, user: 1)
            let state = shop.world.state
            let found = state.reportableClick(
                of: state.session(id)?.lastTouch, in: id, stored: nil, at: shop.world.time)
            #expect(found == .pending)
        }
    }

    @Test func `Click retention spares the IDs of a start for the attribution window`() throws {
        var shop = Shop()
        let (led, alone) = (shop.click(1, google), shop.click(2, google))
        shop.world.done(.clicks([led, alone]))
        let session = shop.start(led, user: 1)
        shop.world.pass(milliseconds: 30 * Self.day)
        let rests = [led, alone].map { shop.world.state.remainder(of: $0, at: shop.world.time) }
        let command = Command.erasure(.forgetClicks(rests))
        var isKeptInLog: Bool {
            command.customerTraces.allSatisfy {
                shop.world.state.keeps($0, of: shop.world.index, at: shop.world.time)
            }
        }
        #expect(shop.world.done(command) == 2)
        #expect(shop.world.click(alone.key) == nil)
        let kept = try #require(shop.world.click(led.key))
        #expect(kept.tracking == google && kept.address.isEmpty && kept.userAgent.isEmpty)
        #expect(shop.report(session) == .click(kept))
        #expect(isKeptInLog)

        shop.world.pass(milliseconds: 1)
        #expect(!isKeptInLog)
        shop.world.done(.erasure(.forgetClicks([kept])))
        #expect(shop.world.click(led.key) == led.withoutVisitor)
        #expect(shop.report(session) == .withheld(.expired))
    }

    @Test func `A start value names the longest code of a usable link of the project`() {
        var shop = Shop()
        let longer = shop.world.link(shop.project, "ad__de")
        _ = shop.world.link(shop.project, "off") { $0.isEnabled = false }
        let now = shop.world.time
        _ = shop.world.link(shop.project, "over") { $0.expires = now }
        _ = shop.world.link(shop.world.project([]), "theirs")
        func named(_ value: Text) -> String? {
            shop.world.state.link(startValue: value, in: shop.project, at: now)
                .map { "\($0.link.id) \($0.clickID)" }
        }
        #expect(named("ad") == "\(shop.link) ")
        #expect(named("ad__") == "\(shop.link) ")
        #expect(named("ad___x__y") == "\(shop.link) _x__y")
        #expect(named("ad__de__7") == "\(longer) 7")
        for value: Text in ["AD", "ad_7", "__ad", "off", "over__7", "theirs"] {
            #expect(named(value) == nil, "\(value)")
        }
    }

    @Test func `A code as the start value routes and counts once, also in a replay`() throws {
        var shop = Shop()
        let pool = shop.world.pool(shop.project, "sales", MemberRule(tags: ["sales"]))
        let link = shop.world.link(shop.project, "tg") { ($0.pool, $0.language) = (pool, "pt") }
        let start = CodeStart(link: link, value: "tg__7", clickID: "7", query: "utm_source=tg")
        let message = shop.world.message(1, "/start tg__7", start: .code(start))
        let command = Command.update(
            InboundUpdate(project: shop.project, updateID: 1, content: .message(message)))
        var replay = shop.world
        let id = SessionID(shop.world.done(command))
        #expect(shop.world.apply(command) == .duplicate)
        replay.done(command.forJournal)
        for world in [shop.world, replay] {
            let session = try #require(world.state.session(id))
            #expect(session.pool == pool && session.spokenLanguage == "pt")
            #expect(world.state.link(link).map { [$0.humanClicks, $0.starts] } == [1, 1])
        }
        guard case .click(let click) = shop.report(id) else {
            Issue.record("the click is not reportable")
            return
        }
        #expect(click.tracking?[.custom] == "7" && click.query == "utm_source=tg")
        #expect(replay.click(click.key)?.tracking == ClickTracking())
        #expect(try shop.world.rebuilt() == shop.world.state)
    }
}
