// Which evicted sessions a command or a request needs, and a state for reading them.
extension RoutingState {
    /// How many sessions are evicted.
    public var evictedSessionCount: Int { sessions.evicted[.all].count }

    /// Whether a session exists only on disk.
    public func isEvicted(_ id: SessionID) -> Bool {
        !sessions.evicted.isEmpty && sessions.row(of: id) == nil
            && sessions.evicted.stub(of: id) != nil
    }

    /// Whether the state has a checksum of an evicted session. Feature level 4 recorded none.
    public func hasChecksum(_ id: SessionID) -> Bool { sessions.evicted.checksum(of: id) != nil }

    /// Whether these are the current rows of an evicted session, as far as the state can tell.
    public func isCurrent(_ rows: EvictedSession) -> Bool {
        if let checksum = sessions.evicted.checksum(of: rows.id) {
            return checksum == rows.checksum
        }
        return rows.session.map(matchesIndex) == true && rows.decodedTags != nil
    }

    /// Whether a session that was restored after a log index has been evicted again.
    public func hasEvictedAgain(after index: Int64) -> Bool { restorations.outdatedBefore > index }

    /// The evicted sessions that must be restored before a command can be applied. Restoring them
    /// can reveal more. A direct command that looks up a completed session must be listed here, or
    /// name it in its `CommandTraits.target`.
    public func evictedSessions(neededBy command: Command) -> [SessionID] {
        guard !sessions.evicted.isEmpty else { return [] }
        switch command {
        case .update(let update):
            if case .deletion(_, let ids) = update.content, let chat = update.chat,
                sessions.evicted.latest(of: chat) == nil, let oldest = ids.min()
            {
                return sessionsReached(byDeleting: oldest, in: chat).evicted.map { [$0] } ?? []
            }
            var ids = update.chat.flatMap(sessions.evicted.latest).map { [$0] } ?? []
            if case .message(let message) = update.content, let key = message.start?.clickKey,
                let first = evictedStart(of: key), !ids.contains(first)
            {
                ids.append(first)
            }
            return ids + evictedFeatureSessions(neededBy: update, besides: ids)
        case .clicks(let clicks): return clicks.compactMap { evictedStart(of: $0.key) }
        case .bar(let user, let project, _, _, _):
            return customersTold(ofBlock: Chat(project: project, user: user)).compactMap {
                sessions.evicted.latest(of: Chat(project: project, user: $0))
            }
        case .through(_, let command), .ifUnchanged(_, let command):
            return evictedSessions(neededBy: command)
        case .addNote(let id, _, _), .addRemark(let id, _, _), .setTags(let id, _, _, _),
            .revise(let id, _, _, _, _):
            return [id].filter(isEvicted)
        case .family(let family):
            let ids = family.base.evictedSessions(in: self)
            if !ids.isEmpty { return ids }
        default: break  // The others name their session in their traits, if they have one.
        }
        switch command.traits.target {
        case .session(let id), .reply(let id): return [id].filter(isEvicted)
        case .setting, nil: return []
        }
    }

    private func evictedStart(of key: ClickKey) -> SessionID? {
        sessions.evicted.sessions(startedBy: key).first.flatMap { first in
            started[key].map { $0 < first } ?? false ? nil : first
        }
    }

    /// Walks from a session to the customer's earlier ones, through at most `limit` sessions and
    /// not beyond `oldest`. Returns the first that is evicted and not borrowed.
    public func firstUnread(
        from id: SessionID, limit: Int, oldest: SessionID = SessionID(0)
    ) -> SessionID? {
        var next: SessionID? = id
        var chat: Chat?
        for _ in 0..<limit {
            guard let id = next, id >= oldest else { break }
            guard let session = sessions[id] else { return isEvicted(id) ? id : nil }
            guard chat ?? session.chat == session.chat else { break }
            chat = session.chat
            next = session.previous ?? legacyPredecessor(of: id)
        }
        return nil
    }

    /// A copy in which these evicted sessions can be read like the others. It is only for reading:
    /// a command would have another effect on it than on the other nodes.
    public func borrowing(_ rows: [SessionID: EvictedSession]) -> RoutingState {
        var state = self
        state.sessions.borrowed = rows
        return state
    }
}

extension Command {
    /// The sessions that a command of session retention deletes; nil for other commands.
    public var expiringSessions: [SessionID]? {
        if case .expireSessions(let ids, _)? = of(RetentionCommand.self) { return ids }
        if case .foldSessions(let expiry, _)? = of(TotalsCommand.self) { return expiry.sessions }
        return nil
    }
}
