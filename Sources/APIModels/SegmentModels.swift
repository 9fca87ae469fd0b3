import Base
import Routing
import Wire

extension API {
    /// A filter of customers, in requests and responses.
    package struct FilterBody: Codable, Sendable {
        struct Condition: Codable {
            var key: String
            var op: String
            var value: FieldValue?
        }

        var tags: [String]?
        var withoutTags: [String]?
        var fields: [Condition]?
        var outcomes: [String]?
        var language: String?
        var link: String?
        var activeWithinDays: Int?
        var inactiveForDays: Int?
        /// An agent's ID, or `none`.
        var dedicatedAgent: String?
    }

    /// A new segment, or the changes to one.
    package struct SegmentBody: Decodable {
        package var name: String?
        package var filter: FilterBody?
    }

    /// The part of a segment's filter that no longer fits the project.
    struct FilterProblem: Encodable {
        var field: String
        var kind: String
        var name: String
    }

    /// A segment, with the present names of its tags.
    package struct SegmentView: Encodable {
        var id: String
        var name: String
        var filter: FilterBody
        @Null var problem: FilterProblem?
        var etag: String?

        package init(_ segment: Segment, in state: RoutingState) {
            let (resolved, mismatch) = state.resolve(segment.filter, in: segment.project)
            id = "\(segment.id)"
            name = segment.name.string
            filter = FilterBody(resolved, state.customerSchema(of: segment.project))
            problem = mismatch.map { FilterProblem($0, in: resolved) }
            etag = state.etag(of: Setting(.segment, of: segment.id))
        }
    }
}

extension API.FilterBody {
    private typealias Limits = CustomerFilter.Limits

    init(_ filter: CustomerFilter, _ schema: CustomerSchema) {
        tags = filter.tags.isEmpty ? nil : filter.tags.map(\.name.string)
        withoutTags = filter.withoutTags.isEmpty ? nil : filter.withoutTags.map(\.name.string)
        let conditions = filter.fields.map { condition in
            // After a change of the field's type, the value may be of no type but text.
            let field = schema.field(condition.key).flatMap {
                $0.value(of: condition.value) == nil ? nil : $0
            }
            return Condition(
                key: condition.key.string, op: condition.comparison.word,
                value: condition.comparison.takesValue
                    ? API.FieldValue(condition.value, of: field?.kind ?? .text) : nil)
        }
        fields = conditions.isEmpty ? nil : conditions
        outcomes = filter.outcomes.isEmpty ? nil : filter.outcomes.map(\.string)
        language = filter.language.unlessEmpty
        link = filter.link.map { "\($0)" }
        activeWithinDays = filter.activeWithinDays.map { Int($0) }
        inactiveForDays = filter.inactiveForDays.map { Int($0) }
        dedicatedAgent = filter.dedicatedAgent.map { $0.id.map { "\($0)" } ?? "none" }
    }

    /// The filter, checked for its form and limits but not against a project.
    package func checked() throws(Problem) -> CustomerFilter {
        var filter = CustomerFilter()
        filter.tags = try Self.each(tags, "tags", Self.tag)
        filter.withoutTags = try Self.each(withoutTags, "withoutTags", Self.tag)
        filter.fields = try Self.each(fields, "fields", Self.condition)
        filter.outcomes = try Self.each(
            outcomes, "outcomes", limit: OutcomeLimits.types, Self.outcome)
        filter.language = try API.checkedLanguage(language ?? "")
        if let link, !link.isEmpty {
            filter.link = try API.checkedID(link, "link", "must be a link ID.") as LinkID
        }
        if let id = dedicatedAgent {
            let predicate = "must be an agent ID or none."
            filter.dedicatedAgent =
                id == "none" ? .nobody : .agent(try API.checkedID(id, "dedicatedAgent", predicate))
        }
        filter.activeWithinDays = try Self.days(activeWithinDays, "activeWithinDays")
        filter.inactiveForDays = try Self.days(inactiveForDays, "inactiveForDays")
        return filter
    }

    private static func each<Element, Value>(
        _ list: [Element]?, _ name: String, limit: Int = Limits.conditions,
        _ check: (Element) throws(Problem) -> Value
    ) throws(Problem) -> [Value] {
        guard list?.count ?? 0 <= limit else {
            throw .invalidField(name, .count, "can have at most \(limit) elements.")
        }
        return try API.checkEach(of: list ?? [], name, check)
    }

