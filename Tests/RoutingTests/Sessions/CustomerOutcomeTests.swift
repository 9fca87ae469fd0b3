import Testing
import Wire

@testable import Routing
@testable import RoutingModel

@Suite struct CustomerOutcomeTests {
    private static let day: Int64 = 86_400_000

    /// A manager, and two agents of whom Ana gets the first session.
    struct Shop {
        var world = World()
        let (chief, ana, bo): (AgentID, AgentID, AgentID)
        let project: ProjectID

        init(at level: FeatureLevel = .newest, _ change: (inout ProjectSettings) -> Void = { _ in })
        {
            world.done(.raiseLevel(to: level))
            (chief, ana, bo) = (
                world.agent("chief", isAdmin: true), world.agent("ana"), world.agent("bo")
            )
            project = world.project([ana, bo], change)
            let members = [ana, bo].map { Member(agent: $0, permissions: .reply) }
            world.done(.setMembers(project, by: nil, members))
            world.show(ana, bo)
            world.done(.outcomes(.setTypes(project, by: chief, .sample)))
        }

        /// Applies a command after restoring the sessions that it needs.
        @discardableResult mutating func apply(_ command: Command) -> Outcome {
            while case let ids = world.state.evictedSessions(neededBy: command), !ids.isEmpty {
                world.done(.eviction(.restore(ids.map(world.evicted), readAt: world.index)))
            }
            return world.apply(command)
        }

        /// Records by Telegram ID.
        @discardableResult mutating func record(
            _ key: Text = "sale", _ cents: Int64 = 100, id: Text = "", user: Int64 = 1
        ) -> Outcome {
            record(OutcomeEntry(key, amount: .usd(cents), transactionID: id), user: user)
        }

        @discardableResult mutating func record(_ entry: OutcomeEntry, user: Int64 = 1) -> Outcome {
            let chat = Chat(project: project, user: TelegramID(user))
            return apply(.outcomes(.recordForCustomer(chat, by: chief, entry)))
        }

        mutating func pay(_ payment: TelegramPayment) {
            world.updateID += 1
            var update = InboundUpdate(
                project: project, updateID: world.updateID, content: .message(world.message(1)))
            update.payment = payment
            #expect(apply(.update(update)).isDone)
        }

        mutating func complete(_ id: SessionID) {
            world.done(.complete(id, by: chief, version: world.version(id)))
        }

        mutating func evict() { world.done(.eviction(.evict(world.evictable))) }

        mutating func expire(afterDays days: Int64) {
            world.pass(milliseconds: days * day)
            let ids = world.state.expiredSessions(in: project, at: world.time).sessions
            world.done(.retention(.expireSessions(ids, at: world.time)))
        }

        /// Those of all sessions in memory, oldest first.
        var outcomes: [CustomerOutcome] {
            let sessions = world.state.sessions
            return sessions.sortedKeys.flatMap { sessions[$0]!.outcomes }.sorted { $0.id < $1.id }
        }

        func check() throws {
            world.state.checkInvariants()
            #expect(try world.rebuilt() == world.state)
        }
    }

    @Test func `A transaction is recorded once, through eviction and a restart`() throws {
        var shop = Shop()
        let session = shop.world.write(shop.project, user: 1)
        let first = shop.record(id: "A")
        shop.complete(session)
        shop.world.pass(milliseconds: 40 * Self.day)
        #expect(shop.world.write(shop.project, user: 1) != session)
        shop.evict()
        #expect(shop.world.state.isEvicted(session))
        shop.world.state = try shop.world.rebuilt()
        #expect(shop.record(id: "A") == first)
        for conflict in [
            shop.record("sale", 101, id: "A"),
            shop.record(id: "A", user: 2), shop.record("refund", id: "A", user: 2),
        ] {
            #expect(conflict == .refused(.alreadyExists))
        }
        let refund = shop.record("refund", 40, id: "A")
        #expect(refund != first && shop.record("refund", 40, id: "A") == refund)
        #expect(shop.outcomes.map(\.revenueUnits) == [100, -40])
        #expect(shop.world.state.latestSession(project: shop.project, user: TelegramID(2)) == nil)
        try shop.check()
    }

