import Wire

/// One of an account's console preferences. The cluster stores it and does not interpret it.
public struct AccountPreference: Hashable, Sendable {
    /// For example `theme`.
    public var name: Text
    /// In a command, an empty value removes the preference.
    public var value: Text

    /// The most preferences of an account, and of a command.
    public static let maxCount = 64
    /// The longest name or value.
    public static let maxBytes = 64

    /// A preference of these parts.
    public init(name: Text, value: Text) {
        self.name = name
        self.value = value
    }

    /// Whether the name and the value are within their limits.
    public var isValid: Bool {
        (1...Self.maxBytes).contains(name.utf8.count) && value.utf8.count <= Self.maxBytes
    }
}

extension AccountPreference: Coded {
    package func encode(into writer: inout ByteWriter) {
        writer.put(name)
        writer.put(value)
    }
    package init(from reader: inout ByteReader) throws(WireError) {
        self.init(name: try reader.take(), value: try reader.take())
    }
}

extension RoutingState {
    /// An account's preferences, sorted by name.
    public func preferences(of agent: AgentID) -> [AccountPreference] {
        records.preferences[agent] ?? []
    }

    /// Applies `PreferenceCommand.setPreferences`.
    mutating func setPreferences(_ id: AgentID, _ changes: [AccountPreference]) -> Outcome {
        guard deskSlots[id] != nil else { return .refused(.notFound) }
        guard lifecycle(of: .agent(id)) != .deleted else { return .refused(.invalid("deleted")) }
        guard changes.count <= AccountPreference.maxCount, changes.allSatisfy(\.isValid) else {
            return .refused(.invalid("preferences"))
        }
        var merged = preferences(of: id)
        for change in changes {
            merged.removeAll { $0.name == change.name }
            if !change.value.isEmpty { merged.append(change) }
        }
        guard merged.count <= AccountPreference.maxCount else {
            return .refused(.invalid("preferences"))
        }
        merged.sort { $0.name < $1.name }
        guard merged != preferences(of: id) else { return .done(id: id.rawValue) }
        records.preferences[id] = merged.isEmpty ? nil : merged
        draft.applied.write(
            .preferences, id.rawValue, as: merged.isEmpty ? nil : merged.encodedAlone())
        return .done(id: id.rawValue)
    }
}
