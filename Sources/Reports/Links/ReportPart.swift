import APIModels
import Storage

/// A part of a report on links, as a table.
package enum ReportPart: String, CaseIterable {
    /// Clicks by value, or links side by side.
    case breakdown
    /// All clicks.
    case totals
    /// From click to completed.
    case funnel
    /// Whom it led here first, and last.
    case attribution
    /// Clicks by value, also for all links of a project.
    case groups
    /// Clicks in every period of a series.
    case periods
    /// Outcomes and revenue by link.
    case revenue
    /// The same by value.
    case revenueGroups
    /// The same by agent.
    case revenueAgents
    /// The same by day.
    case revenueDays
    /// The same by week.
    case revenueWeeks
    /// The same by month.
    case revenueMonths
}

/// A report that can be had as tables.
package protocol ReportTables {
    /// A part of it: the head, then the rows. Cells are as they are, not yet made safe.
    func rows(_ part: ReportPart) -> [[String]]
    /// The gaps of the whole range.
    var gaps: [ReportGap] { get }
}

extension ReportTables {
    /// A part with its `GapColumn`.
    package func table(_ part: ReportPart) -> [[String]] {
        let rows = rows(part)
        guard part != .periods else { return rows }
        return GapColumn.appended(to: rows, rows.dropFirst().map { _ in gaps })
    }

    /// A part as a CSV file.
    package func csv(_ part: ReportPart) -> [UInt8] {
        let rows = table(part)
        let signed = rows[0].indices.filter { API.RevenueSection.isSigned(column: rows[0][$0]) }
        return CSV.bytes(rows, numberColumns: Set(signed))
    }
}
