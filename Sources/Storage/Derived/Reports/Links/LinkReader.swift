import Routing
import Wire

extension ReportStore {
    /// Runs a query against one version of the file. The reader must not escape.
    package func readLinks<Value: Sendable>(
        _ query: LinkQuery, _ body: (LinkReader) throws(StorageError) -> Value
    ) throws(StorageError) -> Value {
        try read(LinkTables.self) { (tables) throws(StorageError) in
            try body(LinkReader(tables, query))
        }
    }
}

/// Answers a `LinkQuery` from the counters.
///
/// A click is unique unless its gap is shorter than the window and its previous click is in the
/// range. The counters have the clicks with a short gap for some windows. Two corrections make the
/// result exact, and each reads only the clicks that it concerns: those whose gap lies between the
/// requested window and the nearest stored one, and those whose previous click precedes the range.
package struct LinkReader {
    private let tables: LinkTables
    private let span: Range<Int64>
    private let hours: Int64
    /// The place of the nearest stored window.
    private let window: Int
    private let chain: VisitChain
    private let project: Int64
    /// 0 for all links of the project.
    private let link: Int64

    private var scope: Int64 { chain.scope(link: link, project: project) }
    /// The condition on `link_clicks` for the parameters in `bounds`.
    private static let inBounds = "project = ?1 AND (?2 = 0 OR link = ?2) AND at >= ?3"

    fileprivate init(_ tables: LinkTables, _ query: LinkQuery) {
        let hours = Int64(query.uniqueHours)
        let distances = VisitChain.windows.map { abs($0 - hours) }
        self.tables = tables
        self.hours = hours
        span = query.span
        window = distances.indices.min { distances[$0] < distances[$1] } ?? 0
        switch query.scope {
        case .link(let id, let home):
            (chain, project, link) = (.link, home.rawValue, id.rawValue)
        case .project(let id):
            (chain, project, link) = (.project, id.rawValue, 0)
        }
    }

    /// All clicks.
    package func total() throws(StorageError) -> ClickCount {
        var total = try uncorrectedTotal(in: span)
        try correct(.clicks) { _, change in total.unique += change }
        return total
    }

    /// The clicks of which only totals are left.
    package func deleted() throws(StorageError) -> ClickCount {
        var deleted = ClickCount()
        try read(.deletedClicks, in: span) { _, count in deleted += count }
        return deleted
    }

    /// The clicks by value. `total` is the result of `total()`, less that of `deleted()`.
    package func clicks(
        by property: ClickProperty, total: ClickCount
    ) throws(StorageError) -> [String: ClickCount] {
        var groups = try groups(.property(property))
        groups[""] = nil
        var without = total
        for count in groups.values { without -= count }
        if without.total > 0 { groups[""] = without }
        return groups
    }

    /// A project's clicks by link. Each link counts its own unique visitors.
    package func clicksByLink() throws(StorageError) -> [LinkID: ClickCount] {
        var found: [LinkID: ClickCount] = [:]
        for (id, count) in try groups(.links) { found[LinkID(Int64(id) ?? 0)] = count }
        return found
    }

    /// The clicks in each of some ascending, disjoint periods, each counted as a range of its own.
    package func clicks(in periods: [Range<Int64>]) throws(StorageError) -> [ClickCount] {
        let periods = periods.map { $0.clamped(to: span) }
        var counts: [ClickCount] = []
        for period in periods { counts.append(try uncorrectedTotal(in: period)) }
        func place(of at: Int64) -> Int? {
            var (low, high) = (0, periods.count)
            while low < high {
                let middle = (low + high) / 2
                if periods[middle].upperBound <= at { low = middle + 1 } else { high = middle }
            }
            return low < periods.count && periods[low].contains(at) ? low : nil
        }
        try correctWindow(.clicks) { _, at, change in
            if let place = place(of: at) { counts[place].unique += change }
        }
        try forEachRepeat(.clicks, gaps: 0..<hours, where: "at < ?4") { _, at, gap in
            guard let place = place(of: at), at - gap < periods[place].lowerBound else { return }
            counts[place].unique += 1
        }
        return counts
    }

    /// A moment that is at most a minute before the first click at or after `moment`. The result is
    /// nil if the range has no further minute with a click.
    package func nextClick(from moment: Int64) throws(StorageError) -> Int64? {
        let from = max(moment, span.lowerBound)
        let next = try tables.counters.nextMinute(scope, from: from).map { max($0, from) }
        return next.flatMap { $0 < span.upperBound ? $0 : nil }
    }

    /// Funnel and attribution by link. The result may include links outside the query's scope.
    package func outcomes() throws(StorageError) -> [LinkID: LinkOutcome] {
        var sums: [Int64: LinkCounters.Sums] = [:]
        let scope = link == 0 ? OutcomeClaims.allLinks : link
        let edges = try tables.counters.read(scope, .outcomes, in: span) { id, row in
            sums[Int64(id.string) ?? 0, default: .zero] &+= row
        }
        for edge in edges {
            try tables.claims.read(in: edge) { id, row in sums[id, default: .zero] &+= row }
            for row in try kept(in: edge) { sums[row.link, default: .zero] &+= row.outcomes }
        }
        return Dictionary(uniqueKeysWithValues: sums.map { (LinkID($0), LinkOutcome($1)) })
    }

    private func uncorrectedTotal(in span: Range<Int64>) throws(StorageError) -> ClickCount {
        var total = ClickCount()
        try read(.clicks, in: span) { _, count in total += count }
        return total
    }

    private func groups(_ kind: LinkCounters.Kind) throws(StorageError) -> [String: ClickCount] {
        var groups: [String: ClickCount] = [:]
        try read(kind, in: try widened(toLevel: kind.levels[0])) { value, count in
            groups[value.string, default: ClickCount()] += count
        }
        try correct(kind) { value, change in
            groups[value.string, default: ClickCount()].unique += change
        }
        return groups
    }

    /// Extends the range to whole buckets where that adds no click. A range that ends now then
    /// needs no single clicks at its end.
    private func widened(toLevel level: Int) throws(StorageError) -> Range<Int64> {
        func isEmpty(_ gap: Range<Int64>) throws(StorageError) -> Bool {
            let query = "SELECT 1 FROM link_clicks WHERE \(Self.inBounds) AND at < ?4 LIMIT 1"
            guard try tables.sql.one(query, bounds(gap), { _ in true }) == nil else { return false }
            return try kept(in: gap).isEmpty
        }
        guard !span.isEmpty else { return span }
        var (from, to) = (span.lowerBound, span.upperBound)
        let start = TimeBuckets.start(of: from, level: level)
        let end = TimeBuckets.start(of: to + TimeBuckets.widths[level] - 1, level: level)
        if try isEmpty(start..<from) { from = start }
        if try isEmpty(to..<end) { to = end }
        return from..<to
    }

    /// Visits counts in which `unique` is that of the nearest stored window over all time.
    private func read(
        _ kind: LinkCounters.Kind, in span: Range<Int64>, _ visit: (Text, ClickCount) -> Void
    ) throws(StorageError) {
        let edges = try tables.counters.read(scope, kind, in: span) { visit($0, count($1)) }
        guard !edges.isEmpty else { return }
        let (value, gap) = columns(kind)
        let query =
            "SELECT \(value), human, fingerprint, \(gap) FROM link_clicks"
            + " INDEXED BY link_clicks_by_time WHERE \(Self.inBounds) AND at < ?4"
        for edge in edges {
            for row in kind.includesDeleted ? try kept(in: edge) : [] where row.clicks != .zero {
                visit(kind == .links ? Text(String(row.link)) : "", count(row.clicks))
            }
            guard kind != .deletedClicks else { continue }
            try tables.sql.run(query, bounds(edge)) { row in
                let sums = ClickSums.of(
                    isHuman: row.integer(1) != 0, fingerprint: row.integer(2), gap: row.integer(3))
                visit(Text(row.bytes(0)), count(sums))
            }
        }
    }

    /// Visits the value and the change of `unique` for each click that `read` miscounts.
    private func correct(
        _ kind: LinkCounters.Kind, _ visit: (Text, Int) -> Void
    ) throws(StorageError) {
        try correctWindow(kind) { value, _, change in visit(value, change) }
        guard span.lowerBound > TimeBuckets.allTime.lowerBound else { return }
        let returnsAcrossStart =
            "at < min(?4, ?3 + (hours + 1) * \(VisitChain.hour)) AND at - \(columns(kind).gap) < ?3"
        try forEachRepeat(kind, gaps: 0..<hours, where: returnsAcrossStart) { value, _, _ in
            visit(value, 1)
        }
    }

    /// Visits the value, the time and the change of `unique` for each click that the requested
    /// window and the stored one count differently.
    private func correctWindow(
        _ kind: LinkCounters.Kind, _ visit: (Text, Int64, Int) -> Void
    ) throws(StorageError) {
        let stored = VisitChain.windows[window]
        let gaps = min(stored, hours)..<max(stored, hours)
        try forEachRepeat(kind, gaps: gaps, where: "at < ?4") { value, at, _ in
            visit(value, at, hours < stored ? 1 : -1)
        }
    }

    /// Visits the value, the time and the gap of the clicks whose gap has one of these numbers of
    /// whole hours. Each number is one index range.
    private func forEachRepeat(
        _ kind: LinkCounters.Kind, gaps: Range<Int64>, where condition: String,
        _ visit: (Text, _ at: Int64, _ gap: Int64) -> Void
    ) throws(StorageError) {
        guard !gaps.isEmpty else { return }
        let (value, gap) = columns(kind)
        let query =
            "WITH RECURSIVE gaps(hours) AS"
            + " (VALUES(?5) UNION ALL SELECT hours + 1 FROM gaps WHERE hours + 1 < ?6)"
            + " SELECT \(value), at, \(gap) FROM gaps CROSS JOIN link_clicks"
            + " INDEXED BY link_clicks_by_\(gap) WHERE \(gap) >= 0"
            + " AND \(gap) / \(VisitChain.hour) = hours AND \(Self.inBounds) AND \(condition)"
        try tables.sql.run(query, bounds(span) + [gaps.lowerBound, gaps.upperBound]) {
            visit(Text($0.bytes(0)), $0.integer(1), $0.integer(2))
        }
    }

    private func kept(in span: Range<Int64>) throws(StorageError) -> [KeptLinks.Row] {
        try tables.kept.rows(of: project, link: link, in: span)
    }

    private func bounds(_ span: Range<Int64>) -> [Int64] {
        [project, link, span.lowerBound, span.upperBound]
    }

    /// The columns of `link_clicks` that correspond to a kind of counters.
    private func columns(_ kind: LinkCounters.Kind) -> (value: String, gap: String) {
        switch kind {
        case .clicks, .deletedClicks: ("NULL", chain.column)
        case .property(let property): (property.column, chain.column)
        case .links, .outcomes: ("link", VisitChain.link.column)
        }
    }

    private func count(_ sums: LinkCounters.Sums) -> ClickCount {
        ClickCount(
            total: Int(sums[ClickSums.total]), human: Int(sums[ClickSums.human]),
            unique: Int(sums[ClickSums.human] - sums[ClickSums.repeats + window]),
            unidentified: Int(sums[ClickSums.unidentified]))
    }
}
