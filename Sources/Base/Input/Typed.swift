// Links, codes and numbers as people type, paste and forward them. Not for passwords or messages.

extension StringProtocol {
    /// Trimmed, without invisible characters, and with ASCII for digits and full-width forms.
    package var plain: String {
        String(String.UnicodeScalarView(unicodeScalars.compactMap(\.plain))).unpadded
    }

    /// `plain`, without the quotes, brackets and punctuation of a surrounding sentence.
    package var bare: String {
        var scalars = plain.unicodeScalars.drop(while: \.opensQuotation)
        while scalars.last?.endsPhrase == true { scalars.removeLast() }
        return String(scalars)
    }

    /// `bare` if the text starts with a quote or bracket, and `plain` otherwise. For URLs, which
    /// may end in punctuation of their own.
    package var unquoted: String {
        let text = plain
        return text.unicodeScalars.first?.opensQuotation == true ? bare : text
    }
}

extension FixedWidthInteger {
    /// A non-negative number such as `42`, `#42.`, `1,000` or `۴۲`; nil for anything else.
    package init?(typed text: some StringProtocol) {
        var number = text.bare.unicodeScalars[...]
        if let sign = number.first, "#№+".unicodeScalars.contains(sign) {
            number = number.dropFirst().drop(while: \.properties.isWhitespace)
        }
        let groups = number.split(omittingEmptySubsequences: false) {
            $0.properties.isWhitespace || ",'’٬".unicodeScalars.contains($0)
        }.map { String($0) }
        let isGrouped =
            (1...3).contains(groups[0].count) && !groups[0].hasPrefix("0")
            && groups.dropFirst().allSatisfy { $0.count == 3 }
        let digits = groups.joined()
        guard groups.count == 1 || isGrouped, digits.utf8.allSatisfy({ (0x30...0x39).contains($0) })
        else { return nil }
        self.init(digits, radix: 10)
    }
}

extension Unicode.Scalar {
    /// Whitespace, a quote, a closing bracket or the punctuation that ends a phrase in any script.
    package var endsPhrase: Bool {
        isQuoteOrSpace || self == ">" || self == "…" || properties.isTerminalPunctuation
            || properties.generalCategory == .closePunctuation
    }

    fileprivate var opensQuotation: Bool {
        isQuoteOrSpace || self == "<" || properties.generalCategory == .openPunctuation
    }

    private var isQuoteOrSpace: Bool {
        self == "`" || self == "*" || properties.isQuotationMark || properties.isWhitespace
    }

    /// Nil for an invisible character.
    fileprivate var plain: Unicode.Scalar? {
        if isASCII { return self }
        if (0xff01...0xff5e).contains(value) { return Unicode.Scalar(value - 0xfee0) }
        if properties.generalCategory == .decimalNumber, let digit = properties.numericValue {
            return Unicode.Scalar(UInt8(ascii: "0") + UInt8(digit))
        }
        return properties.isDefaultIgnorableCodePoint ? nil : self
    }
}
