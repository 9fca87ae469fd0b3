import Routing
import Wire

/// The table `revenue` in reports.db: one row per outcome that is not voided, or per
/// `OutcomeTotal` in a row of `KeptTotals`. `customer` is the user of the session, which an
/// erasure replaces, and 0 in kept totals. Their clicks have the time of the totals.
///
/// The `source` of a row is its session. For kept totals it is the negated project, and `part` is
/// the minor key of their row. An absent agent, link or click is 0. An amount is split into `high`
/// and `low` bits, because a kept total can exceed 64 bits.
struct RevenueTable: ReportAggregate {
    static let version = 2
    static let schema =
        [
            "CREATE TABLE revenue(project INTEGER, at INTEGER, source INTEGER, part INTEGER,"
                + " place INTEGER, type INTEGER, kind INTEGER, agent INTEGER, exponent INTEGER,"
                + " count INTEGER, high INTEGER, low INTEGER, first_link INTEGER,"
                + " last_link INTEGER, first_epoch INTEGER, first_sequence INTEGER,"
                + " last_epoch INTEGER, last_sequence INTEGER, customer INTEGER,"
                + " first_at INTEGER, last_at INTEGER, dedicated INTEGER, currency TEXT,"
                + " PRIMARY KEY(project, at, source, part, place)) WITHOUT ROWID",
            "CREATE INDEX revenue_by_source ON revenue(source, part)",
        ]
        + RevenueQuery.Touch.allCases.map {
            "CREATE INDEX revenue_by_\($0) ON revenue(\($0)_link, project, at)"
        }
    /// The number of bits in `low`.
    static let lowBits = 32
    private static let insert =
        "INSERT INTO revenue VALUES(\(String(repeating: "?, ", count: 22))?)"

    let sql: StatementCache

    init(_ database: Database) { sql = StatementCache(database) }

    func take(_ change: ReportChange, _ source: inout ReportSource) throws(StorageError) {
        if case .session(let change) = change {
            guard change.mayHaveOutcomes else { return }
            let id = change.id
            try sql.run("DELETE FROM revenue WHERE source = ?", [id.rawValue])
            guard let session = change.session else { return }
            for outcome in session.outcomes {
                guard let total = OutcomeTotal(outcome) else { continue }
                let when = [session.project.rawValue, outcome.happenedAt.milliseconds]
                try insert(
                    total, when + [id.rawValue, 0, outcome.id.rawValue], outcome.credit,
                    customer: session.user.rawValue, at: outcome.happenedAt.milliseconds)
            }
        } else if case .keptTotals(let project, let minor, let totals, _, _) = change {
            let source = [-project.rawValue, minor]
            try sql.run("DELETE FROM revenue WHERE source = ? AND part = ?", source)
            guard let totals, let at = totals.linkSpan?.lowerBound else { return }
            for (place, total) in totals.outcomeTotals.enumerated() {
                try insert(
                    total, [project.rawValue, at] + source + [Int64(place)], OutcomeCredit(),
                    customer: 0, at: at)
            }
        }
    }

    private func insert(
        _ total: OutcomeTotal, _ primaryKey: [Int64], _ credit: OutcomeCredit, customer: Int64,
        at: Int64
    ) throws(StorageError) {
        let key = total.key
        let high = total.units >> Self.lowBits
        let low = total.units - high << Self.lowBits
        var numbers = primaryKey
        numbers += [Int64(key.type), Int64(key.kind.rawValue), key.agent?.rawValue ?? 0]
        numbers += [Int64(key.currency?.exponent ?? 0), total.count]
        numbers += [Int64(clamping: high), Int64(low)]
        numbers += [key.firstLink?.rawValue ?? 0, key.lastLink?.rawValue ?? 0]
        for click in [credit.firstTouch?.key, credit.lastTouch?.key] {
            numbers += [click?.epoch ?? 0, click?.sequence ?? 0].map(Int64.init(bitPattern:))
        }
        numbers.append(customer)
        numbers += [credit.firstTouch, credit.lastTouch].map { $0?.clickedAt.milliseconds ?? at }
        numbers.append(key.dedicatedAgent?.rawValue ?? 0)
        try sql.run(Self.insert, numbers, [key.currency?.code ?? ""])
    }
}
