import Wire

/// The same matching for short texts that are scanned instead of indexed: a text has a term if its
/// `scannable` form contains one of the term's needles.
extension SearchWords {
    /// The words of a text in lower case, each between two spaces.
    mutating func scannable(_ text: Text) -> Text {
        let lower = Text(indexed(text)).lowercased.utf8
        return Text(Self.phrase(lower[...]) + [Self.space])
    }

    /// The needles of each term of a question.
    static func needles(_ question: Text) -> [[Text]] {
        var folding = SearchFolding()
        let terms = (folding.spellings(of: question).first ?? []).flatMap { part -> [[Text]] in
            switch part {
            case .unspaced(let run): return [[Text(" " + pairs(run, withLast: run.count == 1))]]
            case .spaced(let text): return needles(ofSpaced: text)
            }
        }
        return Array(terms.prefix(Limits.terms))
    }

    private static func needles(ofSpaced text: [UInt8]) -> [[Text]] {
        var terms: [[Text]] = []
        var position = 0
        for number in PhoneNumbers.find(in: text) where isSeparate(number.range, in: text) {
            terms += wordNeedles(text[position..<number.range.lowerBound])
            let spellings = PhoneNumbers.spellings(of: number).map {
                Text([space] + $0.word + ($0.isPrefix ? [] : [space]))
            }
            terms.append([Text(phrase(text[number.range]))] + spellings)
            position = number.range.upperBound
        }
        return terms + wordNeedles(text[position...])
    }

    /// As in the index, a term of one character must be a whole word.
    private static func wordNeedles(_ text: ArraySlice<UInt8>) -> [[Text]] {
        text.split { $0 <= space }.map(phrase).filter { !$0.isEmpty }.map { words in
            let isShort =
                String(decoding: words.dropFirst(), as: UTF8.self).unicodeScalars.count == 1
            return [Text(isShort ? words + [space] : words)]
        }
    }

    /// Each word after one space.
    private static func phrase(_ text: ArraySlice<UInt8>) -> [UInt8] {
        var phrase: [UInt8] = []
        for word in text.split(whereSeparator: { !isWordByte($0) }) {
            phrase.append(space)
            phrase += word
        }
        return phrase
    }
}
