import Wire

/// The command that gives a session a `Suggestion` (level 6).
struct SuggestionCommand: Hashable, Sendable {
    let session: SessionID
    let agent: AgentID
    let text: Text
    let seen: Int64?
}

extension Command {
    /// Offers a draft to a session's agent. `seen` is the log index up to which its author had read
    /// the session; nil stands for the present. The outcome has the suggestion's ID.
    public static func suggest(_ text: Text, in session: SessionID, by agent: AgentID, seen: Int64?)
        -> Command
    {
        Command(SuggestionCommand(session: session, agent: agent, text: text, seen: seen))
    }
}

extension SuggestionCommand: CommandFamily {
    var traits: CommandTraits { CommandTraits(.sixth, by: agent) }
    var forJournal: Command { .advance }
    var customerTraces: [CustomerTrace] { [.session(session)] }

    func evictedSessions(in state: RoutingState) -> [SessionID] {
        [session].filter(state.isEvicted)
    }

    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        guard var session = state.sessions[session], state.canSee(agent, session) else {
            return .refused(.notFound)
        }
        guard !session.hasEnded else { return .refused(.wrongState) }
        guard (1...Suggestion.maxBytes).contains(text.utf8.count) else {
            return .refused(.invalid("text"))
        }
        let index = state.now.index
        let new = Suggestion(
            index: index, agent: agent, text: text, seen: min(seen ?? index, index))
        // A slow request must not replace the suggestion for a newer message.
        if let old = session.suggestion, new.seen < min(old.seen, session.writtenIndex) {
            return .refused(.customerWrote)
        }
        session.suggestion = new
        state.store(session)
        return .done(id: index)
    }

    enum Tag: UInt8, CaseIterable {
        case suggest = 251
    }

    func encode(into writer: inout ByteWriter) {
        put(.suggest, session, agent, text, seen, into: &writer)
    }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        self.init(
            session: try r.take(), agent: try r.take(), text: try r.take(), seen: try r.take())
    }
}
