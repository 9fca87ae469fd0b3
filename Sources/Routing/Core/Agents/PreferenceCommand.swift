import Wire

/// The commands for an account's console preferences.
public enum PreferenceCommand: Hashable, Sendable {
    /// Changes some of an account's preferences.
    case setPreferences(AgentID, [AccountPreference])
}

extension Command {
    /// A command for an account's console preferences.
    public static func preferences(_ command: PreferenceCommand) -> Command { Command(command) }
}

extension PreferenceCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .setPreferences(let id, _): CommandTraits(.third, by: id)
        }
    }

    var forJournal: Command {
        switch self {
        case .setPreferences: .advance
        }
    }

    var customerTraces: [CustomerTrace] { [] }
    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .setPreferences(let id, let changes): state.setPreferences(id, changes)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case setPreferences = 160
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .setPreferences(let id, let changes): put(.setPreferences, id, changes, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .setPreferences: self = .setPreferences(try r.take(), try r.take())
        }
    }
}
