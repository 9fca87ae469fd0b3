import Base
import Wire

/// A text whose literals are replaced by the placeholders `[1]`, `[2]` and so on.
///
/// A placeholder has no letters, because LibreTranslate changes their case. Text that looks like a
/// placeholder is a literal itself, so every placeholder in a request is a real one.
struct MaskedText {
    static let maxChanges = 20
    static let maxChangeBytes = 200

    /// All literals of the original.
    private let literals: [Literal]
    /// The literal of each placeholder.
    private let hidden: [Literal]
    /// The text before each placeholder and after the last one.
    private let words: [String]
    /// Whether there are letters outside the placeholders.
    let hasWords: Bool
    /// The text's language; nil if the service is to detect it.
    let language: LanguageTag?
    private let kept: KeptPhrases

    init(_ text: Text, keeping phrases: [Text] = [], in language: LanguageTag? = nil) {
        (self.language, kept) = (language, KeptPhrases(phrases))
        let points = CodePoint.safe(text.string)
        literals = LiteralScanner.literals(in: points, keeping: kept)
        hidden = literals.filter { $0.kind != .small }
        let starts = [0] + hidden.map(\.points.endIndex)
        let ends = hidden.map(\.points.startIndex) + [points.count]
        words = zip(starts, ends).map { String(points: points[$0..<$1]) }
        hasWords = zip(starts, ends).contains { points[$0..<$1].contains(where: \.isLetter) }
    }

    /// The text with its placeholders.
    var plain: String { rendered(placeholder: { $0 }, words: { $0 }) }

    /// The text in a service's markup.
    func rendered(placeholder: (String) -> String, words escape: (String) -> String) -> String {
        words.enumerated().map { number, words in
            (number == 0 ? "" : placeholder("[\(number)]")) + escape(words)
        }.joined()
    }

    /// Puts the literals into the service's output, and lists those that differ from the original.
    func restore(_ output: String) throws(TranslationFailure) -> TranslatedText {
        let tooLong = TranslationFailure(.tooLong, "the translation exceeds the size limit")
        guard output.utf8.count <= TranslatedText.maxBytes else { throw tooLong }
        let points = CodePoint.safe(output.unpadded)
        var restored: [CodePoint] = []
        var uses = [Int](repeating: 0, count: hidden.count)
        var index = 0
        for placeholder in LiteralScanner.placeholders(in: points) {
            // An unknown placeholder stays in the text, where it counts as an invented number.
            guard let number = Int(placeholder.identity), uses.indices.contains(number - 1) else {
                continue
            }
            uses[number - 1] += 1
            restored += points[index..<placeholder.points.startIndex]
            index = placeholder.points.endIndex
            Self.append(hidden[number - 1], to: &restored, before: points[index...])
            guard restored.count <= TranslatedText.maxBytes else { throw tooLong }
        }
        restored += points[index...]
        let text = Text(String(points: restored).unpadded)
        guard text.utf8.count <= TranslatedText.maxBytes else { throw tooLong }
        guard !text.isEmpty else { throw TranslationFailure(.invalidResponse, "it is empty") }
        let misplaced = zip(hidden, uses).filter { $1 != 1 }.map(\.0)
        var seen: Set<String> = []
        let translated = LiteralScanner.literals(in: restored, keeping: kept)
        let changed = (misplaced + differences(from: translated))
            .filter { seen.insert($0.text).inserted }.prefix(Self.maxChanges)
        return TranslatedText(
            text: text, sourceLanguage: nil,
            changed: changed.map { Text($0.text).shortened(toBytes: Self.maxChangeBytes) })
    }

    /// Separates an address or a code from words that would otherwise be read as part of it.
    private static func append(
        _ literal: Literal, to text: inout [CodePoint], before rest: ArraySlice<CodePoint>
    ) {
        let touches = { (point: CodePoint?) in
            switch literal.kind {
            case .address: point.map { $0.isLetter || $0.isDigit } == true
            case .verbatim: point?.isWordPart == true
            case .number, .small, .placeholder: false
            }
        }
        if touches(text.last) { text.append(" ") }
        text += literal.points
        if touches(rest.first) { text.append(" ") }
    }

    /// The literals that only one of the two texts has.
    private func differences(from translated: [Literal]) -> [Literal] {
        let lost = Self.surplus(of: literals, over: translated)
        // A kept name can also be an ordinary word of the target language.
        let invented = Self.surplus(of: translated, over: literals).filter { $0.kind != .verbatim }
        // "2" may become "two" and "March" may become "3月", but one number must not become another.
        let isReplaced = [lost, invented].allSatisfy { $0.contains { $0.kind == .small } }
        return lost.filter { $0.kind != .small || isReplaced || $0.identity.count > 1 }
            + invented.filter { $0.kind != .small || isReplaced || (Int($0.identity) ?? 0) > 12 }
    }

    private static func surplus(of literals: [Literal], over others: [Literal]) -> [Literal] {
        var available: [String: Int] = [:]
        for literal in others { available[literal.identity, default: 0] += 1 }
        // Small numbers are matched last, so that a missing "5" is not blamed on "$5".
        let ordered = literals.filter { $0.kind != .small } + literals.filter { $0.kind == .small }
        return ordered.filter {
            available[$0.identity, default: 0] -= 1
            return available[$0.identity, default: 0] < 0
        }
    }
}
