import Wire

/// Numbers the characters that a project's moderation rules distinguish, and translates texts into
/// these numbers, so that Unicode properties are looked up once per character and not per rule.
struct RuleAlphabet: Sendable {
    /// One character of a text.
    struct Symbol: Sendable {
        /// The character's number. Rules name at most 200 times 64 characters, so it fits.
        var number: UInt16
        /// Whether a word may begin at this character, or end just before it.
        var isEdge: Bool
    }

    /// Whether the character with each number is a decimal digit. Numbers 0 and 1 stand for all
    /// non-digits and all digits that no rule names.
    private(set) var isDigit = [false, true]
    private var numbers: [UInt32: UInt16] = [:]
    /// `classify` of each short character.
    private var shortClasses: [(number: UInt16, isSpaced: Bool)] = []

    /// Characters of one or two bytes. A text can hold the most of these, so they have tables.
    private static let shortScalars = (UInt32(0)..<0x800).compactMap(Unicode.Scalar.init)
    private static let shortFolded = shortScalars.map { Array(fold($0)) }

    /// The alphabet of these rules.
    init(_ rules: [CompiledRule]) {
        for rule in rules {
            for case .scalar(let scalar) in rule.glyphs where numbers[scalar.value] == nil {
                numbers[scalar.value] = UInt16(isDigit.count)
                isDigit.append(scalar.properties.numericType == .decimal)
            }
        }
        if !rules.isEmpty { shortClasses = Self.shortScalars.map { classify($0) } }
    }

    /// The number of a character that is already folded.
    func number(of scalar: Unicode.Scalar) -> UInt16 {
        numbers[scalar.value] ?? (scalar.properties.numericType == .decimal ? 1 : 0)
    }

    /// The characters of the folded text.
    func symbols(of text: Text) -> [Symbol] {
        var symbols: [Symbol] = []
        symbols.reserveCapacity(text.utf8.count)
        var wasSpaced = false
        for scalar in Self.folded(text) {
            let (number, isSpaced) =
                scalar.value < shortClasses.count
                ? shortClasses[Int(scalar.value)] : classify(scalar)
            symbols.append(Symbol(number: number, isEdge: !(wasSpaced && isSpaced)))
            wasSpaced = isSpaced
        }
        return symbols
    }

    /// A text in lower case, without invisible characters.
    static func folded(_ text: Text) -> [Unicode.Scalar] {
        var scalars: [Unicode.Scalar] = []
        scalars.reserveCapacity(text.utf8.count)
        for scalar in text.lowercased.string.unicodeScalars {
            if scalar.isASCII {
                scalars.append(scalar)
            } else if scalar.value < shortFolded.count {
                for lower in shortFolded[Int(scalar.value)] { scalars.append(lower) }
            } else {
                for lower in fold(scalar) { scalars.append(lower) }
            }
        }
        return scalars
    }

    private static func fold(_ scalar: Unicode.Scalar) -> some Sequence<Unicode.Scalar> {
        scalar.properties.lowercaseMapping.unicodeScalars.lazy.filter {
            !$0.properties.isDefaultIgnorableCodePoint
        }
    }

    private func classify(_ scalar: Unicode.Scalar) -> (number: UInt16, isSpaced: Bool) {
        (number(of: scalar), Self.isSpaced(scalar))
    }

    /// Whether a character belongs to a word in a script that puts spaces between words. Words of
    /// other scripts are found anywhere.
    private static func isSpaced(_ scalar: Unicode.Scalar) -> Bool {
        let properties = scalar.properties
        guard properties.isAlphabetic || properties.numericType != nil else { return false }
        switch scalar.value {
        // Thai to Burmese, Khmer, kana, Hangul.
        case 0x0e00...0x109f, 0x1780...0x17ff, 0x3040...0x30ff, 0xac00...0xd7af: return false
        default: return !properties.isIdeographic
        }
    }
}