    @Test func `Credit is fixed within the window, and a refund takes that of its sale`() {
        var shop = Shop()
        let (old, new) = (
            shop.world.link(shop.project, "old"), shop.world.link(shop.project, "new")
        )
        let session = shop.world.write(shop.project, user: 1, start: shop.world.click(old))
        shop.world.pass(milliseconds: 20 * Self.day)
        shop.world.write(shop.project, user: 1, start: shop.world.click(new))
        shop.complete(session)
        shop.record(id: "A")
        shop.world.pass(milliseconds: 11 * Self.day)
        shop.record(id: "B")
        shop.world.pass(milliseconds: 20 * Self.day)
        shop.record(id: "C")
        shop.record("refund", id: "A")
        let credits = shop.outcomes.map(\.credit)
        #expect(credits.map(\.firstTouch?.link) == [old, nil, nil, old])
        #expect(credits.map(\.lastTouch?.link) == [new, new, nil, new])
        #expect(credits.allSatisfy { $0.agent == shop.ana })
    }

    @Test(arguments: [FeatureLevel.fourth, .fifth])
    func `From level 5, an old start token does not hide a recent click`(level: FeatureLevel) {
        var shop = Shop(at: level)
        let (old, ad) = (shop.world.link(shop.project, "old"), shop.world.link(shop.project, "ad"))
        let saved = shop.world.click(old)
        shop.world.pass(milliseconds: 35 * Self.day)
        let recent = shop.world.click(ad)
        let first = shop.world.write(shop.project, user: 1, start: recent)
        shop.world.write(shop.project, user: 1, start: saved)
        shop.record(id: "A")
        shop.complete(first)
        shop.world.pass(milliseconds: 10 * Self.day)
        let second = shop.world.write(shop.project, user: 1)
        shop.record(id: "B")
        #expect(first != second)
        let expected: LinkID? = level >= .fifth ? ad : nil
        for id in [first, second] {
            let outcomes = shop.world.state.session(id)?.outcomes ?? []
            #expect(outcomes.map(\.credit.lastTouch?.link) == [expected])
        }
    }

    @Test(arguments: [FeatureLevel.fifth, .sixth])
    func `From level 6, nor does one that leaves the window in a later session`(level: FeatureLevel)
        throws
    {
        var shop = Shop(at: level) { $0.reopenMilliseconds = 0 }
        let (old, ad) = (shop.world.link(shop.project, "old"), shop.world.link(shop.project, "ad"))
        let saved = shop.world.click(old)
        shop.world.pass(milliseconds: 20 * Self.day)
        let recent = shop.world.click(ad)
        for start in [recent, saved] {
            shop.complete(shop.world.write(shop.project, user: 1, start: start))
        }
        for _ in 0..<2 { shop.complete(shop.world.write(shop.project, user: 1)) }
        shop.record()
        shop.world.pass(milliseconds: 15 * Self.day)
        shop.record()
        let expected: [LinkID?] = [old, level >= .sixth ? ad : nil]
        #expect(shop.outcomes.map(\.credit.lastTouch?.link) == expected)
        try shop.check()
    }

