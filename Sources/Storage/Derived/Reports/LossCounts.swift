import Routing
import Wire

/// Counts of the data that a change of settings would delete. reports.db has evicted customers too.
extension ReportStore {
    /// For each removal, the number of a project's customers who have such a value.
    package func customers(
        losing removals: [SchemaRemoval], in project: ProjectID
    ) throws(StorageError) -> [Int64] {
        guard !removals.isEmpty else { return [] }
        let choiceFields = removals.compactMap { removal -> UInt32? in
            switch removal {
            case .field(let field), .choice(_, let field):
                field.kind == .choice ? field.number : nil
            case .tag: nil
            }
        }
        let counts = try valueCounts(in: project, byValue: Set(choiceFields))
        return removals.map { removal -> Int64 in
            switch removal {
            case .tag(let tag): return counts[-Int64(tag.number)]?[""] ?? 0
            case .choice(let choice, let field): return counts[Int64(field.number)]?[choice] ?? 0
            case .field(let field):
                // A profile can still hold a choice that was removed earlier.
                let values: [Text] = field.kind == .choice ? field.choices : [""]
                let found = counts[Int64(field.number)] ?? [:]
                return values.map { found[$0] ?? 0 }.reduce(0, +)
            }
        }
    }

    /// How many of a project's customers have a value, by `number` in `customer_values`. The fields
    /// in `byValue` are counted for each value, and all others under the empty text.
    private func valueCounts(
        in project: ProjectID, byValue: Set<UInt32>
    ) throws(StorageError) -> [Int64: [Text: Int64]] {
        let fields = byValue.sorted().map { "\($0)" }.joined(separator: ", ")
        let query =
            "SELECT number, CASE WHEN number IN (\(fields)) THEN value ELSE '' END, count(*)"
            + " FROM customers INDEXED BY customers_with_profile CROSS JOIN customer_values"
            + " USING(session) WHERE project = \(project.rawValue) AND profiled GROUP BY 1, 2"
        return try file.use { (file) throws(StorageError) -> [Int64: [Text: Int64]] in
            var counts: [Int64: [Text: Int64]] = [:]
            try file.database.query(query, named: "count profile values") {
                counts[$0.integer(0), default: [:]][Text($0.bytes(1))] = $0.integer(2)
                return true
            }
            return counts
        }
    }

    /// The number of stored clicks on a project's links within a span of milliseconds.
    package func clicks(of project: ProjectID, in span: Range<Int64>) throws(StorageError) -> Int64
    {
        try read(LinkTables.self) { (tables) throws(StorageError) -> Int64 in
            let count = try tables.sql.one(
                "SELECT count(*) FROM link_clicks WHERE project = ? AND at >= ? AND at < ?",
                [project.rawValue, span.lowerBound, span.upperBound]
            ) { $0.integer(0) }
            return count ?? 0
        }
    }
}
