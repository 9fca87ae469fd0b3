import Foundation
import Wire

/// Reduces text to the form that search compares: no case, accents, letter variants or symbols.
///
/// The result is input for the `ascii` tokenizer of FTS5, which splits at ASCII punctuation and
/// spaces, ignores ASCII case and keeps every other character in its word. A change to the result
/// requires a new `SearchFile.layout`.
struct SearchFolding {
    /// A stretch of folded text.
    enum Part {
        /// Characters of a script that does not put spaces between words.
        case unspaced([Unicode.Scalar])
        /// Any other text, in UTF-8.
        case spaced([UInt8])
    }

    private static let maxCachedCharacters = 16_384
    /// Normalisation is slow, and a language uses few characters.
    private var cache: [Unicode.Scalar: [Unicode.Scalar]] = [:]

    /// The folded text, followed by a second spelling if people write the text in two ways: an
    /// umlaut as "ue", or a space in place of an invisible word boundary.
    mutating func spellings(of text: Text) -> [[Part]] {
        var characters: [Unicode.Scalar] = []
        var hasSecondSpelling = false
        func append(_ character: Unicode.Scalar) {
            switch (characters.last, character) {
            case ("и", Self.breve): characters[characters.count - 1] = "й"
            case ("a", Self.umlaut), ("o", Self.umlaut), ("u", Self.umlaut), (_, Self.boundary):
                hasSecondSpelling = true
                characters.append(character)
            case (_, Self.breve), (_, Self.umlaut): break
            default: characters.append(character)
            }
        }
        for character in text.string.unicodeScalars {
            switch character.value {
            case 0: characters.append(" ")
            case 0x41...0x5a: characters.append(Unicode.Scalar(UInt8(character.value | 0x20)))
            case ..<0x80: characters.append(character)
            default: folded(character).forEach(append)
            }
        }
        guard hasSecondSpelling else { return [Self.parts(of: characters)] }
        return [
            characters.filter { $0 != Self.umlaut && $0 != Self.boundary },
            characters.map { $0 == Self.umlaut ? "e" : $0 == Self.boundary ? " " : $0 },
        ].map(Self.parts)
    }

    // These three stay in the result of `fold`, because their meaning depends on the context.
    private static let breve: Unicode.Scalar = "\u{306}"
    private static let umlaut: Unicode.Scalar = "\u{308}"
    private static let boundary: Unicode.Scalar = "\u{200c}"

    private mutating func folded(_ character: Unicode.Scalar) -> [Unicode.Scalar] {
        if let known = cache[character] { return known }
        if cache.count >= Self.maxCachedCharacters { cache = [:] }
        let result = Self.fold(character)
        cache[character] = result
        return result
    }

    private static func fold(_ character: Unicode.Scalar) -> [Unicode.Scalar] {
        if character == boundary || character == "\u{200b}" { return [boundary] }
        let properties = character.properties
        if properties.isDefaultIgnorableCodePoint { return [] }
        // Decomposition would turn symbols such as the trademark sign into letters.
        let isSymbol = properties.generalCategory == .otherSymbol && !properties.isAlphabetic
        if isSymbol || properties.isEmoji { return [" "] }
        let result = String(character).decomposedStringWithCompatibilityMapping.lowercased()
            .unicodeScalars.flatMap(simplified)
        return result.allSatisfy(isUnspaced) ? composed(result) : result
    }

    /// Folds a character that is already decomposed and in lower case.
    private static func simplified(_ character: Unicode.Scalar) -> [Unicode.Scalar] {
        if character.isASCII || character == breve || character == umlaut { return [character] }
        if let variant = variants[character] { return Array(variant.unicodeScalars) }
        switch character.properties.generalCategory {
        case .decimalNumber:
            return [Unicode.Scalar(0x30 + UInt8(character.properties.numericValue ?? 0))]
        case .nonspacingMark, .spacingMark, .enclosingMark:
            return isOptionalMark(character) ? [] : [character]
        case .uppercaseLetter, .lowercaseLetter, .titlecaseLetter, .modifierLetter, .otherLetter,
            .letterNumber, .otherNumber:
            let isKatakana = (0x30a1...0x30f6).contains(character.value)
            return [isKatakana ? Unicode.Scalar(character.value - 0x60) ?? character : character]
        case .dashPunctuation: return ["-"]
        case .initialPunctuation, .finalPunctuation: return ["'"]
        default: return [" "]
        }
    }

