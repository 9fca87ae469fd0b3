import Base
import Routing
import Wire

extension API {
    /// The translation of a customer's text, in a history item.
    package struct TranslationDetails: Encodable {
        var of: String
        var language: String
        @Null var sourceLanguage: String?
        var text: String?
        var changed: [String]

        package init(_ item: TranslationItem) {
            (of, language) = ("\(item.of)", item.language.string)
            sourceLanguage = item.sourceLanguage.unlessEmpty
            text = item.text.unlessEmpty
            changed = item.changed.map(\.string)
        }
    }

    /// An agent's own words, of which a message is the translation.
    package struct Original: Codable {
        var text: String
        var language: String
    }

    /// `POST /api/v1/sessions/{id}/translations`.
    package struct TranslationsBody: Decodable {
        var languages: [String]
        var ordinals: [String]
        /// The hidden messages among them that the agent has revealed.
        var revealed: [String]?
        /// Whether to translate even what has a translation or is not the customer's.
        package var force: Bool?
        var sourceLanguage: String?
    }

    /// The result for one message of that request.
    package struct MessageTranslation: Encodable {
        private enum State: String, Encodable { case translated, readable, pending, hidden, failed }

        private var ordinal: String
        private var state: State
        private var language: String
        @Null private var sourceLanguage: String?
        @Null private var text: String?
        private var changed: [String] = []
        @Null private var problem: String?

        private init(_ ordinal: Int64, _ state: State, _ language: Text) {
            (self.ordinal, self.state, self.language) = ("\(ordinal)", state, language.string)
        }

        /// A translation, for an agent who reads `languages`.
        package init(_ item: TranslationItem, for languages: [Text]) {
            let isReadable = item.text.isEmpty || item.hasSource(among: languages)
            self.init(item.of, isReadable ? .readable : .translated, item.language)
            let details = TranslationDetails(item)
            sourceLanguage = details.sourceLanguage
            if !isReadable { (text, changed) = (details.text, details.changed) }
        }

        /// An item without anything to translate.
        package static func readable(_ ordinal: Int64, _ language: Text) -> Self {
            Self(ordinal, .readable, language)
        }

        /// A message that another request is translating.
        package static func pending(_ ordinal: Int64, _ language: Text) -> Self {
            Self(ordinal, .pending, language)
        }

        /// A hidden message that the agent has not revealed.
        package static func hidden(_ ordinal: Int64, _ language: Text) -> Self {
            Self(ordinal, .hidden, language)
        }

        /// A message that was not translated.
        package static func failed(_ ordinal: Int64, _ language: Text, _ problem: Problem) -> Self {
            var result = Self(ordinal, .failed, language)
            result.problem = problem.code
            return result
        }
    }

    /// `POST /api/v1/sessions/{id}/translations/draft`.
    package struct DraftBody: Decodable {
        var text: String
        var language: String
        var sourceLanguage: String?
        var keep: [String]?
    }

    /// The language of a session's replies.
    package struct ReplyLanguageView: Encodable {
        @Null var detected: String?
        @Null var chosen: String?

        package init(detected: Text, chosen: Text) {
            (self.detected, self.chosen) = (detected.unlessEmpty, chosen.unlessEmpty)
        }
    }

    /// `PUT /api/v1/sessions/{id}/translations/language`.
    package struct ReplyLanguageBody: Decodable {
        var language: String

        /// The value for `ReplyLanguage.chosen`.
        package func checked() throws(Problem) -> Text {
            if language == "auto" { return "" }
            if Text(language) == ReplyLanguage.off { return ReplyLanguage.off }
            return try API.checkedTranslationLanguage(language, "language")
        }
    }

    /// A translation that is not stored.
    package struct DraftTranslation: Encodable {
        var text: String
        var language: String
        @Null var sourceLanguage: String?
        var changed: [String]
        /// Why the text is probably no translation; absent if nothing suggests that.
        package var warning: String?
        /// The phrases that were protected; absent if there were none.
        package var kept: [String]?

        package init(_ text: Text, language: Text, sourceLanguage: String?, changed: [Text]) {
            (self.text, self.language) = (text.string, language.string)
            (self.sourceLanguage, self.changed) = (sourceLanguage, changed.map(\.string))
        }
    }

