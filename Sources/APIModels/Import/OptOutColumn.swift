import Base
import Wire

extension API {
    /// A column that says who opted out, with its different values.
    package struct OptOutValues: Encodable, Sendable {
        struct Value: Encodable, Sendable {
            let value: String
            var count = 1
            /// Absent if the value is not understood.
            let optedOut: Bool?
        }

        let number: Int
        let header: String
        var values: [Value] = []
    }
}

/// Reads a column that says who opted out of broadcasts, and counts its values.
struct OptOutColumn: Sendable {
    /// The value that stands for every date and time.
    static let anyDate = "(date)"
    /// The most different values that are listed.
    static let maxValues = 50

    let column: Int
    /// Whether yes or a date means opted out. Nil in a status, where only words have a meaning.
    private let yesMeansOut: Bool?
    /// Whether a value that is not understood rejects its row, besides causing a warning.
    private(set) var isStrict: Bool
    private(set) var listed: API.OptOutValues
    private var places: [String: Int] = [:]
    private var answers: [String: Bool] = [:]

    init(_ column: Int, of table: ImportTable, yesMeansOut: Bool?, isStrict: Bool) {
        (self.column, self.yesMeansOut, self.isStrict) = (column, yesMeansOut, isStrict)
        listed = API.OptOutValues(number: column + 1, header: table.name(of: column))
    }

    /// Takes a person's decision about a value.
    mutating func decide(_ value: String, isOptedOut: Bool) {
        answers[Self.value(of: value).lowercased()] = isOptedOut
        isStrict = false
    }

    /// Counts a cell, and returns whether it means opted out; nil if it is not understood.
    mutating func read(_ cell: String) -> Bool? {
        let value = Self.value(of: cell)
        let key = value.lowercased()
        if let place = places[key] {
            listed.values[place].count += 1
            return listed.values[place].optedOut
        }
        let meaning = answers[key] ?? meaning(of: value)
        if places.count < Self.maxValues {
            places[key] = listed.values.count
            listed.values.append(.init(value: value, optedOut: meaning))
        }
        return meaning
    }

    /// Whether an opt-in has only yes and empty cells, as a checkbox is often exported.
    var mayOptOutByBlank: Bool {
        yesMeansOut == false && places[""] != nil && answers[""] == nil && places.count > 1
            && !listed.values.contains { $0.optedOut == true }
    }

    /// A cell as it is listed: empty for a missing value, and `anyDate` for a date.
    static func value(of cell: String) -> String {
        if CustomerCells.isMissing(cell) { return "" }
        guard cell.utf8.count(where: \.isDigit) >= 4 else { return cell.excerpt }
        // The first test spares most dates the slower one, and includes Unix times.
        let isDate =
            cell.utf8.allSatisfy { $0.isDigit || "-./: TZ+".utf8.contains($0) }
            || CustomerCells.year(in: cell).map { $0 / 100 == 20 } == true
            || WrittenDay(cell.excerpt) != nil
        return isDate ? anyDate : cell.excerpt
    }

    private func meaning(of value: String) -> Bool? {
        if value.isEmpty { return false }
        if value == Self.anyDate { return yesMeansOut }
        // Any other word is looked up below.
        if let isYes = try? CustomerCells.boolean(value) { return yesMeansOut.map { $0 == isYes } }
        let key = CSVReader.key(ofColumn: value)
        if OptOutWords.out.contains(key) { return true }
        return OptOutWords.notOut.contains(key) ? false : nil
    }
}
