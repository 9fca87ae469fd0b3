import Routing
import Wire

/// Translates filters and search words into SQL conditions on a row `c` of `CustomerTables`.
///
/// Every text enters the SQL through `literal`, in hexadecimal. Parameters would not do, because a
/// condition can list thousands of choices.
enum CustomerSQL {
    /// The conditions under which a customer has one word of a search.
    struct Term {
        let inName: String
        let inProfile: String
    }

    private static let dayMilliseconds: Int64 = 86_400_000

    static func conditions(
        of filter: CustomerFilter, in schema: CustomerSchema, at now: LogTime
    ) -> [String] {
        func start(_ days: UInt32) -> Int64 { now.milliseconds - Int64(days) * dayMilliseconds }
        var all: [String] = []
        if let days = filter.activeWithinDays { all.append("active >= \(start(days))") }
        if let days = filter.inactiveForDays { all.append("active < \(start(days))") }
        if let link = filter.link { all.append("link = \(link.rawValue)") }
        if !filter.language.isEmpty {
            all.append("instr(language || '-', \(literal(filter.language)) || '-') = 1")
        }
        if !filter.outcomes.isEmpty {
            all.append(
                "EXISTS(SELECT 1 FROM customer_outcomes o WHERE o.project = c.project AND o.user ="
                    + " c.user AND +o.type IN \(list(filter.outcomeNumbers.map { "\($0)" })))")
        }
        switch filter.dedicatedAgent {
        case .agent(let id): all.append(has("number = 0 AND value = '\(id.rawValue)'"))
        case .nobody: all.append("NOT " + has("number = 0"))
        case nil: break
        }
        all += filter.tags.map { has("number = -\($0.number)") }
        all += filter.withoutTags.map { "NOT " + has("number = -\($0.number)") }
        return all
            + filter.fields.map { condition in
                schema.field(condition.key).map { sql(condition, on: $0) } ?? "0"
            }
    }

    private static func sql(_ condition: CustomerFilter.Condition, on field: CustomerField)
        -> String
    {
        let wanted = literal(condition.value)
        func ordered(_ sign: String) -> String {
            field.kind == .number
                ? "CAST(value AS REAL) \(sign) CAST(\(wanted) AS REAL)" : "value \(sign) \(wanted)"
        }
        let test =
            switch condition.comparison {
            case .equals, .differs: "value = \(wanted)"
            case .contains: "value GLOB \(literal(pattern(containing: condition.value)))"
            case .atLeast: ordered(">=")
            case .atMost: ordered("<=")
            // A profile keeps a choice that the field has lost.
            case .isSet, .isNotSet: field.kind == .choice ? isOne(of: field.choices) : "1"
            }
        let isNegated = condition.comparison == .differs || condition.comparison == .isNotSet
        return (isNegated ? "NOT " : "") + has("number = \(field.number) AND \(test)")
    }

    /// Tags and choices are matched here, by their present names. Removed fields are left out.
    static func terms(of text: Text, in schema: CustomerSchema) -> [Term] {
        let needles = SearchWords.needles(text)
        guard !needles.isEmpty else { return [] }
        var words = SearchWords()
        let tags = schema.tags.map { (number: $0.number, words: words.scannable($0.name)) }
        let choices = schema.fields.map { $0.choices.map { ($0, words: words.scannable($0)) } }
        let written = schema.fields.filter { $0.kind != .choice && $0.kind != .boolean }
        return needles.map { needles in
            func isFound(in words: Text) -> Bool {
                needles.contains { words.utf8.firstRange(of: $0.utf8) != nil }
            }
            let inValue = any(needles.map { "instr(v.words, \(literal($0)))" })
            let tagged = tags.filter { isFound(in: $0.words) }.map { "-\($0.number)" }
            var tests = [
                "number IN \(list(tagged))",
                "number IN \(list(written.map { "\($0.number)" })) AND \(inValue)",
            ]
            for (field, choices) in zip(schema.fields, choices) {
                let matching = choices.filter { isFound(in: $0.words) }.map(\.0)
                if matching.isEmpty { continue }
                tests.append("number = \(field.number) AND \(isOne(of: matching))")
            }
            // The unary plus makes SQLite read the customer's values once, not once for each test.
            return Term(
                inName: any(needles.map { NameMatcher.condition(literal($0)) }),
                inProfile: has(any(tests.map { "+" + $0 })))
        }
    }

    /// Whether the profile holds the value of a field, choice or tag that the schema lacks.
    static func hasRemovedValue(in schema: CustomerSchema) -> String {
        let others = schema.fields.filter { $0.kind != .choice }.map { "\($0.number)" }
        let known =
            ["+number IN \(list(["0"] + others + schema.tags.map { "-\($0.number)" }))"]
            + schema.fields.filter { $0.kind == .choice }.map {
                "+number = \($0.number) AND \(isOne(of: $0.choices))"
            }
        return has("NOT " + any(known))
    }

    static func any(_ conditions: [String]) -> String {
        conditions.isEmpty ? "0" : "(\(conditions.joined(separator: " OR ")))"
    }

    private static func has(_ condition: String) -> String {
        "(profiled AND EXISTS(SELECT 1 FROM customer_values v"
            + " WHERE v.session = c.session AND \(condition)))"
    }

    private static func isOne(of values: [Text]) -> String {
        "value IN \(list(values.map(literal)))"
    }

    private static func list(_ items: [String]) -> String { "(\(items.joined(separator: ", ")))" }

    private static func literal(_ text: Text) -> String {
        "CAST(x'\(Hex.string(text.utf8))' AS TEXT)"
    }

    /// A GLOB pattern that ignores case. LIKE would do so only for ASCII.
    private static func pattern(containing text: Text) -> Text {
        var pattern = "*"
        for scalar in text.string.unicodeScalars {
            let forms = [scalar.properties.lowercaseMapping, scalar.properties.uppercaseMapping]
            let cases = forms.filter { (form: String) in
                form.unicodeScalars.count == 1 && !form.unicodeScalars.contains(scalar)
            }
            let isPlain = cases.isEmpty && !"*?[".unicodeScalars.contains(scalar)
            pattern += isPlain ? "\(scalar)" : "[\(scalar)\(cases.joined())]"
        }
        return Text(pattern + "*")
    }
}
