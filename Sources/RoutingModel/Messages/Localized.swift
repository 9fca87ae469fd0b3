import Wire

/// A text with optional versions in other languages.
public struct Localized: Hashable, Sendable {
    /// The text in one language.
    public struct Version: Hashable, Sendable {
        /// A language tag in lower case, such as `zh` or `pt-br`.
        public var language: Text
        /// The text; never empty.
        public var text: Text

        /// A version of these parts.
        public init(_ language: Text, _ text: Text) {
            (self.language, self.text) = (language, text)
        }
    }

    /// The most versions of one text, besides the default.
    public static let maxVersions = 20
    /// The JSON key of the default text.
    public static let defaultKey: Text = "default"
    /// The most bytes that the link targets and code languages of one text have together.
    public static let maxEntityBytes = 8 << 10

    /// The text for every language that has no version.
    public var standard: Text
    /// Ascending by language.
    public let versions: [Version]
    /// The entities of each of `texts`; empty if none has any. They need level 5.
    package private(set) var entities: [[TextEntity]] = []

    /// Sorts the versions and drops the empty ones.
    public init(_ standard: Text = "", _ versions: [Version] = []) {
        self.standard = standard
        self.versions = versions.filter { !$0.text.isEmpty }.sorted { $0.language < $1.language }
    }

    /// Whether there is no text in any language.
    public var isEmpty: Bool { standard.isEmpty && versions.isEmpty }
    /// The default text, then each version's.
    public var texts: [Text] { [standard] + versions.map(\.text) }

    /// The closest version: for `zh-hant-tw` that is itself, `zh-hant`, `zh`, then the default.
    public func text(for language: Text) -> Text { formatted(for: language).text }

    /// The same with its entities.
    public func formatted(for language: Text) -> FormattedText {
        guard !versions.isEmpty else { return formatted(at: 0) }
        var tag = language.lowercased.utf8[...]
        while !tag.isEmpty {
            if let found = versions.firstIndex(where: { $0.language.utf8[...] == tag }) {
                return formatted(at: found + 1)
            }
            tag = tag[..<(tag.lastIndex(of: UInt8(ascii: "-")) ?? tag.startIndex)]
        }
        return formatted(at: 0)
    }

    /// Whether any version has entities.
    public var isFormatted: Bool { !entities.isEmpty }

    /// Each of `texts` with its entities. The first one's language is `defaultKey`.
    package var formattedTexts: [(language: Text, text: FormattedText)] {
        ([Self.defaultKey] + versions.map(\.language)).enumerated().map { ($1, formatted(at: $0)) }
    }

    /// The same texts with other entities, one list for each of `texts`.
    package func with(entities: [[TextEntity]]) -> Localized {
        var result = self
        result.entities = entities.allSatisfy(\.isEmpty) ? [] : entities
        return result
    }

    private func formatted(at place: Int) -> FormattedText {
        FormattedText(
            place == 0 ? standard : versions[place - 1].text,
            place < entities.count ? entities[place] : [])
    }

    /// Applies a function to every text, and drops the entities.
    public func map(_ transform: (Text) -> Text) -> Localized {
        Localized(transform(standard), versions.map { Version($0.language, transform($0.text)) })
    }

    /// Whether the versions are few enough and have distinct, valid languages, and no text has
    /// more than `maxBytes` or an entity that cannot be sent.
    public func isValid(maxBytes: Int) -> Bool {
        versions.count <= Self.maxVersions && texts.allSatisfy { $0.utf8.count <= maxBytes }
            && versions.allSatisfy { Self.isLanguage($0.language) }
            && zip(versions, versions.dropFirst()).allSatisfy { $0.language < $1.language }
            && hasValidEntities
    }

    private var hasValidEntities: Bool {
        guard isFormatted else { return true }
        return entities.count == versions.count + 1
            && zip(entities, texts).allSatisfy { list, text in
                list.objection(in: text) == nil && list.valueBytes <= Self.maxEntityBytes
            }
    }

    /// Whether a version may have this language.
    public static func isLanguage(_ tag: Text) -> Bool {
        tag.isLanguage && tag == tag.lowercased && tag != defaultKey
    }
}

extension Localized: ExpressibleByStringLiteral {
    /// A text without versions.
    public init(stringLiteral value: StaticString) { self.init(Text(stringLiteral: value)) }
}

extension Localized {
    /// A string if there are no versions, otherwise `{"default": "...", "zh": "..."}`.
    public var json: JSONValue {
        guard !versions.isEmpty else { return .text(standard) }
        return .object(
            [JSONValue.Member(Self.defaultKey, .text(standard))]
                + versions.map { JSONValue.Member($0.language, .text($0.text)) })
    }

    /// Reads either form; nil for any other JSON. The caller checks `isValid`.
    public init?(json: JSONValue) {
        if let text = json.text {
            self.init(text)
            return
        }
        guard let members = json.members else { return nil }
        var standard: Text = ""
        var versions: [Version] = []
        for member in members {
            guard let text = member.value.text else { return nil }
            let language = member.name.lowercased
            if language == Self.defaultKey {
                standard = text
            } else {
                versions.append(Version(language, text))
            }
        }
        self.init(standard, versions)
    }
}

extension Localized: Coded {
    /// No real version is empty. As the first one, this says that entities follow the versions.
    private static let entitiesMark = Version("", "")

    package func encode(into writer: inout ByteWriter) {
        writer.text(standard)
        guard isFormatted else { return writer.put(versions) }
        writer.put([Self.entitiesMark] + versions)
        writer.put(entities)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let start = reader.offset
        let (standard, stored): (Text, [Version]) = (try reader.take(), try reader.take())
        self.init(standard, stored)
        if stored.first == Self.entitiesMark { self = with(entities: try reader.take()) }
        guard (isFormatted ? [Self.entitiesMark] : []) + versions == stored else {
            throw WireError(.badValue("language versions"), offset: start)
        }
    }
}

extension Localized.Version: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.text(language)
        writer.text(text)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(try reader.take(), try reader.take())
    }
}
