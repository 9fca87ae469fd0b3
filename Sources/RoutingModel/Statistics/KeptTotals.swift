import Wire

/// What a link report counts. The raw values are stored in `KeptTotals`.
public enum LinkMeasure: UInt8, CaseIterable, Sendable {
    case starts, assigned, firstReplies, completed
    case sessionsFirst, sessionsLast, customersFirst, customersLast
    case humanClicks, otherClicks
    case botAlone, botReachedPerson
}

/// What a project's deleted sessions and clicks added to its reports in one quarter of an hour.
///
/// It holds counts and revenue by agent and by link, and durations. It names no session, customer
/// or visitor.
///
/// Every time zone is offset by whole quarters, so local hours and days consist of whole quarters.
public struct KeptTotals: Equatable, Sendable {
    /// The length of a quarter in milliseconds.
    public static let width: Int64 = 900_000
    /// Percentiles are exact in a range with at most this many moments. A session has a moment
    /// for each time at which it was opened, assigned, unassigned or completed.
    public static let exactMoments = 5_000
    /// The most rows of one quarter. A quarter has several only while they are too large to merge.
    public static let maxParts: Int64 = 1 << 16

    /// What is counted.
    private struct Key: Hashable, Comparable, Sendable {
        /// An agent, a link or `nobody`.
        var subject: Int64
        /// A `Fact.Kind` or a `LinkMeasure`.
        var measure: UInt8
        var milliseconds: Int64 = 0

        static func < (a: Key, b: Key) -> Bool {
            (a.subject, a.measure, a.milliseconds) < (b.subject, b.measure, b.milliseconds)
        }
    }
    private static let nobody: Int64 = -1
    /// Among the keys of sessions, this plus a score, or 0 for none, counts questions for a rating.
    /// Such a key has its link in place of a duration.
    private static let ratingMeasure: UInt8 = 128
    /// The measure of a fact has its session's `ChatKind` above this many bits.
    private static let factBits: UInt8 = 5

    /// The number of quarters since 1970.
    public let quarter: Int64
    /// From the earliest to the latest fact. Reports date all facts at its start.
    public private(set) var sessionSpan: ClosedRange<Int64>?
    /// The same for clicks and outcomes.
    public private(set) var linkSpan: ClosedRange<Int64>?
    /// The number of moments that the sessions had; see `exactMoments`.
    public private(set) var moments: Int64 = 0
    private var sessions: [Key: Int64] = [:]
    /// For `began` and `ended`: the milliseconds from the start of the quarter, added up.
    private var offsets: [Key: Int64] = [:]
    private var links: [Key: Int64] = [:]
    private var outcomes: [OutcomeTotal.Key: OutcomeTotal] = [:]

    /// Empty totals.
    public init(quarter: Int64) { self.quarter = quarter }

    /// The quarter that contains a moment.
    public static func quarter(of moment: Int64) -> Int64 {
        moment / width - (moment % width < 0 ? 1 : 0)
    }

    /// The minor keys of a quarter's rows.
    public static func rowKeys(of quarter: Int64) -> ClosedRange<Int64> {
        quarter * maxParts...(quarter + 1) * maxParts - 1
    }

    // MARK: Adding

    /// Adds the facts that one session has in this quarter.
    public mutating func add(_ facts: [Fact], of chatKind: ChatKind) {
        moments += Int64(Set(facts.map(\.at)).count)
        for fact in facts {
            let at = fact.at.milliseconds
            let key = Key(
                subject: fact.agent?.rawValue ?? Self.nobody,
                measure: chatKind.rawValue << Self.factBits | fact.kind.rawValue,
                milliseconds: fact.milliseconds)
            sessions[key, default: 0] += 1
            if fact.kind == .began || fact.kind == .ended {
                offsets[key, default: 0] += at - quarter * Self.width
            }
            sessionSpan = Self.union(sessionSpan, at...at)
        }
    }

    /// Counts a question for a rating that was asked in this quarter.
    public mutating func add(_ rating: RatingRecord) {
        let key = Key(
            subject: rating.agent.rawValue, measure: Self.ratingMeasure | (rating.score ?? 0),
            milliseconds: rating.link?.rawValue ?? Self.nobody)
        sessions[key, default: 0] += 1
        let at = rating.askedAt.milliseconds
        sessionSpan = Self.union(sessionSpan, at...at)
    }

    /// Counts a click of this quarter, or something that followed from it.
    public mutating func add(_ measure: LinkMeasure, on link: LinkID, clickedAt at: LogTime) {
        links[Key(subject: link.rawValue, measure: measure.rawValue), default: 0] += 1
        linkSpan = Self.union(linkSpan, at.milliseconds...at.milliseconds)
    }

    /// Adds outcomes that happened in this quarter.
    public mutating func add(_ total: OutcomeTotal, happenedAt at: LogTime) {
        outcomes[total.key] = outcomes[total.key].map { $0 + total } ?? total
        linkSpan = Self.union(linkSpan, at.milliseconds...at.milliseconds)
    }

    /// Adds other totals of the same quarter.
    public mutating func add(_ other: KeptTotals) {
        sessionSpan = Self.union(sessionSpan, other.sessionSpan)
        linkSpan = Self.union(linkSpan, other.linkSpan)
        moments += other.moments
        sessions.merge(other.sessions, uniquingKeysWith: +)
        offsets.merge(other.offsets, uniquingKeysWith: +)
        links.merge(other.links, uniquingKeysWith: +)
        outcomes.merge(other.outcomes, uniquingKeysWith: +)
    }

