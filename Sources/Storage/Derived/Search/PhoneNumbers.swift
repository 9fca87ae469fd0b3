/// Finds phone numbers in folded text, however their digits are grouped.
///
/// Two spellings of a number differ at the start, in the country code or trunk prefix. The index
/// therefore holds the digits in reverse, where a prefix query matches the end of a number.
enum PhoneNumbers {
    /// Groups of digits with only spaces, hyphens, dots, slashes and brackets between them.
    struct Number {
        /// The position in the text, from the first digit to the last.
        var range: Range<Int>
        /// The digits without a trunk prefix or international call prefix.
        var digits: [UInt8] = []
        /// The number of digits up to the end of each group.
        var groupEnds: [Int] = []
        var isInternational: Bool
    }

    private static let minDigits = 7
    /// The maximum of E.164.
    private static let maxDigits = 15
    private static let maxCountryCodeDigits = 3
    /// A number of this length is assumed to have a country code even without a plus sign.
    private static let internationalDigits = 11
    private static let maxSeparators = 3
    /// Starts an indexed number. Folded text contains no symbols, so no word can match it.
    private static let marker = Array("§".utf8)
    private static let zero = UInt8(ascii: "0")

    /// The numbers in a text.
    static func find(in text: [UInt8]) -> [Number] {
        var numbers: [Number] = []
        forEachNumber(in: text) { numbers.append($0) }
        return numbers
    }

    /// Appends the words under which a text's numbers are indexed. A number can end with any group,
    /// because an unrelated number may follow it.
    static func appendWords(of text: [UInt8], to words: inout [UInt8]) {
        forEachNumber(in: text) { number in
            for end in number.groupEnds where end >= minDigits {
                words.append(UInt8(ascii: " "))
                appendWord(number, 0..<end, to: &words)
            }
        }
    }

    /// FTS5 terms, of which one matches any spelling of the number.
    static func terms(for number: Number) -> [String] {
        spellings(of: number).map {
            "\"\(String(decoding: $0.word, as: UTF8.self))\"" + ($0.isPrefix ? "*" : "")
        }
    }

    /// The indexed words, or beginnings of words, that the spellings of a number have.
    static func spellings(of number: Number) -> [(word: [UInt8], isPrefix: Bool)] {
        guard number.digits.count <= maxDigits else { return [] }
        let hasCountryCode = number.isInternational || number.digits.count >= internationalDigits
        let codeLengths = (1...maxCountryCodeDigits).filter {
            hasCountryCode && number.digits.count - $0 >= minDigits
        }
        return ([0] + codeLengths).map { skipped in
            var word: [UInt8] = []
            appendWord(number, skipped..<number.digits.count, to: &word)
            return (word, skipped == 0)
        }
    }

    /// Whether a byte is an ASCII digit.
    static func isDigit(_ byte: UInt8) -> Bool { byte &- 0x30 < 10 }

    private static func appendWord(_ number: Number, _ part: Range<Int>, to words: inout [UInt8]) {
        let (start, count) = (words.count + marker.count, min(part.count, maxDigits))
        words += repeatElement(0, count: marker.count + count)
        words.withUnsafeMutableBufferPointer { words in
            for (place, byte) in marker.enumerated() { words[start - marker.count + place] = byte }
            for place in 0..<count {
                words[start + place] = number.digits[part.upperBound - 1 - place]
            }
        }
    }

    /// All numbers of a text share one value's memory.
    private static func forEachNumber(in text: [UInt8], _ visit: (Number) -> Void) {
        text.withUnsafeBufferPointer { text in
            // Counting has no branches, and most messages end here.
            let digits = text.reduce(0) { $0 &+ (isDigit($1) ? 1 : 0) }
            guard digits >= minDigits else { return }
            var number = Number(range: 0..<0, isInternational: false)
            number.digits.reserveCapacity(min(digits, maxDigits))
            while let start = text[number.range.upperBound...].firstIndex(where: isDigit) {
                read(&number, in: text, at: start)
                if number.digits.count >= minDigits { visit(number) }
            }
        }
    }

    private static func read(
        _ number: inout Number, in text: UnsafeBufferPointer<UInt8>, at start: Int
    ) {
        number.isInternational =
            text[..<start].suffix(2).contains(UInt8(ascii: "+"))
            || text[start...].starts(with: repeatElement(zero, count: 2))
        number.digits.removeAll(keepingCapacity: true)
        number.groupEnds.removeAll(keepingCapacity: true)
        var position = start
        while position < text.count, isDigit(text[position]) {
            var group = text[position...].prefix(while: isDigit)
            let end = position + group.count
            // Zeros at the start, and the one in "+44 (0)20", are dialling prefixes.
            let isLoneZero = group.count == 1 && text[position] == zero
            if number.digits.isEmpty || (text[position - 1] == UInt8(ascii: "(") && isLoneZero) {
                group = group.drop { $0 == zero }
            }
            number.digits += UnsafeBufferPointer(rebasing: group)
            if !group.isEmpty { number.groupEnds.append(number.digits.count) }
            number.range = start..<end
            position = end + text[end...].prefix(maxSeparators).prefix(while: isSeparator).count
        }
        // Russia and Kazakhstan dial 8 in place of +7.
        if !number.isInternational, number.digits.first == UInt8(ascii: "8"),
            number.groupEnds.contains(internationalDigits)
        {
            number.digits.removeFirst()
            number.groupEnds = number.groupEnds.map { $0 - 1 }
        }
    }

    private static func isSeparator(_ byte: UInt8) -> Bool {
        switch Unicode.Scalar(byte) {
        case " ", "-", ".", "/", "(", ")": true
        default: false
        }
    }
}
