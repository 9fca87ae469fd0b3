import Routing
import Wire

/// The table `link_counters`: sums by time bucket and value. A row whose sums are zero is deleted,
/// so a value disappears with its last click.
struct LinkCounters: Sendable {
    /// The sums of one row. Only the first `columns` are used.
    typealias Sums = SIMD16<Int64>

    /// What is counted, and what the value of a row is.
    enum Kind: Hashable, Sendable {
        /// Clicks, without a value.
        case clicks
        /// Clicks by property. Clicks with an empty value have no row.
        case property(ClickProperty)
        /// The clicks of which only totals are left, without a value. They have no properties.
        case deletedClicks
        /// A project's clicks by link ID.
        case links
        /// Funnel and attribution by link ID.
        case outcomes

        var code: Int64 {
            switch self {
            case .clicks: -1
            case .links: -2
            case .outcomes: -3
            case .deletedClicks: -4
            case .property(let property): property.rawValue
            }
        }

        /// Whether the clicks in kept totals count.
        var includesDeleted: Bool {
            if case .property = self { false } else { true }
        }

        /// The stored levels of `TimeBuckets`, finest first. Where values rarely repeat,
        /// short buckets would have one row per click and save no reading.
        var levels: [Int] {
            switch self {
            case .clicks: [0, 1, 2, 3, 4, 5]
            case .property(.network): [3]
            case .property(.term), .property(.content): [2, 3, 5]
            case .property, .links, .outcomes, .deletedClicks: [0, 2, 3, 5]
            }
        }
    }

    private struct Key: Hashable, Sendable {
        var scope: Int64
        var kind: Kind
        var level: Int
        var start: Int64
        var value: Text
    }

    private static let columns = LinkMeasure.allCases.count
    private static let names = (0..<columns).map { "sum\($0)" }
    static let schema = [
        "CREATE TABLE link_counters(scope INTEGER, kind INTEGER, level INTEGER, start INTEGER,"
            + " value TEXT, \(names.map { "\($0) INTEGER, " }.joined())"
            + "PRIMARY KEY(scope, kind, level, start, value)) WITHOUT ROWID"
    ]
    private static let upsert =
        "INSERT INTO link_counters(scope, kind, level, start, \(names.joined(separator: ", ")),"
        + " value) VALUES(\(String(repeating: "?, ", count: 4 + columns))?)"
        + " ON CONFLICT(scope, kind, level, start, value) DO UPDATE SET "
        + names.map { "\($0) = \($0) + excluded.\($0)" }.joined(separator: ", ")
    private static let series = "link_counters WHERE scope = ? AND kind = ? AND level = ?"
    private static let deleteEmpty =
        "DELETE FROM \(series) AND start = ? AND value = ?"
        + names.map { " AND \($0) = 0" }.joined()
    private static let select =
        "SELECT \(names.joined(separator: ", ")), value FROM \(series) AND start >= ? AND start < ?"
    private static let selectNext =
        "SELECT start FROM \(series) AND start >= ? ORDER BY start LIMIT 1"

    private let sql: StatementCache
    /// Unwritten changes, at the finest level of their kind.
    private var pending: [Key: Sums] = [:]

    init(_ sql: StatementCache) { self.sql = sql }

    /// The number of unwritten changes.
    var buffered: Int { pending.count }

    /// Adds sums, which may be negative, to the buckets that contain a moment.
    mutating func add(_ sums: Sums, _ scope: Int64, _ kind: Kind, _ value: Text, at moment: Int64) {
        let level = kind.levels[0]
        let start = TimeBuckets.start(of: moment, level: level)
        let key = Key(scope: scope, kind: kind, level: level, start: start, value: value)
        pending[key, default: .zero] &+= sums
    }

    /// Writes the changes to every level.
    mutating func flush() throws(StorageError) {
        var rows: [Key: Sums] = [:]
        for (finest, sums) in pending {
            var key = finest
            for level in finest.kind.levels {
                (key.level, key.start) = (level, TimeBuckets.start(of: finest.start, level: level))
                rows[key, default: .zero] &+= sums
            }
        }
        pending = [:]
        for (key, sums) in rows where sums != .zero {
            let place = [key.scope, key.kind.code, Int64(key.level), key.start]
            let numbers = (0..<Self.columns).map { sums[$0] }
            try sql.run(Self.upsert, place + numbers, [key.value])
            if numbers.contains(where: { $0 < 0 }) {
                try sql.run(Self.deleteEmpty, place, [key.value])
            }
        }
    }

    /// Visits the rows that cover a range. Returns the edges that fill no bucket, for which the
    /// caller must read single events.
    func read(
        _ scope: Int64, _ kind: Kind, in span: Range<Int64>, _ visit: (Text, Sums) -> Void
    ) throws(StorageError) -> [Range<Int64>] {
        var edges: [Range<Int64>] = []
        for piece in TimeBuckets.cover(span) {
            guard let level = kind.levels.last(where: { $0 <= piece.level ?? -1 }) else {
                edges.append(piece.span)
                continue
            }
            let (from, to) = (piece.span.lowerBound, piece.span.upperBound)
            try sql.run(Self.select, [scope, kind.code, Int64(level), from, to]) { row in
                var sums = Sums.zero
                for column in 0..<Self.columns { sums[column] = row.integer(Int32(column)) }
                visit(Text(row.bytes(Int32(Self.columns))), sums)
            }
        }
        return edges
    }

    /// The start of the first minute with a click that does not end before a moment.
    func nextMinute(_ scope: Int64, from moment: Int64) throws(StorageError) -> Int64? {
        let start = TimeBuckets.start(of: moment, level: 0)
        return try sql.one(Self.selectNext, [scope, Kind.clicks.code, 0, start]) { $0.integer(0) }
    }
}
