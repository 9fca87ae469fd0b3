import Wire

/// The commands for mentions in team notes.
public enum MentionCommand: Hashable, Sendable {
    /// Writes a team note that mentions colleagues, all of whom must be able to see the session.
    case mention(SessionID, by: AgentID, text: Text, colleagues: [AgentID])
    /// Marks one of an agent's mentions as read.
    case markRead(AgentID, index: Int64)
}

extension Command {
    /// A command for mentions in team notes.
    public static func mentions(_ command: MentionCommand) -> Command { Command(command) }
}

extension MentionCommand: CommandFamily {
    var traits: CommandTraits {
        switch self {
        case .mention(_, let by, _, _), .markRead(let by, _): CommandTraits(.fourth, by: by)
        }
    }

    var forJournal: Command { .advance }

    var customerTraces: [CustomerTrace] {
        switch self {
        case .mention(let id, _, _, _): [.session(id)]
        case .markRead: []
        }
    }

    func evictedSessions(in state: RoutingState) -> [SessionID] {
        guard case .mention(let id, _, _, _) = self else { return [] }
        return [id].filter(state.isEvicted)
    }

    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        switch self {
        case .mention(let id, let by, let text, let colleagues):
            state.addRemark(id, by: by, text, mentioning: colleagues)
        case .markRead(let agent, let index): state.readMention(index, of: agent)
        }
    }

    enum Tag: UInt8, CaseIterable {
        case mention = 173
        case markRead = 174
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .mention(let id, let by, let text, let colleagues):
            put(.mention, id, by, text, colleagues, into: &writer)
        case .markRead(let agent, let index): put(.markRead, agent, index, into: &writer)
        }
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        switch tag {
        case .mention:
            self = .mention(
                try r.take(), by: try r.take(), text: try r.take(), colleagues: try r.take())
        case .markRead: self = .markRead(try r.take(), index: try r.take())
        }
    }
}
