import Wire

/// A part of a customer schema that a change removes, and with it the customers' values.
public enum SchemaRemoval: Hashable, Sendable {
    /// A field that is gone, or has another key or type.
    case field(CustomerField)
    /// One choice of a field that stays.
    case choice(Text, of: CustomerField)
    /// A tag that is neither kept nor renamed.
    case tag(CustomerTag)
}

extension CustomerSchema {
    /// What `ProfileCommand.setSchema` with `wanted` removes from this schema, in its order.
    public func removals(by wanted: CustomerSchema) -> [SchemaRemoval] {
        var found: [SchemaRemoval] = []
        for field in fields {
            guard let kept = wanted.field(field.key), kept.kind == field.kind else {
                found.append(.field(field))
                continue
            }
            for choice in field.choices where !kept.choices.contains(choice) {
                found.append(.choice(choice, of: field))
            }
        }
        // A tag with a number renames that tag, and one without continues the tag of its name.
        let keptTags = Set(wanted.tags.map { $0.number == 0 ? tag($0.name)?.number : $0.number })
        return found + tags.filter { !keptTags.contains($0.number) }.map(SchemaRemoval.tag)
    }
}

extension CustomerFilter {
    /// Whether a removal from `schema` can change which customers the filter selects.
    func isAffected(by removal: SchemaRemoval, from schema: CustomerSchema) -> Bool {
        switch removal {
        case .field(let field):
            return fields.contains { $0.key == field.key }
        case .choice(let choice, let field):
            return fields.contains { condition in
                guard condition.key == field.key else { return false }
                return !condition.comparison.takesValue
                    || field.value(of: condition.value) == choice
            }
        case .tag(let removed):
            return (tags + withoutTags).contains { $0.find(in: schema) == removed }
        }
    }
}
