import Wire

extension CustomerSchema {
    /// Names the list that breaks a rule or a limit; nil if the schema is valid.
    var refusal: Text? {
        guard fields.count <= ProfileLimits.fields, Set(fields.map(\.key)).count == fields.count,
            fields.allSatisfy(\.isValid)
        else { return "fields" }
        let renamed = tags.map(\.number).filter { $0 != 0 }
        guard tags.count <= ProfileLimits.tags, Self.areNames(tags.map(\.name)),
            Set(renamed).count == renamed.count,
            tags.allSatisfy({ $0.prefer.refusal == nil && ($0.pool == nil || $0.prefer.isEmpty) }),
            tags.allSatisfy({ $0.headStartSeconds <= HeadStart.maxSeconds }),
            tags.allSatisfy({ $0.prefer.agents.count <= ProfileLimits.preferredAgents })
        else { return "tags" }
        return nil
    }

    fileprivate static func areNames(_ texts: [Text]) -> Bool {
        texts.allSatisfy { (1...ProfileLimits.nameBytes).contains($0.utf8.count) }
            && Set(texts).count == texts.count
    }

    /// The schema with the numbers of the fields and tags that continue those of `old`.
    fileprivate func numbered(after old: CustomerSchema) -> CustomerSchema {
        var new = self
        (new.lastField, new.lastTag) = (old.lastField, old.lastTag)
        for (place, field) in fields.enumerated() {
            let known = old.field(field.key).flatMap { $0.kind == field.kind ? $0.number : nil }
            if known == nil { new.lastField += 1 }
            new.fields[place].number = known ?? new.lastField
        }
        let claimed = Set(tags.map(\.number)).intersection(old.tags.map(\.number))
        for (place, tag) in tags.enumerated() where !claimed.contains(tag.number) {
            let known = old.tag(tag.name).flatMap { claimed.contains($0.number) ? nil : $0.number }
            if known == nil { new.lastTag += 1 }
            new.tags[place].number = known ?? new.lastTag
        }
        return new
    }

    /// The names of the renamed tags, by their names in `old`.
    fileprivate func newTagNames(since old: CustomerSchema) -> [Text: Text] {
        var names: [Text: Text] = [:]
        for tag in tags {
            let before = old.tags.first { $0.number == tag.number }?.name
            if let before, before != tag.name { names[before] = tag.name }
        }
        return names
    }
}

extension CustomerField {
    fileprivate var isValid: Bool {
        Self.isKey(key) && CustomerSchema.areNames([label]) && choices.isEmpty == (kind != .choice)
            && choices.count <= ProfileLimits.choices && CustomerSchema.areNames(choices)
    }
}

extension RoutingState {
    /// Changes whenever a project's schema does; nil while the schema is empty.
    public func customerSchemaRevision(of project: ProjectID) -> String? {
        guard features.profiles.schemas[project]?.isEmpty == false else { return nil }
        return version(of: Setting(.customerSchema, of: project)).map { "\($0)" }
    }

    /// Applies `ProfileCommand.setSchema`. Open sessions keep their pools and preferences.
    mutating func setCustomerSchema(_ id: ProjectID, by: AgentID?, _ wanted: CustomerSchema)
        -> Outcome
    {
        guard let slot = roomSlots[id] else { return .refused(.notFound) }
        guard isManager(by, of: id) else { return .refused(.forbidden) }
        if let why = wanted.refusal { return .refused(.invalid(why)) }
        let old = customerSchema(of: id)
        // A tag may keep a pool that was removed, as a link may.
        let pools = Set(wanted.tags.compactMap(\.pool)).subtracting(old.tags.compactMap(\.pool))
        guard pools.allSatisfy({ poolRooms[$0] == slot }) else {
            return .refused(.invalid("tags.pool"))
        }
        let schema = wanted.numbered(after: old)
        if schema != old {
            features.profiles.schemas[id] = schema
            draft.applied.write(.customerSchema, id.rawValue, as: schema.encodedAlone())
            if level.has(.profilePurge) { purgeQueuedEvents(of: id, after: old) }
            if level.has(.outdatedFilters) { markOutdatedSegments(of: id, after: old) }
            didRenameCustomerTags(of: id, schema.newTagNames(since: old))
            didChangeCustomerSchema(of: id, from: old)
        }
        draft.applied.events.append(.projectChanged(id))
        return .done(id: id.rawValue)
    }
}
