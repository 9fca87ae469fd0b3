import Routing

/// A request for a project's assignment records, newest first.
package struct AssignmentQuery: Sendable {
    let project: ProjectID
    let agent: AgentID?
    let cause: Decision.Cause?
    let reason: AssignmentRecord.Reason?
    /// In milliseconds since 1970, inclusive.
    let from: Int64
    /// The exclusive end: at first that of the time range, later that of the previous page.
    private(set) var before: AssignmentRecord.Position

    package init(
        of project: ProjectID, agent: AgentID?, cause: Decision.Cause?,
        reason: AssignmentRecord.Reason?, in span: Range<Int64>
    ) {
        self.project = project
        self.agent = agent
        self.cause = cause
        self.reason = reason
        from = span.lowerBound
        before = .init(at: span.upperBound, session: .min, ordinal: .min)
    }

    /// The same query for the records that are older than a position.
    package func continued(from position: AssignmentRecord.Position) -> AssignmentQuery {
        var query = self
        query.before = min(before, position)
        return query
    }

    /// Whether an event belongs on the page that ends with the record at `last`, or on the last
    /// page if that is nil. It precedes the records of its millisecond.
    package func covers(_ time: LogTime, downTo last: AssignmentRecord.Position?) -> Bool {
        let position = AssignmentRecord.Position(
            at: time.milliseconds, session: .min, ordinal: .min)
        return position < before && last.map { $0 < position } ?? (from <= position.at)
    }

    /// The newest matching records. The cost depends on `limit`, not on the size of the range.
    package func records(
        in store: ReportStore, limit: Int
    ) throws(StorageError) -> [AssignmentRecord] {
        try store.read(AssignmentTable.self) { (table) throws(StorageError) in
            var found: [AssignmentRecord] = []
            for cause in cause.map({ [$0] }) ?? AssignmentRecord.causes {
                for reason in reason.map({ [$0] }) ?? AssignmentRecord.Reason.allCases {
                    found += try table.records(self, cause: cause, reason: reason, limit: limit)
                }
            }
            return Array(found.sorted { $0.position > $1.position }.prefix(limit))
        }
    }
}
