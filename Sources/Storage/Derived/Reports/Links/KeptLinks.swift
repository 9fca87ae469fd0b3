import Routing
import Wire

/// The table `link_kept`: what each row of `KeptTotals` contributes to the counters of each link.
struct KeptLinks: Sendable {
    /// One link's counts in one row of totals.
    struct Row {
        var link: Int64
        /// The link's project, which may not be the one that keeps the totals.
        var home: Int64
        var at: Int64
        /// By `LinkMeasure`.
        var counts = LinkCounters.Sums.zero

        /// As `ClickSums`. Without a fingerprint, each person's click is unidentified.
        var clicks: LinkCounters.Sums {
            var sums = LinkCounters.Sums.zero
            let human = counts[LinkMeasure.humanClicks.place]
            sums[ClickSums.total] = human + counts[LinkMeasure.otherClicks.place]
            (sums[ClickSums.human], sums[ClickSums.unidentified]) = (human, human)
            return sums
        }

        /// As the sums of `OutcomeClaims`.
        var outcomes: LinkCounters.Sums {
            var sums = counts
            (sums[LinkMeasure.humanClicks.place], sums[LinkMeasure.otherClicks.place]) = (0, 0)
            return sums
        }
    }

    private static let places = LinkMeasure.allCases.map(\.place)
    static let schema = [
        "CREATE TABLE link_kept(project INTEGER, minor INTEGER, link INTEGER, home INTEGER,"
            + " at INTEGER, \(places.map { "count\($0) INTEGER, " }.joined())"
            + "PRIMARY KEY(project, minor, link)) WITHOUT ROWID",
        "CREATE INDEX link_kept_by_time ON link_kept(home, at)",
    ]
    private static let insert =
        "INSERT INTO link_kept VALUES(?\(String(repeating: ", ?", count: 4 + places.count)))"

    private let sql: StatementCache

    init(_ sql: StatementCache) { self.sql = sql }

    /// Replaces the contribution of a row of totals, which is nil if it was deleted. `homes` has
    /// the projects of its links.
    func replace(
        _ project: ProjectID, _ minor: Int64, _ totals: KeptTotals?, homes: [LinkID: ProjectID],
        _ counters: inout LinkCounters
    ) throws(StorageError) {
        let key = [project.rawValue, minor]
        var old: [Row] = []
        try sql.run("SELECT * FROM link_kept WHERE project = ? AND minor = ?", key) {
            old.append(Self.row($0))
        }
        for row in old { count(row, sign: -1, &counters) }
        try sql.run("DELETE FROM link_kept WHERE project = ? AND minor = ?", key)
        guard let totals, let at = totals.linkSpan?.lowerBound else { return }
        var rows: [LinkID: Row] = [:]
        for (link, measure, count) in totals.linkCounts {
            let empty = Row(link: link.rawValue, home: (homes[link] ?? project).rawValue, at: at)
            rows[link, default: empty].counts[measure.place] = count
        }
        for row in rows.values {
            let counts = Self.places.map { row.counts[$0] }
            try sql.run(Self.insert, key + [row.link, row.home, at] + counts)
            count(row, sign: 1, &counters)
        }
    }

    /// The rows that are dated in a short range, for one link or for all if `link` is 0.
    func rows(of project: Int64, link: Int64, in span: Range<Int64>) throws(StorageError) -> [Row] {
        var rows: [Row] = []
        try sql.run(
            "SELECT * FROM link_kept WHERE home = ?1 AND (?2 = 0 OR link = ?2)"
                + " AND at >= ?3 AND at < ?4",
            [project, link, span.lowerBound, span.upperBound]
        ) { rows.append(Self.row($0)) }
        return rows
    }

    private static func row(_ statement: Statement) -> Row {
        var row = Row(
            link: statement.integer(2), home: statement.integer(3), at: statement.integer(4))
        for place in places { row.counts[place] = statement.integer(Int32(5 + place)) }
        return row
    }

    private func count(_ row: Row, sign: Int64, _ counters: inout LinkCounters) {
        let (clicks, name) = (row.clicks &* sign, Text(String(row.link)))
        let whole = VisitChain.project.scope(link: row.link, project: row.home)
        for scope in [row.link, whole] {
            counters.add(clicks, scope, .clicks, "", at: row.at)
            counters.add(clicks, scope, .deletedClicks, "", at: row.at)
        }
        counters.add(clicks, whole, .links, name, at: row.at)
        for scope in [row.link, OutcomeClaims.allLinks] {
            counters.add(row.outcomes &* sign, scope, .outcomes, name, at: row.at)
        }
    }
}
