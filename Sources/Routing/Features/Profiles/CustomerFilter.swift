import Wire

/// Selects customers of a project. Every part that is set must hold.
public struct CustomerFilter: Hashable, Sendable {
    /// The limits of one filter.
    public enum Limits {
        /// Elements of each list of tags or fields.
        public static let conditions = 10
        /// The value of one condition.
        public static let valueBytes = 200
        /// A language tag.
        public static let languageBytes = 35
        /// A period of activity, in days.
        public static let days: ClosedRange<UInt32> = 1...3660
    }

    /// Refers to a customer tag: by its number while it exists, so that it can be renamed, and
    /// otherwise by its name.
    public struct Tag: Hashable, Sendable {
        /// The tag's name.
        public internal(set) var name: Text
        /// The tag's number; 0 until the filter is resolved.
        public internal(set) var number: UInt32 = 0

        /// The number of a tag that was removed, which a new one does not replace (level 6).
        static let removed = UInt32.max

        /// The tag with this name.
        public init(_ name: Text) { self.name = name }

        func find(in schema: CustomerSchema) -> CustomerTag? {
            guard number != Self.removed else { return nil }
            return schema.tags.first(where: { $0.number == number }) ?? schema.tag(name)
        }
    }

    /// How a condition compares a field's value.
    public enum Comparison: UInt8, Hashable, Sendable, CaseIterable {
        /// The value is the given one.
        case equals = 0
        /// The value is another one, or there is none.
        case differs = 1
        /// The text contains the given one, in any case.
        case contains = 2
        /// The number or date is the given one or greater.
        case atLeast = 3
        /// The number or date is the given one or less.
        case atMost = 4
        /// There is a value.
        case isSet = 5
        /// There is no value.
        case isNotSet = 6

        /// The API's name of the case.
        public var word: String {
            switch self {
            case .equals: "is"
            case .differs: "isNot"
            case .contains: "contains"
            case .atLeast: "atLeast"
            case .atMost: "atMost"
            case .isSet: "isSet"
            case .isNotSet: "isNotSet"
            }
        }

        /// Whether a condition with it has a value.
        public var takesValue: Bool { self != .isSet && self != .isNotSet }

        fileprivate func applies(to kind: CustomerField.Kind) -> Bool {
            switch self {
            case .equals, .differs, .isSet, .isNotSet: true
            case .contains: kind == .text || kind == .link
            case .atLeast, .atMost: kind == .number || kind == .date
            }
        }
    }

    /// A condition on one field.
    public struct Condition: Hashable, Sendable {
        /// The field's key.
        public var key: Text
        /// How the value is compared.
        public var comparison: Comparison
        /// Empty if the comparison takes no value.
        public var value: Text
        /// Whether values on which it depends were deleted after it was saved (level 6).
        var isOutdated = false

        /// A condition of these parts.
        public init(_ key: Text, _ comparison: Comparison, _ value: Text = "") {
            (self.key, self.comparison, self.value) = (key, comparison, value)
        }
    }

    /// The part of a filter that does not fit the project, by its position in its list.
    public enum Mismatch: Hashable, Sendable {
        /// The project has no such tag.
        case tag(Int, isExcluded: Bool)
        /// The project has no such field, or has deleted values of it.
        case field(Int)
        /// The field's type does not allow the comparison.
        case comparison(Int)
        /// The field cannot have the value.
        case value(Int)
        /// The project has no such outcome type.
        case outcome(Int)
        /// No such link leads to the project.
        case link
    }

    /// The customer has all of these.
    public var tags: [Tag] = []
    /// The customer has none of these.
    public var withoutTags: [Tag] = []
    /// All of these hold.
    public var fields: [Condition] = []
    /// The customer has an outcome that is not voided, of any of the types with these keys.
    public var outcomes: [Text] = []
    /// The numbers of those types; empty until the filter is resolved. A key has several numbers
    /// if its kind was changed.
    public internal(set) var outcomeNumbers: [UInt32] = []
    /// In lower case. `pt` also selects `pt-br`; empty selects all.
    public var language: Text = ""
    /// The first link that brought the customer.
    public var link: LinkID?
    /// The customer's dedicated agent, or that they have none (level 7).
    public var dedicatedAgent: DedicatedAgent?
    /// The last message is at most this many days old.
    public var activeWithinDays: UInt32?
    /// There was no message for this many days.
    public var inactiveForDays: UInt32?

    /// A filter that selects every customer.
    public init() {}

    /// Whether a change of the schema has deleted values on which the filter depends.
    public var isOutdated: Bool {
        fields.contains(where: \.isOutdated)
            || (tags + withoutTags).contains { $0.number == Tag.removed }
    }

    /// The lowest feature level that has the filter.
    var level: FeatureLevel { dedicatedAgent == nil ? .fourth : .seventh }

