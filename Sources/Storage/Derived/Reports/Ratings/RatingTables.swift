import Routing

/// The ratings in reports.db. They hold no text: a comment is read from its history.
///
/// | Table | Contents |
/// |---|---|
/// | `ratings` | One row per question, or per count in a row of `KeptTotals` |
/// | `rating_comments` | One row per comment, with the time and last score of its question |
///
/// The `source` of a rating is its session. For kept totals it is the negated project, and `part`
/// is the minor key of their row.
struct RatingTables: ReportAggregate {
    static let version = 1
    static let schema = [
        "CREATE TABLE ratings(source INTEGER, part INTEGER, place INTEGER, project INTEGER,"
            + " at INTEGER, agent INTEGER, link INTEGER, score INTEGER, count INTEGER,"
            + " PRIMARY KEY(source, part, place)) WITHOUT ROWID",
        "CREATE INDEX ratings_by_time ON ratings(project, at, agent, link, score, count)",
        "CREATE TABLE rating_comments(session INTEGER, ordinal INTEGER, project INTEGER,"
            + " at INTEGER, agent INTEGER, link INTEGER, score INTEGER,"
            + " PRIMARY KEY(session, ordinal)) WITHOUT ROWID",
        "CREATE INDEX rating_comments_by_time ON rating_comments(project, at, session, ordinal)",
    ]
    /// Stored in place of an absent link or score.
    private static let absent: Int64 = 0

    private let sql: StatementCache
    private var histories = LongHistories()

    init(_ database: Database) { sql = StatementCache(database) }

    mutating func take(_ change: ReportChange, _ source: inout ReportSource) throws(StorageError) {
        if case .session(let change) = change {
            guard change.mayHaveRatings else { return }
            let (id, history) = (change.id, change.history)
            try sql.run("DELETE FROM ratings WHERE source = ?", [id.rawValue])
            try sql.run("DELETE FROM rating_comments WHERE session = ?", [id.rawValue])
            guard let session = change.session else { return }
            for (place, record) in try histories.facts(of: id, history).ratings.enumerated() {
                try insert(record, place, of: session)
            }
        } else if case .keptTotals(let project, let minor, let totals, _, _) = change {
            let key = [-project.rawValue, minor]
            try sql.run("DELETE FROM ratings WHERE source = ? AND part = ?", key)
            guard let totals, let at = totals.sessionSpan?.lowerBound else { return }
            for (place, count) in totals.ratingCounts.enumerated() {
                try insert(count, key + [Int64(place), project.rawValue, at])
            }
        }
    }

    private func insert(
        _ record: RatingRecord, _ place: Int, of session: Session
    ) throws(StorageError) {
        let count = RatingCount(
            agent: record.agent, link: record.link, score: record.score, count: 1)
        let (id, when) = (
            session.id.rawValue, [session.project.rawValue, record.askedAt.milliseconds]
        )
        try insert(count, [id, 0, Int64(place)] + when)
        for ordinal in record.comments where !session.isErased {
            try sql.run(
                "INSERT INTO rating_comments VALUES(?, ?, ?, ?, ?, ?, ?)",
                [id, ordinal] + when + Self.columns(of: count))
        }
    }

    private func insert(_ count: RatingCount, _ leading: [Int64]) throws(StorageError) {
        try sql.run(
            "INSERT INTO ratings VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?)",
            leading + Self.columns(of: count) + [count.count])
    }

    private static func columns(of count: RatingCount) -> [Int64] {
        [
            count.agent.rawValue, count.link?.rawValue ?? absent,
            count.score.map(Int64.init) ?? absent,
        ]
    }

    /// Reads a row that begins with agent, link and score.
    private static func count(_ count: Int64, in row: Statement) -> RatingCount {
        let (link, score) = (row.integer(1), row.integer(2))
        return RatingCount(
            agent: AgentID(row.integer(0)), link: link == absent ? nil : LinkID(link),
            score: score == absent ? nil : UInt8(clamping: score), count: count)
    }

    /// Visits the questions of a project in a time range, oldest first.
    func forEach(
        of project: ProjectID, in span: Range<Int64>, _ visit: (_ at: Int64, RatingCount) -> Void
    ) throws(StorageError) {
        try sql.run(
            "SELECT agent, link, score, count, at FROM ratings INDEXED BY ratings_by_time"
                + " WHERE project = ? AND at >= ? AND at < ? ORDER BY at",
            [project.rawValue, span.lowerBound, span.upperBound]
        ) { visit($0.integer(4), Self.count($0.integer(3), in: $0)) }
    }

    /// The newest comments that match a query.
    func comments(_ query: RatingCommentQuery, limit: Int) throws(StorageError) -> [RatingComment] {
        var found: [RatingComment] = []
        let end = query.before
        try sql.run(
            "SELECT agent, link, score, at, session, ordinal FROM rating_comments"
                + " INDEXED BY rating_comments_by_time WHERE project = ?1 AND at >= ?2"
                + " AND (at, session, ordinal) < (?3, ?4, ?5) AND ?6 IN (0, agent) AND score <= ?7"
                + " ORDER BY at DESC, session DESC, ordinal DESC LIMIT ?8",
            [
                query.project.rawValue, query.from, end.at, end.session, end.ordinal,
                query.agent?.rawValue ?? 0, Int64(query.maxScore), Int64(limit),
            ]
        ) { row in
            let position = RatingComment.Position(
                at: row.integer(3), session: row.integer(4), ordinal: row.integer(5))
            found.append(RatingComment(position: position, rating: Self.count(1, in: row)))
        }
        return found
    }
}
