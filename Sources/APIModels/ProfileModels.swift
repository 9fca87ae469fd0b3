import Base
import Foundation
import Routing
import Wire

extension API {
    /// The value of a customer field in JSON.
    package enum FieldValue: Codable, Sendable {
        case null
        case boolean(Bool)
        /// Decimal digits.
        case number(String)
        case text(String)

        /// A stored value.
        package init(_ stored: Text, of kind: CustomerField.Kind) {
            switch kind {
            case .number: self = .number(stored.string)
            case .boolean: self = .boolean(stored == "true")
            case .text, .date, .choice, .link: self = .text(stored.string)
            }
        }

        package init(from decoder: any Decoder) throws {
            let value = try decoder.singleValueContainer()
            // Each failed attempt only rules out one JSON type; the last one reports the error.
            if value.decodeNil() {
                self = .null
            } else if let flag = try? value.decode(Bool.self) {
                self = .boolean(flag)
            } else if let number = try? value.decode(Double.self) {
                self = .number(Decimal(string: "\(number)")?.description ?? "\(number)")
            } else {
                self = .text(try value.decode(String.self))
            }
        }

        package func encode(to encoder: any Encoder) throws {
            var value = encoder.singleValueContainer()
            switch self {
            case .null: try value.encodeNil()
            case .boolean(let flag): try value.encode(flag)
            case .number(let digits):
                guard let whole = Int64(digits) else {
                    return try value.encode(Double(digits) ?? 0)
                }
                try value.encode(whole)
            case .text(let text): try value.encode(text)
            }
        }

        /// The stored form, which is empty for null and blank text. `path` is for the problem.
        package func stored(in field: CustomerField, path: String) throws(Problem) -> Text {
            let text: Text
            switch self {
            case .null: return ""
            case .boolean(let flag) where field.kind == .boolean: text = flag ? "true" : "false"
            case .number(let digits) where field.kind == .number: text = Text(digits)
            case .text(let typed) where field.kind != .boolean: text = Text(typed.unpadded)
            case .boolean, .number, .text:
                throw .invalidField(path, .type, "must be \(field.expectation).")
            }
            guard text.utf8.count <= ProfileLimits.valueBytes else {
                throw .invalidField(
                    path, .length, "can be at most \(ProfileLimits.valueBytes) bytes long.")
            }
            if let stored = text.isEmpty ? text : field.value(of: text) { return stored }
            throw .invalidField(
                path, field.kind == .choice ? .choice : .format, "must be \(field.expectation).")
        }
    }

    /// A profile's values as a JSON object, in the schema's order.
    package struct FieldValues: Encodable, Sendable {
        private let values: [(field: CustomerField, value: Text)]

        package init(_ profile: CustomerProfile, _ schema: CustomerSchema) {
            values = schema.values(of: profile)
        }

        package func encode(to encoder: any Encoder) throws {
            var object = encoder.container(keyedBy: FieldKey.self)
            for (field, value) in values {
                try object.encode(
                    FieldValue(value, of: field.kind),
                    forKey: FieldKey(stringValue: field.key.string))
            }
        }
    }

    /// `GET /api/v1/projects/{id}/customers/{user}/profile`.
    package struct Profile: Encodable, Sendable {
        var id: String
        var kind: String
        package var telegramId: String
        var chat: CustomerChat?
        /// The tags of the connected chat; absent if there are none.
        var chatTags: [String]?
        package var tags: [String]
        package var fields: FieldValues
        /// Absent unless the project has dedicated agents.
        package var dedicatedAgent: Named??
        @Null var updatedAt: String?
        @Null var revision: String?

        package init(of customer: Chat, _ profile: CustomerProfile, in state: RoutingState) {
            let schema = state.customerSchema(of: customer.project)
            let origin = state.origin(of: customer)
            (id, kind, chat) = ("\(customer.user)", origin.kind.word, origin.chat)
            telegramId = origin.telegramId ?? id
            let inherited = state.connectedChat(of: customer).map(state.chatTags) ?? []
            chatTags = inherited.isEmpty ? nil : inherited.map(\.name.string)
            tags = schema.tags(of: profile).map(\.name.string)
            fields = FieldValues(profile, schema)
            dedicatedAgent = state.view(
                dedicatedAgent: profile.dedicatedAgent, in: customer.project)
            updatedAt = profile.changedAt?.text
            revision = profile.isEmpty ? nil : "\(profile.revision)"
        }
    }

