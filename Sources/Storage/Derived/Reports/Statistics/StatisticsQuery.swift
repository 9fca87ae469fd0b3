import Routing

/// A request for a project's statistics, with the current state that reports.db lacks.
package struct StatisticsQuery: Sendable {
    /// Percentiles are exact in a range with at most this many moments.
    var exactRows = KeptTotals.exactMoments
    /// A series with more sessions has no exact period, because those read each of their facts.
    private static let exactSeriesSessions = 100_000

    package let project: ProjectID
    /// In milliseconds since 1970.
    package let span: Range<Int64>
    /// The period to compare with. By default it has the length of `span`, and ends at its start.
    package var previous: Range<Int64> {
        (previousFrom ?? span.lowerBound - Int64(span.count))..<span.lowerBound
    }
    /// The start of `previous`, which must be before that of `span`.
    package var previousFrom: Int64?
    package let now: LogTime
    private let kinds: [ChatKind]
    private let members: [AgentID]
    /// The agents who are online now.
    private let onlineSince: [AgentID: LogTime]

    /// Without a kind, it counts all sessions.
    package init(
        of project: ProjectID, kind: ChatKind? = nil, in span: Range<Int64>, at now: LogTime,
        members: [AgentID],
        onlineSince: [AgentID: LogTime]
    ) {
        self.project = project
        kinds = kind.map { [$0] } ?? Array(ChatKind.allCases)
        self.span = span
        self.now = now
        self.members = members
        self.onlineSince = onlineSince
    }

    /// The totals of the project and of each agent.
    package func totals(in store: ReportStore) throws(StorageError) -> Numbers {
        try store.read(StatisticsTables.self) { (tables) throws(StorageError) in
            let precision = try precision(in: span, tables)
            var numbers = Numbers(isExact: precision == .exact)
            var whole = try Cursor(self, tables, .project, from: span.lowerBound)
            numbers.all = try whole.figures(in: span, precision).values.first ?? .init()
            (numbers.agents, numbers.earlierAgents) = try agents(tables, precision)
            let ever = try allTimeCounts(tables)
            (numbers.hasTargets, numbers.hasBot) = (ever.hasTargets, !ever.bot.isEmpty)
            numbers.hasBusinessTimes = ever.hasBusinessTimes
            var before = try Cursor(self, tables, .project, from: previous.lowerBound)
            numbers.before =
                try before.figures(in: previous, .countsOnly).values.first?.rate ?? .init()
            var online = try OnlineCursor(
                self, tables, agents: Set(members).union(numbers.agents.keys))
            numbers.online = try online.milliseconds(in: span)
            return numbers
        }
    }

    /// The figures of the project, or of one agent, in consecutive periods that make up `span`.
    /// Each period has the figures that `totals` finds for that period alone.
    package func series(
        _ periods: [Range<Int64>], of agent: AgentID?, in store: ReportStore
    ) throws(StorageError) -> Numbers.Series {
        try store.read(StatisticsTables.self) { (tables) throws(StorageError) in
            var series = Numbers.Series()
            let ever = try allTimeCounts(tables)
            (series.hasTargets, series.hasBot) = (ever.hasTargets, !ever.bot.isEmpty)
            series.hasBusinessTimes = ever.hasBusinessTimes
            let isSmall = try counts(in: span, tables)[.opened] <= Self.exactSeriesSessions
            var listed = Set(members).union(try agents(tables, .countsOnly).figures.keys)
            if let agent { listed.formIntersection([agent]) }
            let scope: StatisticsTables.Scope = agent.map { .agent($0) } ?? .project
            var cursor = try Cursor(self, tables, scope, from: span.lowerBound)
            var online = try OnlineCursor(self, tables, agents: listed)
            // A former member's online time counts only in periods in which they had a session.
            let former = listed.subtracting(members)
            var everybody = try Cursor(self, tables, .everyAgent, from: span.lowerBound)
            for period in periods {
                let precision = isSmall ? try precision(in: period, tables) : .binned
                if precision != .exact { series.isExact = false }
                let active = former.isEmpty ? [:] : try everybody.figures(in: period, .countsOnly)
                let times = try online.milliseconds(in: period).filter { agent, _ in
                    !former.contains(agent) || (active[agent.rawValue] ?? .init()) != .init()
                }
                series.periods.append(
                    Numbers.Period(
                        span: period,
                        figures: try cursor.figures(in: period, precision).values.first ?? .init(),
                        onlineSeconds: times.values.reduce(0) { $0 + $1 / 1000 }))
            }
            return series
        }
    }

    private func precision(
        in span: Range<Int64>, _ tables: StatisticsTables
    ) throws(StorageError) -> StatisticsTables.Precision {
        try tables.hasFew(of: project, in: span, limit: exactRows) ? .exact : .binned
    }

    private func allTimeCounts(_ tables: StatisticsTables) throws(StorageError) -> FactCounts {
        try counts(in: TimeBuckets.allTime, tables)
    }

    /// Of all kinds of chat, so that a report has the same columns and precision for each.
    private func counts(
        in span: Range<Int64>, _ tables: StatisticsTables
    ) throws(StorageError) -> FactCounts {
        let parts = try tables.parts(of: project, Array(ChatKind.allCases))
        return try tables.tallies(of: parts, .project, in: span, .countsOnly)
            .values.first?.counts ?? FactCounts()
    }

    /// The figures of the agents who had a session in the range, and the agents who had one before.
    private func agents(
        _ tables: StatisticsTables, _ precision: StatisticsTables.Precision
    ) throws(StorageError) -> (figures: [AgentID: Numbers.Figures], earlier: Set<AgentID>) {
        var cursor = try Cursor(self, tables, .everyAgent, from: span.lowerBound)
        let earlier = Set(cursor.owned.keys.map { AgentID($0) })
        var agents: [AgentID: Numbers.Figures] = [:]
        for (agent, figures) in try cursor.figures(in: span, precision) where figures != .init() {
            agents[AgentID(agent)] = figures
        }
        return (agents, earlier)
    }

    /// Reads consecutive periods, and carries the sessions that agents own from one to the next.
    private struct Cursor {
        private let query: StatisticsQuery
        private let tables: StatisticsTables
        private let scope: StatisticsTables.Scope
        private let parts: [StatisticsTables.Part]
        private(set) var owned: [Int64: Int64]

        init(
            _ query: StatisticsQuery, _ tables: StatisticsTables, _ scope: StatisticsTables.Scope,
            from start: Int64
        ) throws(StorageError) {
            (self.query, self.tables, self.scope) = (query, tables, scope)
            parts = try tables.parts(of: query.project, query.kinds)
            owned = try tables.tallies(of: parts, scope, in: .min..<start, .countsOnly)
                .mapValues(\.counts.open)
        }

        mutating func figures(
            in period: Range<Int64>, _ precision: StatisticsTables.Precision
        ) throws(StorageError) -> [Int64: Numbers.Figures] {
            let now = query.now.milliseconds
            let tallies = try tables.tallies(of: parts, scope, in: period, precision)
            let future = try counts(in: period, from: now)
            let recent = try counts(in: period, from: now - Numbers.Limits.inTimeMilliseconds)
            var found: [Int64: Numbers.Figures] = [:]
            for key in Set(tallies.keys).union(owned.keys) {
                let tally = tallies[key] ?? Tally()
                var figures = tally.figures(ofAgent: key != StatisticsTables.wholeProject)
                figures.rate.judged += tally.counts[.waiting] - (recent[key]?[.waiting] ?? 0)
                // A session that is still owned counts up to now.
                var past = tally.counts
                past.add(future[key] ?? FactCounts(), sign: -1)
                let covered = past.covered(
                    in: period.clamped(to: .min..<now), before: owned[key] ?? 0)
                // It can be negative in a period that ends inside a row of kept totals.
                figures.ownedMilliseconds = max(0, covered)
                owned[key, default: 0] += tally.counts.open
                found[key] = figures
            }
            return found
        }

        private func counts(
            in period: Range<Int64>, from start: Int64
        ) throws(StorageError) -> [Int64: FactCounts] {
            let part = period.clamped(to: start ..< .max)
            return try tables.tallies(of: parts, scope, in: part, .countsOnly)
                .mapValues(\.counts)
        }
    }

    /// Reads the online time of some agents in consecutive periods.
    private struct OnlineCursor {
        private let tables: StatisticsTables
        /// 1 for the agents whose stored span reaches into the next period, 0 for the others.
        private var open: [AgentID: Int64] = [:]
        /// The spans that have not ended, and so are not stored.
        private var running: [AgentID: Range<Int64>] = [:]

        init(
            _ query: StatisticsQuery, _ tables: StatisticsTables, agents: Set<AgentID>
        ) throws(StorageError) {
            self.tables = tables
            let before = try tallies(in: .min..<query.span.lowerBound)
            for agent in agents {
                open[agent] = before[agent.rawValue]?.counts.open ?? 0
                // The span may have ended while the request waited for the indexer.
                guard let since = query.onlineSince[agent], since < query.now,
                    try !tables.hasOnlineSpan(of: agent, from: since)
                else { continue }
                running[agent] = since.milliseconds..<query.now.milliseconds
            }
        }

        mutating func milliseconds(in period: Range<Int64>) throws(StorageError) -> [AgentID: Int64]
        {
            let tallies = try tallies(in: period)
            var found: [AgentID: Int64] = [:]
            for (agent, before) in open {
                let counts = tallies[agent.rawValue]?.counts ?? FactCounts()
                let current = running[agent]?.clamped(to: period).count ?? 0
                found[agent] = counts.covered(in: period, before: before) + Int64(current)
                if counts.open != 0 { open[agent] = before + counts.open }
            }
            return found
        }

        private func tallies(in span: Range<Int64>) throws(StorageError) -> [Int64: Tally] {
            try tables.tallies(
                of: [StatisticsTables.onlineTime], .everyAgent, in: span, .countsOnly)
        }
    }
}
