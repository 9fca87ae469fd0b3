import Storage

/// The column `gaps` of a CSV report. A file has it only if retention has changed its figures.
enum GapColumn {
    /// A header and its rows with the column, given the gaps of each row.
    static func appended(to table: [[String]], _ gaps: [[ReportGap]]) -> [[String]] {
        guard gaps.joined().contains(where: \.isLoss) else { return table }
        let cells = ["gaps"] + gaps.map { $0.map(\.rawValue).joined(separator: " ") }
        return zip(table, cells).map { $0 + [$1] }
    }
}
