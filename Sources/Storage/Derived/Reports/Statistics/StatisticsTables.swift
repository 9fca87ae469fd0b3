import Routing
import Wire

/// The statistics in reports.db. They hold moments, counts and IDs, and nothing about customers.
///
/// | Table | Contents |
/// |---|---|
/// | `statistics_sources` | The facts of each session, online span or row of kept totals |
/// | `statistics_facts` | The same facts by time, for the ends of a range and small ranges |
/// | `statistics_buckets` | Their sums per `TimeBuckets` bucket, for each project and agent |
///
/// The column `project` holds a `Part`, so that each kind of chat has its own facts and sums.
struct StatisticsTables: ReportAggregate {
    /// The sessions of one kind in one project. That of private chats is the project's ID.
    struct Part {
        let rawValue: Int64

        init(_ project: ProjectID, _ kind: ChatKind = .bot) {
            rawValue = project.rawValue | Int64(kind.rawValue) << 60
        }
    }
    /// Whose facts are added up.
    enum Scope {
        case project
        case everyAgent
        case agent(AgentID)
    }
    /// How durations are added up.
    enum Precision {
        case countsOnly, binned, exact
    }
    private struct Bucket: Hashable {
        var project: Int64
        var level: Int
        var start: Int64
        /// `wholeProject` or an agent.
        var agent: Int64

        var key: [Int64] { [project, tier(level, ofAgents: agent != wholeProject), start, agent] }
    }
    private struct Delta {
        var counts = FactCounts()
        var bins: [StoredBins.Entry] = []

        mutating func add(_ other: Delta) {
            counts.add(other.counts)
            bins += other.bins
        }
    }

    static let version = 2
    static let schema = [
        "CREATE TABLE statistics_sources(major INTEGER, minor INTEGER, project INTEGER NOT NULL,"
            + " facts BLOB NOT NULL, PRIMARY KEY(major, minor)) WITHOUT ROWID",
        "CREATE TABLE statistics_facts(project INTEGER, at INTEGER, major INTEGER, minor INTEGER,"
            + " moments INTEGER NOT NULL, facts BLOB NOT NULL,"
            + " PRIMARY KEY(project, at, major, minor)) WITHOUT ROWID",
        "CREATE TABLE statistics_buckets(project INTEGER, tier INTEGER, start INTEGER,"
            + " agent INTEGER, body BLOB NOT NULL, PRIMARY KEY(project, tier, start, agent))"
            + " WITHOUT ROWID",
    ]
    /// Online time belongs to no project and is kept under this ID.
    static let onlineTime = Part(ProjectID(0))
    /// Stands in for an agent's ID where the sums are the project's.
    static let wholeProject: Int64 = -1
    /// The second part of a session's key, where an online span has its start.
    private static let sessionMinor: Int64 = -1

    /// Changes of the narrowest buckets that `flush` will write.
    private var pending: [Bucket: Delta] = [:]
    private var longHistories = LongHistories()
    private let file: String
    private let getSource, putSource, deleteSource: Statement
    private let getFacts, countFacts, putFacts, deleteFacts: Statement
    private let getBuckets, getBucket, putBucket, deleteBucket: Statement

    init(_ database: Database) throws(StorageError) {
        file = database.file
        let source = "statistics_sources WHERE major = ?1 AND minor = ?2"
        getSource = try database.prepare("SELECT project, facts FROM \(source)")
        putSource = try database.prepare("REPLACE INTO statistics_sources VALUES(?, ?, ?, ?)")
        deleteSource = try database.prepare("DELETE FROM \(source)")
        let facts = "statistics_facts WHERE project = ?1 AND at"
        getFacts = try database.prepare("SELECT at, facts FROM \(facts) >= ?2 AND at < ?3")
        countFacts = try database.prepare(
            "SELECT sum(moments) FROM (SELECT moments FROM \(facts) >= ?2 AND at < ?3 LIMIT ?4)")
        putFacts = try database.prepare("REPLACE INTO statistics_facts VALUES(?, ?, ?, ?, ?, ?)")
        deleteFacts = try database.prepare(
            "DELETE FROM \(facts) = ?2 AND major = ?3 AND minor = ?4")
        let buckets = "statistics_buckets WHERE project = ?1 AND tier = ?2 AND start"
        getBuckets = try database.prepare(
            "SELECT agent, body FROM \(buckets) >= ?3 AND start < ?4 AND agent BETWEEN ?5 AND ?6")
        getBucket = try database.prepare("SELECT body FROM \(buckets) = ?3 AND agent = ?4")
        putBucket = try database.prepare("REPLACE INTO statistics_buckets VALUES(?, ?, ?, ?, ?)")
        deleteBucket = try database.prepare("DELETE FROM \(buckets) = ?3 AND agent = ?4")
    }

    /// Keeps a project's own buckets together, so that its series skips no agents' rows.
    private static func tier(_ level: Int, ofAgents: Bool) -> Int64 {
        Int64(level * 2 + (ofAgents ? 1 : 0))
    }

    // MARK: Writing

