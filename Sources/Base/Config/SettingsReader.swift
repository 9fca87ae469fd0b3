import Transport
import Wire

/// Walks a configuration file's JSON: takes settings by key, checks each, and at the end names
/// every key that nobody took.
struct SettingsReader {
    private let file: String
    private let path: String
    private let members: [JSONValue.Member]
    private var taken: Set<Text> = []

    /// A reader of an object at a path.
    init(_ value: JSONValue, path: String, file: String) throws(ConfigurationError) {
        guard let members = value.members else {
            throw ConfigurationError(file: file, path: path, detail: "must be an object")
        }
        self.file = file
        self.path = path
        self.members = members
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

    /// The value of a key, unless it is missing or null.
    mutating func value(_ key: String) -> JSONValue? {
        taken.insert(Text(key))
        guard let value = members.first(where: { $0.name == Text(key) })?.value, !value.isNull
        else { return nil }
        return value
    }

    /// A nested object.
    mutating func object(_ key: String) throws(ConfigurationError) -> SettingsReader? {
        guard let value = value(key) else { return nil }
        return try SettingsReader(value, path: "\(path).\(key)", file: file)
    }

    /// A list of objects.
    mutating func objects(_ key: String) throws(ConfigurationError) -> [SettingsReader]? {
        guard let value = value(key) else { return nil }
        guard let elements = value.elements else { throw problem(key, "must be an array") }
        var readers: [SettingsReader] = []
        for (place, element) in elements.enumerated() {
            readers.append(
                try SettingsReader(element, path: "\(path).\(key)[\(place)]", file: file))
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

    /// A list of texts.
    mutating func texts(_ key: String) throws(ConfigurationError) -> [String]? {
        guard let value = value(key) else { return nil }
        guard let elements = value.elements else { throw problem(key, "must be an array") }
        var texts: [String] = []
        for (place, element) in elements.enumerated() {
            guard let text = element.string else {
                throw problem("\(key)[\(place)]", "must be a string")
            }
            texts.append(text.unpadded)
        }
        return texts
    }

    /// A whole number within bounds.
    mutating func number(_ key: String, in range: ClosedRange<Int>) throws(ConfigurationError)
        -> Int?
    {
        guard let value = value(key) else { return nil }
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
        guard let value = value(key) else { return nil }
        guard let flag = value.bool else { throw problem(key, "must be true or false") }
        return flag
    }

    /// An address and port such as `127.0.0.1:8081`.
    mutating func address(_ key: String) throws(ConfigurationError) -> SocketAddress? {
        guard let text = try word(key) else { return nil }
        guard let address = SocketAddress(text) else {
            throw problem(
                key, "must be an IP address and a port such as 127.0.0.1:8081, not \"\(text)\"")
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
