import Base
import Foundation

/// A number without a sign in a cell of a table, such as `1,234.50`, `1 234,50 €` or `USD 12`.
package struct WrittenAmount: Sendable {
    /// The character before the decimal places.
    package enum Mark: String, CaseIterable, Sendable { case point, comma }

    /// Spreadsheets keep this many digits. Further ones are noise of binary fractions.
    private static let exactDigits = 15

    /// The currency symbol or word before or after the number; empty if there is none.
    package let unit: String
    /// The number as digits with an optional point, for each mark with which the text is one.
    private var readings: [Mark: String] = [:]

    /// Nil if the text is no number, or none with the `given` mark.
    package init?(_ text: String, mark given: Mark? = nil) {
        let text = text.plain.replacing("٫", with: ".").replacing("٬", with: " ")
        let isDigit = { (character: Character) in character.isASCII && character.isNumber }
        guard var first = text.firstIndex(where: isDigit), let last = text.lastIndex(where: isDigit)
        else { return nil }
        // The point belongs to the number in "$.50", and to the unit in "Rs.50".
        if let before = text[..<first].last, ".,".contains(before),
            text[..<first].dropLast().last?.isLetter != true
        {
            first = text.index(before: first)
        }
        let units = [text[..<first], text[last...].dropFirst()].map(\.unpadded)
            .filter { !$0.isEmpty && $0 != "'" }
        guard units.count <= 1, !units.joined().contains(where: { "-−–()%".contains($0) }) else {
            return nil
        }
        unit = units.first ?? ""
        for mark in given.map({ [$0] }) ?? Mark.allCases {
            readings[mark] = Self.decimal(text[first...last], mark == .point ? "." : ",")
        }
        if readings.isEmpty { return nil }
    }

    /// The marks with which the text is a number. A column's numbers usually share one.
    package var marks: Set<Mark> { Set(readings.keys) }

    /// The number, such as `1234.50`; nil if that depends on the mark and `column` does not
    /// settle it.
    package func decimal(inColumnOf column: Set<Mark>) -> String? {
        if Set(readings.values).count == 1 { return readings.values.first }
        return column.count == 1 ? column.first.flatMap { readings[$0] } : nil
    }

    private static func decimal(_ number: Substring, _ mark: Character) -> String? {
        let isDigits = { (part: Substring) in part.utf8.allSatisfy { (0x30...0x39).contains($0) } }
        let parts = number.split(separator: mark, omittingEmptySubsequences: false)
        let groups = parts[0].split(omittingEmptySubsequences: false) {
            $0.isWhitespace || ".,'’".contains($0)
        }
        guard parts.count <= 2, (groups + parts.dropFirst()).allSatisfy(isDigits) else {
            return nil
        }
        if groups.count > 1 {
            // India groups by two digits above the thousands.
            let middle = Set(groups.dropFirst().dropLast().map(\.count))
            guard (1...3).contains(groups[0].count), groups[0].first != "0",
                groups.last?.count == 3, middle.isSubset(of: [3]) || middle == [2],
                Set(parts[0].filter { !$0.isNumber }).count == 1
            else { return nil }
        }
        let whole = parts[0].isEmpty ? "0" : groups.joined()
        guard parts.count == 2 else { return whole }
        let decimal = "\(whole).\(parts[1])"
        guard whole.count + parts[1].count > exactDigits, whole.count < exactDigits,
            let value = Double(decimal)
        else { return decimal }
        return String(format: "%.\(exactDigits - whole.count)f", value)
    }
}