    mutating func take(_ change: ReportChange) throws(StorageError) {
        switch change {
        case .click, .audit: return
        case .keptTotals(let project, let minor, let totals, _, _):
            // Totals do not split their moments, so the first kind with facts has them all.
            var moments = totals?.moments ?? 0
            for kind in ChatKind.allCases {
                let (part, facts) = (Part(project, kind), totals?.facts(of: kind) ?? [])
                try replace([-part.rawValue, minor], with: facts, in: part, moments: moments)
                if !facts.isEmpty { moments = 0 }
            }
        case .session(let change):
            let facts = try longHistories.facts(of: change.id, change.history)
            let key = [change.id.rawValue, Self.sessionMinor]
            try replace(key, with: facts.all, in: change.project.map { Part($0, change.chatKind) })
        case .onlineSpan(let agent, let from, let span):
            let facts = span.map {
                [Fact(.began, at: $0.from, agent: agent), Fact(.ended, at: $0.to, agent: agent)]
            }
            try replace([agent.rawValue, from], with: facts ?? [], in: Self.onlineTime)
        }
    }

    private mutating func replace(
        _ key: [Int64], with facts: [Fact], in part: Part?, moments: Int64 = 1
    ) throws(StorageError) {
        let new = (project: part?.rawValue ?? 0, facts: facts)
        let old = try source(key) ?? (project: new.project, facts: [])
        guard old != new else { return }
        var before = Dictionary(grouping: old.facts, by: \.at.milliseconds)
        for (at, group) in Dictionary(grouping: facts, by: \.at.milliseconds) {
            if old.project == new.project, let replaced = before.removeValue(forKey: at) {
                if replaced == group { continue }
                count(replaced, in: old.project, sign: -1)
            }
            count(group, in: new.project, sign: 1)
            putFacts.bind([new.project, at] + key + [moments])
            try putFacts.run(6, Self.encoded(group, after: at))
        }
        for (at, group) in before {
            count(group, in: old.project, sign: -1)
            deleteFacts.bind([old.project, at] + key)
            try deleteFacts.run()
        }
        if facts.isEmpty {
            deleteSource.bind(key)
            try deleteSource.run()
        } else {
            putSource.bind(key + [new.project])
            try putSource.run(4, Self.encoded(facts, after: 0))
        }
    }

    private mutating func count(_ facts: [Fact], in project: Int64, sign: Int64) {
        for fact in facts {
            let start = TimeBuckets.start(of: fact.at.milliseconds, level: 0)
            func add(to agent: Int64) {
                func add(_ delta: inout Delta) {
                    delta.counts.add(fact, sign: sign)
                    if let slot = fact.slot { delta.bins.append((slot, Int(sign * fact.count))) }
                }
                let bucket = Bucket(project: project, level: 0, start: start, agent: agent)
                add(&pending[bucket, default: Delta()])
            }
            if fact.countsForProject { add(to: Self.wholeProject) }
            if let agent = fact.agent { add(to: agent.rawValue) }
        }
    }

    var buffered: Int { pending.count }

    mutating func flush() throws(StorageError) {
        while !pending.isEmpty {
            var wider: [Bucket: Delta] = [:]
            // In key order, so that new rows fill their pages.
            let buckets = pending.keys.sorted { ($0.start, $0.agent) < ($1.start, $1.agent) }
            for var bucket in buckets {
                guard let delta = pending[bucket] else { continue }
                try write(delta, to: bucket.key)
                bucket.level += 1
                guard bucket.level < TimeBuckets.widths.count else { continue }
                bucket.start = TimeBuckets.start(of: bucket.start, level: bucket.level)
                wider[bucket, default: Delta()].add(delta)
            }
            pending = wider
        }
    }

    private func write(_ delta: Delta, to key: [Int64]) throws(StorageError) {
        getBucket.bind(key)
        let stored = try getBucket.step() ? getBucket.bytes(0) : nil
        getBucket.reset()
        var counts = delta.counts
        var writer = ByteWriter(capacity: 64 + (stored?.count ?? 0))
        try decode(stored ?? Self.emptyBucket) { (reader) throws(WireError) in
            try counts.add(from: &reader)
            counts.encode(into: &writer)
            try StoredBins.merge(&reader, delta.bins, into: &writer)
        }
        if counts == FactCounts() {
            deleteBucket.bind(key)
            try deleteBucket.run()
        } else {
            putBucket.bind(key)
            try putBucket.run(5, writer.sealed())
        }
    }

    // MARK: Reading

    /// The parts of a project that have facts.
    func parts(of project: ProjectID, _ kinds: [ChatKind]) throws(StorageError) -> [Part] {
        var found: [Part] = []
        for part in kinds.map({ Part(project, $0) }) {
            defer { getFacts.reset() }
            getFacts.bind([part.rawValue, .min, .max])
            if try getFacts.step() { found.append(part) }
        }
        return found
    }

