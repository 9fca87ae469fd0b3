import Base

/// Finds the rows of ad spend whose amount may be the sum of other rows. Whether they are totals
/// is for the user to say.
enum SumRows {
    private struct Row {
        let line: Int
        /// Without the amount.
        let cells: [String]
        let amount: Double
        let impressions: Double?
        let hasDay: Bool
    }

    /// The cells of a row that are compared with its neighbour's.
    private static let maxCells = 32
    /// Each level of subtotals between a total and its parts repeats their amounts once.
    private static let maxLevels = 4.0

    /// Their lines. A row with a day is compared with the rows of its campaign and day, and any
    /// other row with the whole file.
    static func lines(
        in table: ImportTable, _ columns: SpendColumns, _ options: SpendImport.Options,
        _ days: inout RecentDays
    ) -> Set<Int> {
        var (rest, marks) = (table, Set(WrittenAmount.Mark.allCases))
        var written: [(record: CSVReader.Record, amount: WrittenAmount?, impressions: Double?)] = []
        for _ in 0..<SpendImport.maxRows {
            // A fault in the file recurs when the import reads it.
            guard let record = try? rest.next() else { break }
            let amount = WrittenAmount(record[columns.amount], mark: options.decimalMark)
            if let amount { marks.formIntersection(amount.marks) }
            let group = [record[columns.day], options.link == nil ? record[columns.link] : ""]
            let others = record.cells.indices.prefix(maxCells).filter { $0 != columns.amount }
            let impressions = UInt64(record[columns.impressions].filter(\.isNumber))
            written.append(
                (
                    .init(line: record.line, cells: group + others.map { record[$0] }), amount,
                    impressions.map { Double($0) }
                ))
        }
        let rows = written.compactMap { record, amount, impressions -> Row? in
            let decimal = amount.flatMap {
                $0.decimal(inColumnOf: marks) ?? $0.decimal(inColumnOf: [.point])
            }
            let value = Double(decimal ?? "") ?? 0
            // A total includes the impressions of rows without spend.
            guard value > 0 || impressions ?? 0 > 0 else { return nil }
            return Row(
                line: record.line, cells: record.cells, amount: value, impressions: impressions,
                hasDay: days.isDate(record[0]))
        }
        let unit = rows.allSatisfy { $0.amount == $0.amount.rounded() } ? 1 : 0.01
        let groups = Dictionary(grouping: rows.filter(\.hasDay)) { Array($0.cells.prefix(2)) }
        var (found, labels, repeats) = (Set<Int>(), Set<String>(), [(line: Int, label: String)]())
        found.formUnion(groups.values.compactMap { total(of: $0, unit) })
        let byDay = Dictionary(grouping: rows.filter(\.hasDay)) { $0.cells[0] }
        for step in [-1, 1] {
            // A campaign's subtotal can have a name of its own, such as "Spring Result".
            for day in byDay.values {
                for (place, row) in day.enumerated() where day.indices.contains(place + step) {
                    let (own, other) = (row.cells[1], day[place + step].cells[1])
                    if own != other, TotalLabels.mayLabelTotal(own, of: other),
                        match(day, place, step, unit) != nil
                    {
                        found.insert(row.line)
                    }
                }
            }
            for place in rows.indices where !rows[place].hasDay {
                if match(rows, place, step, unit) != nil { found.insert(rows[place].line) }
            }
            for group in groups.values {
                for (place, row) in group.enumerated() {
                    guard let isPlain = match(group, place, step, unit) else { continue }
                    let pair = zip(row.cells, group[place + step].cells).first { $0 != $1 }
                    if isPlain {
                        found.insert(row.line)
                        if let pair { labels.insert(pair.0) }
                    } else if let (own, other) = pair {
                        if TotalLabels.mayLabelTotal(own, of: other) { found.insert(row.line) }
                        repeats.append((row.line, own))
                    } else if step < 0, row.cells.contains(where: TotalLabels.hasWord) {
                        found.insert(row.line)
                    }
                }
            }
        }
        // Equal budgets repeat amounts too, so among more rows such a match needs a label.
        found.formUnion(repeats.filter { labels.contains($0.label) }.map { $0.line })
        return found.union(twins(in: Array(groups.values), besides: found, unit))
    }

    /// The line of the largest row of a campaign and day, if it is the sum of all others or is
    /// called a total. Sorting or deleting rows does not hide such a row.
    private static func total(of group: [Row], _ unit: Double) -> Int? {
        let sorted = group.sorted { $0.amount > $1.amount }
        guard sorted.count > 1, sorted[0].amount > 0 else { return nil }
        let isCalledTotal = zip(sorted[0].cells, sorted[1].cells).contains {
            TotalLabels.mentionsTotal($0) && !TotalLabels.mentionsTotal($1)
        }
        let rest = sorted.dropFirst().reduce(0) { $0 + $1.amount }
        let isSum = rest <= sorted[0].amount * 1.01 && match(sorted, 0, 1, unit) == true
        return isCalledTotal || isSum ? sorted[0].line : nil
    }

    /// The rows that may be the subtotal of a single part, whatever their label: a campaign and day
    /// has only two rows, whose figures are equal. Both are parts if their labels have different
    /// figures elsewhere, or if one of them stands alone elsewhere.
    private static func twins(in groups: [[Row]], besides found: Set<Int>, _ unit: Double) -> [Int]
    {
        func labels(_ pair: [Row]) -> Set<String> {
            zip(pair[0].cells, pair[1].cells).first { $0 != $1 }.map { [$0.0, $0.1] } ?? []
        }
        let pairs = groups.filter { $0.count == 2 && !$0.contains { found.contains($0.line) } }
        let parts = Set(pairs.filter { match($0, 0, 1, unit) == nil }.map(labels))
        let alone = Set(groups.filter { $0.count == 1 }.flatMap { $0[0].cells })
        return pairs.filter { pair in
            let names = labels(pair)
            return !names.isEmpty && !parts.contains(names) && names.isDisjoint(with: alone)
        }.map { $0[1].line }
    }

    /// Compares a row with those before or after it. True if it is the sum of several, false if
    /// they only repeat its amount, as one part or nested subtotals do, and otherwise nil.
    private static func match(_ rows: [Row], _ place: Int, _ step: Int, _ unit: Double) -> Bool? {
        let row = rows[place]
        var (amount, impressions, next, count) = (0.0, Double?(0), place + step, 0)
        while rows.indices.contains(next), rows[next].amount <= row.amount * 1.01,
            amount < row.amount * maxLevels
        {
            amount += rows[next].amount
            impressions = impressions.flatMap { sum in rows[next].impressions.map { sum + $0 } }
            if rows[next].amount > 0 { count += 1 }
            let times = (amount / row.amount).rounded()
            // The total and each part may have been rounded.
            let slack = count == 1 ? 0 : min(Double(count + 1) * unit / 2, row.amount / 100)
            let expected = row.impressions.map { $0 * times }
            if times >= 1, abs(amount - row.amount * times) <= slack,
                expected == nil || impressions == nil || expected == impressions
            {
                return times == 1 && count > 1
            }
            next += step
        }
        return nil
    }
}
