import Routing
import Wire

/// The outcomes that a link report covers, by the time at which they happened.
package struct RevenueQuery: Sendable {
    /// Which of a customer's links is credited.
    package enum Touch: String, CaseIterable, Sendable {
        case first, last
    }

    /// Which of a customer's agents is credited.
    package enum AgentCredit: String, CaseIterable, Sendable {
        case serving, dedicated

        fileprivate var column: String { self == .serving ? "agent" : "dedicated" }
    }

    /// What a row's `value` is.
    package enum Grouping: Sendable {
        case property(ClickProperty)
        case quarter
    }

    /// The place of a row in a `Grouping`.
    package enum Value: Sendable {
        /// The query has no grouping, or no link is credited.
        case none
        /// A property of the credited click.
        case text(String)
        /// The credited click is not stored.
        case deleted
        /// The start of a quarter of an hour.
        case time(Int64)
    }

    /// An outcome, or the kept total of several.
    package struct Row: Sendable {
        /// The project that recorded them.
        package let project: ProjectID
        package let type: UInt32
        package let kind: OutcomeType.Kind
        package let currency: Currency?
        package let agent: AgentID?
        package let link: LinkID?
        package let value: Value
        package let count: Int
        package let units: Int128
        /// When they happened, in milliseconds since 1970.
        package let at: Int64
    }

    package let touch: Touch
    private let agentCredit: AgentCredit
    private let scope: LinkQuery.Scope
    private let links: [LinkID]
    private let others: Set<ProjectID>
    private let span: Range<Int64>

    /// Covers the outcomes of the scope. A link's rule can send customers to another project, so
    /// it also covers the outcomes of `others` that credit one of `links`.
    package init(
        _ scope: LinkQuery.Scope, in span: Range<Int64>, touch: Touch, links: [LinkID],
        others: Set<ProjectID>, agentCredit: AgentCredit = .serving
    ) {
        self.agentCredit = agentCredit
        (self.scope, self.span, self.touch) = (scope, span, touch)
        (self.links, self.others) = (links, others)
    }

    /// Visits the rows in any order. The caller adds them up, because `GROUP BY` would sort them
    /// all in memory.
    package func forEach(
        by grouping: Grouping?, in store: ReportStore, _ visit: (Row) -> Void
    ) throws(StorageError) {
        let columns =
            "type, kind, currency, exponent, \(agentCredit.column), \(touch)_link,"
            + " \(value(grouping)), count, high, low, at"
        try read(columns, where: "at >= ? AND at < ?", [span.lowerBound, span.upperBound], store) {
            if let row = Self.row($0, grouping) { visit(row) }
        }
    }

    /// Visits the leads and sales that credit a click in the range on one of `links`, whenever
    /// they happened. `customer` is nil for `count` outcomes of deleted sessions.
    package func forEachOfClicks(
        in store: ReportStore,
        _ visit: (ProjectID, _ type: UInt32, OutcomeType.Kind, _ customer: Int64?, _ count: Int) ->
            Void
    ) throws(StorageError) {
        // The clock of the node that took a click may be ahead of log time.
        let earliest = max(span.lowerBound, 0) - Self.clockAllowanceMilliseconds
        let (links, bounds) = (Set(links), [earliest, span.lowerBound, span.upperBound])
        try read(
            "type, kind, \(touch)_link, customer, count",
            where: "at >= ? AND \(touch)_at >= ? AND \(touch)_at < ?", bounds, store
        ) { row in
            guard let kind = OutcomeType.Kind(rawValue: UInt8(clamping: row.integer(2))),
                kind != .refund, links.contains(LinkID(row.integer(3)))
            else { return }
            visit(
                ProjectID(row.integer(0)), UInt32(clamping: row.integer(1)), kind,
                row.integer(4) == 0 ? nil : row.integer(4), Int(row.integer(5)))
        }
    }

    private static let clockAllowanceMilliseconds: Int64 = 3_600_000

    /// Visits the project, followed by `columns`, of the covered rows that pass a filter.
    private func read(
        _ columns: String, where filter: String, _ bounds: [Int64], _ store: ReportStore,
        _ visit: (Statement) -> Void
    ) throws(StorageError) {
        try store.read(RevenueTable.self) { (table) throws(StorageError) in
            func read(_ condition: String, _ numbers: [Int64], _ visit: (Statement) -> Void)
                throws(StorageError)
            {
                let query = "SELECT project, \(columns) FROM revenue \(condition) AND \(filter)"
                try table.sql.run(query, numbers + bounds) { visit($0) }
            }
            let ofLink = "INDEXED BY revenue_by_\(touch) WHERE \(touch)_link = ? AND project"
            let home: Int64
            switch scope {
            case .link(let link, let project):
                home = project.rawValue
                try read("\(ofLink) = ?", [link.rawValue, home], visit)
            case .project(let project):
                home = project.rawValue
                try read("WHERE project = ?", [home], visit)
            }
            for link in others.isEmpty ? [] : links {
                // Two index ranges skip the link's own project, which has most of its outcomes.
                for comparison in ["<", ">"] {
                    try read("\(ofLink) \(comparison) ?", [link.rawValue, home]) {
                        if others.contains(ProjectID($0.integer(0))) { visit($0) }
                    }
                }
            }
        }
    }

    private func value(_ grouping: Grouping?) -> String {
        switch grouping {
        case nil: "NULL"
        case .quarter: "at - at % \(KeptTotals.width)"
        case .property(let property):
            "(SELECT \(property.column) FROM link_clicks"
                + " WHERE epoch = \(touch)_epoch AND sequence = \(touch)_sequence)"
        }
    }

    private static func row(_ row: Statement, _ grouping: Grouping?) -> Row? {
        guard let kind = OutcomeType.Kind(rawValue: UInt8(clamping: row.integer(2))) else {
            return nil
        }
        let (code, agent, link) = (Text(row.bytes(3)), row.integer(5), row.integer(6))
        let value: Value =
            switch grouping {
            case nil: .none
            case .quarter: .time(row.integer(7))
            case .property where link == 0: .none
            case .property: row.isNull(7) ? .deleted : .text(Text(row.bytes(7)).string)
            }
        return Row(
            project: ProjectID(row.integer(0)), type: UInt32(clamping: row.integer(1)), kind: kind,
            currency: code.isEmpty ? nil : Currency(code: code, exponent: Int(row.integer(4))),
            agent: agent == 0 ? nil : AgentID(agent), link: link == 0 ? nil : LinkID(link),
            value: value, count: Int(row.integer(8)),
            units: Int128(row.integer(9)) << RevenueTable.lowBits + Int128(row.integer(10)),
            at: row.integer(11))
    }
}