    var isWithinLimits: Bool {
        [tags.count, withoutTags.count, fields.count].allSatisfy { $0 <= Limits.conditions }
            && (tags + withoutTags).allSatisfy { $0.name.utf8.count <= ProfileLimits.nameBytes }
            && fields.allSatisfy {
                CustomerField.isKey($0.key) && $0.value.utf8.count <= Limits.valueBytes
            }
            && outcomes.count <= OutcomeLimits.types && outcomes.allSatisfy(CustomerField.isKey)
            && language.utf8.count <= Limits.languageBytes
            && [activeWithinDays, inactiveForDays].allSatisfy {
                $0.map(Limits.days.contains) ?? true
            }
    }

    /// The filter on one line, for the audit log.
    var summary: Text {
        var parts = tags.map { "+\($0.name)" } + withoutTags.map { "-\($0.name)" }
        parts += fields.map {
            "\($0.key) \($0.comparison.word)" + ($0.value.isEmpty ? "" : " \($0.value)")
        }
        if !outcomes.isEmpty {
            parts.append("outcome " + outcomes.map { "\($0)" }.joined(separator: " / "))
        }
        if !language.isEmpty { parts.append("language \(language)") }
        if let link { parts.append("link \(link)") }
        if let dedicatedAgent {
            parts.append("dedicatedAgent " + (dedicatedAgent.id.map { "\($0)" } ?? "none"))
        }
        if let activeWithinDays { parts.append("activeWithinDays \(activeWithinDays)") }
        if let inactiveForDays { parts.append("inactiveForDays \(inactiveForDays)") }
        return parts.isEmpty ? "*" : Text(parts.joined(separator: ", "))
    }
}

extension RoutingState {
    /// A filter with the present names and numbers of its tags and with its values in their stored
    /// form, and the first part that does not fit. Such a filter must not select anybody: without
    /// that part it would select too many.
    public func resolve(
        _ filter: CustomerFilter, in project: ProjectID
    ) -> (filter: CustomerFilter, mismatch: CustomerFilter.Mismatch?) {
        let schema = customerSchema(of: project)
        var (filter, mismatches) = (filter, [CustomerFilter.Mismatch]())
        func resolve(_ tags: inout [CustomerFilter.Tag], isExcluded: Bool) {
            for (place, tag) in tags.enumerated() {
                if let known = tag.find(in: schema) {
                    (tags[place].name, tags[place].number) = (known.name, known.number)
                } else {
                    mismatches.append(.tag(place, isExcluded: isExcluded))
                }
            }
        }
        resolve(&filter.tags, isExcluded: false)
        resolve(&filter.withoutTags, isExcluded: true)
        for (place, condition) in filter.fields.enumerated() {
            guard let field = schema.field(condition.key) else {
                mismatches.append(.field(place))
                continue
            }
            if !condition.comparison.applies(to: field.kind) {
                mismatches.append(.comparison(place))
            } else if condition.comparison.takesValue, condition.comparison != .contains {
                let value = field.value(of: condition.value)
                filter.fields[place].value = value ?? condition.value
                if value == nil { mismatches.append(.value(place)) }
            }
            if condition.isOutdated { mismatches.append(.field(place)) }
        }
        let types = outcomeTypes(of: project)
        if let place = filter.outcomes.firstIndex(where: { types.type($0) == nil }) {
            mismatches.append(.outcome(place))
        }
        filter.outcomeNumbers = (types.types + types.removed)
            .filter { filter.outcomes.contains($0.key) }.map(\.number)
        if let id = filter.link, !leads(id, to: project) { mismatches.append(.link) }
        return (filter, mismatches.first)
    }

    private func leads(_ id: LinkID, to project: ProjectID) -> Bool {
        guard let link = link(id), link.lifecycle != .deleted else { return false }
        return link.leads(to: project)
    }
}

extension CustomerFilter.Tag: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(name)
        writer.put(number)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        (name, number) = (try reader.take(), try reader.take())
    }
}

extension CustomerFilter.Condition: Coded {
    /// Precedes an outdated condition, in the place of a key.
    private static let outdatedMark: Text = "!"

    package func encode(into writer: inout ByteWriter) {
        if isOutdated { writer.put(Self.outdatedMark) }
        writer.put(key)
        writer.put(comparison)
        writer.put(value)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        var key: Text = try reader.take()
        let isMarked = key == Self.outdatedMark
        if isMarked { key = try reader.take() }
        self.init(key, try reader.takeCase(), try reader.take())
        isOutdated = isMarked
    }
}

extension CustomerFilter: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(tags)
        writer.put(withoutTags)
        writer.put(fields)
        writer.put(language)
        writer.put(link)
        writer.put(addition: dedicatedAgent, default: nil)
        writer.put(activeWithinDays)
        writer.put(inactiveForDays)
        writer.put(outcomes)
        writer.put(outcomeNumbers)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        (tags, withoutTags, fields) = (try reader.take(), try reader.take(), try reader.take())
        (language, link) = (try reader.take(), try reader.take())
        dedicatedAgent = try reader.takeAddition(default: nil)
        (activeWithinDays, inactiveForDays) = (try reader.take(), try reader.take())
        (outcomes, outcomeNumbers) = (try reader.take(), try reader.take())
    }
}
