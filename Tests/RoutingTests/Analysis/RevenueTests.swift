import Testing
import Wire

@testable import Routing
@testable import RoutingModel
@testable import Storage

/// Revenue in reports.db equals that of a ledger that the test keeps itself.
@Suite struct RevenueTests {
    private static let day: Int64 = 86_400_000
    private static let kinds: [Text: OutcomeType.Kind] = [
        "lead": .lead, "sale": .sale, "refund": .refund,
    ]

    private struct Visit {
        let link: LinkID
        let at: Int64
        let source: String
    }

    private struct Entry {
        let id: OutcomeID
        let session: SessionID
        let at: Int64
        let agent: AgentID?
        let visits: [RevenueQuery.Touch: Visit]
        var type: Text
        var amount: Money?
        var isVoided = false
    }

    private struct Group: Hashable {
        let kind: OutcomeType.Kind?
        let currency: Currency?
        let agent: AgentID?
        let link: LinkID?
        let source: String?
    }

    /// A count and a sum of minor units for each group.
    private typealias Sums = [Group: [Int128]]

    /// A project with an attribution window of two days, and the ledger of its outcomes.
    private struct Shop {
        var world = World.newest
        var entries: [Entry] = []
        let project: ProjectID
        private let agents: [AgentID]
        private let manager: AgentID
        private var links: [LinkID] = []
        private var visits: [Int64: [Visit]] = [:]
        private var dice: Dice

        init(seed: UInt64) {
            dice = Dice(seed: seed)
            agents = [world.agent("ana"), world.agent("wei")]
            manager = agents[0]
            project = world.project(agents)
            var members = world.state.project(project)!.members
            members[0].permissions.insert(.manage)
            world.done(.setMembers(project, by: nil, members))
            for agent in agents { world.limit(agent) }
            for code: Text in ["ad", "mail", "poster"] { links.append(world.link(project, code)) }
            var types = OutcomeTypes(kinds.map { OutcomeType(key: $0, name: $0, kind: $1) })
            types.attributionDays = 2
            world.done(.outcomes(.setTypes(project, by: nil, types)))
        }

        /// A customer comes, with or without a link, and the agent records outcomes.
        mutating func converse() {
            world.pass(milliseconds: Int64(dice.roll(1...20_000_000)))
            world.show(agents)
            let (user, now) = (Int64(dice.roll(1...6)), world.time.milliseconds)
            let start = dice.roll(1...2) == 1 ? click(by: user) : nil
            let session = world.write(project, user: user, start: start)
            let agent = world.owner(session)!
            let credited = [
                RevenueQuery.Touch.first: visits[user]?.first, .last: visits[user]?.last,
            ]
            .compactMapValues { $0 }.filter { $0.value.at >= now - 2 * day }
            for _ in 0..<dice.roll(0...3) {
                let (type, amount) = (
                    dice.pick(kinds.keys.sorted { $0.string < $1.string }), money()
                )
                let entry = OutcomeEntry(type, amount: amount)
                let id = OutcomeID(world.done(.outcomes(.record(session, by: agent, entry))))
                entries.append(
                    Entry(
                        id: id, session: session, at: now, agent: agent, visits: credited,
                        type: type, amount: amount))
            }
            world.done(.complete(session, by: agent, version: world.version(session)))
        }

        mutating func correct() {
            let place = dice.roll(0...entries.count - 1)
            var entry = entries[place]
            (entry.type, entry.amount) = (dice.pick(["sale", "refund"]), money())
            entry.isVoided = dice.roll(1...2) == 1
            let change = OutcomeChange(
                type: entry.type, amount: .some(entry.amount), isVoided: entry.isVoided)
            world.done(.outcomes(.correct(entry.id, in: entry.session, by: manager, change)))
            entries[place] = entry
        }

        private mutating func click(by user: Int64) -> Start {
            let visit = Visit(
                link: dice.pick(links), at: world.time.milliseconds, source: dice.pick(["a", "b"]))
            visits[user, default: []].append(visit)
            let start = world.click(visit.link)
            let click = Click(
                key: ClickKey(epoch: 3, sequence: world.clicks), link: visit.link, at: world.time,
                node: 1, flag: .human, query: Text("utm_source=\(visit.source)"))
            world.done(.clicks([click]))
            return start
        }

