import Testing

@testable import Routing
@testable import RoutingModel
@testable import Storage

/// Retention keeps anonymous totals, so that reports read the same afterwards.
@Suite struct KeptTotalsTests {
    private static let quarter = KeptTotals.width

    /// What reports show for a range, except for the figures that need single visitors.
    private struct Reading: Equatable {
        var figures: [AgentID?: Numbers.Figures]
        var isExact: Bool
        var clicks: [Int]
        var funnelStarts: [LinkID: Int]
        var sessionsFirst: [LinkID: Int]
        /// The number of outcomes and the sum of their amounts, by all that reports tell apart.
        var revenue: [String: [Int128]] = [:]

        init(_ files: IndexedWorld, _ world: World, _ project: ProjectID, _ span: Range<Int64>)
            throws
        {
            let query = StatisticsQuery(
                of: project, in: span, at: world.time, members: [], onlineSince: [:])
            let numbers = try query.totals(in: files.store)
            figures = [nil: numbers.all]
            for (agent, own) in numbers.agents { figures[agent] = own }
            isExact = numbers.isExact
            let links = LinkQuery(.project(project), in: span, uniqueHours: 24)
            let total = try files.store.readLinks(links) { (reader) throws(StorageError) in
                try reader.total()
            }
            let outcomes = try files.store.readLinks(links) { (reader) throws(StorageError) in
                try reader.outcomes()
            }.filter { $0.value != LinkOutcome() }
            clicks = [total.total, total.human]
            funnelStarts = outcomes.mapValues(\.funnel.starts)
            sessionsFirst = outcomes.mapValues(\.attribution.sessionsFirst)
            for touch in RevenueQuery.Touch.allCases {
                try RevenueQuery(.project(project), in: span, touch: touch, links: [], others: [])
                    .forEach(by: nil, in: files.store) { row in
                        let key = "\((touch, row.type, row.currency, row.agent, row.link))"
                        let old = revenue[key] ?? [0, 0]
                        revenue[key] = [old[0] + Int128(row.count), old[1] + row.units]
                    }
            }
        }
    }

    @Test(arguments: seeds(1...6))
    func `Reports read the same after retention, and after a rebuild`(seed: UInt64) throws {
        let random = try RandomWorld(seed: seed * 2)
        let start = KeptTotals.quarter(of: random.world.time.milliseconds) * Self.quarter
        for step in 1...600 {
            if step.isMultiple(of: 100) {
                random.world.time = random.world.time.adding(milliseconds: 700_000)
            }
            try random.step()
        }
        var world = random.world
        let files = try IndexedWorld()
        let spans = [0..<2, 1..<4, 3..<4, -99..<99].map { (quarters: Range<Int64>) in
            start + quarters.lowerBound * Self.quarter..<start + quarters.upperBound * Self.quarter
        }
        func read() throws -> [Reading] {
            try files.catchUp()
            return try random.projects.flatMap { project in
                try spans.map { try Reading(files, world, project, $0) }
            }
        }
        for project in random.projects {
            world.change(project) { $0.sessionRetentionMilliseconds = 1_500_000 }
        }
        try files.write(world)
        let before = try read()
        for project in random.projects {
            try files.fold(&world, in: project)
            world.change(project) { $0.sessionRetentionMilliseconds = 1 }
            try files.fold(&world, in: project)
        }
        #expect(try read() == before)
        try world.checkRestart()
        try files.install(world)
        #expect(try read() == before)
    }

    private func team(_ start: World = .newest) -> (World, ana: AgentID, ProjectID) {
        var world = start
        let ana = world.agent("ana")
        let project = world.project([ana]) { $0.sessionRetentionMilliseconds = 1_000 }
        world.limit(ana)
        world.show(ana)
        return (world, ana, project)
    }

    private func converse(_ world: inout World, _ ana: AgentID, _ project: ProjectID, user: Int64) {
        let id = world.write(project, user: user)
        world.pass(milliseconds: 100 + user)
        world.done(.complete(id, by: ana, version: world.version(id)))
    }

