/// The parts of a BCP 47 language tag that translation services tell apart.
package struct LanguageTag: Hashable, Sendable {
    /// The first subtag in lower case, such as `pt` for `pt-BR`.
    package let primary: String
    /// The script and region, in lower case.
    let variants: [String]

    package init(_ tag: String) {
        let parts = tag.lowercased().split { $0 == "-" || $0 == "_" }.map(String.init)
        primary = parts.first.map { Self.deprecated[$0] ?? $0 } ?? ""
        variants = Array(parts.dropFirst())
    }

    var isTraditionalChinese: Bool {
        primary == "zh" && !variants.contains("hans")
            && variants.contains { ["hant", "tw", "hk", "mo"].contains($0) }
    }

    /// The primary subtag of a language that a service reported; nil if it is not one.
    static func detected(_ code: String?) -> String? {
        guard let code, code.utf8.count <= 35 else { return nil }
        let primary = LanguageTag(code).primary
        guard (2...3).contains(primary.utf8.count),
            primary.utf8.allSatisfy({ (0x61...0x7a).contains($0) }),
            !["und", "mul", "zxx"].contains(primary)
        else { return nil }
        return modelCodes[primary] ?? primary
    }

    /// The code for a language's English name, which a model can give instead; nil if unknown.
    static func code(named name: String) -> String? {
        let wanted = name.lowercased()
        if wanted == "chinese" || wanted == "traditional chinese" { return "zh" }
        return names.first(where: { $0.value.lowercased() == wanted })?.key
    }

    private static let deprecated = ["iw": "he", "in": "id"]
    /// The codes of LibreTranslate's models.
    private static let modelCodes = ["zt": "zh", "pb": "pt"]

    /// The tag with its English name, because models misread codes such as `uk`.
    var promptName: String {
        let tag = ([primary] + variants).joined(separator: "-")
        let name = isTraditionalChinese ? "Traditional Chinese" : Self.names[primary]
        return "\(name ?? "the language") (BCP 47 tag \(tag))"
    }

    private static let names = [
        "ar": "Arabic", "bg": "Bulgarian", "bn": "Bengali", "cs": "Czech", "da": "Danish",
        "de": "German", "el": "Greek", "en": "English", "es": "Spanish", "fa": "Persian",
        "fi": "Finnish", "fr": "French", "he": "Hebrew", "hi": "Hindi", "hu": "Hungarian",
        "id": "Indonesian", "it": "Italian", "ja": "Japanese", "kk": "Kazakh", "km": "Khmer",
        "ko": "Korean", "ms": "Malay", "my": "Burmese", "nb": "Norwegian", "nl": "Dutch",
        "pl": "Polish", "pt": "Portuguese", "ro": "Romanian", "ru": "Russian", "sv": "Swedish",
        "sw": "Swahili", "th": "Thai", "tl": "Tagalog", "tr": "Turkish", "uk": "Ukrainian",
        "ur": "Urdu", "uz": "Uzbek", "vi": "Vietnamese", "zh": "Simplified Chinese",
    ]
}
