import Routing

/// Keeps the business hours of projects in memory, and reads only their new records.
struct HoursHistories: Sendable {
    private var known: [ProjectID: HoursHistory] = [:]
    /// The projects whose records were read from the present version of state.db.
    private var current: Set<ProjectID> = []

    /// Call it when the reader may see a newer version of state.db.
    mutating func expire() { current.removeAll(keepingCapacity: true) }

    /// The history of one project.
    mutating func history(
        of project: ProjectID, _ reader: StateReader
    ) throws(StorageError) -> HoursHistory {
        var history = known[project] ?? HoursHistory()
        guard current.insert(project).inserted else { return history }
        let newer = (history.lastIndex + 1)...Int64.max
        for row in try reader.rows(.hours, major: project.rawValue, minorIn: newer, limit: .max) {
            // A row that fails to decode is damaged or of a newer release, and counts as absent.
            guard let record = try? HoursRecord(value: row.value) else { continue }
            history.append(record, at: row.minor)
        }
        known[project] = history
        return history
    }
}
