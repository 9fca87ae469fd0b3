import Transport
import Wire

/// Walks a configuration file's JSON: takes settings by key, checks each, and at the end names
/// every key that nobody took. A setting in `overrides` replaces the file's value.
struct SettingsReader {
    private let file: String
    private let path: String
    private let members: [JSONValue.Member]
    private let overrides: SettingOverrides
    private var taken: Set<Text> = []

    /// A reader of an object at a path.
    init(
        _ value: JSONValue, path: String, file: String, overrides: SettingOverrides
    ) throws(ConfigurationError) {
        guard let members = value.members else {
            throw ConfigurationError(file: file, path: path, detail: "must be an object")
        }
        self.file = file
        self.path = path
        self.members = members
        self.overrides = overrides
        for (place, member) in members.enumerated()
        where members[..<place].contains(where: { $0.name == member.name }) {
            throw ConfigurationError(
                file: file, path: "\(path).\(member.name)", detail: "is set twice")
        }
    }

    /// The error of a setting here.
    func problem(_ key: String, _ detail: String) -> ConfigurationError {
        ConfigurationError(file: file, path: "\(path).\(key)", detail: detail)
    }

    /// The error for a required key: about its misspelling, if the object has one.
    func missing(_ key: String, advice: String? = nil) -> ConfigurationError {
        let others = members.filter { $0.name != Text(key) && !taken.contains($0.name) }
            .map(\.name.string)
        guard let typed = Spelling.nearest(to: key, among: others) else {
            return problem(key, advice.map { "is missing; \($0)" } ?? "is missing")
        }
        return problem(typed, "is not a known setting; did you mean \(key)?")
    }

    /// The value of a key, unless it is missing or null. `parse` converts an override's text.
    mutating func value(
        _ key: String, parse: (String) -> JSONValue = { .text(Text($0)) }
    ) -> JSONValue? {
        let written = fileValue(key)
        return overrides.text(of: setting(key)).map(parse) ?? written
    }

    /// The path of a key without the leading `$.`.
    private func setting(_ key: String) -> String { String("\(path).\(key)".dropFirst(2)) }

    private static func parseNumber(_ text: String) -> JSONValue {
        Int64(text.plain).map(JSONValue.int) ?? .text(Text(text))
    }

    private static func parseFlag(_ text: String) -> JSONValue {
        switch text.unpadded.lowercased() {
        case "true", "1": .bool(true)
        case "false", "0": .bool(false)
        default: .text(Text(text))
        }
    }

    private static func split(_ list: String) -> [String] {
        list.split(separator: ",").map(\.unpadded).filter { !$0.isEmpty }
    }

    private mutating func fileValue(_ key: String) -> JSONValue? {
        taken.insert(Text(key))
        guard let value = members.first(where: { $0.name == Text(key) })?.value, !value.isNull
        else { return nil }
        return value
    }

    /// A nested object.
    mutating func object(_ key: String) throws(ConfigurationError) -> SettingsReader? {
        let implied: JSONValue? = overrides.hasSection(setting(key)) ? .object([]) : nil
        guard let value = fileValue(key) ?? implied else { return nil }
        return try SettingsReader(value, path: "\(path).\(key)", file: file, overrides: overrides)
    }

    /// A list of objects. An override lists them as `NUMBER=TEXT`, which set the two `fields`.
    mutating func objects(
        _ key: String, fields: (number: Text, text: Text)
    ) throws(ConfigurationError) -> [SettingsReader]? {
        var malformed: String?
        let found = value(key) { list in
            .array(
                Self.split(list).map { pair in
                    let parts = pair.split(separator: "=").map(\.unpadded)
                    guard parts.count == 2 else {
                        malformed = malformed ?? pair
                        return .null
                    }
                    return .object([
                        .init(fields.number, Self.parseNumber(parts[0])),
                        .init(fields.text, .text(Text(parts[1]))),
                    ])
                })
        }
        if let malformed {
            let form = "\(fields.number)=\(fields.text)".uppercased()
            throw problem(key, "must be a comma-separated list of \(form), not \"\(malformed)\"")
        }
        guard let value = found else { return nil }
        guard let elements = value.elements else { throw problem(key, "must be an array") }
        var readers: [SettingsReader] = []
        for (place, element) in elements.enumerated() {
            readers.append(
                try SettingsReader(
                    element, path: "\(path).\(key)[\(place)]", file: file, overrides: overrides))
        }
        return readers
    }

