/// The statistics in reports.db.
struct StatisticsTables: ReportAggregate {
    static let schema: [String] = []
    static let version = 1
    init(_ database: Database) throws(StorageError) {}
    mutating func take(_ change: ReportChange) throws(StorageError) {}
    mutating func flush() throws(StorageError) {}
}
