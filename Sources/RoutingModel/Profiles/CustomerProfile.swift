import Wire

/// A customer's tags and field values, by their numbers in the project's `CustomerSchema`. It can
/// still hold those of removed tags and fields, so read it through the schema.
public struct CustomerProfile: Hashable, Sendable {
    /// The value of one field.
    public struct Value: Hashable, Sendable {
        /// The field's number.
        public var field: UInt32
        /// The value in its stored form.
        public var text: Text
        /// A value of these parts.
        public init(field: UInt32, text: Text) { (self.field, self.text) = (field, text) }
    }

    /// The numbers of the tags, ascending.
    public package(set) var tags: [UInt32] = []
    /// The values, ascending by field.
    public package(set) var values: [Value] = []
    /// The latest changes of the dedicated agent, oldest first (level 7).
    var dedications: [Dedication] = []
    /// When it last changed; nil if it is empty.
    public package(set) var changedAt: LogTime?
    /// The log index of that change; 0 if it is empty.
    public package(set) var revision: Int64 = 0

    /// A profile without tags or values.
    public init() {}

    /// A profile of these parts, both in ascending order.
    public init(tags: [UInt32], values: [Value]) { (self.tags, self.values) = (tags, values) }

    /// Whether it has neither tags nor values, and never had a dedicated agent.
    public var isEmpty: Bool { tags.isEmpty && values.isEmpty && dedications.isEmpty }

    /// The value of the field with this number.
    public package(set) subscript(field: UInt32) -> Text? {
        get { values.first { $0.field == field }?.text }
        set {
            values.removeAll { $0.field == field }
            guard let newValue else { return }
            let place = values.firstIndex { $0.field > field } ?? values.count
            values.insert(Value(field: field, text: newValue), at: place)
        }
    }
}

extension CustomerProfile.Value: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(field)
        writer.put(text)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(field: try reader.take(), text: try reader.take())
    }
}

extension CustomerProfile: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(revision)
        writer.put(addition: dedications, default: [])
        writer.put(changedAt)
        writer.put(tags)
        writer.put(values)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        revision = try reader.take()
        dedications = try reader.takeAddition(default: [])
        (changedAt, tags, values) = (try reader.take(), try reader.take(), try reader.take())
    }
}

extension Session {
    /// Whether the session carries a profile. Only a customer's latest session does.
    public var hasProfile: Bool { !$packedProfile.isEmpty }

    /// The customer's profile if this is their latest session, and otherwise an empty one. Each
    /// access decodes it.
    public package(set) var profile: CustomerProfile {
        // Only the setter writes these bytes, so they always decode.
        get { (hasProfile ? try? CustomerProfile(alone: packedProfile) : nil) ?? CustomerProfile() }
        set { packedProfile = newValue.isEmpty ? [] : newValue.encodedAlone() }
    }

    /// Whether the session was never open: it only holds a profile, or messages that a bot sent.
    public var isHolder: Bool { isBotOnly && version == 1 }

    /// The customer's last activity in milliseconds since 1970, if this is their latest session; 0
    /// if there was none.
    public var activeAt: Int64 {
        let own = last?.at ?? (isHolder ? nil : openedAt)
        return max(own?.milliseconds ?? 0, importedActiveAt?.milliseconds ?? 0)
    }

    /// Whether it is a holder without any history, which is no conversation to show.
    public var isEmptyHolder: Bool { isHolder && historyCount == 0 }

    /// Whether only a bot program or an agent has acted: the person has neither written nor pressed
    /// a button, was not imported, and has no profile or outcome. They may have been erased just
    /// before.
    public var isKnownOnlyFromBot: Bool {
        name.isEmpty && lastUpdate == 0 && !hasProfile && !hasOutcomes
            && broadcastMark.pressedAt == nil && !isImported
    }

    /// `profile.revision` without decoding the rest; nil if there is no profile.
    public var profileRevision: Int64? {
        guard hasProfile else { return nil }
        var reader = ByteReader(packedProfile)
        // As in `profile`, these bytes always decode.
        return try? reader.zigzag()
    }
}

/// A customer tag that chose a session's pool or preferred agents.
public struct RoutingTag: Hashable, Sendable {
    /// The tag's project.
    public var project: ProjectID
    /// The tag's number in that project's schema.
    public var number: UInt32

    package init(project: ProjectID, number: UInt32) {
        (self.project, self.number) = (project, number)
    }
}