    @Test func `The recorder or a manager corrects, and a retry still succeeds`() throws {
        var shop = Shop()
        let session = shop.world.write(shop.project, user: 1)
        let entry = OutcomeEntry("sale", amount: .usd(100), transactionID: "A")
        #expect(shop.apply(.outcomes(.record(session, by: shop.bo, entry))) == .refused(.notFound))
        let record = Command.outcomes(.record(session, by: shop.ana, entry))
        let id = OutcomeID(shop.world.done(record))
        func correct(_ agent: AgentID, _ change: OutcomeChange) -> Outcome {
            shop.apply(.outcomes(.correct(id, in: session, by: agent, change)))
        }
        #expect(correct(shop.bo, OutcomeChange(isVoided: true)) == .refused(.forbidden))
        #expect(
            correct(shop.ana, OutcomeChange(type: "gift")) == .refused(.invalid("the outcome type"))
        )
        #expect(correct(shop.ana, OutcomeChange(type: "refund", amount: .usd(10))).isDone)
        let key = RowKey(table: RowTable.audit.rawValue, major: shop.world.index, minor: 0)
        let line = try AuditLine(value: try #require(shop.world.rows[key]))
        #expect(line.act == .correctedOutcome && line.project == shop.project)
        #expect(line.changes.map(\.before) == ["sale, 1.00 USD"])
        #expect(line.changes.map(\.after) == ["refund, 0.10 USD"])
        for _ in 0..<2 { #expect(correct(shop.chief, OutcomeChange(isVoided: true)).isDone) }
        #expect(shop.apply(record) == .done(id: id.rawValue))
        #expect(shop.outcomes.map(\.revenueUnits) == [0])
        let items = shop.world.history(session).compactMap {
            if case .outcome(let item) = $0.what { item } else { nil }
        }
        #expect(items.map(\.correctedBy) == [nil, shop.ana, shop.chief])
        try shop.check()
    }

    @Test func `A removed type keeps its number and name, and records nothing new`() {
        var shop = Shop()
        let first = shop.record(id: "A")
        shop.world.done(.outcomes(.setTypes(shop.project, by: nil, OutcomeTypes())))
        #expect(shop.record(id: "A") == first)
        #expect(shop.record(id: "B") == .refused(.invalid("the outcome type")))
        shop.pay(.paid(.usd(5), chargeID: "C"))
        let number = shop.outcomes[0].type
        #expect(
            shop.world.state.outcomeTypes(of: shop.project).type(number: number)?.name == "SALE")
        shop.world.done(.outcomes(.setTypes(shop.project, by: nil, .sample)))
        shop.record(id: "B")
        #expect(shop.outcomes.map(\.type) == [number, number])
    }

    @Test func `A payment counts once, even beyond the flood limit, and credits no newcomer`()
        throws
    {
        var shop = Shop { $0.messagesPerMinute = 1 }
        for id in ["A", "B", "B", "C"] as [Text] { shop.pay(.paid(.usd(5), chargeID: id)) }
        #expect(shop.outcomes.map(\.transactionID) == ["A", "B", "C"])
        #expect(shop.outcomes.map(\.credit.agent) == [nil, shop.ana, shop.ana])
        shop.complete(shop.world.state.sessions.sortedKeys[0])
        shop.world.pass(milliseconds: 40 * Self.day)
        shop.world.write(shop.project, user: 1)
        shop.evict()
        shop.pay(.refunded(.usd(5), chargeID: "B"))
        #expect(shop.outcomes.last?.credit == shop.outcomes[1].credit)
        #expect(shop.outcomes.map(\.revenueUnits) == [5, 5, 5, -5])
        try shop.check()
    }

    @Test func `A late sale has a whole retention period, without keeping the conversation`() throws
    {
        var shop = Shop { $0.sessionRetentionMilliseconds = 10 * Self.day }
        let (byAPI, byAgent) = (
            shop.world.write(shop.project, user: 1), shop.world.write(shop.project, user: 2)
        )
        for id in [byAPI, byAgent] { shop.complete(id) }
        shop.expire(afterDays: 9)
        shop.record(id: "A")
        shop.world.done(.outcomes(.record(byAgent, by: shop.bo, OutcomeEntry("lead"))))
        shop.expire(afterDays: 9)
        #expect(shop.world.state.session(byAPI) == nil)
        #expect(shop.outcomes.map(\.credit.agent) == [shop.ana, shop.bo])
        try shop.check()
        shop.expire(afterDays: 2)
        #expect(shop.outcomes.isEmpty && shop.world.state.features.revenue.transactions.isEmpty)
        try shop.check()
    }

