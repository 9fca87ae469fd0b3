import Routing

/// Adds up what retention is about to delete, and merges it with the totals in state.db.
package struct TotalsCollector: Sendable {
    /// The stored bytes that one entry rewrites. Beyond them, a quarter gets a further row.
    private static let mergedBytes = 256 << 10
    /// The stored rows of a quarter that one entry merges.
    private static let mergedRows = 16

    private let project: ProjectID
    private let revision: Int64

    /// `revision` is the project's `totalsRevision`, which state.db must have reached.
    package init(_ project: ProjectID, revision: Int64) {
        self.project = project
        self.revision = revision
    }

    /// The update for deleting sessions with their clicks.
    package func update(
        for sessions: [ExpiringSession], _ reader: StateReader
    ) throws(StorageError) -> TotalsUpdate {
        var draft = TotalsDraft()
        var histories = HoursHistories()
        for expiring in sessions {
            var facts = SessionFacts()
            facts.hours = try histories.history(of: project, reader)
            try SessionHistory(expiring.session, reader).forEach { facts.take($0) }
            draft.add(expiring, facts)
            for click in try reader.clicks(expiring.tokens.map(\.key)) { draft.add(click) }
        }
        return try merge(draft, reader)
    }

    /// The clicks that still exist, without their visitors, and the update for deleting them.
    package func update(
        for keys: [ClickKey], _ reader: StateReader
    ) throws(StorageError) -> (clicks: [Click], update: TotalsUpdate) {
        var draft = TotalsDraft()
        let clicks = try reader.clicks(Set(keys).sorted()).map(\.withoutVisitor)
        for click in clicks { draft.add(click) }
        return (clicks, try merge(draft, reader))
    }

    private func merge(
        _ draft: TotalsDraft, _ reader: StateReader
    ) throws(StorageError) -> TotalsUpdate {
        // The update overwrites every node's rows, so it must not build on an outdated one.
        try reader.verifySums(of: [.keptTotals])
        var rows: [TotalsUpdate.Row] = []
        var budget = Self.mergedBytes
        for var totals in draft.quarters {
            let keys = KeptTotals.rowKeys(of: totals.quarter)
            let stored = try reader.rows(
                .keptTotals, major: project.rawValue, minorIn: keys, descending: true,
                limit: Self.mergedRows)
            var merged: [Int64] = []
            for (minor, value) in stored where value.count <= budget {
                // A row that fails to decode is of a newer release, and stays as it is.
                guard let row = try? KeptTotals.row(minor: minor, value: value) else { continue }
                totals.add(row.totals)
                merged.append(minor)
                budget -= value.count
            }
            totals.roundDurations { Durations.middle(of: Durations.bin(of: $0)) }
            let target = merged.popLast() ?? stored.first.map { $0.minor + 1 } ?? keys.lowerBound
            rows += merged.map { .init($0, nil) } + [.init(target, totals)]
        }
        return TotalsUpdate(project, revision: revision, rows: rows)
    }
}

extension StateReader {
    /// The stored clicks with these keys.
    package func clicks(_ keys: [ClickKey]) throws(StorageError) -> [Click] {
        var clicks: [Click] = []
        for key in keys {
            let row = try row(
                .click, major: Int64(bitPattern: key.epoch), minor: Int64(bitPattern: key.sequence))
            if let row, let click = try? Click(value: row) { clicks.append(click) }
        }
        return clicks
    }
}
