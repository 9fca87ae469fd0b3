import Wire

/// A keyword or a customer's message, without the differences that do not change its meaning.
///
/// It depends on the standard library's Unicode version, so `apply` must not use it. The ingress
/// puts the keyword that it found into the message's `MenuReading`.
package struct MenuKeyword: Hashable {
    /// A `String`, so that composed and decomposed accents are equal.
    private let folded: String

    /// A longer message is no keyword, which bounds the work for each message.
    package static let messageBytes = 8 * Menu.Limits.keyword

    package init(_ text: Text) {
        let all = text.string.unicodeScalars.compactMap(\.plain).flatMap(Self.fold)
        let word = all.filter(Self.isPartOfWord)
        // A keyword can be an emoji or a question mark.
        folded = String(String.UnicodeScalarView(word.isEmpty ? all.filter { $0 != " " } : word))
    }

    /// Lower case, with one form for the letters that have two or that people interchange.
    private static func fold(_ scalar: Unicode.Scalar) -> String.UnicodeScalarView {
        let lower: String =
            switch scalar {
            case "ß", "ẞ": "ss"
            case "ς": "σ"
            case "ı", "İ": "i"
            case "ё", "Ё": "е"
            default: scalar.properties.lowercaseMapping
            }
        return lower.unicodeScalars
    }

    private static func isPartOfWord(_ scalar: Unicode.Scalar) -> Bool {
        // Arabic is written with or without its vowel marks and the stretching tatweel.
        if scalar.value == 0x640 || (0x64b...0x652).contains(scalar.value) { return false }
        return switch scalar.properties.generalCategory {
        case .lowercaseLetter, .uppercaseLetter, .titlecaseLetter, .modifierLetter, .otherLetter,
            .nonspacingMark, .spacingMark, .decimalNumber, .letterNumber, .otherNumber:
            true
        default: false
        }
    }
}

extension Menu {
    /// The keyword that a whole message is, as the manager wrote it. A message that only contains a
    /// keyword may be a request that the keyword's step does not answer.
    package func keyword(matching message: Text) -> Text? {
        let keywords = steps.flatMap(\.keywords)
        guard !keywords.isEmpty, message.utf8.count <= MenuKeyword.messageBytes else { return nil }
        let wanted = MenuKeyword(message)
        return keywords.first { MenuKeyword($0) == wanted }
    }
}
