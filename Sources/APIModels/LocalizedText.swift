import Routing
import Wire

extension API {
    /// A `Localized` in JSON: a string, or an object such as `{"default": "Hi", "zh": "你好"}`.
    package struct LocalizedText: Codable, Equatable, Sendable {
        private var texts: [String: String]
        private static let defaultKey = Localized.defaultKey.string

        package init(_ text: Localized) {
            texts = [Self.defaultKey: text.standard.string]
            for version in text.versions { texts[version.language.string] = version.text.string }
        }

        package init(from decoder: any Decoder) throws {
            let value = try decoder.singleValueContainer()
            // Anything but a string must be an object, whose error then names the field.
            if let text = try? value.decode(String.self) {
                texts = [Self.defaultKey: text]
            } else {
                texts = try value.decode([String: String].self)
            }
        }

        package func encode(to encoder: any Encoder) throws {
            if texts.count == 1, let text = texts[Self.defaultKey] {
                var value = encoder.singleValueContainer()
                return try value.encode(text)
            }
            // ETags and exports need a fixed order, which a dictionary does not have.
            var fields = encoder.container(keyedBy: FieldKey.self)
            for key in [Self.defaultKey] + texts.keys.filter({ $0 != Self.defaultKey }).sorted() {
                try fields.encodeIfPresent(texts[key], forKey: FieldKey(stringValue: key))
            }
        }

        /// The checked value, with texts of at most `maxBytes`. The default may be empty.
        package func localized(_ field: String, maxBytes: Int) throws(Problem) -> Localized {
            var versions = texts
            let standard = versions.removeValue(forKey: Self.defaultKey) ?? ""
            return Localized(
                try Self.text(standard, field, maxBytes: maxBytes),
                try Self.versions(versions, field, maxBytes: maxBytes))
        }

        /// Checks texts by language. An error names a field such as `welcome.zh`.
        static func versions(
            _ texts: [String: String], _ field: String, maxBytes: Int
        ) throws(Problem) -> [Localized.Version] {
            try checkCount(Array(texts.keys), field, most: Localized.maxVersions)
            var versions: [Localized.Version] = []
            for (key, typed) in texts.sorted(by: { $0.key < $1.key }) {
                let language = Text(key).lowercased
                guard Localized.isLanguage(language) else {
                    throw .invalidField(
                        field, .format, "must have language codes as keys, such as zh or pt-br.")
                }
                guard !versions.contains(where: { $0.language == language }) else {
                    throw .invalidField(field, .unique, "has two versions for \(language).")
                }
                versions.append(
                    .init(language, try text(typed, "\(field).\(key)", maxBytes: maxBytes)))
            }
            return versions
        }

        /// Checks the length and visibility of one text.
        static func text(_ typed: String, _ field: String, maxBytes: Int) throws(Problem) -> Text {
            let text = try checked(typed, field, 0...maxBytes)
            try TelegramText.checkVisible(text, field: field)
            return text
        }
    }
}