    /// A language tag in lower case: two or three letters, and at most a script and a region.
    static func checkedTranslationLanguage(_ tag: String, _ field: String) throws(Problem) -> Text {
        let language = Text(tag).lowercased
        let subtags = language.utf8.split(
            separator: UInt8(ascii: "-"), omittingEmptySubsequences: false)
        guard Localized.isLanguage(language), subtags.count <= 3, subtags[0].count <= 3,
            subtags[0].allSatisfy({ $0 >= UInt8(ascii: "a") }),
            subtags.allSatisfy({ (2...4).contains($0.count) })
        else {
            throw .invalid(
                "A language must be a tag such as de, pt-BR or zh-Hant.", .format, field: field)
        }
        return language
    }
}

extension API.Original {
    init(_ original: OriginalText) {
        (text, language) = (original.text.string, original.language.string)
    }

    /// The text as the history keeps it.
    package func checked() throws(Problem) -> OriginalText {
        OriginalText(
            try API.checked(text, "original.text", 1...TranslationLimits.textBytes),
            language: try API.checkedTranslationLanguage(language, "original.language"))
    }
}

extension API.TranslationsBody {
    private static let maxLanguages = 8

    /// The languages, the ordinals without repetitions, and those that are revealed, for a history
    /// of `count` items.
    package func checked(count: Int64) throws(Problem)
        -> (languages: [Text], ordinals: [Int64], revealed: [Int64])
    {
        guard (1...Self.maxLanguages).contains(languages.count) else {
            throw .invalidField("languages", .count, "must list 1 to \(Self.maxLanguages) tags.")
        }
        guard (1...TranslationLimits.messages).contains(ordinals.count) else {
            throw .invalidField(
                "ordinals", .count, "must list 1 to \(TranslationLimits.messages) items.")
        }
        let tags = try API.checkEach(of: languages, "languages") { tag throws(Problem) in
            try API.checkedTranslationLanguage(tag, "languages")
        }
        let numbers = try API.checkEach(of: ordinals, "ordinals") { text throws(Problem) in
            guard let number = Int64(text), (0..<count).contains(number) else {
                throw .invalidField("ordinals", .reference, "must name items of this session.")
            }
            return number
        }
        let revealed = revealed ?? []
        guard revealed.count <= TranslationLimits.messages else {
            throw .invalidField(
                "revealed", .count, "must list at most \(TranslationLimits.messages) items.")
        }
        let shown = try API.checkEach(of: revealed, "revealed") { text throws(Problem) in
            guard let number = Int64(text), numbers.contains(number) else {
                throw .invalidField("revealed", .reference, "must name items of ordinals.")
            }
            return number
        }
        var seen: Set<Int64> = []
        return (tags, numbers.filter { seen.insert($0).inserted }, shown)
    }

    /// The messages' language, if the agent has named it.
    package func checkedSource() throws(Problem) -> Text? {
        guard let sourceLanguage else { return nil }
        return try API.checkedTranslationLanguage(sourceLanguage, "sourceLanguage")
    }
}

extension API.DraftBody {
    /// A message of 4,096 characters always fits.
    private static let maxTextBytes = 16_384
    private static let maxKept = 200

    /// The text, its language if that is named, the target language and the phrases to keep.
    package func checked() throws(Problem)
        -> (text: Text, source: Text?, language: Text, kept: [Text])
    {
        let draft = try API.checked(text, "text", 1...Self.maxTextBytes)
        let target = try API.checkedTranslationLanguage(language, "language")
        var source: Text?
        if let sourceLanguage {
            source = try API.checkedTranslationLanguage(sourceLanguage, "sourceLanguage")
        }
        let kept = (keep ?? []).map { Text($0) }
        guard kept.count <= Self.maxKept else {
            throw .invalidField("keep", .count, "must list at most \(Self.maxKept) phrases.")
        }
        guard kept.reduce(0, { $0 + $1.utf8.count }) <= Self.maxTextBytes else {
            throw .invalidField("keep", .length, "must total at most \(Self.maxTextBytes) bytes.")
        }
        return (draft, source, target, kept)
    }
}
