import Base

/// The words that mark a row of ad spend as the sum of other rows.
enum TotalLabels {
    private static let totalWords: Set<String> = [
        "total", "totals", "subtotal", "grand", "sum", "gesamt", "summe", "итого", "всего", "总计",
        "合计", "итог", "ergebnis", "汇总", "小计",
    ]
    /// Pivot tables label their totals so, but an audience can have the same name.
    private static let allWords: Set<String> = ["all", "(all)", "alle", "все", "全部"]

    /// In a row with a campaign and a date or link, only a label such as `Total` or
    /// `Total: Account` marks a total, because a campaign or ad may be named "Total Fitness". The
    /// bare word may also be a kind of budget.
    static func isTotal(_ record: CSVReader.Record, _ columns: SpendColumns, hasLink: Bool)
        -> Bool
    {
        let (day, name) = (record[columns.day], record[columns.link])
        if mayBeLabel(day) { return true }
        if !hasLink, day.isEmpty, allWords.contains(name.lowercased()) { return true }
        let lacksName = columns.link != nil && SpendImport.blanks.contains(name)
        if lacksName || (!hasLink && !day.contains(where: \.isNumber)) {
            return record.cells.contains(where: mentionsTotal)
        }
        return record.cells.contains { cell in
            let word = cell.prefix(while: \.isLetter)
            guard totalWords.contains(word.lowercased()) else { return false }
            return cell.dropFirst(word.count).unpadded.first.map { ":：".contains($0) }
                ?? [name, record[0]].contains(cell)
        }
    }

    /// Whether a cell is a word for a total and nothing else.
    static func isLabel(_ cell: String) -> Bool {
        let word = cell.lowercased()
        return word != "grand" && totalWords.contains(word)
    }

    /// Whether a cell is what a subtotal has in the column that names its parts.
    static func namesNoPart(_ cell: String) -> Bool {
        SpendImport.blanks.contains(cell) || isLabel(cell) || allWords.contains(cell.lowercased())
    }

    /// Whether a cell can be the label of a total, although it can also be a name.
    static func mayBeLabel(_ cell: String) -> Bool {
        cell.utf8.contains { $0 >= UInt8(ascii: "A") }
            && (mentionsTotal(cell) || allWords.contains(cell.lowercased()))
    }

    private static func mentionsTotal(_ cell: String) -> Bool {
        let words = cell.lowercased().split { !$0.isLetter }
        return [words.first, words.last].contains { totalWords.contains(String($0 ?? "")) }
    }
}