    /// Rounds the durations of a quarter that is too busy for exact percentiles. With the rounding
    /// of reports this changes no result, and limits the size of the row.
    public mutating func roundDurations(_ round: (Int64) -> Int64) {
        guard moments > Self.exactMoments else { return }
        var rounded: [Key: Int64] = [:]
        for (var key, count) in Self.sorted(sessions) {
            if key.measure < Self.ratingMeasure { key.milliseconds = round(key.milliseconds) }
            rounded[key, default: 0] += count
        }
        sessions = rounded
    }

    private static func union(_ a: ClosedRange<Int64>?, _ b: ClosedRange<Int64>?)
        -> ClosedRange<Int64>?
    {
        guard let a, let b else { return a ?? b }
        return min(a.lowerBound, b.lowerBound)...max(a.upperBound, b.upperBound)
    }

    private static func sorted(_ counts: [Key: Int64]) -> [(key: Key, value: Int64)] {
        counts.sorted { $0.key < $1.key }
    }

    // MARK: Reading

    /// The facts of the sessions of one kind, all at the start of `sessionSpan`.
    public func facts(of chatKind: ChatKind) -> [Fact] {
        guard let first = sessionSpan?.lowerBound else { return [] }
        return Self.sorted(sessions).compactMap { key, count in
            guard key.measure >> Self.factBits == chatKind.rawValue,
                let kind = Fact.Kind(rawValue: key.measure & (1 << Self.factBits - 1))
            else { return nil }
            let delay = offsets[key].map { $0 - count * (first - quarter * Self.width) }
            return Fact(
                kind, at: LogTime(milliseconds: first),
                agent: key.subject == Self.nobody ? nil : AgentID(key.subject),
                milliseconds: delay ?? key.milliseconds, count: count)
        }
    }

    /// The questions for a rating.
    public var ratingCounts: [RatingCount] {
        Self.sorted(sessions.filter { $0.key.measure >= Self.ratingMeasure }).map { key, count in
            RatingCount(
                agent: AgentID(key.subject),
                link: key.milliseconds == Self.nobody ? nil : LinkID(key.milliseconds),
                score: key.measure == Self.ratingMeasure ? nil : key.measure - Self.ratingMeasure,
                count: count)
        }
    }

    /// The counts of the links, by link.
    public var linkCounts: [(link: LinkID, measure: LinkMeasure, count: Int64)] {
        Self.sorted(links).compactMap { key, count in
            LinkMeasure(rawValue: key.measure).map { (LinkID(key.subject), $0, count) }
        }
    }

    /// The outcomes, in the order of their encodings.
    public var outcomeTotals: [OutcomeTotal] {
        outcomes.values.map { (total: $0, bytes: $0.encodedAlone()) }
            .sorted { $0.bytes.lexicographicallyPrecedes($1.bytes) }.map(\.total)
    }

    // MARK: Encoding

    /// The totals as a command carries them.
    public func encoded() -> [UInt8] {
        var writer = ByteWriter(capacity: 32 + 6 * (sessions.count + offsets.count + links.count))
        for span in [sessionSpan, linkSpan] {
            writer.put(span.map { $0.lowerBound - quarter * Self.width })
            if let span { writer.put(span.upperBound - span.lowerBound) }
        }
        writer.put(moments)
        for counts in [sessions, offsets, links] {
            writer.varint(UInt64(counts.count))
            var previous = Key(subject: 0, measure: 0)
            for (key, count) in Self.sorted(counts) {
                writer.put(key.subject &- previous.subject)
                writer.put(key.measure)
                writer.put(key.milliseconds &- previous.milliseconds)
                writer.put(count)
                previous = key
            }
        }
        if !outcomes.isEmpty { writer.put(outcomeTotals) }
        return writer.bytes
    }

    /// Decodes a row, which also has the log index that wrote it.
    public static func row(minor: Int64, value: [UInt8]) throws(WireError) -> (
        totals: KeptTotals, index: Int64
    ) {
        var reader = ByteReader(value)
        let index: Int64 = try reader.take()
        var totals = KeptTotals(quarter: minor >> maxParts.trailingZeroBitCount)
        totals.sessionSpan = try span(&reader, after: totals.quarter &* width)
        totals.linkSpan = try span(&reader, after: totals.quarter &* width)
        totals.moments = try reader.take()
        totals.sessions = try counts(&reader)
        totals.offsets = try counts(&reader)
        totals.links = try counts(&reader)
        let outcomes: [OutcomeTotal] = reader.remaining > 0 ? try reader.take() : []
        for total in outcomes { totals.outcomes[total.key] = total }
        try reader.expectEnd()
        return (totals, index)
    }

    private static func span(
        _ reader: inout ByteReader, after start: Int64
    ) throws(WireError) -> ClosedRange<Int64>? {
        guard let offset: Int64 = try Int64?(from: &reader) else { return nil }
        let first = start &+ offset
        let last = first &+ (try reader.zigzag())
        guard first <= last else { throw WireError(.badValue("span"), offset: reader.offset) }
        return first...last
    }

    private static func counts(_ reader: inout ByteReader) throws(WireError) -> [Key: Int64] {
        var counts: [Key: Int64] = [:]
        var key = Key(subject: 0, measure: 0)
        for _ in 0..<(try reader.count(limit: reader.remaining)) {
            key.subject &+= try reader.zigzag()
            key.measure = try reader.u8()
            key.milliseconds &+= try reader.zigzag()
            counts[key] = try reader.zigzag()
        }
        return counts
    }
}
