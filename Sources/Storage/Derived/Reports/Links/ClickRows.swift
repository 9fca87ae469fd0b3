import Routing
import Wire

/// The tables `link_clicks` and `link_visits`: what each click contributes to the counters. Clicks
/// may be added, replaced and removed in any order.
struct ClickRows: Sendable {
    /// A click's key: epoch and sequence.
    typealias Key = [Int64]

    /// The parts of a click that reports use.
    struct Facts {
        var link: Int64
        var at: Int64
        var isHuman: Bool
        /// 0 unless the visitor is an identified person.
        var fingerprint: Int64
        /// In the order of `ClickProperty`.
        var values: [Text]
    }

    /// A stored click.
    struct Row {
        var key: Key
        var facts: Facts
        var project: Int64
        /// In the order of `VisitChain`.
        var gaps = [VisitChain.noGap, VisitChain.noGap]

        fileprivate func scope(_ chain: VisitChain) -> Int64 {
            chain.scope(link: facts.link, project: project)
        }

        fileprivate func visit(_ chain: VisitChain) -> [Int64] {
            [facts.fingerprint, scope(chain), facts.at] + key
        }
    }

    private static let values = ClickProperty.allCases.map(\.column)
    private static let tables = [
        "CREATE TABLE link_clicks(epoch INTEGER, sequence INTEGER, link INTEGER, at INTEGER,"
            + " human INTEGER, fingerprint INTEGER, project INTEGER, link_gap INTEGER,"
            + " project_gap INTEGER, \(values.map { "\($0) TEXT, " }.joined())"
            + "PRIMARY KEY(epoch, sequence)) WITHOUT ROWID",
        "CREATE INDEX link_clicks_by_time ON link_clicks(project, at, link)",
        // The fingerprint comes first, so that both chains of a visitor share a page.
        "CREATE TABLE link_visits(fingerprint INTEGER, scope INTEGER, at INTEGER, epoch INTEGER,"
            + " sequence INTEGER, PRIMARY KEY(fingerprint, scope, at, epoch, sequence))"
            + " WITHOUT ROWID",
    ]
    static let schema =
        tables
        + VisitChain.allCases.map(\.column).map { gap in
            "CREATE INDEX link_clicks_by_\(gap) ON link_clicks"
                + "(project, \(gap) / \(VisitChain.hour), at, link, \(gap)) WHERE \(gap) >= 0"
        }
    private static let visits =
        "SELECT at, epoch, sequence FROM link_visits WHERE fingerprint = ? AND scope = ?"
    private static let selectPrevious =
        "\(visits) AND (at, epoch, sequence) < (?, ?, ?)"
        + " ORDER BY at DESC, epoch DESC, sequence DESC LIMIT 1"
    private static let selectNext =
        "\(visits) AND (at, epoch, sequence) > (?, ?, ?) ORDER BY at, epoch, sequence LIMIT 1"

    private let sql: StatementCache
    private let findVisitor: Statement
    private let addedClicks, addedVisits: RowBatch
    private var tally = ClickTally()

    init(_ sql: StatementCache) throws(StorageError) {
        self.sql = sql
        findVisitor = try sql.database.prepare("SELECT 1 FROM link_visits WHERE fingerprint = ?")
        addedClicks = try RowBatch(
            sql.database, "INSERT OR FAIL INTO link_clicks", numbers: 9, texts: Self.values.count)
        addedVisits = try RowBatch(sql.database, "INSERT OR FAIL INTO link_visits", numbers: 5)
    }

    /// The number of unwritten changes of counters.
    var buffered: Int { tally.count }

    /// Call before the counters are written.
    mutating func flush(into counters: inout LinkCounters) throws(StorageError) {
        try addedClicks.flush()
        try addedVisits.flush()
        tally.move(to: &counters)
    }

    /// Writes the added rows if one of them is this visitor's, so that queries see their chains.
    private func flush(visitor: Int64) throws(StorageError) {
        if addedClicks.contains(visitor, inColumn: 5) { try addedClicks.flush() }
        if addedVisits.contains(visitor, inColumn: 0) { try addedVisits.flush() }
    }