        private mutating func money() -> Money? {
            let units = dice.pick([0, 1, 1_990, 1 << 32, Money.maxUnits])
            return Currency(dice.pick(["USD", "XTR", "TON", ""])).flatMap {
                Money(units: units, $0)
            }
        }

        func expected(_ touch: RevenueQuery.Touch, in span: Range<Int64>, isDeleted: Bool) -> Sums {
            var sums = Sums()
            for entry in entries where !entry.isVoided && span.contains(entry.at) {
                let (visit, amount) = (
                    entry.visits[touch], entry.type == "lead" ? nil : entry.amount
                )
                let group = Group(
                    kind: kinds[entry.type], currency: amount?.currency, agent: entry.agent,
                    link: visit?.link, source: visit.map { isDeleted ? "deleted" : $0.source })
                let old = sums[group] ?? [0, 0]
                sums[group] = [old[0] + 1, old[1] + Int128(amount?.units ?? 0)]
            }
            return sums
        }
    }

    private func read(
        _ scope: LinkQuery.Scope, _ touch: RevenueQuery.Touch, in span: Range<Int64>,
        _ files: IndexedWorld
    ) throws -> Sums {
        var sums = Sums()
        let query = RevenueQuery(scope, in: span, touch: touch, links: [], others: [])
        try query.forEach(by: .property(.source), in: files.store) { row in
            let source: String? =
                switch row.value {
                case .none, .time: nil
                case .deleted: "deleted"
                case .text(let text): text
                }
            let group = Group(
                kind: row.kind, currency: row.currency, agent: row.agent, link: row.link,
                source: source)
            let old = sums[group] ?? [0, 0]
            sums[group] = [old[0] + Int128(row.count), old[1] + row.units]
        }
        return sums
    }

    @Test(arguments: seeds(1...3))
    func `Revenue follows corrections, and stays after retention and a rebuild`(seed: UInt64) throws
    {
        var shop = Shop(seed: seed)
        let files = try IndexedWorld()
        let start = KeptTotals.quarter(of: shop.world.time.milliseconds) * KeptTotals.width
        func compare(isDeleted: Bool = false) throws {
            try files.write(shop.world)
            try files.catchUp()
            for span in [Int64.min..<Int64.max, start + Self.day..<start + 4 * Self.day] {
                for touch in RevenueQuery.Touch.allCases {
                    let expected = shop.expected(touch, in: span, isDeleted: isDeleted)
                    #expect(try read(.project(shop.project), touch, in: span, files) == expected)
                    for link in Set(expected.keys.compactMap(\.link)) {
                        let found = try read(.link(link, of: shop.project), touch, in: span, files)
                        #expect(found == expected.filter { $0.key.link == link })
                    }
                }
            }
        }
        for _ in 1...60 { shop.converse() }
        #expect(shop.entries.contains { $0.visits[.first] == nil && $0.visits[.last] != nil })
        try compare()
        for _ in 1...30 { shop.correct() }
        try compare()
        shop.world.change(shop.project) { $0.sessionRetentionMilliseconds = 1 }
        shop.world.pass(milliseconds: 1_000)
        while try files.fold(&shop.world, in: shop.project) > 0 {}
        #expect(shop.entries.allSatisfy { shop.world.state.session($0.session) == nil })
        try compare(isDeleted: true)
        try files.install(shop.world)
        try compare(isDeleted: true)
    }

    @Test func `Kept totals and reports hold sums beyond 64 bits`() throws {
        var world = World.newest
        let project = world.project([])
        let amount = Money(units: Money.maxUnits, Currency("TON")!)
        let sale = CustomerOutcome(
            id: OutcomeID(1), at: world.time, source: .api, type: 1, kind: .sale, amount: amount)
        var totals = KeptTotals(quarter: KeptTotals.quarter(of: world.time.milliseconds))
        totals.add(OutcomeTotal(sale)!, happenedAt: world.time)
        for _ in 1...20 { totals.add(totals) }
        let minor = KeptTotals.rowKeys(of: totals.quarter).lowerBound
        let row = Int64(1).encodedAlone() + totals.encoded()
        world.rows[
            RowKey(table: RowTable.keptTotals.rawValue, major: project.rawValue, minor: minor)] =
            row
        let files = try IndexedWorld()
        try files.write(world)
        try files.catchUp()
        let found = try read(.project(project), .last, in: 0..<Int64.max, files)
        #expect(Array(found.values) == [[1 << 20, Int128(Money.maxUnits) << 20]])
    }
}
