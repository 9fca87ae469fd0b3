import Wire

/// A note that its author alone may read: the value of a note row.
public struct PrivateNote: Hashable, Sendable {
    /// Who wrote it, and alone reads it.
    public let author: AgentID
    /// The log index at which it was written; the session's history names it at the same.
    public let index: Int64
    /// About which session.
    public let session: SessionID
    /// When.
    public let at: LogTime
    /// The text.
    public let text: Text

    /// Longest text, in bytes; of a remark, too.
    public static let maxBytes = 4096

    init(author: AgentID, index: Int64, session: SessionID, at: LogTime, text: Text) {
        self.author = author
        self.index = index
        self.session = session
        self.at = at
        self.text = text
    }

    func encoded() -> [UInt8] {
        var writer = ByteWriter(capacity: 16 + text.utf8.count)
        writer.put(session)
        writer.put(at)
        writer.text(text)
        return writer.bytes
    }

    /// The note of a row.
    public init(author: AgentID, index: Int64, value: [UInt8]) throws(WireError) {
        var reader = ByteReader(value)
        self.init(
            author: author, index: index, session: try reader.take(), at: try reader.take(),
            text: try reader.take())
        try reader.expectEnd()
    }
}

// What agents write about a session, for themselves or for each other; customers see none of it.
extension RoutingState {
    /// Writes a private note: the history tells that there is one and by whom, never what it says.
    mutating func addNote(_ id: SessionID, by agent: AgentID, _ text: Text) -> Outcome {
        guard canSee(agent, id), var session = sessions[id] else { return .refused(.notFound) }
        guard !isForgotten(session) else { return .refused(.wrongState) }
        guard isWritable(text) else { return .refused(.invalid("text")) }
        let note = PrivateNote(
            author: agent, index: now.index, session: id, at: now.time, text: text)
        draft.applied.write(.note, agent.rawValue, now.index, as: note.encoded())
        record(.noted(by: agent), in: &session)
        store(session)
        return .done(id: now.index)
    }

    /// Writes a remark for all who see the session.
    mutating func addRemark(
        _ id: SessionID, by agent: AgentID, _ text: Text, mentioning colleagues: [AgentID] = []
    ) -> Outcome {
        guard canSee(agent, id), var session = sessions[id] else { return .refused(.notFound) }
        guard !isForgotten(session) else { return .refused(.wrongState) }
        guard isWritable(text) else { return .refused(.invalid("text")) }
        guard canMention(colleagues, in: session) else { return .refused(.invalid("mentions")) }
        for colleague in colleagues where colleague != agent {
            addMention(of: colleague, in: session)
            notify(colleague, of: .mention, in: session)
        }
        record(.remarked(by: agent, text: text, mentions: colleagues), in: &session)
        store(session)
        return .done(id: now.index)
    }

    /// Overwrites a note with a new text, or with none to delete it.
    mutating func changeNote(_ note: NoteReference, by agent: AgentID, to text: Text?) -> Outcome {
        guard canSee(agent, note.session), var session = sessions[note.session],
            note.ordinal >= 0, note.ordinal < session.historyCount
        else { return .refused(.notFound) }
        let mayRemove = !note.isPrivate && isManager(agent, of: session.project)
        guard agent == note.author || (text == nil && mayRemove) else {
            return .refused(.forbidden)
        }
        guard !isForgotten(session), !note.isDeleted else { return .refused(.wrongState) }
        if let text, !isWritable(text) { return .refused(.invalid("text")) }
        // An edit must not bring back a note that was deleted after it was read.
        guard text == nil || session.noteChangedIndex <= note.readAt else {
            return .refused(.versionConflict(owner: session.owner, version: session.version))
        }
        let change = NoteChange(by: agent, index: now.index, at: now.time, isDeletion: text == nil)
        let what: HistoryItem.What
        if note.isPrivate {
            let row = text.map {
                PrivateNote(
                    author: agent, index: note.index, session: note.session, at: note.at, text: $0)
            }
            draft.applied.write(.note, agent.rawValue, note.index, as: row?.encoded())
            what = .noted(by: agent, change: change)
        } else if let text {
            what = .remarked(by: note.author, text: text, mentions: note.mentions, change: change)
        } else {
            for colleague in note.mentions {
                removeMentions(of: colleague) { $0.index == note.index }
            }
            what = .remarked(by: note.author, text: "", change: change)
        }
        let item = HistoryItem(index: note.index, at: note.at, what: what)
        write(item, session.id, ordinal: note.ordinal)
        session.noteChangedIndex = now.index
        store(session)
        return .done(id: note.index)
    }

    /// Sets and removes tags. Those to set must be in the project's book; who may answer in the
    /// project or manages it tags what they see.
    mutating func setTags(
        _ id: SessionID, by agent: AgentID, add: [Text], remove: [Text]
    ) -> Outcome {
        guard canSee(agent, id), var session = sessions[id] else { return .refused(.notFound) }
        guard !isForgotten(session) else { return .refused(.wrongState) }
        guard canReply(agent, session.project) || isManager(agent, of: session.project) else {
            return .refused(.forbidden)
        }
        let before = tags(of: id)
        let known = Set(deskBook(of: session.project).tags + before)
        guard add.allSatisfy(known.contains) else {
            return .refused(.invalid("a tag that the project does not have"))
        }
        var after = before.filter { !remove.contains($0) }
        var present = Set(after)
        for tag in add where present.insert(tag).inserted { after.append(tag) }
        guard after.count <= DeskBook.Limits.tagsPerSession else {
            return .refused(.invalid("too many tags"))
        }
        guard after != before else { return .done(id: id.rawValue) }
        records.tags[id] = after.isEmpty ? nil : after
        draft.applied.write(.tags, id.rawValue, as: after.isEmpty ? nil : after.encodedAlone())
        record(
            .tagged(
                by: agent, added: after.filter { !before.contains($0) },
                removed: before.filter { !after.contains($0) }), in: &session)
        didTag(session, by: agent, before: before)
        store(session)
        return .done(id: id.rawValue)
    }

    private func isWritable(_ text: Text) -> Bool {
        text.utf8.count <= PrivateNote.maxBytes && !text.messageParts.isEmpty
    }
}