    /// Returns nil if the click is not stored.
    private func row(_ key: Key) throws(StorageError) -> Row? {
        try sql.one("SELECT * FROM link_clicks WHERE epoch = ? AND sequence = ?", key) { row in
            let facts = Facts(
                link: row.integer(2), at: row.integer(3), isHuman: row.integer(4) != 0,
                fingerprint: row.integer(5),
                values: Self.values.indices.map { Text(row.bytes(Int32(9 + $0))) })
            return Row(
                key: key, facts: facts, project: row.integer(6),
                gaps: [row.integer(7), row.integer(8)])
        }
    }

    /// Stores and counts a click, and shortens the gap of the visitor's next click.
    mutating func insert(_ key: Key, _ facts: Facts, project: Int64) throws(StorageError) {
        var row = Row(key: key, facts: facts, project: project)
        if facts.fingerprint != 0 {
            try flush(visitor: facts.fingerprint)
            findVisitor.bind(1, facts.fingerprint)
            let isKnown = try findVisitor.step()
            findVisitor.reset()
            for chain in VisitChain.allCases {
                if isKnown {
                    let previous = try previous(of: row, chain)
                    row.gaps[chain.rawValue] = VisitChain.gap(from: previous, to: facts.at)
                    try relinkNext(of: row, chain, to: facts.at)
                }
                try addedVisits.add(facts.fingerprint, row.scope(chain), facts.at, key[0], key[1])
            }
        }
        for value in facts.values { addedClicks.put(value.utf8) }
        try addedClicks.add(
            key[0], key[1], facts.link, facts.at, facts.isHuman ? 1 : 0, facts.fingerprint, project,
            row.gaps[0], row.gaps[1])
        count(row, sign: 1)
    }

    /// Undoes an `insert` of an earlier transaction, if there was one.
    mutating func remove(_ key: Key) throws(StorageError) {
        guard let row = try row(key) else { return }
        count(row, sign: -1)
        for chain in VisitChain.allCases where row.facts.fingerprint != 0 {
            try flush(visitor: row.facts.fingerprint)
            try relinkNext(of: row, chain, to: try previous(of: row, chain))
            try sql.run(
                "DELETE FROM link_visits WHERE fingerprint = ? AND scope = ? AND at = ?"
                    + " AND epoch = ? AND sequence = ?", row.visit(chain))
        }
        try sql.run("DELETE FROM link_clicks WHERE epoch = ? AND sequence = ?", row.key)
    }

    private func previous(of row: Row, _ chain: VisitChain) throws(StorageError) -> Int64? {
        try sql.one(Self.selectPrevious, row.visit(chain)) { $0.integer(0) }
    }

    /// Gives the click after `row` another previous click.
    private mutating func relinkNext(
        of row: Row, _ chain: VisitChain, to previous: Int64?
    ) throws(StorageError) {
        let key = try sql.one(Self.selectNext, row.visit(chain)) { [$0.integer(1), $0.integer(2)] }
        guard let key, var next = try self.row(key) else { return }
        count(next, sign: -1)
        let gap = VisitChain.gap(from: previous, to: next.facts.at)
        next.gaps[chain.rawValue] = gap
        count(next, sign: 1)
        try sql.run(
            "UPDATE link_clicks SET \(chain.column) = ? WHERE epoch = ? AND sequence = ?",
            [gap] + key)
    }

    private func sums(_ row: Row, _ chain: VisitChain) -> LinkCounters.Sums {
        ClickSums.of(
            isHuman: row.facts.isHuman, fingerprint: row.facts.fingerprint,
            gap: row.gaps[chain.rawValue])
    }

    private mutating func count(_ row: Row, sign: Int64) {
        let change = ClickTally.Change(
            link: sums(row, .link) &* sign, project: sums(row, .project) &* sign)
        tally.add(change, row.facts, project: row.project)
    }
}
