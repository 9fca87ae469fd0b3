import Routing
import Wire

/// The passages through a project's menu, in total and by step.
package struct MenuCounts: Equatable, Sendable {
    package var conversations: Int64 = 0
    package var steps: [Text: [MenuOutcome: Int64]] = [:]
}

/// A request for the counts of the passages through a menu that began in a time range.
package struct MenuQuery: Sendable {
    private let project: ProjectID
    private let span: Range<Int64>

    /// `span` is in milliseconds since 1970.
    package init(of project: ProjectID, in span: Range<Int64>) {
        self.project = project
        self.span = span
    }

    /// The cost depends on the number of steps, not on the traffic in the range.
    package func counts(in store: ReportStore) throws(StorageError) -> MenuCounts {
        try store.read(MenuTables.self) { (tables) throws(StorageError) in
            try tables.counts(of: project, in: span)
        }
    }
}
