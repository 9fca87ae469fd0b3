import Wire

/// A number with the separators of any country. The customer's language is no guide to these,
/// because many people use Telegram in another language than their own.
package struct TypedNumber {
    /// The sign and digits if all separators can stand between groups of thousands.
    private var whole: Text?
    /// The number with a decimal point if the last separator can be one.
    private var fractional: Text?

    /// Arabic and Persian have a separator that is only used before a fraction.
    private static let decimalSeparators = ".,\u{66b}"
    private static let groupSeparators = "., '"

    init?(_ text: [Unicode.Scalar]) {
        let sign = text.prefix(1).filter { $0.isAny(of: "+-") }
        let body = text.dropFirst(sign.count)
        guard body.first?.isASCIIDigit == true else { return nil }
        let separators = body.filter { !$0.isASCIIDigit }
        let groups = body.split { !$0.isASCIIDigit }
        guard groups.count == separators.count + 1 else { return nil }
        if Self.isWhole(groups, separators) { whole = Text(scalars: sign + groups.joined()) }
        if let point = separators.last, point.isAny(of: Self.decimalSeparators),
            !separators.dropLast().contains(point),
            Self.isWhole(groups.dropLast(), separators.dropLast())
        {
            var digits = sign + groups.dropLast().joined()
            digits.append(".")
            fractional = Text(scalars: digits + groups[groups.count - 1])
        }
        if whole == nil, fractional == nil { return nil }
    }

    /// The value for a number field; nil if the number is ambiguous or has too many digits.
    package var value: Text? {
        readings == nil ? (whole ?? fractional).flatMap(CustomerField.decimal) : nil
    }

    /// The two meanings of an ambiguous number such as `1.500`, each in a form that is not.
    package var readings: [Text]? {
        guard let whole, let fractional, let short = CustomerField.decimal(fractional) else {
            return nil
        }
        let hasThreePlaces = fractional.utf8.last != UInt8(ascii: "0")
        return [whole, hasThreePlaces ? Text("\(short)0") : short]
    }

    /// Whether the groups are one run of digits, thousands, or India's lakhs (12,34,567).
    private static func isWhole(
        _ groups: [ArraySlice<Unicode.Scalar>], _ separators: [Unicode.Scalar]
    ) -> Bool {
        guard let separator = separators.first else { return true }
        guard separator.isAny(of: groupSeparators), separators.allSatisfy({ $0 == separator }),
            groups[0].first != "0", groups.last?.count == 3
        else { return false }
        return [3, 2].contains { size in
            groups[0].count <= size && groups.dropFirst().dropLast().allSatisfy { $0.count == size }
        }
    }
}
