import Wire

/// A note as a node has read it, without its text. The state machine has no history to look it up.
public struct NoteReference: Hashable, Sendable {
    let session: SessionID
    let ordinal: Int64
    /// The reader had applied the log up to this index.
    let readAt: Int64
    let index: Int64
    let at: LogTime
    /// Who wrote it.
    public let author: AgentID
    /// Whether it is a private note instead of a team note.
    public let isPrivate: Bool
    let mentions: [AgentID]
    let isDeleted: Bool
}

extension NoteReference: Coded {
    /// The reference to a history item; nil if the item is not a note.
    public init?(_ item: HistoryItem, at ordinal: Int64, in session: SessionID, readAt: Int64) {
        if case .noted(let agent, let change) = item.what {
            (author, isPrivate, mentions) = (agent, true, [])
            isDeleted = change?.isDeletion == true
        } else if case .remarked(let agent, _, let colleagues, let change) = item.what {
            (author, isPrivate, mentions) = (agent, false, colleagues)
            isDeleted = change?.isDeletion == true
        } else {
            return nil
        }
        (self.session, self.ordinal, self.readAt) = (session, ordinal, readAt)
        (index, at) = (item.index, item.at)
    }

    package func encode(into writer: inout ByteWriter) {
        writer.put(session)
        writer.put(ordinal)
        writer.put(readAt)
        writer.put(index)
        writer.put(at)
        writer.put(author)
        writer.put(isPrivate)
        writer.put(mentions)
        writer.put(isDeleted)
    }

    package init(from r: inout ByteReader) throws(WireError) {
        self.init(
            session: try r.take(), ordinal: try r.take(), readAt: try r.take(),
            index: try r.take(), at: try r.take(), author: try r.take(), isPrivate: try r.take(),
            mentions: try r.take(), isDeleted: try r.take())
    }
}

/// The command that edits or deletes a note (level 6).
public struct NoteCommand: Hashable, Sendable {
    let note: NoteReference
    let agent: AgentID
    /// Nil deletes the note.
    let text: Text?
}

extension Command {
    /// Replaces a note's text, or deletes the note if `text` is nil.
    public static func changeNote(_ note: NoteReference, by agent: AgentID, to text: Text?)
        -> Command
    {
        Command(NoteCommand(note: note, agent: agent, text: text))
    }
}

extension NoteCommand: CommandFamily {
    var traits: CommandTraits { CommandTraits(.sixth, by: agent) }

    var forJournal: Command { .advance }

    var customerTraces: [CustomerTrace] { [.session(note.session), .removedNote] }

    func evictedSessions(in state: RoutingState) -> [SessionID] {
        [note.session].filter(state.isEvicted)
    }

    func replacingCustomers(at index: Int64, _ replace: CustomerReplacement) -> Self { self }

    func apply(to state: inout RoutingState) -> Outcome {
        state.changeNote(note, by: agent, to: text)
    }

    enum Tag: UInt8, CaseIterable {
        case change = 250
    }

    func encode(into writer: inout ByteWriter) { put(.change, note, agent, text, into: &writer) }

    init(_ tag: Tag, from r: inout ByteReader) throws(WireError) {
        self.init(note: try r.take(), agent: try r.take(), text: try r.take())
    }
}
