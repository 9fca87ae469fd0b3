import APIModels

extension API {
    /// A row of ad spend that may be the total of other rows.
    package struct PossibleTotal: Encodable, Sendable {
        let line: Int
        let label: String
        /// As written in the file.
        let amount: String
        /// Absent if the request made none.
        let decision: PossibleTotals.Decision?
    }
}

/// The rows of a file that may be totals, and what the user has decided about them.
package struct PossibleTotals: Sendable {
    package enum Decision: String, Encodable, Sendable { case skip, count }

    /// What to do with the rows that have no decision of their own.
    package enum Rule: String, CaseIterable, Sendable { case ask, skip, count }

    /// Decisions about this many lines fit in a URL.
    private static let maxListed = 500
    private static let labelCells = 6

    package var rule = Rule.ask
    package var byLine: [Int: Decision] = [:]
    private(set) var listed: [API.PossibleTotal] = []
    private(set) var count = 0
    private(set) var undecided = 0
    private var firstUndecided: API.PossibleTotal?

    /// Lists a row, and returns the user's decision about it.
    mutating func add(_ record: CSVReader.Record, _ columns: SpendColumns) -> Decision? {
        let decision = byLine[record.line] ?? Decision(rawValue: rule.rawValue)
        let names = record.cells.indices.filter { column in
            guard column != columns.amount, column != columns.currency else { return false }
            return column == columns.day || column == columns.link
                || record[column].contains(where: \.isLetter)
        }
        let label = names.map { record[$0].excerpt }.filter { !$0.isEmpty }.prefix(Self.labelCells)
        let row = API.PossibleTotal(
            line: record.line, label: label.joined(separator: " · "),
            amount: record[columns.amount].excerpt, decision: decision)
        count += 1
        if listed.count < Self.maxListed { listed.append(row) }
        if decision == nil { (undecided, firstUndecided) = (undecided + 1, firstUndecided ?? row) }
        return decision
    }

    /// Refuses an import that has a question left.
    package func checkDecided() throws(Problem) {
        guard let row = firstUndecided else { return }
        throw .invalidFile(
            "may be a total. Undecided rows: \(undecided).", .required, field: "possibleTotals",
            line: row.line, value: row.label,
            hint: "List them with preview=1. Then give skipLines and countLines, or "
                + "possibleTotals=skip or count for all.")
    }
}
