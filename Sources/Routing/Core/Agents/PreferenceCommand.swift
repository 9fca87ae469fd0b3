import Wire

/// The commands for an account's console preferences and canned replies.
public enum PreferenceCommand: Hashable, Sendable {
    /// Changes some of an account's preferences.
    case setPreferences(AgentID, [AccountPreference])
    /// Adds a canned reply to an account, or edits one. The outcome is its ID.
    case saveReply(AgentID, replacing: PersonalReplyID?, CannedReply)
    /// Deletes one of an account's canned replies, if it exists.
    case deleteReply(AgentID, PersonalReplyID)
}

extension Command {
    /// A command for an account's console preferences or canned replies.
    public static func preferences(_ command: PreferenceCommand) -> Command { Command(command) }
}

extension PreferenceCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .setPreferences(let id, _): CommandTraits(.third, by: id)
        case .saveReply(let id, _, _), .deleteReply(let id, _): CommandTraits(.seventh, by: id)
        }
    }

    var forJournal: Command {
        switch self {
        case .setPreferences, .saveReply, .deleteReply: .advance
        }
    }

    var customerTraces: [CustomerTrace] { [] }
    func evictedSessions(in state: RoutingState) -> [SessionID] { [] }
    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .setPreferences(let id, let changes): return state.setPreferences(id, changes)
        case .saveReply(let id, let old, let content):
            return state.saveReply(content, of: id, replacing: old)
        case .deleteReply(let id, let reply):
            state.deleteReplies(of: id, only: reply)
            return .done(id: reply.rawValue)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case setPreferences = 160
        case saveReply = 162
        case deleteReply = 163
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .setPreferences(let id, let changes): put(.setPreferences, id, changes, into: &writer)
        case .saveReply(let id, let old, let content):
            put(.saveReply, id, old, content, into: &writer)
        case .deleteReply(let id, let reply): put(.deleteReply, id, reply, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .setPreferences: self = .setPreferences(try r.take(), try r.take())
        case .saveReply: self = .saveReply(try r.take(), replacing: try r.take(), try r.take())
        case .deleteReply: self = .deleteReply(try r.take(), try r.take())
        }
    }
}
