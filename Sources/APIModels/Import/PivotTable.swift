import Base

/// The layout of a pivot table of ad spend, which has rows of subtotals and may name each group
/// only once. It is recognised by its sums, so the language of its labels does not matter.
struct PivotTable {
    private struct Row {
        let line: Int
        /// The cells of the label columns, with those that the row inherits.
        let cells: [String]
        /// Without the cells that a total leaves open.
        let labels: [String]
        let amount: Double

        /// A subtotal repeats its group's labels, perhaps with a word such as "Result".
        func names(_ group: [String]) -> Bool {
            zip(labels, group).allSatisfy { own, name in
                own == name || own.hasPrefix("\(name) ") || own.hasSuffix(" \(name)")
                    || TotalLabels.mayBeLabel(own)
            }
        }
    }

    private struct Sum {
        var amount = 0.0
        var count = 0
        var nonzeroCount = 0

        mutating func add(_ part: Double) {
            amount += part
            count += 1
            if part > 0 { nonzeroCount += 1 }
        }

        /// The total and each part may have been rounded to a cent.
        func matches(_ total: Double) -> Bool {
            abs(amount - total) <= min(Double(count + 1) * 0.005, total / 100)
        }
    }

    private static let maxLabelColumns = 6
    private static let maxLabelBytes = 512

    /// By line, for the rows that are no totals.
    private var labels: [Int: [String]] = [:]
    /// By line, the label cells of the totals.
    private var totals: [Int: [String]] = [:]

    /// Nil unless the table has subtotals, and all of them add up.
    static func find(
        in table: ImportTable, _ columns: SpendColumns, _ campaigns: CampaignFinder,
        mark: WrittenAmount.Mark?
    ) -> PivotTable? {
        guard let day = columns.day, let amount = columns.amount else { return nil }
        // Other figures, such as clicks, may stand between the labels and the amount.
        let fewest = max(day, columns.link ?? 0, 1) + 1
        for width in stride(from: min(amount, maxLabelColumns), through: fewest, by: -1)
        where table.sample.contains(where: { TotalLabels.namesNoPart($0[width - 1]) }) {
            let rows = rows(of: table, width: width, amount: amount, mark: mark)
            guard let pivot = PivotTable(rows, width: width) else { continue }
            guard let link = columns.link else { return pivot }
            // A campaign "Brand Max" with the budget of "Brand" looks like its subtotal.
            let counted = Set(pivot.labels.values.map { $0[link] })
            let losesCampaign = rows.contains { row in
                row.labels.count > day && !counted.contains(row.cells[link])
                    && !campaigns.links(named: row.cells[link], line: row.line).isEmpty
            }
            if !losesCampaign { return pivot }
        }
        return nil
    }

    func isTotal(_ record: CSVReader.Record) -> Bool { totals[record.line] != nil }

    /// For a total that has a day and a campaign like real spend, such as that of an audience
    /// "All", the column in which a name would make it count.
    func doubtfulColumn(
        of record: CSVReader.Record, _ columns: SpendColumns, _ days: inout RecentDays
    ) -> Int? {
        guard let cells = totals[record.line], let day = columns.day, days.isDate(cells[day]),
            !cells.contains(where: TotalLabels.isLabel)
        else { return nil }
        if let link = columns.link, SpendImport.blanks.contains(cells[link]) { return nil }
        return cells.count - 1
    }

    /// The row with the labels of its groups.
    func filled(_ record: CSVReader.Record) -> CSVReader.Record {
        guard let labels = labels[record.line] else { return record }
        return .init(line: record.line, cells: labels + record.cells.dropFirst(labels.count))
    }

    private init?(_ rows: [Row], width: Int) {
        var groups: [[String]: Sum] = [:]
        let parts = rows.filter { $0.labels.count == width }
        for row in parts {
            labels[row.line] = row.labels
            for depth in 0..<width {
                groups[Array(row.labels.prefix(depth)), default: Sum()].add(row.amount)
            }
        }
        var (partsAbove, subtotals) = (0, [Sum]())
        for row in rows {
            let depth = row.labels.count
            guard depth < width else {
                partsAbove += 1
                continue
            }
            totals[row.line] = row.cells
            // A subtotal stands directly below or above its group.
            let sums = [partsAbove - 1, partsAbove].filter { parts.indices.contains($0) }
                .map { Array(parts[$0].labels.prefix(depth)) }
                .filter(row.names).compactMap { groups[$0] }
            if depth > 0, let sum = sums.first(where: { $0.matches(row.amount) }) {
                // Paused ads add up to zero in any file.
                if sum.amount > 0 { subtotals.append(sum) }
            } else if groups[[]]?.matches(row.amount) != true {
                return nil
            }
        }
        // Unlike "All" or "Total", this word names no audience and no kind of budget.
        let isLabelled = totals.values.contains { $0.last?.lowercased() == "subtotal" }
        if isLabelled, !subtotals.isEmpty { return }
        // A single sum may be a coincidence, and equal sums may be equal budgets.
        guard Set(subtotals.map(\.amount)).count > 1,
            subtotals.contains(where: { $0.nonzeroCount > 1 })
        else { return nil }
    }

    /// The rows with an amount. A fault in the file recurs when the import reads it.
    private static func rows(
        of table: ImportTable, width: Int, amount column: Int, mark: WrittenAmount.Mark?
    ) -> [Row] {
        var (rest, above, marks) = (table, [String](), Set(WrittenAmount.Mark.allCases))
        var found: [(line: Int, labels: [String], amount: WrittenAmount)] = []
        for _ in 0..<SpendImport.maxRows {
            guard let record = try? rest.next() else { break }
            var labels = (0..<width).map { record[$0] }
            let inherited = above.prefix(labels.firstIndex { !$0.isEmpty } ?? 0)
            labels.replaceSubrange(0..<inherited.count, with: inherited)
            // Every row that inherits a label would pay for its length.
            guard labels.allSatisfy({ $0.utf8.count <= maxLabelBytes }) else { return [] }
            above = labels
            guard let amount = WrittenAmount(record[column], mark: mark) else { continue }
            marks.formIntersection(amount.marks)
            found.append((record.line, labels, amount))
        }
        return found.map { line, cells, amount in
            var labels = cells
            while let last = labels.last, TotalLabels.namesNoPart(last) { labels.removeLast() }
            // The import refuses an ambiguous amount, and asks for the decimal mark.
            let decimal = amount.decimal(inColumnOf: marks) ?? amount.decimal(inColumnOf: [.point])
            return Row(
                line: line, cells: cells, labels: labels, amount: Double(decimal ?? "") ?? .nan)
        }
    }
}
