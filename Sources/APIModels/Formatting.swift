import Routing
import Wire

extension API {
    /// The formatted versions of a `LocalizedText`, by language.
    struct Formatting: Codable, Sendable {
        /// Entities apply only to the text that they come with. A client that changes a text and
        /// sends back a field that it does not know therefore cannot misplace a link.
        private struct Version: Codable, Sendable {
            var text: String?
            var entities: [Entity]
        }

        private var versions: [String: Version] = [:]

        /// Nil for a plain text.
        init?(_ text: Localized) {
            guard text.isFormatted else { return nil }
            for (language, version) in text.formattedTexts where !version.entities.isEmpty {
                versions[language.string] = Version(
                    text: version.text.string, entities: version.entities.map(Entity.init))
            }
        }

        init(from decoder: any Decoder) throws {
            versions = try decoder.singleValueContainer().decode([String: Version].self)
        }

        func encode(to encoder: any Encoder) throws {
            // ETags and exports need a fixed order, which a dictionary does not have.
            var fields = encoder.container(keyedBy: FieldKey.self)
            for (key, version) in versions.sorted(by: { $0.key < $1.key }) {
                try fields.encode(version, forKey: FieldKey(stringValue: key))
            }
        }

        fileprivate func entities(for text: Localized, _ field: String) throws(Problem)
            -> [[TextEntity]]
        {
            try checkCount(Array(versions.keys), field, most: Localized.maxVersions + 1)
            let texts = text.formattedTexts
            var lists: [[TextEntity]] = texts.map { _ in [] }
            for (key, version) in versions.sorted(by: { $0.key < $1.key }) {
                let place = texts.firstIndex { $0.language == Text(key).lowercased }
                if let own = version.text, Text(own) != place.map({ texts[$0].text.text }) {
                    continue
                }
                guard let place else {
                    throw .invalidField(
                        field, .reference, "has a language in which the text has no version.")
                }
                lists[place] = try Self.checked(
                    version.entities, in: texts[place].text.text, "\(field).\(key)")
            }
            return lists
        }

        private static func checked(_ entities: [Entity], in text: Text, _ path: String)
            throws(Problem) -> [TextEntity]
        {
            let checked: [TextEntity]
            do {
                checked = try checkedEntities(entities, in: text)
            } catch {
                var problem = error
                problem.field = "\(path).\(problem.field ?? "entities")"
                throw problem
            }
            if let objection = checked.objection(in: text) {
                throw .invalidField("\(path).entities", .range, "has \(objection).")
            }
            guard checked.valueBytes <= Localized.maxEntityBytes else {
                throw .invalidField(
                    "\(path).entities", .length,
                    "must have at most \(Localized.maxEntityBytes) bytes of URLs together.")
            }
            return checked
        }
    }
}

extension Localized {
    /// The same texts with the formatting of a request's `field`; plain if that is nil.
    func with(_ formatting: API.Formatting?, _ field: String) throws(Problem) -> Localized {
        with(entities: try formatting?.entities(for: self, field) ?? [])
    }
}