    /// Adds up the facts in a range, by agent ID or under `wholeProject`.
    func tallies(
        of parts: [Part], _ scope: Scope, in span: Range<Int64>, _ precision: Precision
    ) throws(StorageError) -> [Int64: Tally] {
        var tallies: [Int64: Tally] = [:]
        func tally(_ agent: Int64) -> Tally {
            if let known = tallies[agent] { return known }
            let new = Tally()
            tallies[agent] = new
            return new
        }
        let agents: ClosedRange<Int64> =
            switch scope {
            case .project: Self.wholeProject...Self.wholeProject
            case .everyAgent: 0 ... .max
            case .agent(let agent): agent.rawValue...agent.rawValue
            }
        let ofAgents = !agents.contains(Self.wholeProject)
        let pieces = precision == .exact ? [.init(span: span)] : TimeBuckets.cover(span)
        for (part, piece) in parts.flatMap({ part in pieces.map { (part, $0) } }) {
            guard let level = piece.level else {
                try forEachFact(of: part, in: piece.span) { fact in
                    guard let agent = ofAgents ? fact.agent?.rawValue : Self.wholeProject,
                        ofAgents ? agents.contains(agent) : fact.countsForProject
                    else { return }
                    let tally = tally(agent)
                    tally.counts.add(fact, sign: 1)
                    guard precision != .countsOnly else { return }
                    tally.addDuration(of: fact, isExact: precision == .exact)
                }
                continue
            }
            defer { getBuckets.reset() }
            getBuckets.bind([
                part.rawValue, Self.tier(level, ofAgents: ofAgents), piece.span.lowerBound,
                piece.span.upperBound, agents.lowerBound, agents.upperBound,
            ])
            while try getBuckets.step() {
                let tally = tally(getBuckets.integer(0))
                try decode(getBuckets.bytes(1)) { (reader) throws(WireError) in
                    try tally.counts.add(from: &reader)
                    if precision == .binned { try tally.addBins(from: &reader) }
                }
            }
        }
        return tallies
    }

    /// Whether a range has at most `limit` moments of all kinds; see `KeptTotals.exactMoments`.
    func hasFew(of project: ProjectID, in span: Range<Int64>, limit: Int) throws(StorageError)
        -> Bool
    {
        var moments: Int64 = 0
        for part in try parts(of: project, Array(ChatKind.allCases)) {
            defer { countFacts.reset() }
            countFacts.bind([part.rawValue, span.lowerBound, span.upperBound, Int64(limit + 1)])
            if try countFacts.step() { moments += countFacts.integer(0) }
        }
        return moments <= limit
    }

    /// Whether the online span with this start has ended and is counted.
    func hasOnlineSpan(of agent: AgentID, from: LogTime) throws(StorageError) -> Bool {
        try source([agent.rawValue, from.milliseconds]) != nil
    }

    private func forEachFact(
        of part: Part, in span: Range<Int64>, _ visit: (Fact) -> Void
    ) throws(StorageError) {
        defer { getFacts.reset() }
        getFacts.bind([part.rawValue, span.lowerBound, span.upperBound])
        while try getFacts.step() {
            for fact in try facts(getFacts.bytes(1), after: getFacts.integer(0)) { visit(fact) }
        }
    }

    private func source(_ key: [Int64]) throws(StorageError) -> (project: Int64, facts: [Fact])? {
        defer { getSource.reset() }
        getSource.bind(key)
        guard try getSource.step() else { return nil }
        return (getSource.integer(0), try facts(getSource.bytes(1), after: 0))
    }

    // MARK: Encoding

    private static let emptyBucket = {
        var writer = ByteWriter()
        FactCounts().encode(into: &writer)
        return writer.sealed()
    }()

    private static func encoded(_ facts: [Fact], after start: Int64) -> [UInt8] {
        var writer = ByteWriter(capacity: 8 * facts.count + 16)
        var previous = start
        for fact in facts {
            writer.varint(UInt64(fact.count - 1) << 5 | UInt64(fact.kind.rawValue))
            writer.zigzag(fact.at.milliseconds &- previous)
            writer.zigzag(fact.agent?.rawValue ?? wholeProject)
            writer.zigzag(fact.milliseconds)
            previous = fact.at.milliseconds
        }
        return writer.sealed()
    }

    private func facts(_ bytes: [UInt8], after start: Int64) throws(StorageError) -> [Fact] {
        var facts: [Fact] = []
        var at = start
        try decode(bytes) { (reader) throws(WireError) in
            while !reader.isAtEnd {
                let head = try reader.varint()
                guard let kind = Fact.Kind(rawValue: UInt8(head & 31)) else {
                    throw WireError(.truncated, offset: reader.offset)
                }
                at &+= try reader.zigzag()
                let agent = try reader.zigzag()
                facts.append(
                    Fact(
                        kind, at: LogTime(milliseconds: at),
                        agent: agent == Self.wholeProject ? nil : AgentID(agent),
                        milliseconds: try reader.zigzag(), count: Int64(head >> 5) + 1))
            }
        }
        return facts
    }

    private func decode(
        _ bytes: [UInt8], _ body: (inout ByteReader) throws(WireError) -> Void
    ) throws(StorageError) {
        guard var reader = ByteReader.unsealing(bytes), (try? body(&reader)) != nil
        else { throw StorageError(.corrupt, file: file, "a row of the statistics is corrupt") }
    }
}