    /// A text that is not empty.
    mutating func text(_ key: String) throws(ConfigurationError) -> String? {
        guard let value = value(key) else { return nil }
        guard let text = value.string, !text.isEmpty else {
            throw problem(key, "must be a non-empty string")
        }
        return text
    }

    /// A text without surrounding whitespace, for values in which it has no meaning.
    mutating func word(_ key: String) throws(ConfigurationError) -> String? {
        guard let word = try text(key)?.unpadded else { return nil }
        guard !word.isEmpty else { throw problem(key, "must be a non-empty string") }
        return word
    }

    /// An http or https base URL, normalised.
    mutating func url(_ key: String) throws(ConfigurationError) -> String? {
        guard let text = try text(key) else { return nil }
        guard let url = ServiceURL.normalized(text) else {
            throw problem(key, ServiceURL.expectation)
        }
        return url
    }

    /// A list of texts, without surrounding whitespace.
    mutating func texts(_ key: String) throws(ConfigurationError) -> [String]? {
        try exactTexts(key)?.map(\.unpadded)
    }

    /// A list of texts, as the file has them.
    mutating func exactTexts(_ key: String) throws(ConfigurationError) -> [String]? {
        let found = value(key) { .array(Self.split($0).map { .text(Text($0)) }) }
        guard let value = found else { return nil }
        guard let elements = value.elements else { throw problem(key, "must be an array") }
        var texts: [String] = []
        for (place, element) in elements.enumerated() {
            guard let text = element.string else {
                throw problem("\(key)[\(place)]", "must be a string")
            }
            texts.append(text)
        }
        return texts
    }

    /// A list of IP addresses and CIDR ranges.
    mutating func ranges(_ key: String) throws(ConfigurationError) -> [IPRange]? {
        guard let texts = try texts(key) else { return nil }
        var ranges: [IPRange] = []
        for (place, text) in texts.enumerated() {
            guard let range = IPRange(text) else {
                throw problem(
                    "\(key)[\(place)]",
                    "must be an IP address or a CIDR range such as 10.0.0.0/8, not \"\(text)\"")
            }
            ranges.append(range)
        }
        return ranges
    }

    /// A whole number within bounds.
    mutating func number(_ key: String, in range: ClosedRange<Int>) throws(ConfigurationError)
        -> Int?
    {
        guard let value = value(key, parse: Self.parseNumber) else { return nil }
        if let digits = value.string?.unpadded, Int(digits) != nil {
            throw problem(key, "must be an integer; write \(digits) without quotes")
        }
        guard let number = value.int, range.contains(Int(number)) else {
            throw problem(
                key, "must be an integer from \(range.lowerBound) to \(range.upperBound)")
        }
        return Int(number)
    }

    /// A truth value.
    mutating func flag(_ key: String) throws(ConfigurationError) -> Bool? {
        guard let value = value(key, parse: Self.parseFlag) else { return nil }
        guard let flag = value.bool else { throw problem(key, "must be true or false") }
        return flag
    }

    /// A host and port such as `127.0.0.1:8081`.
    mutating func address(_ key: String) throws(ConfigurationError) -> HostPort? {
        guard let text = try word(key) else { return nil }
        guard let address = HostPort(text) else {
            throw problem(
                key, "must be \(HostPort.expectation) such as 127.0.0.1:8081, not \"\(text)\"")
        }
        return address
    }

    /// Says that a setting is missing when it is.
    func required<Value>(_ value: Value?, _ key: String) throws(ConfigurationError) -> Value {
        guard let value else { throw missing(key) }
        return value
    }

    /// Throws when the object has a key that nobody took.
    func finish() throws(ConfigurationError) {
        if let unknown = members.first(where: { !taken.contains($0.name) }) {
            let known = taken.map(\.string).sorted()
            let suggestion = Spelling.suggestion(for: unknown.name.string, among: known)
            let list = "; valid settings here are \(known.joined(separator: ", "))"
            throw problem(
                unknown.name.string,
                "is not a known setting\(suggestion.isEmpty ? list : suggestion)")
        }
    }
}
