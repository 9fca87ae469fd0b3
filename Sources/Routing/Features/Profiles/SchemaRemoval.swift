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
    /// The filter with a mark on each part whose values these removals from `schema` delete. A tag
    /// or field of the same name does not bring them back, so the mark lasts until somebody
    /// replaces the filter. Nil if no further part is affected.
    func outdated(by removals: [SchemaRemoval], from schema: CustomerSchema) -> CustomerFilter? {
        func mark(_ tags: inout [Tag]) {
            for (place, tag) in tags.enumerated() {
                guard let known = tag.find(in: schema), removals.contains(.tag(known)) else {
                    continue
                }
                (tags[place].name, tags[place].number) = (known.name, Tag.removed)
            }
        }
        var filter = self
        mark(&filter.tags)
        mark(&filter.withoutTags)
        for place in fields.indices where removals.contains(where: fields[place].isAffected) {
            filter.fields[place].isOutdated = true
        }
        return filter == self ? nil : filter
    }
}

extension CustomerFilter.Condition {
    fileprivate func isAffected(by removal: SchemaRemoval) -> Bool {
        switch removal {
        case .field(let field): key == field.key
        case .choice(let choice, let field):
            key == field.key && (!comparison.takesValue || field.value(of: value) == choice)
        case .tag: false
        }
    }
}