    private static func tag(_ name: String) throws(Problem) -> CustomerFilter.Tag {
        guard (1...ProfileLimits.nameBytes).contains(name.utf8.count) else {
            throw .invalid("A tag's name is 1 to \(ProfileLimits.nameBytes) bytes long.", .length)
        }
        return CustomerFilter.Tag(Text(name))
    }

    private static func outcome(_ key: String) throws(Problem) -> Text {
        guard CustomerField.isKey(Text(key)) else {
            throw .invalid("An outcome is given by the key of its type, such as sale.", .format)
        }
        return Text(key)
    }

    private static func condition(_ body: Condition) throws(Problem) -> CustomerFilter.Condition {
        guard CustomerField.isKey(Text(body.key)) else {
            throw .invalidField("key", .format, "must be the key of a customer field.")
        }
        let comparison = try API.choice(body.op, "op", CustomerFilter.Comparison.allCases, \.word)
        guard comparison.takesValue else { return .init(Text(body.key), comparison) }
        let written: String? =
            switch body.value {
            case nil, .null: nil
            case .boolean(let flag): "\(flag)"
            case .number(let text), .text(let text): text.unpadded
            }
        let value = try API.checked(written, "value", 1...Limits.valueBytes)
        return .init(Text(body.key), comparison, value)
    }

    private static func days(_ number: Int?, _ name: String) throws(Problem) -> UInt32? {
        guard let number else { return nil }
        guard let days = UInt32(exactly: number), Limits.days.contains(days) else {
            throw .invalidField(name, .range, "must be from 1 to \(Limits.days.upperBound).")
        }
        return days
    }
}

extension API.FilterProblem {
    fileprivate init(_ mismatch: CustomerFilter.Mismatch, in filter: CustomerFilter) {
        switch mismatch {
        case .tag(let place, let isExcluded):
            let tag = (isExcluded ? filter.withoutTags : filter.tags)[place]
            let list = isExcluded ? "withoutTags" : "tags"
            self.init(field: "filter.\(list)[\(place)]", kind: "tag", name: tag.name.string)
        case .field(let place): self.init("key", ofCondition: place, in: filter)
        case .comparison(let place): self.init("op", ofCondition: place, in: filter)
        case .value(let place): self.init("value", ofCondition: place, in: filter)
        case .outcome(let place):
            self.init(
                field: "filter.outcomes[\(place)]", kind: "outcome",
                name: filter.outcomes[place].string)
        case .link:
            self.init(field: "filter.link", kind: "link", name: filter.link.map { "\($0)" } ?? "")
        }
    }

    private init(_ part: String, ofCondition place: Int, in filter: CustomerFilter) {
        self.init(
            field: "filter.fields[\(place)].\(part)", kind: "field",
            name: filter.fields[place].key.string)
    }
}

extension Problem {
    /// A request's filter does not fit the project.
    package static func invalid(
        _ mismatch: CustomerFilter.Mismatch, in filter: CustomerFilter
    ) -> Problem {
        let part = API.FilterProblem(mismatch, in: filter)
        let (rule, detail): (Rule, String) =
            switch mismatch {
            case .tag: (.reference, "The project has no customer tag \(part.name).")
            case .field: (.reference, "The project has no customer field \(part.name).")
            case .comparison:
                (.choice, "The type of the field \(part.name) does not allow this op.")
            case .value: (.format, "The field \(part.name) cannot have this value.")
            case .outcome: (.reference, "The project has no outcome type \(part.name).")
            case .link: (.reference, "The project has no link \(part.name).")
            }
        let removal = "The \(part.kind) \(part.name) was removed or changed. Send a new filter."
        return .invalid(filter.isOutdated ? removal : detail, rule, field: part.field)
    }

    /// A segment's filter no longer fits the project.
    package static func outdatedSegment(
        _ mismatch: CustomerFilter.Mismatch, in filter: CustomerFilter, field: String? = nil
    ) -> Problem {
        let part = API.FilterProblem(mismatch, in: filter)
        return Problem(
            409, "segment_outdated", "Segment is out of date",
            detail: "The segment uses the \(part.kind) \(part.name), which was removed or changed.",
            hint: "Change the segment's filter.", field: field)
    }

    /// A broadcast's own filter no longer fits the project.
    package static func outdatedFilter(
        _ mismatch: CustomerFilter.Mismatch, in filter: CustomerFilter
    ) -> Problem {
        let part = API.FilterProblem(mismatch, in: filter)
        return Problem(
            409, "segment_outdated", "Filter is out of date",
            detail: "The filter uses the \(part.kind) \(part.name), which was removed or changed.",
            hint: "Change the broadcast's filter.", field: part.field)
    }
}
