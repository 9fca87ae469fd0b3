import Base
import Wire

/// Finds the phrases that a caller wants kept, wherever they stand as whole words.
struct KeptPhrases {
    /// The most code points that are compared for one text, which bounds the time for repetitive
    /// texts and phrases.
    private static let maxComparisons = 500_000

    /// By their first code point, longest first.
    private let phrases: [Unicode.Scalar: [[CodePoint]]]
    private var comparisons = 0

    init(_ texts: [Text]) {
        let all = texts.map { CodePoint.safe($0.string.unpadded) }.filter { !$0.isEmpty }
        phrases = Dictionary(grouping: all.sorted { $0.count > $1.count }) { $0[0].scalar }
    }

    /// The end of the phrase that starts here, if there is one.
    mutating func end(in text: [CodePoint], at start: Int) -> Int? {
        for phrase in phrases[text[start].scalar] ?? [] where comparisons < Self.maxComparisons {
            var end = start
            while end < min(text.count, start + phrase.count), text[end] == phrase[end - start] {
                end += 1
            }
            comparisons += end - start
            guard end - start == phrase.count else { continue }
            if end == text.count || !text[end - 1].isWordPart || !text[end].isWordPart {
                return end
            }
        }
        return nil
    }
}
