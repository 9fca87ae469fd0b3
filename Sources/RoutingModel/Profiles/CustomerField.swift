import Wire

/// A field that a project's customer profiles can have.
public struct CustomerField: Hashable, Sendable {
    /// The type of a field's values. Every value is stored as text, in the form given here.
    public enum Kind: UInt8, Hashable, Sendable, CaseIterable {
        /// Any text.
        case text = 0
        /// A decimal number without an exponent or needless zeros, such as `-12.5`.
        case number = 1
        /// A day as `YYYY-MM-DD`.
        case date = 2
        /// One of the field's choices.
        case choice = 3
        /// `true` or `false`.
        case boolean = 4
        /// An HTTP or HTTPS URL.
        case link = 5

        /// The API's name of the case.
        public var word: String {
            switch self {
            case .text: "text"
            case .number: "number"
            case .date: "date"
            case .choice: "choice"
            case .boolean: "boolean"
            case .link: "link"
            }
        }
    }

    /// Identifies the field's values in profiles. The state machine assigns it and never reuses it.
    public package(set) var number: UInt32 = 0
    /// The name in the API and in the placeholder `{customer.KEY}`.
    public var key: Text
    /// The name for people.
    public var label: Text
    /// The type of its values.
    public var kind: Kind
    /// The values of a `choice` field; empty for the other kinds.
    public var choices: [Text]

    /// A field of these parts.
    public init(key: Text, label: Text, kind: Kind, choices: [Text] = []) {
        (self.key, self.label, self.kind, self.choices) = (key, label, kind, choices)
    }

    /// The stored form of a value; nil if it is empty, too long or not of the field's type.
    public func value(of text: Text) -> Text? {
        guard !text.isEmpty, text.utf8.count <= ProfileLimits.valueBytes else { return nil }
        switch kind {
        case .text: return text
        case .number: return Self.decimal(text)
        case .date: return Self.isDate(text) ? text : nil
        case .choice: return choices.contains(text) ? text : nil
        case .boolean: return text == "true" || text == "false" ? text : nil
        case .link: return Self.isLink(text) ? text : nil
        }
    }

    /// The stored form of a decimal number; nil if the text is none, or has too many digits.
    public static func decimal(_ text: Text) -> Text? {
        let (zero, point, minus) = (UInt8(ascii: "0"), UInt8(ascii: "."), UInt8(ascii: "-"))
        var rest = text.utf8[...]
        let isNegative = rest.first == minus
        if isNegative || rest.first == UInt8(ascii: "+") { rest.removeFirst() }
        let parts = rest.split(separator: point, omittingEmptySubsequences: false)
        guard parts.count <= 2, parts.allSatisfy({ !$0.isEmpty && $0.allSatisfy(\.isDigit) }) else {
            return nil
        }
        let whole = parts[0].drop { $0 == zero }
        var fraction = parts.count == 2 ? parts[1] : []
        while fraction.last == zero { fraction.removeLast() }
        let digits = whole.count + fraction.count
        guard digits <= ProfileLimits.digits else { return nil }
        var bytes = isNegative && digits > 0 ? [minus] : []
        bytes += whole.isEmpty ? [zero] : whole
        if !fraction.isEmpty { bytes += [point] + fraction }
        return Text(bytes)
    }

    /// Whether a text can be a key: an ASCII letter, then letters, digits and underscores.
    public static func isKey(_ text: Text) -> Bool {
        func isLetter(_ byte: UInt8) -> Bool {
            (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte | 0x20)
        }
        return text.utf8.count <= ProfileLimits.keyBytes && text.utf8.first.map(isLetter) == true
            && text.utf8.allSatisfy { isLetter($0) || $0.isDigit || $0 == UInt8(ascii: "_") }
    }

    private static func isDate(_ text: Text) -> Bool {
        let parts = text.utf8.split(separator: UInt8(ascii: "-"), omittingEmptySubsequences: false)
        guard parts.map(\.count) == [4, 2, 2], parts.joined().allSatisfy(\.isDigit) else {
            return false
        }
        let numbers = parts.map { $0.reduce(0) { $0 * 10 + Int64($1 - UInt8(ascii: "0")) } }
        return numbers[0] > 0
            && Gregorian.exists(year: numbers[0], month: numbers[1], day: numbers[2])
    }

    private static func isLink(_ text: Text) -> Bool {
        let bytes = text.lowercased.utf8
        let schemes: [Text] = ["https://", "http://"]
        guard let scheme = schemes.first(where: { bytes.starts(with: $0.utf8) }),
            let first = bytes.dropFirst(scheme.utf8.count).first, !"/?#\\".utf8.contains(first)
        else { return false }
        return bytes.allSatisfy { $0 > 0x20 && $0 != 0x7f }
    }
}

extension CustomerField: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(key)
        writer.put(label)
        writer.put(kind)
        writer.put(choices)
        writer.put(number)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(
            key: try reader.take(), label: try reader.take(), kind: try reader.takeCase(),
            choices: try reader.take())
        number = try reader.take()
    }
}

/// The limits of customer schemas and profiles.
public enum ProfileLimits {
    /// Fields of a project.
    public static let fields = 50
    /// Customer tags of a project. A customer can have all of them.
    public static let tags = 100
    /// Agents whom one tag prefers by name.
    public static let preferredAgents = 100
    /// Choices of one field.
    public static let choices = 100
    /// A field's key.
    public static let keyBytes = 32
    /// A label, a choice or a tag's name.
    public static let nameBytes = 64
    /// One value.
    public static let valueBytes = 1024
    /// All values of one customer together. Every message rewrites them with its session's row.
    public static let profileBytes = 8192
    /// Digits of a number. JavaScript and spreadsheets keep this many exactly.
    public static let digits = 15
    /// Sessions whose profiles one log entry purges.
    public static let purgedSessions = 200
}
