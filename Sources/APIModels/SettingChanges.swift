import Base
import Routing
import Wire

/// The name of a JSON field that is known only at run time.
package struct FieldKey: CodingKey, ExpressibleByStringLiteral {
    package let stringValue: String
    package var intValue: Int? { nil }

    package init(stringValue: String) { self.stringValue = stringValue }
    package init(stringLiteral: String) { stringValue = stringLiteral }
    package init?(intValue: Int) { nil }
}

extension API {
    /// The project settings in a request body. Decoding checks types, and `apply` checks ranges.
    package struct SettingChanges: Sendable {
        private typealias Change = @Sendable (inout ProjectSettings) throws(Problem) -> Void
        private var changes: [Change] = []

        /// Reads those of `fields` that the body has. Null counts as absent.
        package init(_ fields: [SettingField], in body: KeyedDecodingContainer<FieldKey>) throws {
            for field in fields {
                let key = FieldKey(stringValue: field.name)
                guard body.contains(key), try !body.decodeNil(forKey: key) else { continue }
                changes.append(try Self.change(of: field, body, key))
            }
        }

        /// Whether the body has none of the settings.
        package var isEmpty: Bool { changes.isEmpty }

        /// Stores the values, or throws for the first that is out of range.
        package func apply(to settings: inout ProjectSettings) throws(Problem) {
            for change in changes { try change(&settings) }
            let name = settings.clickIDParameter.utf8
            guard name.allSatisfy({ $0.isURLSafe || $0 == UInt8(ascii: ".") }) else {
                throw .invalidField(
                    "clickIdParameter", .format, "must consist of A-Z a-z 0-9 _ . -.",
                    hint: "Give only the parameter's name, such as subid.")
            }
        }

        private static func index(
            of word: String, among words: [String], in field: SettingField
        ) throws(Problem) -> Int {
            if let index = words.firstIndex(of: word.unpadded) { return index }
            let suggestion = Spelling.suggestion(for: word, among: words)
            throw .invalidField(
                field.name, .choice,
                "does not accept the value \"\(word)\"" + (suggestion.isEmpty ? "." : suggestion),
                hint: "Use one of: \(words.joined(separator: ", ")).")
        }

        private static func change(
            of field: SettingField, _ body: KeyedDecodingContainer<FieldKey>, _ key: FieldKey
        ) throws -> Change {
            func number(
                _ range: ClosedRange<Int>,
                _ store: @escaping @Sendable (Int, inout ProjectSettings) -> Void
            ) throws -> Change {
                let value = try body.decode(Int.self, forKey: key)
                return { settings throws(Problem) in
                    guard range.contains(value) else {
                        let lower = range.lowerBound == .min ? "at most" : "from 0 to"
                        throw .invalidField(
                            field.name, .range, "must be \(lower) \(range.upperBound).")
                    }
                    store(value, &settings)
                }
            }
            switch field.kind {
            case .flag(let path):
                let value = try body.decode(Bool.self, forKey: key)
                return { $0[keyPath: path] = value }
            case .word(let words, _, let set):
                let word = try body.decode(String.self, forKey: key)
                return { settings throws(Problem) in
                    set(try Self.index(of: word, among: words, in: field), &settings)
                }
            case .count(let path, let max, _):
                return try number(0...Int(max)) { $1[keyPath: path] = UInt32($0) }
            case .optionalCount(let path, let max):
                return try number(0...Int(max)) { $1[keyPath: path] = $0 == 0 ? nil : UInt32($0) }
            case .seconds(let path, let max):
                return try number(0...max) { $1[keyPath: path] = Int64($0) * 1000 }
            case .timeout(let path, let max, let never):
                return try number(Int.min...max) {
                    $1[keyPath: path] = $0 <= never ? nil : Int64($0) * 1000
                }
            case .text(let path, let maxBytes):
                let text = try body.decode(String.self, forKey: key)
                return { settings throws(Problem) in
                    settings[keyPath: path] = try API.checked(text, field.name, 0...maxBytes)
                }
            case .assignOffline:
                let policy = try body.decode(AssignOfflineBody.self, forKey: key).policy
                return { $0.assignOffline = policy }
            case .hours:
                let hours = try body.decode(HoursBody.self, forKey: key)
                return { settings throws(Problem) in
                    settings.hours = try hours.hours(replacing: settings.hours)
                }
            case .botProgram:
                let program = try body.decode(BotProgramBody.self, forKey: key)
                return { settings throws(Problem) in
                    settings.botProgram = try program.settings(replacing: settings.botProgram)
                }
            case .ratings:
                let ratings = try body.decode(RatingsBody.self, forKey: key)
                return { settings throws(Problem) in
                    settings.ratings = try ratings.settings(replacing: settings.ratings)
                }
            case .chats:
                let chats = try body.decode(ChatSettingsBody.self, forKey: key)
                return { chats.apply(to: &$0.chats) }
            case .optionalFeatures:
                let given = try body.decode([String].self, forKey: key)
                return { settings throws(Problem) in
                    let all = OptionalFeature.allCases
                    let words = all.map(\.word)
                    var chosen: Set<Int> = []
                    for word in given {
                        chosen.insert(try Self.index(of: word, among: words, in: field))
                    }
                    settings.optionalFeatures = chosen.sorted().map { all[$0] }
                }
            }
        }
    }
}

extension SettingField {
    /// Adds the setting's value to a response.
    func encode(
        _ settings: ProjectSettings, into body: inout KeyedEncodingContainer<FieldKey>
    ) throws {
        func put(_ value: (some Encodable)?) throws {
            guard value != nil || !omitsNull else { return }
            try body.encode(value, forKey: FieldKey(stringValue: name))
        }
        switch kind {
        case .flag(let path): try put(settings[keyPath: path])
        case .word(_, let get, _): try put(get(settings))
        case .count(let path, _, let zeroIsNull):
            let value = settings[keyPath: path]
            try put(value == 0 && zeroIsNull ? nil : value)
        case .optionalCount(let path, _): try put(settings[keyPath: path])
        case .seconds(let path, _): try put(settings[keyPath: path] / 1000)
        case .timeout(let path, _, _): try put(settings[keyPath: path].map { $0 / 1000 })
        case .text(let path, _): try put(settings[keyPath: path].string)
        case .assignOffline: try put(settings.assignOffline.map(API.AssignOfflineBody.init))
        case .hours: try put(settings.hours.map(API.HoursBody.init))
        case .botProgram: try put(API.BotProgramBody(settings.botProgram))
        case .ratings: try put(API.RatingsBody(settings.ratings))
        case .optionalFeatures: try put(settings.optionalFeatures.map(\.word))
        case .chats: try put(API.ChatSettingsBody(settings.chats))
        }
    }
}
