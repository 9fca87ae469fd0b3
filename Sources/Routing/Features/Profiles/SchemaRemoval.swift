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