    /// `PATCH /api/v1/projects/{id}/customers/{user}/profile`.
    package struct ProfileBody: Decodable {
        var fields: [String: FieldValue]?
        var tags: [String]?
        var addTags: [String]?
        var removeTags: [String]?
        /// An agent's ID; empty clears it.
        var dedicatedAgent: AgentReference?

        /// The change in terms of a schema's numbers.
        package func change(in schema: CustomerSchema) throws(Problem) -> ProfileChange {
            guard tags == nil || (addTags == nil && removeTags == nil) else {
                throw .invalidField(
                    "tags", .conflict, "cannot be combined with addTags or removeTags.")
            }
            var change = ProfileChange()
            if let id = dedicatedAgent?.id {
                let predicate = "must be an agent ID or an empty string."
                change.dedicatedAgent =
                    id.isEmpty ? .nobody : .agent(try checkedID(id, "dedicatedAgent", predicate))
            }
            change.replacesTags = tags != nil
            change.addTags = try Self.numbers(
                of: tags ?? addTags, tags == nil ? "addTags" : "tags", in: schema)
            change.removeTags = try Self.numbers(of: removeTags, "removeTags", in: schema)
            guard Set(change.addTags).isDisjoint(with: change.removeTags) else {
                throw .invalidField("removeTags", .conflict, "has a tag that is also in addTags.")
            }
            guard fields?.count ?? 0 <= ProfileLimits.fields else {
                throw .invalidField(
                    "fields", .count, "can have at most \(ProfileLimits.fields) members.")
            }
            for (key, value) in (fields ?? [:]).sorted(by: { $0.key < $1.key }) {
                let path = "fields.\(Text(key).prefix(bytes: 2 * ProfileLimits.keyBytes))"
                guard let field = schema.field(Text(key)) else {
                    throw .invalidField(
                        path, .reference, "is not one of the project's customer fields.",
                        hint: "Correct the key, or ask a manager to add the field.")
                }
                change.values.append(
                    .init(field: field.number, text: try value.stored(in: field, path: path)))
            }
            return change
        }

        private static func numbers(of names: [String]?, _ field: String, in schema: CustomerSchema)
            throws(Problem) -> [UInt32]
        {
            try checkCount(names, field, most: ProfileLimits.tags)
            var numbers: [UInt32] = []
            for name in names ?? [] {
                guard let tag = schema.tag(Text(name)) else {
                    throw .invalidField(
                        "\(field)[\(numbers.count)]", .reference,
                        "is not one of the project's customer tags.",
                        hint: "Correct the name, or ask a manager to add the tag.")
                }
                numbers.append(tag.number)
            }
            return numbers
        }
    }
}

extension RoutingState {
    /// A customer's dedicated agent or null, and no field in a project that has none.
    package func view(dedicatedAgent agent: AgentID?, in project: ProjectID) -> API.Named?? {
        self.project(project)?.settings.dedicatedAgents == true ? .some(agent.map(named)) : nil
    }
}

extension CustomerField {
    /// Completes the sentence "The field must be ...".
    fileprivate var expectation: String {
        switch kind {
        case .text: "a string"
        case .number: "a number of at most \(ProfileLimits.digits) digits, such as 12.5"
        case .date: "a date such as 2026-12-25"
        case .choice: "one of: \(choices.map(\.string).joined(separator: ", "))"
        case .boolean: "true or false"
        case .link: "a URL that starts with https:// or http://"
        }
    }
}
