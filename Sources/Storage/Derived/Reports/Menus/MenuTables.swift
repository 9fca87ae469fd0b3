import Routing
import Wire

/// The steps of menus that conversations reached. They follow the histories, so erasure and
/// eviction leave them unchanged, and retention removes them with their sessions.
///
/// | Table | Contents |
/// |---|---|
/// | `menu_stops` | Each `MenuPassages.Stop` |
/// | `menu_buckets` | Their number by step and outcome, in each of the `TimeBuckets` |
struct MenuTables: ReportAggregate {
    private typealias Stop = MenuPassages.Stop

    private struct Bucket: Hashable {
        var project, level, start: Int64
        var outcome: MenuOutcome
        var step: Text
    }

    static let version = 1
    static let schema = [
        "CREATE TABLE menu_stops(session INTEGER, ordinal INTEGER, project INTEGER, at INTEGER,"
            + " outcome INTEGER, step TEXT, PRIMARY KEY(session, ordinal, step)) WITHOUT ROWID",
        "CREATE INDEX menu_stops_by_time ON menu_stops(project, at)",
        "CREATE TABLE menu_buckets(project INTEGER, level INTEGER, start INTEGER, outcome INTEGER,"
            + " count INTEGER, step TEXT, PRIMARY KEY(project, level, start, outcome, step))"
            + " WITHOUT ROWID",
    ]
    /// Shorter histories are cheap to read again.
    private static let longHistory: Int64 = 200
    /// `settled` is emptied beyond this many sessions.
    private static let maxLongHistories = 2_000

    private let sql: StatementCache
    private var pending: [Bucket: Int64] = [:]
    /// `MenuPassages.settledBefore` of long histories.
    private var settled: [SessionID: Int64] = [:]

    init(_ database: Database) { sql = StatementCache(database) }

    var buffered: Int { pending.count }

    mutating func take(_ change: ReportChange, _ source: inout ReportSource) throws(StorageError) {
        guard case .session(let change) = change else { return }
        let (id, history) = (change.id, change.history)
        var start = settled.removeValue(forKey: id) ?? 0
        if start > history.count { start = 0 }
        var passages = MenuPassages(from: start)
        try history.forEach(from: start) { passages.take($0) }
        if history.count >= Self.longHistory {
            if settled.count >= Self.maxLongHistories { settled.removeAll() }
            settled[id] = passages.settledBefore
        }
        // A visit disappears only with its session.
        guard change.project == nil || !passages.stops.isEmpty else { return }
        var added = Set(passages.stops)
        for (project, stop) in try stored(id, from: start) where added.remove(stop) == nil {
            try sql.run(
                "DELETE FROM menu_stops WHERE session = ? AND ordinal = ? AND step = ?",
                [id.rawValue, stop.ordinal], [stop.step])
            count(stop, in: project, -1)
        }
        guard let project = change.project?.rawValue else { return }
        for stop in added {
            try sql.run(
                "INSERT INTO menu_stops VALUES(?, ?, ?, ?, ?, ?)",
                [id.rawValue, stop.ordinal, project, stop.at, stop.outcome.rawValue], [stop.step])
            count(stop, in: project, 1)
        }
    }

    mutating func flush() throws(StorageError) {
        for (bucket, change) in pending where change != 0 {
            let key = [bucket.project, bucket.level, bucket.start, bucket.outcome.rawValue]
            try sql.run(
                "INSERT INTO menu_buckets VALUES(?, ?, ?, ?, ?, ?)"
                    + " ON CONFLICT DO UPDATE SET count = count + excluded.count", key + [change],
                [bucket.step])
            guard change < 0 else { continue }
            try sql.run(
                "DELETE FROM menu_buckets WHERE project = ? AND level = ? AND start = ?"
                    + " AND outcome = ? AND step = ? AND count = 0", key, [bucket.step])
        }
        pending.removeAll()
    }

    /// The counts of the passages that began in a time range.
    func counts(of project: ProjectID, in span: Range<Int64>) throws(StorageError) -> MenuCounts {
        var counts = MenuCounts()
        for piece in TimeBuckets.cover(span) {
            let source =
                piece.level == nil
                ? "count(*) FROM menu_stops WHERE project = ? AND at >= ? AND at < ?"
                : "sum(count) FROM menu_buckets WHERE project = ? AND start >= ? AND start < ?"
                    + " AND level = ?"
            let range = [project.rawValue, piece.span.lowerBound, piece.span.upperBound]
            try sql.run(
                "SELECT step, outcome, \(source) GROUP BY step, outcome",
                range + (piece.level.map { [Int64($0)] } ?? [])
            ) { row in
                guard let outcome = MenuOutcome(rawValue: row.integer(1)) else { return }
                let step = Text(row.bytes(0))
                if step.isEmpty {
                    counts.conversations += row.integer(2)
                } else {
                    counts.steps[step, default: [:]][outcome, default: 0] += row.integer(2)
                }
            }
        }
        return counts
    }

    private func stored(
        _ id: SessionID, from ordinal: Int64
    ) throws(StorageError) -> [(project: Int64, stop: Stop)] {
        var found: [(Int64, Stop)] = []
        try sql.run(
            "SELECT project, ordinal, at, step, outcome FROM menu_stops"
                + " WHERE session = ? AND ordinal >= ?", [id.rawValue, ordinal]
        ) { row in
            guard let outcome = MenuOutcome(rawValue: row.integer(4)) else { return }
            let stop = Stop(
                ordinal: row.integer(1), at: row.integer(2), step: Text(row.bytes(3)),
                outcome: outcome)
            found.append((row.integer(0), stop))
        }
        return found
    }

    private mutating func count(_ stop: Stop, in project: Int64, _ change: Int64) {
        for level in TimeBuckets.widths.indices {
            let bucket = Bucket(
                project: project, level: Int64(level),
                start: TimeBuckets.start(of: stop.at, level: level), outcome: stop.outcome,
                step: stop.step)
            pending[bucket, default: 0] += change
        }
    }
}