    @Test func `A click that led to another project stays in the report of its link`() throws {
        var (world, ana, project) = team()
        let home = world.project([ana])
        let (link, key) = (world.link(home, "ad"), ClickKey(epoch: 3, sequence: 1))
        world.done(.clicks([Click(key: key, link: link, at: world.time, node: 1, flag: .human)]))
        let start = Start.click(link: link, key: key, clickedAt: world.time, project: project)
        let id = world.write(project, user: 1, start: start)
        world.done(.complete(id, by: ana, version: world.version(id)))
        // The second range is too short for a bucket, so it is read from the totals themselves.
        let spans = [0..<Int64.max, world.time.milliseconds - 999..<world.time.milliseconds + 999]
        world.pass(milliseconds: 2_000)
        let files = try IndexedWorld()
        #expect(try files.fold(&world, in: project) == 1)
        try files.catchUp()
        for span in spans {
            let reading = try Reading(files, world, home, span)
            #expect(reading.clicks == [1, 1] && reading.funnelStarts == [link: 1])
            #expect(try Reading(files, world, project, span).clicks == [0, 0])
        }
    }

    @Test func `A stale or repeated command changes nothing`() throws {
        var (world, ana, project) = team()
        converse(&world, ana, project, user: 1)
        world.pass(milliseconds: 2_000)
        let stale = world.foldCommand(in: project)
        converse(&world, ana, project, user: 1)
        world.pass(milliseconds: 2_000)
        #expect(world.done(stale) == 0)
        let command = world.foldCommand(in: project)
        #expect(world.done(command) == 1)
        #expect(world.done(command) == 0)
        let facts = world.keptTotals(of: project).flatMap { $0.totals.facts(of: .bot) }
        #expect(facts.filter { $0.kind == .completed }.map(\.count) == [2])
        try world.checkRestart()
    }

    @Test(.tags(.slow))
    func `A busy quarter is rounded, and its percentiles stay the same`() throws {
        var (world, ana, project) = team()
        for user in Int64(1)...2_600 {
            let id = world.write(project, user: user)
            world.time = world.time.adding(milliseconds: 1 + user % 7)
            world.done(.complete(id, by: ana, version: world.version(id)))
        }
        world.time = world.time.adding(milliseconds: 2_000)
        let files = try IndexedWorld(changeLimit: 100_000)
        try files.write(world)
        try files.catchUp()
        let span = 0..<world.time.milliseconds
        let before = try Reading(files, world, project, span)
        while try files.fold(&world, in: project) > 0 {}
        try files.catchUp()
        #expect(try Reading(files, world, project, span) == before && !before.isExact)
        #expect(world.keptTotals(of: project).map { $0.totals.encoded().count }.reduce(0, +) < 300)
    }

    @Test func `Deletions below level 4 are gaps, also after the raise`() throws {
        var start = World()
        start.done(.raiseLevel(to: .third))
        var (world, ana, project) = team(start)
        let files = try IndexedWorld()
        let created = world.time.milliseconds
        converse(&world, ana, project, user: 1)
        world.pass(milliseconds: 5_000)
        func gaps() throws -> [[ReportGap]] {
            try files.write(world)
            try files.catchUp()
            let query = CoverageQuery(
                .sessions, of: world.state.project(project)!, in: world.state, at: world.time)
            let periods: [Range<Int64>] = [
                created..<created + 1_000, created + 4_500..<created + 5_000,
                created - 9..<created, created + 5_000..<created + 9_000,
            ]
            return try query.gaps(of: periods, in: files.store)
        }
        let expected: [[ReportGap]] = [[.deleted], [], [.beforeCreation], [.running]]
        #expect(try gaps() == expected)
        var changed = world
        world.done(.raiseLevel(to: .fourth))
        world.change(project) { $0.sessionRetentionMilliseconds = nil }
        #expect(try gaps() == expected)
        // The period was removed before the raise, so only the audit log remembers it.
        changed.change(project) { $0.sessionRetentionMilliseconds = nil }
        changed.done(.raiseLevel(to: .fourth))
        world = changed
        #expect(try gaps() == expected)
    }

    @Test func `The totals go with their project`() throws {
        var (world, ana, project) = team()
        converse(&world, ana, project, user: 1)
        world.pass(milliseconds: 2_000)
        #expect(world.done(world.foldCommand(in: project)) == 1)
        let rows = world.keptTotals(of: project).map(\.minor)
        let drop = Command.totals(.dropTotals(project, rows, isLast: true))
        #expect(world.done(drop) == 0)
        world.done(.lifecycle(.setLifecycle(.project(project), by: nil, .archived)))
        world.done(.lifecycle(.setLifecycle(.project(project), by: nil, .deleted)))
        #expect(world.state.projectWithTotalsToDrop == project)
        #expect(world.done(drop) == 1)
        #expect(world.keptTotals(of: project).isEmpty && world.state.projectWithTotalsToDrop == nil)
        try world.checkRestart()
    }
}
