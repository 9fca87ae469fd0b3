import Base
import Routing
import Wire

extension API {
    /// A customer field in requests and responses.
    struct CustomerFieldBody: Codable {
        var key: String
        var label: String?
        var type: String
        var choices: [String]?

        init(_ field: CustomerField) {
            (key, label, type) = (field.key.string, field.label.string, field.kind.word)
            choices = field.choices.map(\.string)
        }

        func checked() throws(Problem) -> CustomerField {
            let key = try checkedKey(key)
            guard let kind = CustomerField.Kind.allCases.first(where: { $0.word == type }) else {
                let words = CustomerField.Kind.allCases.map(\.word).joined(separator: ", ")
                throw .invalidField("type", .choice, "must be one of: \(words).")
            }
            try checkCount(choices, "choices", most: ProfileLimits.choices)
            guard (choices ?? []).isEmpty == (kind != .choice) else {
                throw .invalidField(
                    "choices", .count, "must have elements if and only if the type is choice.")
            }
            let names = try checkEach(of: choices ?? [], "choices") { choice throws(Problem) in
                try profileName(choice, "choices")
            }
            try checkUnique(names) { "choices[\($0)]" }
            return CustomerField(
                key: key, label: try profileName(label ?? key.string, "label"), kind: kind,
                choices: names)
        }
    }

    /// `GET /api/v1/projects/{id}/customer-schema`.
    package struct CustomerSchemaView: Encodable {
        struct Tag: Encodable {
            var name: String
            @Null var pool: String?
            var prefer: MemberRuleBody
            var headStartSeconds: Int?
        }
        var fields: [CustomerFieldBody]
        var tags: [Tag]
        var etag: String?

        package init(of project: ProjectID, in state: RoutingState) {
            let schema = state.customerSchema(of: project)
            fields = schema.fields.map(CustomerFieldBody.init)
            tags = schema.tags.map { tag in
                Tag(
                    name: tag.name.string, pool: tag.pool.flatMap(state.pool).map { "\($0.id)" },
                    prefer: MemberRuleBody(tag.prefer),
                    headStartSeconds: API.shown(headStart: tag.headStartSeconds))
            }
            etag = state.etag(of: Setting(.customerSchema, of: project))
        }
    }

    /// `PUT /api/v1/projects/{id}/customer-schema`. An absent list stays as it is.
    package struct CustomerSchemaBody: Decodable {
        struct Tag: Decodable {
            var name: String
            var previousName: String?
            var pool: String?
            var prefer: MemberRuleBody?
            /// Absent: the one that the tag has, which older clients do not know.
            var headStartSeconds: Int?
        }
        var fields: [CustomerFieldBody]?
        var tags: [Tag]?
        /// Whether the change may delete customers' values.
        package var confirm: Bool?

        /// The schema that a project is to have.
        package func schema(of project: ProjectID, in state: RoutingState) throws(Problem)
            -> CustomerSchema
        {
            var schema = state.customerSchema(of: project)
            try checkCount(fields, "fields", most: ProfileLimits.fields)
            try checkCount(tags, "tags", most: ProfileLimits.tags)
            if let fields {
                schema.fields = try checkEach(of: fields, "fields") { field throws(Problem) in
                    try field.checked()
                }
                try checkUnique(schema.fields.map(\.key)) { "fields[\($0)].key" }
            }
            guard let tags else { return schema }
            let (old, pools) = (schema, state.pools(of: project).map(\.id))
            schema.tags = try checkEach(of: tags, "tags") { tag throws(Problem) in
                try tag.checked(after: old, pools: pools)
            }
            try checkUnique(schema.tags.map(\.name)) { "tags[\($0)].name" }
            try checkUnique(tags.map { $0.previousName.map { Text($0) } ?? "" }) {
                "tags[\($0)].previousName"
            }
            return schema
        }
    }

    /// The field `key` of a customer field or an outcome type.
    static func checkedKey(_ key: String) throws(Problem) -> Text {
        guard CustomerField.isKey(Text(key)) else {
            throw .invalidField(
                "key", .format,
                "must start with a letter and have at most \(ProfileLimits.keyBytes) ASCII "
                    + "letters, digits and underscores.")
        }
        return Text(key)
    }

    static func profileName(_ text: String, _ field: String) throws(Problem) -> Text {
        let name = try checked(text.unpadded, field, 1...ProfileLimits.nameBytes)
        guard name.utf8.allSatisfy({ $0 >= 0x20 }) else {
            throw .invalidField(field, .format, "must not contain control characters.")
        }
        return name
    }

    /// Refuses a text that repeats an earlier one. Empty texts are skipped.
    package static func checkUnique(_ texts: [Text], path: (Int) -> String) throws(Problem) {
        var seen: Set<Text> = []
        for (place, text) in texts.enumerated() where !text.isEmpty && !seen.insert(text).inserted {
            throw .invalidField(path(place), .unique, "repeats an earlier one.")
        }
    }
}

extension API.CustomerSchemaBody.Tag {
    fileprivate func checked(after old: CustomerSchema, pools: [PoolID]) throws(Problem)
        -> CustomerTag
    {
        var tag = CustomerTag(name: try API.profileName(name, "name"))
        // An unknown previous name is no error, so that a repeated request succeeds.
        tag.number = previousName.flatMap { old.tag(Text($0)) }?.number ?? 0
        let known = old.tags.first { $0.number == tag.number } ?? old.tag(tag.name)
        tag.headStartSeconds =
            try API.checked(headStart: headStartSeconds) ?? known?.headStartSeconds ?? 0
        if let pool, !pool.isEmpty {
            tag.pool = pools.first { "\($0)" == pool }
            guard tag.pool != nil else {
                throw .invalidField("pool", .reference, "must be the ID of a pool in this project.")
            }
        }
        if let prefer {
            try API.checkCount(prefer.agents, "prefer.agents", most: ProfileLimits.preferredAgents)
            tag.prefer = try API.within("prefer", prefer.rule())
        }
        guard tag.pool == nil || tag.prefer.isEmpty else {
            throw .invalid(
                "A customer tag cannot have both a pool and preferred agents.", .conflict,
                field: "prefer")
        }
        return tag
    }
}
