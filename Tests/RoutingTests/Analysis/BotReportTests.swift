import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Storage

/// Statistics and link funnels of a project with a bot, as reports.db gives them.
@Suite struct BotReportTests {
    private struct Shop {
        var world = World.newest
        let ana: AgentID
        let project: ProjectID
        let link: LinkID
        let files: IndexedWorld

        init() throws {
            ana = world.agent("ana", isAdmin: true)
            project = world.project([ana]) {
                $0.botProgram.enabled = true
                $0.botProgram.idleSeconds = 300
            }
            link = world.link(project, "ad")
            files = try IndexedWorld()
        }

        /// Lets time pass, after which Ana is online.
        mutating func wait(_ seconds: Int64) {
            world.pass(milliseconds: seconds * 1000)
            world.show(ana)
        }

        @discardableResult
        mutating func writes(_ user: Int64, asks: HandoverCause? = nil, byLink: Bool = false)
            -> SessionID
        {
            let start = byLink ? world.click(link) : nil
            let content = InboundUpdate.Content.message(world.message(user, start: start))
            world.updateID += 1
            let update = InboundUpdate(project: project, updateID: world.updateID, content: content)
            return SessionID(world.done(.bot(.receive(update, asks: asks))))
        }

        mutating func returnToBot(_ id: SessionID) {
            world.done(.bot(.returnToBot(id, by: ana, version: world.version(id))))
        }

        func read() throws -> (figures: Numbers.Figures, link: LinkOutcome) {
            try files.write(world)
            try files.catchUp()
            let span: Range<Int64> = 0..<86_400_000
            let query = StatisticsQuery(
                of: project, in: span, at: world.time, members: [], onlineSince: [:])
            let links = LinkQuery(.project(project), in: span, uniqueHours: 24)
            let outcomes = try files.store.readLinks(links) { (reader) throws(StorageError) in
                try reader.outcomes()
            }
            return (try query.totals(in: files.store).all, outcomes[link] ?? LinkOutcome())
        }
    }

    @Test func `A conversation with the bot alone changes no other figure`() throws {
        var shop = try Shop()
        let first = shop.writes(1, byLink: true)
        shop.wait(400)
        #expect(shop.writes(1) == first)
        shop.wait(100)
        var expected = Numbers.Figures()
        expected.bot.alone = 2
        let (figures, link) = try shop.read()
        #expect(figures == expected)
        #expect(link.funnel == LinkFunnel(starts: 1, bot: BotOutcomes(alone: 1)))
        #expect(link.attribution.sessionsFirst == 1 && link.attribution.customersLast == 1)
    }

    @Test func `Times run from the handover to the return, and a second handover opens anew`()
        throws
    {
        var shop = try Shop()
        let id = shop.writes(1, byLink: true)
        #expect(try shop.read().figures.bot == BotOutcomes(alone: 1))
        shop.wait(200)
        shop.writes(1, asks: .command)
        shop.wait(7)
        shop.world.done(.reply(id, by: shop.ana, text: "yes"))
        shop.wait(3)
        shop.returnToBot(id)
        shop.wait(200)
        let (figures, link) = try shop.read()
        #expect(figures.bot == BotOutcomes(reachedPerson: 1))
        #expect((figures.opened, figures.completed, figures.ownedMilliseconds) == (1, 1, 10_000))
        #expect(figures.rate == Numbers.Rate(inTime: 1, judged: 1))
        #expect(figures.assignment.median == 0 && figures.firstReply.median == 7_000)
        #expect(figures.resolution.median == 10_000)
        #expect(
            link.funnel
                == LinkFunnel(
                    starts: 1, assigned: 1, firstReplies: 1, completed: 1,
                    bot: BotOutcomes(reachedPerson: 1)))

        shop.writes(1, asks: .command)
        let again = try shop.read().figures
        #expect(again.opened == 2 && again.bot == figures.bot)
        #expect(again.resolution == figures.resolution)
    }

    @Test func `An agent who takes a return back adds no opening and no completion`() throws {
        var shop = try Shop()
        shop.wait(0)
        let id = shop.writes(1, asks: .command)
        shop.returnToBot(id)
        shop.wait(5)
        shop.world.done(.claim(id, by: shop.ana, version: shop.world.version(id)))
        let figures = try shop.read().figures
        #expect((figures.opened, figures.completed, figures.assignment.count) == (1, 0, 1))
    }

    @Test func `The figures outlast eviction, erasure, retention and a rebuild`() throws {
        var shop = try Shop()
        shop.wait(0)
        for user: Int64 in 1...4 { shop.writes(user, byLink: true) }
        for user: Int64 in 3...4 { shop.returnToBot(shop.writes(user, asks: .command)) }
        shop.wait(400)
        let before = try shop.read()
        #expect(before.figures.bot == BotOutcomes(alone: 2, reachedPerson: 2))
        #expect(before.link.funnel.bot == before.figures.bot)

        let never = LogTime(milliseconds: .max)
        let ids = shop.world.state.evictableSessions(
            in: shop.project, completedBefore: never, restoredBefore: never
        ).sessions
        #expect(ids.count == 4)
        var evicted = try Shop()
        evicted.world = shop.world
        evicted.world.done(.eviction(.evict(ids)))
        #expect(try evicted.read() == before)

        for user: Int64 in [1, 3] {
            shop.world.done(
                .erasure(.eraseCustomer(TelegramID(user), of: shop.project, by: shop.ana)))
        }
        shop.world.forgetErased()
        #expect(try shop.read() == before)

        shop.world.change(shop.project) { $0.sessionRetentionMilliseconds = 1 }
        shop.wait(1)
        #expect(try shop.files.fold(&shop.world, in: shop.project) == 4)
        #expect(try shop.read() == before)
        try shop.files.install(shop.world)
        #expect(try shop.read() == before)
    }
}