    @Test(.tags(.slow))
    func `A full session refuses outcomes while it is open, and is not reopened`() throws {
        var shop = Shop()
        let session = shop.world.write(shop.project, user: 1)
        for number in 0..<OutcomeLimits.perSession { shop.record(id: Text("\(number)")) }
        #expect(shop.record() == .refused(.invalid("too many outcomes")))
        shop.complete(session)
        var written = shop
        #expect(written.world.write(shop.project, user: 1) != session)
        #expect(shop.record().isDone && shop.outcomes.count == OutcomeLimits.perSession + 1)
        try shop.check()
    }

    @Test(arguments: [FeatureLevel.fourth, .fifth])
    func `From level 5, a full session still records payments and refunds`(level: FeatureLevel)
        throws
    {
        var shop = Shop(at: level)
        shop.world.write(shop.project, user: 1)
        for _ in 0..<OutcomeLimits.perSession { shop.record() }
        shop.pay(.paid(.usd(5), chargeID: "A"))
        shop.pay(.refunded(.usd(5), chargeID: "A"))
        let beyond = shop.outcomes.dropFirst(OutcomeLimits.perSession).map(\.revenueUnits)
        if level == .fifth { #expect(beyond == [5, -5]) } else { #expect(beyond.isEmpty) }
        #expect(shop.record() == .refused(.invalid("too many outcomes")))
        try shop.check()
    }

    @Test func `A payment that its session has no room for opens a new one`() throws {
        var shop = Shop()
        let id = shop.world.write(shop.project, user: 1)
        shop.record()
        var full = try #require(shop.world.state.session(id))
        full.outcomes = Array(
            repeating: full.outcomes[0], count: OutcomeLimits.perSessionWithPayments)
        shop.world.state.sessions.put(full)
        shop.pay(.paid(.usd(5), chargeID: "A"))
        let next = try #require(shop.world.state.session(SessionID(shop.world.index)))
        #expect(next.previous == id && next.state == .assigned)
        #expect(next.outcomes.map(\.revenueUnits) == [5])
        #expect(next.outcomes.first?.credit.agent == shop.ana)
        try shop.check()
    }

    @Test func `A replay has the holder of a customer who never wrote`() throws {
        var shop = Shop()
        var replay = shop.world
        let chat = Chat(project: shop.project, user: TelegramID(1))
        let sale = Command.outcomes(.recordForCustomer(chat, by: shop.chief, OutcomeEntry("sale")))
        let id = SessionID(shop.world.done(sale))
        replay.done(sale.forJournal.replacingCustomers(at: id.rawValue) { _, _ in TelegramID(9) })
        #expect(try #require(replay.state.session(id)).isHolder)
        #expect(replay.state.latestSession(project: shop.project, user: TelegramID(9)) == id)
    }

    @Test func `Erasure and the journal keep no transaction ID`() throws {
        var shop = Shop()
        let session = shop.world.write(shop.project, user: 1)
        shop.pay(.paid(.usd(5), chargeID: "invoice-4711"))
        let word = Array("invoice-4711".utf8)
        #expect(try Tape.rows(of: shop.world).allSatisfy { !$0.1.contains(word) })
        for command in Samples.outcomes {
            var writer = ByteWriter()
            command.forJournal.encode(into: &writer)
            #expect(!writer.bytes.contains(Array("USD".utf8)))
        }
        shop.world.done(.erasure(.eraseCustomer(TelegramID(1), of: shop.project, by: shop.chief)))
        #expect(!shop.world.rows.values.contains { $0.contains(word) })
        #expect(shop.outcomes.map(\.amount) == [.usd(5)])
        #expect(shop.world.state.features.revenue.transactions.isEmpty)
        let late = Command.outcomes(.record(session, by: shop.chief, OutcomeEntry("lead")))
        #expect(shop.apply(late) == .refused(.wrongState))
        try shop.check()
    }
}
