import Wire

// From level 5, a broadcast reaches a customer without restoring their evicted session. The batch
// has an excerpt of the session, the message has no history item, and its result waits in
// `EvictedResults` until the session is restored for another reason.

/// What broadcasts have added to evicted sessions, in about ten bytes for each.
struct EvictedResults: Equatable, Sendable {
    /// The major key of a list's pages. Each list has pairs of a session and a value.
    enum List: Int64 {
        /// The last broadcast that arrived or may have arrived.
        case broadcast = 1
        /// Its time in milliseconds.
        case time = 2
        /// The raw value of an `Unreachable`.
        case unreachable = 3
        /// Telegram's ID of the last message, if the project's bot may see it (level 6).
        case sharedID = 4
    }

    /// No list is empty.
    var lists: [List: PackedPairs] = [:]

    subscript(list: List, id: SessionID) -> Int64? { lists[list]?.values(of: id.rawValue).first }

    func receipt(of id: SessionID) -> BroadcastReceipt? {
        guard let broadcast = self[.broadcast, id], let time = self[.time, id] else { return nil }
        return BroadcastReceipt(
            broadcast: BroadcastID(broadcast), at: LogTime(milliseconds: time),
            session: BroadcastReceipt.noSession)
    }

    mutating func load(_ row: LoadedRow) throws(WireError) {
        guard let list = List(rawValue: row.major) else {
            throw WireError(.badValue("list"), offset: 0)
        }
        try lists[list, default: PackedPairs()].load(firstKey: row.minor, bytes: row.value)
    }
}

extension RoutingState {
    /// The sessions that `queueCommand` reads for a batch, and that must be borrowed.
    public func evictedRecipients(_ users: [TelegramID], of project: ProjectID) -> [SessionID] {
        users.prefix(Broadcast.Limits.batch).compactMap { user in
            isExcludedFromBroadcasts(user, of: project)
                ? nil : sessions.evicted.latest(of: Chat(project: project, user: user))
        }
    }

    /// The command that queues a broadcast's next batch.
    public func queueCommand(for broadcast: Broadcast, to users: [TelegramID]) -> BroadcastCommand {
        let (id, next) = (broadcast.id, broadcast.progress.next)
        guard level.has(.broadcastsWithoutRestore) else { return .queue(id, from: next, users) }
        let read = evictedRecipients(users, of: broadcast.project).compactMap { sessions[$0] }
        let excerpts = read.map { EvictedSession($0.id, row: excerpt($0, broadcast), tags: nil) }
        return .queueWithExcerpts(id, from: next, users, excerpts, readAt: now.index)
    }

    /// Whether a broadcast has found a customer unreachable since their session was evicted.
    public func becameUnreachable(_ chat: Chat) -> Bool {
        sessions.evicted.latest(of: chat).flatMap { evictedResults[.unreachable, $0] } != nil
    }

    /// The last broadcast that a customer got or may have got. If their latest session is evicted,
    /// it must be borrowed.
    public func lastBroadcast(of chat: Chat) -> (id: BroadcastID, at: LogTime)? {
        guard let id = latestSession(project: chat.project, user: chat.user),
            let receipt = evictedResults.receipt(of: id) ?? sessions[id]?.broadcastMark.receipt
        else { return nil }
        return (receipt.broadcast, receipt.at)
    }

    /// Sets or removes one result of an evicted session.
    mutating func setEvictedResult(_ list: EvictedResults.List, of id: SessionID, to value: Int64?)
    {
        features.broadcasts.evicted.lists[list, default: PackedPairs()].set(
            id.rawValue, to: value, rows: (.evictedResults, list.rawValue), in: &draft.applied)
        if evictedResults.lists[list]!.isEmpty { features.broadcasts.evicted.lists[list] = nil }
    }

    /// Moves its results into a session that is being restored.
    mutating func takeEvictedResults(into session: inout Session) {
        let id = session.id
        if let receipt = evictedResults.receipt(of: id) {
            session.broadcastMark.receipt = receipt
            setEvictedResult(.broadcast, of: id, to: nil)
            setEvictedResult(.time, of: id, to: nil)
        }
        if let messageID = evictedResults[.sharedID, id] {
            session.unsharedMessages.remove(messageID)
            setEvictedResult(.sharedID, of: id, to: nil)
        }
        if let reason = evictedResults[.unreachable, id] {
            session.unreachable = Unreachable(rawValue: UInt8(clamping: reason))
            if level.has(.sessionChangeTimes) { draft.rewritten.append(id) }
            setEvictedResult(.unreachable, of: id, to: nil)
        }
    }

    private var evictedResults: EvictedResults { features.broadcasts.evicted }

    /// The row of a session that has only what the message needs; empty if the customer is skipped.
    private func excerpt(_ session: Session, _ broadcast: Broadcast) -> [UInt8] {
        guard session.unreachable == nil, !session.isKnownOnlyFromBot else { return [] }
        let template = broadcast.content.text.text(for: session.spokenLanguage)
        let pieces = template.utf8.split { "{|}".utf8.contains($0) }
        let (names, zero) = (pieces.map { Text(Array($0)) }, LogTime(milliseconds: 0))
        var part = Session(
            id: session.id, project: session.project, user: session.user, name: "", username: "",
            language: session.spokenLanguage, openedAt: zero, place: zero)
        part.topic = session.topic
        copyPlaceholders(names, from: session, to: &part)
        return part.encoded()
    }
}
