import Wire

/// The rules of translation that no setting changes.
public enum TranslationLimits {
    /// The most messages in one request.
    public static let messages = 20
    /// The most claims of one project.
    public static let claims = 1_000
    /// How long a claim keeps other nodes from translating a message. It outlasts a call.
    public static let leaseMilliseconds: Int64 = 90_000
    /// The bytes of a translation or of an agent's original text.
    public static let textBytes = 65_536
    /// The most entries in `TranslationItem.changed`.
    public static let changed = 20
    /// The bytes of each of them.
    public static let changedBytes = 256
    /// The refusal of a charge that the day's budget does not cover.
    public static let overBudget = Refusal.invalid("translation budget")
}

/// The translation of a customer's text, in the history of its session (level 4).
public struct TranslationItem: Hashable, Sendable {
    /// The ordinal of the item that has the customer's text.
    public var of: Int64
    /// When the customer's text arrived. Search filters by this time.
    public var writtenAt: LogTime
    /// The language of `text`.
    public var language: Text
    /// The language that the service detected; empty if it named none.
    public var sourceLanguage: Text = ""
    /// Empty if the customer wrote in `language`.
    public var text: Text = ""
    /// The links, amounts and similar parts that the service lost, altered or invented.
    public var changed: [Text] = []

    /// A translation without a result, which is also all that erasure keeps.
    public init(of ordinal: Int64, writtenAt: LogTime, language: Text) {
        (of, self.writtenAt, self.language) = (ordinal, writtenAt, language)
    }

    /// Whether the customer wrote in one of these languages, in any regional variant or script.
    public func hasSource(among languages: [Text]) -> Bool {
        languages.contains { $0.primarySubtag == sourceLanguage.primarySubtag }
    }

    package var withoutWords: TranslationItem {
        TranslationItem(of: of, writtenAt: writtenAt, language: language)
    }

    package var isWithinLimits: Bool {
        (sourceLanguage.isEmpty || sourceLanguage.isLanguage)
            && text.utf8.count <= TranslationLimits.textBytes
            && changed.count <= TranslationLimits.changed
            && changed.allSatisfy { $0.utf8.count <= TranslationLimits.changedBytes }
    }
}

extension TranslationItem: Coded {
    private static let extras = ExtraFields<TranslationItem>([
        .init(1, \.sourceLanguage, default: ""), .init(2, \.text, default: ""),
        .init(3, \.changed, default: []),
    ])

    package func encode(into writer: inout ByteWriter) {
        writer.put(of)
        writer.put(writtenAt)
        writer.put(language)
        Self.extras.encode(self, into: &writer)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(of: try reader.take(), writtenAt: try reader.take(), language: try reader.take())
        try Self.extras.decode(into: &self, from: &reader)
    }
}

/// What an agent wrote before it was translated (level 4). The customer never gets it.
public struct OriginalText: Hashable, Sendable {
    /// The agent's words.
    public var text: Text
    /// Their language.
    public var language: Text

    /// A text in a language.
    public init(_ text: Text, language: Text) { (self.text, self.language) = (text, language) }

    /// Why it cannot be stored; nil if it can.
    package var objection: Text? {
        (1...TranslationLimits.textBytes).contains(text.utf8.count) && language.isLanguage
            ? nil : "original"
    }
}

extension OriginalText: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(text)
        writer.put(language)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(try reader.take(), language: try reader.take())
    }
}
