import APIModels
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
    /// What the header says about the cells.
    enum Kind: Sendable {
        /// Yes or a date means opted out.
        case optOut
        /// No means opted out.
        case optIn
        /// Only words have a meaning.
        case status
        case unknown
    }

    /// The most different values that are listed, besides those that a person has decided.
    private static let maxValues = 200
    /// The most different values that get a warning each.
    private static let maxWarnings = 20

    let column: Int
    let kind: Kind
    /// Whether a value that is not understood rejects its row, besides causing a warning.
    private(set) var isStrict: Bool
    private(set) var listed: API.OptOutValues
    private(set) var hasOptOuts = false
    /// Whether a cell has a word for an opt-out in a list, such as its tags.
    private(set) var mentionsOptOut = false
    private var unknownCells = 0
    /// For each listed value.
    private var firstLines: [Int] = []
    private var places: [String: Int] = [:]
    private var answers: [String: Bool] = [:]

    init(_ column: Int, of table: ImportTable, _ kind: Kind, isStrict: Bool = false) {
        (self.column, self.kind, self.isStrict) = (column, kind, isStrict)
        listed = API.OptOutValues(number: column + 1, header: table.name(of: column))
    }

    /// Takes a person's decision about a value.
    mutating func decide(_ value: String, isOptedOut: Bool) {
        answers[Self.value(of: value).lowercased()] = isOptedOut
        isStrict = false
    }

    func isDecided(_ cell: String) -> Bool { answers[Self.value(of: cell).lowercased()] != nil }

    /// Counts a row's cell, and returns whether it means opted out; nil if it is not understood.
    mutating func read(_ record: CSVReader.Record) -> Bool? {
        let value = Self.value(of: CustomerCells.content(record[column]))
        let key = value.lowercased()
        let isOut: Bool?
        if let place = places[key] {
            listed.values[place].count += 1
            isOut = listed.values[place].optedOut
        } else {
            isOut = meaning(of: value)
            if !isFull || answers[key] != nil {
                places[key] = listed.values.count
                listed.values.append(.init(value: value, optedOut: isOut))
                firstLines.append(record.line)
            }
            let words = TagList.names(in: value, isExport: false)
            if words.contains(where: { OptOutWords.out.contains(CSVReader.key(ofColumn: $0)) }) {
                mentionsOptOut = true
            }
        }
        if isOut == nil { unknownCells += 1 }
        if isOut == true { hasOptOuts = true }
        return isOut
    }

    /// A cell as it is listed: empty for a missing value, and with a token for each date.
    static func value(of cell: String) -> String {
        // A number format turns a flag into 1.0000.
        let rest = cell.utf8.dropFirst()
        if cell.utf8.first?.isDigit == true, let mark = rest.first, ".,".utf8.contains(mark),
            rest.dropFirst().allSatisfy({ $0 == UInt8(ascii: "0") })
        {
            return String(cell.prefix(1))
        }
        return CustomerCells.isMissing(cell) ? "" : DatedText.masked(cell.excerpt).excerpt
    }

    /// Whether a listed value means opted out; nil if it is not understood.
    func meaning(of value: String) -> Bool? {
        if let answer = answers[value.lowercased()] { return answer }
        if value.isEmpty { return false }
        let yesMeansOut: Bool? = kind == .optOut || kind == .optIn ? kind == .optOut : nil
        if value == DatedText.token { return yesMeansOut }
        let words = value.split(separator: DatedText.token).joined()
            .filter { (character: Character) in !" (),:".contains(character) }
        // Any other word is looked up below.
        if let isYes = try? CustomerCells.boolean(String(words)) {
            return yesMeansOut.map { $0 == isYes }
        }
        let key = CSVReader.key(ofColumn: String(words))
        if OptOutWords.out.contains(key) { return true }
        if OptOutWords.optIn.contains(key) { return false }
        // Under another header, it may be the opt-out that is active.
        return (kind == .status || kind == .optIn) && OptOutWords.active.contains(key) ? false : nil
    }

    // MARK: After the rows are read

    var isFull: Bool { places.count >= Self.maxValues + answers.count }

    /// Whether the header is known, and the values confirm that the column is about opt-outs.
    var isUnderstood: Bool {
        switch kind {
        case .optOut: hasOptOuts || unknownCells == 0
        case .optIn: hasOptOuts || (unknownCells == 0 && !texts.isEmpty)
        case .status: hasOptOuts
        case .unknown: false
        }
    }

    /// Whether the column has the shape of a flag, a status or a reason.
    var couldMarkOptOuts: Bool {
        if hasSomeDates { return true }
        guard kind == .unknown else { return unknownCells > 0 }
        // Addresses and long numbers are no status.
        return texts.contains { $0.utf8.count(where: \.isDigit) < 4 && !$0.contains("@") }
    }

    /// Whether the column has only yes and no, or a date in only some rows.
    var isFlag: Bool {
        // A failure only means that the value is something else.
        hasSomeDates
            || (!texts.isEmpty && texts.allSatisfy { (try? CustomerCells.boolean($0)) != nil })
    }

    var hasValues: Bool { listed.values.contains { !$0.value.isEmpty } }

    private var hasSomeDates: Bool { places[DatedText.token] != nil && places[""] != nil }

    /// Reports the values that need a decision, and the decisions that match no value.
    func warn(_ warnings: inout ImportWarnings) {
        var unnamed = unknownCells
        let unknown = zip(listed.values, firstLines).filter { $0.0.optedOut == nil }
        for (entry, line) in unknown.prefix(Self.maxWarnings) {
            warnings.append(
                .unknownOptOutValue, column: listed.header, line: line, value: entry.value,
                count: entry.count)
            unnamed -= entry.count
        }
        if unnamed > 0 { warnings.add(.moreOptOutValues, column: listed.header, count: unnamed) }
        for value in answers.keys.sorted() where places[value] == nil {
            warnings.append(.absentOptOutValue, column: listed.header, value: value)
        }
        // A checkbox is often exported as yes or an empty cell.
        if kind == .optIn, places[""] != nil, answers[""] == nil, places.count > 1, !hasOptOuts {
            warnings.add(.emptyOptIn, column: listed.header)
        }
    }

    private var texts: [String] {
        listed.values.map(\.value).filter { !$0.isEmpty && $0 != DatedText.token }
    }
}
