import Routing
import Wire

/// The statistics in reports.db. They hold moments, counts and IDs, and nothing about customers.
///
/// | Table | Contents |
/// |---|---|
/// | `statistics_facts` | The facts of sessions, online spans and kept totals, by time |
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
    /// With the key of its source, the key of a row of `statistics_facts`.
    private struct Place: Hashable {
        var part: Int64
        var at: Int64
    }
    /// The two numbers that name a session, an online span or a row of kept totals.
    private typealias SourceKey = (major: Int64, minor: Int64)
    private struct Delta {
        var counts = FactCounts()
        var bins: [StoredBins.Entry] = []

        mutating func add(_ other: Delta) {
            counts.add(other.counts)
            bins += other.bins
        }
    }

    static let version = 4
    static let schema = [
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

    /// Changes of the narrowest buckets that `flush` will write.
    private var pending: [Bucket: Delta] = [:]
    private var longHistories = LongHistories()
    private var hours = HoursHistories()
    private let file: String
    private let addedFacts: RowBatch
    private let getFacts, getRow, countFacts, deleteFacts: Statement
    private let getBuckets, getBucket, putBucket, deleteBucket: Statement

    init(_ database: Database) throws(StorageError) {
        file = database.file
        let facts = "statistics_facts WHERE project = ?1 AND at"
        getFacts = try database.prepare("SELECT at, facts FROM \(facts) >= ?2 AND at < ?3")
        countFacts = try database.prepare(
            "SELECT sum(moments) FROM (SELECT moments FROM \(facts) >= ?2 AND at < ?3 LIMIT ?4)")
        addedFacts = try RowBatch(database, "REPLACE INTO statistics_facts", numbers: 5, blobs: 1)
        getRow = try database.prepare(
            "SELECT moments, facts FROM \(facts) = ?2 AND major = ?3 AND minor = ?4")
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

    mutating func take(_ change: ReportChange, _ source: inout ReportSource) throws(StorageError) {
        switch change {
        case .click, .audit: return
        case .keptTotals(let project, let minor, let totals, _, _):
            // Totals do not split their moments, so the first kind with facts has them all.
            var moments = totals?.moments ?? 0
            let parts = ChatKind.allCases.map { kind in
                let facts = totals?.facts(of: kind) ?? []
                defer { if !facts.isEmpty { moments = 0 } }
                return (Part(project, kind), facts, moments)
            }
            try replace((-project.rawValue, minor), with: parts, &source)
        case .session(let change):
            var open = HoursHistory()
            if let project = change.project { open = try hours.history(of: project, change.reader) }
            let facts = try longHistories.facts(of: change.id, change.history, open).all
            let parts = change.project.map { [(Part($0, change.chatKind), facts, Int64(1))] }
            try replace((change.id.rawValue, 0), with: parts ?? [], &source)
        case .onlineSpan(let agent, let from, let span):
            let facts = span.map {
                [Fact(.began, at: $0.from, agent: agent), Fact(.ended, at: $0.to, agent: agent)]
            }
            try replace((agent.rawValue, from), with: [(Self.onlineTime, facts ?? [], 1)], &source)
        }
    }

    private mutating func replace(
        _ key: SourceKey, with parts: [(Part, [Fact], moments: Int64)], _ source: inout ReportSource
    ) throws(StorageError) {
        var outdated = try places(source.factPlaces)
        var (places, previous) = (ByteWriter(capacity: 24), Place(part: 0, at: 0))
        for (part, facts, moments) in parts {
            var rest = facts.sorted { $0.at < $1.at }[...]
            while let at = rest.first?.at {
                let group = rest.prefix { $0.at == at }
                rest.removeFirst(group.count)
                let place = Place(part: part.rawValue, at: at.milliseconds)
                places.zigzag(place.part &- previous.part)
                places.zigzag(place.at &- previous.at)
                previous = place
                let new = Self.encoded(group)
                if !outdated.isEmpty, outdated.remove(place) != nil {
                    let old = try row(at: place, key)
                    if let old, old == (moments, new) { continue }
                    try subtract(old?.facts, at: place)
                }
                count(group, at: place, sign: 1)
                addedFacts.put(new)
                try addedFacts.add(place.part, place.at, key.major, key.minor, moments)
            }
        }
        for place in outdated {
            try subtract(row(at: place, key)?.facts, at: place)
            deleteFacts.bind([place.part, place.at, key.major, key.minor])
            try deleteFacts.run()
        }
        source.factPlaces = places.bytes
    }

    private mutating func subtract(_ row: [UInt8]?, at place: Place) throws(StorageError) {
        guard let row else { throw corruption }
        count(try facts(row, at: place.at)[...], at: place, sign: -1)
    }

    private mutating func count(_ facts: ArraySlice<Fact>, at place: Place, sign: Int64) {
        func add(_ fact: Fact, to delta: inout Delta) {
            delta.counts.add(fact, sign: sign)
            if let slot = fact.slot { delta.bins.append((slot, Int(sign * fact.count))) }
        }
        let start = TimeBuckets.start(of: place.at, level: 0)
        func position(_ agent: Int64) -> Dictionary<Bucket, Delta>.Index {
            let bucket = Bucket(project: place.part, level: 0, start: start, agent: agent)
            if let known = pending.index(forKey: bucket) { return known }
            pending[bucket] = Delta()
            return position(agent)
        }
        var current = (agent: Self.wholeProject, position: position(Self.wholeProject))
        for fact in facts where fact.countsForProject {
            add(fact, to: &pending.values[current.position])
        }
        for fact in facts {
            guard let agent = fact.agent?.rawValue else { continue }
            if agent != current.agent { current = (agent, position(agent)) }
            add(fact, to: &pending.values[current.position])
        }
    }

    var buffered: Int { pending.count }

    mutating func flush() throws(StorageError) {
        hours.expire()
        try addedFacts.flush()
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
        let place = Place(part: Self.onlineTime.rawValue, at: from.milliseconds)
        return try row(at: place, (agent.rawValue, from.milliseconds)) != nil
    }

    private func forEachFact(
        of part: Part, in span: Range<Int64>, _ visit: (Fact) -> Void
    ) throws(StorageError) {
        defer { getFacts.reset() }
        getFacts.bind([part.rawValue, span.lowerBound, span.upperBound])
        while try getFacts.step() {
            for fact in try facts(getFacts.bytes(1), at: getFacts.integer(0)) { visit(fact) }
        }
    }

    private func row(
        at place: Place, _ key: SourceKey
    ) throws(StorageError) -> (moments: Int64, facts: [UInt8])? {
        defer { getRow.reset() }
        getRow.bind([place.part, place.at, key.major, key.minor])
        return try getRow.step() ? (getRow.integer(0), getRow.bytes(1)) : nil
    }

    // MARK: Encoding

    private static let emptyBucket = {
        var writer = ByteWriter()
        FactCounts().encode(into: &writer)
        return writer.sealed()
    }()

    /// Facts of one moment. Two flags say whether a new agent and a duration follow.
    private static func encoded(_ facts: ArraySlice<Fact>) -> [UInt8] {
        var writer = ByteWriter(capacity: 8 * facts.count + 16)
        var agent: AgentID?
        for fact in facts {
            let flags: UInt8 = (fact.agent == agent ? 0 : 32) | (fact.milliseconds == 0 ? 0 : 64)
            writer.varint(UInt64(fact.count - 1) << 7 | UInt64(flags | fact.kind.rawValue))
            if fact.agent != agent { writer.zigzag(fact.agent?.rawValue ?? wholeProject) }
            if fact.milliseconds != 0 { writer.zigzag(fact.milliseconds) }
            agent = fact.agent
        }
        return writer.sealed()
    }

    private func facts(_ bytes: [UInt8], at: Int64) throws(StorageError) -> [Fact] {
        var (facts, agent) = ([Fact](), Self.wholeProject)
        try decode(bytes) { (reader) throws(WireError) in
            while !reader.isAtEnd {
                let head = try reader.varint()
                guard let kind = Fact.Kind(rawValue: UInt8(head & 31)) else {
                    throw WireError(.truncated, offset: reader.offset)
                }
                if head & 32 != 0 { agent = try reader.zigzag() }
                facts.append(
                    Fact(
                        kind, at: LogTime(milliseconds: at),
                        agent: agent == Self.wholeProject ? nil : AgentID(agent),
                        milliseconds: head & 64 == 0 ? 0 : try reader.zigzag(),
                        count: Int64(head >> 7) + 1))
            }
        }
        return facts
    }

    /// A damaged place needs no checksum, because it leads to no row.
    private func places(_ bytes: [UInt8]) throws(StorageError) -> Set<Place> {
        var (reader, place, places) = (ByteReader(bytes), Place(part: 0, at: 0), Set<Place>())
        while !reader.isAtEnd {
            guard let part = try? reader.zigzag(), let at = try? reader.zigzag() else {
                throw corruption
            }
            place = Place(part: place.part &+ part, at: place.at &+ at)
            places.insert(place)
        }
        return places
    }

    private var corruption: StorageError {
        StorageError(.corrupt, file: file, "a row of the statistics is corrupt")
    }

    private func decode(
        _ bytes: [UInt8], _ body: (inout ByteReader) throws(WireError) -> Void
    ) throws(StorageError) {
        guard var reader = ByteReader.unsealing(bytes), (try? body(&reader)) != nil
        else { throw corruption }
    }
}
