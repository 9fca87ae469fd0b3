import Routing
import Wire

/// Turns texts into the words of search.db, and questions into FTS5 queries.
///
/// The tokenizers of FTS5 split at spaces, which Chinese, Japanese and Thai text has few of, or
/// into runs of three characters, which finds no word of two. So each run of such a script is
/// indexed as its pairs of neighbouring characters, followed by its last character.
struct SearchWords {
    /// Bounds of a question.
    enum Limits {
        /// Words and runs; the rest is not looked at.
        static let terms = 12
    }

    /// Starts an indexed Telegram ID, which must not match as a prefix of an order number.
    private static let idMarker = "¤"
    private static let idPrefix = Array(" \(idMarker)".utf8)
    static let space = UInt8(ascii: " ")

    private var folding = SearchFolding()

    /// The words of a text.
    mutating func indexed(_ text: Text) -> [UInt8] {
        if Self.isPlainASCII(text) {
            var words = text.utf8
            PhoneNumbers.appendWords(of: text.utf8, to: &words)
            return words
        }
        var words: [UInt8] = []
        for part in folding.spellings(of: text).joined() {
            switch part {
            case .unspaced(let run): words += Self.pairs(run, withLast: true).utf8
            case .spaced(let bytes):
                words += bytes
                PhoneNumbers.appendWords(of: bytes, to: &words)
            }
            words.append(Self.space)
        }
        return words
    }

    /// The words of a customer.
    mutating func indexed(_ customer: SearchCustomer) -> [UInt8] {
        var words = indexed(customer.names)
        words += Self.idPrefix
        words += String(customer.user.rawValue).utf8
        return words
    }

    /// The query for the texts that have all words and runs of a question, and for some
    /// customers; nil if the question has no words.
    static func query(_ question: Text, orCustomers customers: [TelegramID] = []) -> Text? {
        var folding = SearchFolding()
        let alternatives = folding.spellings(of: question).compactMap { parts in
            let terms = parts.flatMap(terms)
            return terms.isEmpty ? nil : all(terms)
        }
        let numbers = customers.map { "\"\(idMarker)\($0.rawValue)\"" }
        return alternatives.isEmpty ? nil : Text(any(alternatives + numbers))
    }

    private static func terms(of part: SearchFolding.Part) -> [String] {
        switch part {
        case .unspaced(let run):
            return [run.count == 1 ? "\"\(run[0])\"*" : "\"\(pairs(run, withLast: false))\""]
        case .spaced(let text):
            var terms: [String] = []
            var position = 0
            for number in PhoneNumbers.find(in: text) where isSeparate(number.range, in: text) {
                terms += wordTerms(text[position..<number.range.lowerBound])
                let asWritten = all(wordTerms(text[number.range]))
                terms.append(any([asWritten] + PhoneNumbers.terms(for: number)))
                position = number.range.upperBound
            }
            return terms + wordTerms(text[position...])
        }
    }

    /// One term for each word. Words joined by punctuation, as in "x-ray", form a phrase.
    ///
    /// The last word of a term matches as a prefix, unless it has only one character: so many words
    /// begin with that character that gathering their texts would take seconds.
    private static func wordTerms(_ text: ArraySlice<UInt8>) -> [String] {
        text.split { $0 <= space || $0 == UInt8(ascii: "\"") }.compactMap { chunk in
            let words = chunk.split { !isWordByte($0) }.map { String(decoding: $0, as: UTF8.self) }
            guard let last = words.last else { return nil }
            let term =
                "\"\(words.joined(separator: " "))\"" + (last.unicodeScalars.count > 1 ? "*" : "")
            guard words.count == 1, last.utf8.allSatisfy(PhoneNumbers.isDigit) else { return term }
            return any([term, "\"\(idMarker)\(last)\""])
        }
    }

    private static func all(_ terms: [String]) -> String {
        "(\(terms.prefix(Limits.terms).joined(separator: " AND ")))"
    }

    private static func any(_ terms: [String]) -> String { "(\(terms.joined(separator: " OR ")))" }

    static func pairs(_ run: [Unicode.Scalar], withLast: Bool) -> String {
        var words = zip(run, run.dropFirst()).map { "\($0)\($1)" }
        if withLast, let last = run.last { words.append("\(last)") }
        return words.joined(separator: " ")
    }

    /// Whether a text is ASCII without a zero byte, which the tokenizer folds by itself.
    static func isPlainASCII(_ text: Text) -> Bool {
        // Without an early end, so that the compiler looks at many bytes at once.
        text.utf8.reduce(0) { max($0, $1 &- 1) } < 0x7f
    }

    /// Whether a range is not part of a longer word.
    static func isSeparate(_ range: Range<Int>, in text: [UInt8]) -> Bool {
        !text[..<range.lowerBound].suffix(1).contains(where: isWordByte)
            && !text[range.upperBound...].prefix(1).contains(where: isWordByte)
    }

    static func isWordByte(_ byte: UInt8) -> Bool {
        byte >= 0x80 || PhoneNumbers.isDigit(byte) || (0x61...0x7a).contains(byte)
    }
}
