import Routing
import Wire

/// The table `link_kept`: what each row of `KeptTotals` contributes to the counters of each link.
struct KeptLinks: Sendable {
    /// One link's counts in one row of totals.
    struct Row {
        var link: Int64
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
        "CREATE TABLE link_kept(project INTEGER, minor INTEGER, link INTEGER, at INTEGER,"
            + " \(places.map { "count\($0) INTEGER, " }.joined())"
            + "PRIMARY KEY(project, minor, link)) WITHOUT ROWID"
    ]
    private static let insert =
        "INSERT INTO link_kept VALUES(?, ?, ?, ?\(String(repeating: ", ?", count: places.count)))"

    private let sql: StatementCache

    init(_ sql: StatementCache) { self.sql = sql }

    /// Replaces the contribution of a row of totals, which is nil if it was deleted.
    func replace(
        _ project: ProjectID, _ minor: Int64, _ totals: KeptTotals?, _ counters: inout LinkCounters
    ) throws(StorageError) {
        let key = [project.rawValue, minor]
        var old: [Row] = []
        try sql.run("SELECT * FROM link_kept WHERE project = ? AND minor = ?", key) {
            old.append(Self.row($0))
        }
        for row in old { count(row, in: project, sign: -1, &counters) }
        try sql.run("DELETE FROM link_kept WHERE project = ? AND minor = ?", key)
        guard let totals, let at = totals.linkSpan?.lowerBound else { return }
        var rows: [LinkID: Row] = [:]
        for (link, measure, count) in totals.linkCounts {
            rows[link, default: Row(link: link.rawValue, at: at)].counts[measure.place] = count
        }
        for row in rows.values {
            try sql.run(Self.insert, key + [row.link, at] + Self.places.map { row.counts[$0] })
            count(row, in: project, sign: 1, &counters)
        }
    }

    /// The rows that are dated in a short range, for one link or for all if `link` is 0.
    func rows(of project: Int64, link: Int64, in span: Range<Int64>) throws(StorageError) -> [Row] {
        func keys(_ moment: Int64) -> ClosedRange<Int64> {
            KeptTotals.rowKeys(of: KeptTotals.quarter(of: moment))
        }
        let (from, to) = (span.lowerBound, span.upperBound)
        var rows: [Row] = []
        try sql.run(
            "SELECT * FROM link_kept WHERE project = ?1 AND minor BETWEEN ?2 AND ?3"
                + " AND (?4 = 0 OR link = ?4) AND at >= ?5 AND at < ?6",
            [project, keys(from).lowerBound, keys(to).upperBound, link, from, to]
        ) { rows.append(Self.row($0)) }
        return rows
    }

    private static func row(_ statement: Statement) -> Row {
        var row = Row(link: statement.integer(2), at: statement.integer(3))
        for place in places { row.counts[place] = statement.integer(Int32(4 + place)) }
        return row
    }

    private func count(
        _ row: Row, in project: ProjectID, sign: Int64, _ counters: inout LinkCounters
    ) {
        let (clicks, name) = (row.clicks &* sign, Text(String(row.link)))
        let whole = VisitChain.project.scope(link: row.link, project: project.rawValue)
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
