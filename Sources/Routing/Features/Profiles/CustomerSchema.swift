import Wire

/// A tag that a project's customers can have.
public struct CustomerTag: Hashable, Sendable {
    /// Identifies the tag in profiles, and is never reused. In a command, the number of an existing
    /// tag renames that tag; with 0, the state machine matches by name or assigns a new number.
    public var number: UInt32
    /// The name in the API and for people.
    public var name: Text
    /// The pool for the sessions of customers with this tag.
    public var pool: PoolID?
    /// The agents whom those sessions prefer.
    public var prefer: MemberRule
    /// The head start of those sessions in the queue (level 7).
    public var headStartSeconds: UInt32 = 0

    /// A tag of these parts.
    public init(
        name: Text, pool: PoolID? = nil, prefer: MemberRule = MemberRule(), number: UInt32 = 0
    ) {
        (self.name, self.pool, self.prefer, self.number) = (name, pool, prefer, number)
    }
}

/// The fields and tags that a project's customer profiles can have.
public struct CustomerSchema: Hashable, Sendable {
    /// In the order of display.
    public var fields: [CustomerField]
    /// In the order of display, which is also their precedence in routing.
    public var tags: [CustomerTag]
    /// The highest numbers assigned so far. They are apart because the journal has no fields.
    var lastField: UInt32 = 0
    var lastTag: UInt32 = 0

    /// A schema of these parts.
    public init(fields: [CustomerField] = [], tags: [CustomerTag] = []) {
        (self.fields, self.tags) = (fields, tags)
    }

    /// Whether it has neither fields nor tags.
    public var isEmpty: Bool { fields.isEmpty && tags.isEmpty }

    /// The field with this key.
    public func field(_ key: Text) -> CustomerField? { fields.first { $0.key == key } }

    /// The tag with this name.
    public func tag(_ name: Text) -> CustomerTag? { tags.first { $0.name == name } }

    /// A profile's tags that still exist, in the schema's order.
    public func tags(of profile: CustomerProfile) -> [CustomerTag] {
        profile.tags.isEmpty ? [] : tags.filter { profile.tags.contains($0.number) }
    }

    /// A profile's values whose fields and choices still exist, in the schema's order.
    public func values(of profile: CustomerProfile) -> [(field: CustomerField, value: Text)] {
        fields.compactMap { field in
            guard let value = profile[field.number],
                field.kind != .choice || field.choices.contains(value)
            else { return nil }
            return (field, value)
        }
    }

    /// `{customer.KEY}` for every field. One without a value is empty.
    public func placeholders(of profile: CustomerProfile) -> [Placeholder] {
        let known = values(of: profile)
        return fields.map { field in
            var value = known.first { $0.field.number == field.number }?.value ?? ""
            if field.kind == .boolean, !value.isEmpty { value = value == "true" ? "yes" : "no" }
            return Placeholder(field.placeholderName, value)
        }
    }
}

extension CustomerField {
    fileprivate var placeholderName: Text { Text(Array("customer.".utf8) + key.utf8) }
}

extension CustomerTag: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(name)
        writer.put(addition: headStartSeconds, default: 0)
        writer.put(pool)
        writer.put(prefer)
        writer.put(number)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(name: try reader.take())
        headStartSeconds = try reader.takeAddition(default: 0)
        (pool, prefer, number) = (try reader.take(), try reader.take(), try reader.take())
    }
}

extension CustomerSchema: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(fields)
        writer.put(tags)
        writer.put(lastField)
        writer.put(lastTag)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(fields: try reader.take(), tags: try reader.take())
        (lastField, lastTag) = (try reader.take(), try reader.take())
    }
}

extension CustomerSchema {
    /// What the routing journal keeps: the tags' rules, under masked names.
    var forJournal: CustomerSchema {
        var schema = self
        (schema.fields, schema.lastField) = ([], 0)
        for place in tags.indices { schema.tags[place].name = tags[place].name.masked }
        return schema
    }
}

extension RoutingState {
    /// The fields and tags of a project's customers.
    public func customerSchema(of project: ProjectID) -> CustomerSchema {
        features.profiles.schemas[project] ?? CustomerSchema()
    }
}

extension RoutingState {
    /// A customer's profile. If their latest session is evicted, it must be borrowed.
    public func profile(of chat: Chat) -> CustomerProfile {
        latestSession(project: chat.project, user: chat.user).flatMap { sessions[$0] }?.profile
            ?? CustomerProfile()
    }

    /// `{customer.KEY}` for every field of a session's project.
    public func profilePlaceholders(for session: Session) -> [Placeholder] {
        guard let schema = features.profiles.schemas[session.project], !schema.fields.isEmpty else {
            return []
        }
        // The caller's copy may be newer than the stored session, or not stored yet.
        let isLatest = latestSession(project: session.project, user: session.user) == session.id
        return schema.placeholders(of: isLatest ? session.profile : profile(of: session.chat))
    }

    /// The part of a session's profile that the named placeholders show.
    func profilePart(of session: Session, shownBy names: [Text]) -> CustomerProfile {
        let shown = customerSchema(of: session.project).fields.filter {
            names.contains($0.placeholderName)
        }.map(\.number)
        let values = session.profile.values.filter { shown.contains($0.field) }
        return CustomerProfile(tags: [], values: values)
    }
}

extension JournalBase {
    static func customerSchema(_: inout Self, _ row: LoadedRow) throws(WireError) -> [UInt8]? {
        try CustomerSchema(alone: row.value).forJournal.encodedAlone()
    }
}
