extension ReportFile {
    /// Every aggregate in reports.db.
    static let kinds: [any ReportAggregate.Type] = [
        StatisticsTables.self, LinkTables.self, AssignmentTable.self, RetentionTables.self,
        RatingTables.self,
        RevenueTable.self, TrackerClicks.self,
        MenuTables.self,
        CustomerTables.self,
    ]
}
