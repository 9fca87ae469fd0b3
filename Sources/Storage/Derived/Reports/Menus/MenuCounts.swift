import Routing
import Wire

/// The passages through a project's menu, in total and by step.
package struct MenuCounts: Equatable, Sendable {
    package var conversations: Int64 = 0
    package var steps: [Text: [MenuOutcome: Int64]] = [:]
}

extension ReportStore {
    /// The counts of the passages through a menu that began in a range of milliseconds since 1970.
    /// The cost depends on the number of steps, not on the traffic in the range.
    package func menuCounts(
        of project: ProjectID, in span: Range<Int64>
    ) throws(StorageError) -> MenuCounts {
        try read(MenuTables.self) { (tables) throws(StorageError) in
            try tables.counts(of: project, in: span)
        }
    }
}
