import Storage

/// The column `gaps` of a CSV report. A file has it only if retention has changed its figures.
enum GapColumn {
    /// The cells to append to the header and to each row, given the gaps of each row.
    static func cells(_ gaps: [[ReportGap]]) -> [[String]] {
        guard gaps.joined().contains(where: \.isLoss) else {
            return Array(repeating: [], count: gaps.count + 1)
        }
        return [["gaps"]] + gaps.map { [$0.map(\.rawValue).joined(separator: " ")] }
    }

    /// A header and its rows with the column.
    static func appended(to table: [[String]], _ gaps: [[ReportGap]]) -> [[String]] {
        zip(table, cells(gaps)).map { $0 + $1 }
    }
}
