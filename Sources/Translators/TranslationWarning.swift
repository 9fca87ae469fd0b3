/// Why a service's output is probably no translation. The raw values are the API's names.
package enum TranslationWarning: String, Hashable, Sendable {
    /// It has the same words as the original.
    case unchanged
    /// It repeats the model's instructions, or is far longer than any translation.
    case unrelated

    /// For error messages.
    package var explanation: String {
        switch self {
        case .unchanged: "the translation service returned the text unchanged"
        case .unrelated: "the translation service returned something other than a translation"
        }
    }

    /// The number of consecutive words that count as a quotation of the instructions.
    private static let quotedWords = 5
    /// Terms of the instructions that survive if a model translates those.
    private static let telltales: Set<String> = ["json", "bcp"]

    /// Compares two texts with their placeholders. `instructions` may be empty.
    init?(output: String, original: String, instructions: String) {
        guard output.unicodeScalars.count <= 3 * original.utf8.count + 80 else {
            self = .unrelated
            return
        }
        let (theirs, ours) = (Self.words(of: output), Self.words(of: original))
        if theirs.joined() == ours.joined() {
            self = .unchanged
            return
        }
        guard !instructions.isEmpty else { return nil }
        let quoted = Self.passages(of: Self.words(of: instructions))
            .intersection(Self.passages(of: theirs)).subtracting(Self.passages(of: ours))
        let terms = Self.telltales.intersection(theirs).subtracting(ours)
        guard !quoted.isEmpty || !terms.isEmpty || output == ChatCompletions.exampleTranslation
        else { return nil }
        self = .unrelated
    }

    /// In lower case, because services change the case and punctuation of what they copy.
    private static func words(of text: String) -> [String] {
        CodePoint.safe(text.lowercased()).split { !$0.isLetter }.map { String(points: $0) }
    }

    private static func passages(of words: [String]) -> Set<ArraySlice<String>> {
        Set(words.indices.dropLast(quotedWords - 1).map { words[$0..<$0 + quotedWords] })
    }
}