    /// Letters that have no decomposition, with the letters that people type instead.
    private static let variants: [Unicode.Scalar: String] = [
        // Latin
        "ß": "ss", "æ": "ae", "œ": "oe", "þ": "th", "ı": "i", "ł": "l", "đ": "d", "ð": "d",
        "ø": "o", "ħ": "h", "ŧ": "t", "ŋ": "n", "ə": "e", "ɛ": "e", "ɔ": "o", "ɓ": "b", "ɗ": "d",
        "ƙ": "k",
        // Small capitals, which are common in display names
        "ᴀ": "a", "ʙ": "b", "ᴄ": "c", "ᴅ": "d", "ᴇ": "e", "ꜰ": "f", "ɢ": "g", "ʜ": "h", "ɪ": "i",
        "ᴊ": "j", "ᴋ": "k", "ʟ": "l", "ᴍ": "m", "ɴ": "n", "ᴏ": "o", "ᴘ": "p", "ʀ": "r", "ꜱ": "s",
        "ᴛ": "t", "ᴜ": "u", "ᴠ": "v", "ᴡ": "w", "ʏ": "y", "ᴢ": "z",
        // Apostrophes that Unicode counts as letters, and the Hebrew geresh
        "\u{2bb}": "'", "\u{2bc}": "'", "\u{5f3}": "'",
        // Greek and Cyrillic
        "ς": "σ", "ґ": "г",
        // Hebrew final letters
        "\u{5da}": "\u{5db}", "\u{5dd}": "\u{5de}", "\u{5df}": "\u{5e0}", "\u{5e3}": "\u{5e4}",
        "\u{5e5}": "\u{5e6}",
        // Arabic, Persian and Urdu: tatweel, and the forms of alef, kaf, yeh and heh
        "\u{640}": "", "\u{671}": "\u{627}", "\u{6a9}": "\u{643}", "\u{649}": "\u{64a}",
        "\u{6cc}": "\u{64a}", "\u{6d2}": "\u{64a}", "\u{629}": "\u{647}", "\u{6be}": "\u{647}",
        "\u{6c1}": "\u{647}", "\u{6c3}": "\u{647}", "\u{6d5}": "\u{647}",
        // Devanagari candrabindu, often written as anusvara
        "\u{901}": "\u{902}",
    ]

    /// Accents, Hebrew and Arabic vowel points, and the Devanagari nukta. Other marks, such as
    /// Indic and Thai vowels, distinguish words.
    private static func isOptionalMark(_ mark: Unicode.Scalar) -> Bool {
        switch mark.value {
        case 0x300...0x74f, 0x898...0x8ff, 0x93c, 0x1ab0...0x1aff, 0x1dc0...0x1dff,
            0x20d0...0x20ff, 0xfb1e, 0xfe20...0xfe2f:
            true
        default: false
        }
    }

    /// Thai, Lao, Myanmar, Khmer, Hangul, kana and Han.
    private static func isUnspaced(_ character: Unicode.Scalar) -> Bool {
        switch character.value {
        case 0xe00...0xeff, 0x1000...0x109f, 0x1100...0x11ff, 0x1780...0x17ff, 0x3005...0x3007,
            0x3041...0x30ff, 0x31f0...0x31ff, 0x3400...0x4dbf, 0x4e00...0x9fff, 0xac00...0xd7a3,
            0xf900...0xfaff, 0x20000...0x3ffff:
            true
        default: false
        }
    }

    /// Joins Hangul jamo into syllables, and kana with their voicing marks.
    private static func composed(_ run: [Unicode.Scalar]) -> [Unicode.Scalar] {
        let isDecomposed = run.contains {
            (0x1100...0x11ff).contains($0.value) || (0x3099...0x309a).contains($0.value)
        }
        guard isDecomposed else { return run }
        let text = String(String.UnicodeScalarView(run))
        return Array(text.precomposedStringWithCanonicalMapping.unicodeScalars)
    }

    private static func parts(of characters: [Unicode.Scalar]) -> [Part] {
        var parts: [Part] = []
        var rest = characters[...]
        while let first = rest.first {
            let isRun = isUnspaced(first)
            let part = rest.prefix { isUnspaced($0) == isRun }
            if isRun {
                parts.append(.unspaced(composed(Array(part))))
            } else {
                var bytes: [UInt8] = []
                for character in part { UTF8.encode(character) { bytes.append($0) } }
                parts.append(.spaced(bytes))
            }
            rest = rest.dropFirst(part.count)
        }
        return parts
    }
}
