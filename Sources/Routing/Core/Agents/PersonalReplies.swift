import Wire

/// Identifies a personal canned reply.
public struct PersonalReplyID: Identifier {
    /// The log index that created it.
    public let rawValue: Int64
    /// The reply with this number.
    @inlinable public init(_ rawValue: Int64) { self.rawValue = rawValue }
}

extension PersonalReplyID: Coded {}

/// A canned reply that belongs to one account, in all its projects. It has no files.
public struct PersonalReply: Hashable, Sendable {
    /// The most replies of an account.
    public static let maxCount = 50

    /// Stays the same when the reply is edited.
    public let id: PersonalReplyID
    /// Its name and text.
    public let content: CannedReply
}

extension RoutingState {
    /// An account's canned replies, oldest first.
    public func personalReplies(of agent: AgentID) -> [PersonalReply] {
        records.personalReplies[agent] ?? []
    }

    /// Applies `PreferenceCommand.saveReply`.
    mutating func saveReply(
        _ content: CannedReply, of agent: AgentID, replacing old: PersonalReplyID?
    ) -> Outcome {
        guard deskSlots[agent] != nil else { return .refused(.notFound) }
        guard lifecycle(of: .agent(agent)) != .deleted else { return .refused(.invalid("deleted")) }
        var replies = personalReplies(of: agent).filter { $0.id != old }
        guard old == nil || replies.count < personalReplies(of: agent).count else {
            return .refused(.notFound)
        }
        var book = DeskBook()
        book.canned = [CannedReply(name: content.name, text: content.text)]
        guard book.refusal == nil else { return .refused(.invalid("a blank personal reply")) }
        guard !replies.contains(where: { $0.content.name == content.name }) else {
            return .refused(.invalid("the name of a personal reply"))
        }
        guard replies.count < PersonalReply.maxCount else {
            return .refused(.invalid("the personal replies"))
        }
        let saved = PersonalReply(id: old ?? PersonalReplyID(now.index), content: book.canned[0])
        replies.append(saved)
        records.personalReplies[agent] = replies.sorted { $0.id < $1.id }
        draft.applied.write(
            .personalReply, agent.rawValue, saved.id.rawValue, as: content.encodedAlone())
        return .done(id: saved.id.rawValue)
    }

    /// Deletes one of an account's replies, or all of them for nil.
    mutating func deleteReplies(of agent: AgentID, only id: PersonalReplyID? = nil) {
        let replies = personalReplies(of: agent)
        let kept = replies.filter { id != nil && $0.id != id }
        for reply in replies where id == nil || reply.id == id {
            draft.applied.write(.personalReply, agent.rawValue, reply.id.rawValue, as: nil)
        }
        records.personalReplies[agent] = kept.isEmpty ? nil : kept
    }
}
