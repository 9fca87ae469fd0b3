/// The sessions that erasures concern. Derived from the rows, and never stored.
///
/// `Session.previous` cannot list them: feature level 1 did not record it, and an erasure under way
/// splits a customer's sessions between two chats.
struct ErasedSessions: Equatable, Sendable {
    /// A pseudonym's chat has the erased sessions. A customer's own chat has those that an erasure
    /// under way has not reached yet. No set is empty.
    private var ofChat: [Chat: OrderedSet<SessionID>] = [:]

    subscript(chat: Chat) -> OrderedSet<SessionID>? { ofChat[chat] }

    mutating func insert(_ id: SessionID, of chat: Chat) {
        ofChat[chat, default: OrderedSet()].insert(id)
    }

    mutating func remove(_ id: SessionID, of chat: Chat) {
        ofChat[chat]?.remove(id)
        if ofChat[chat]?.isEmpty == true { ofChat[chat] = nil }
    }
}

extension RoutingState {
    /// The sessions of an erasure that are in memory, oldest first, including those it has reached.
    public func sessions(of erasure: Erasure) -> [SessionID] {
        [erasure.chat, Chat(project: erasure.project, user: erasure.pseudonym)]
            .flatMap { $0.flatMap { erasures.sessions[$0] }?.ascending() ?? [] }
            .filter { $0.rawValue < erasure.id.rawValue }.sorted()
    }

    /// Lists the sessions before a customer's latest one, when an erasure begins.
    mutating func listSessionsToErase(before last: Session) {
        var session = last
        while let id = session.previous ?? retention.predecessors[session.id],
            let earlier = sessions[id], earlier.chat == last.chat
        {
            erasures.sessions.insert(id, of: last.chat)
            session = earlier
        }
    }

    /// Lists the sessions that erasures under way have not reached, after loading.
    mutating func listSessionsToErase() {
        let chats = Set(erasures.list.compactMap(\.chat))
        guard !chats.isEmpty else { return }
        for loaded in unplacedSessions where !loaded.isOpen {
            let session = sessions[loaded.id]!
            guard chats.contains(session.chat), isForgotten(session) else { continue }
            erasures.sessions.insert(session.id, of: session.chat)
        }
    }

    /// Whether a session still names the customer of an erasure under way. If the erasure finished
    /// then, only nodes that restart would take that session for the customer's latest.
    func hasSessionsLeft(_ erasure: Erasure) -> Bool {
        guard let oldest = erasure.chat.flatMap({ erasures.sessions[$0]?.first }) else {
            return false
        }
        return oldest.rawValue < erasure.id.rawValue
    }

    /// Before level 4, an erasure can finish with sessions left. A restart would not list them.
    mutating func unlistSessionsLeft(by erasure: Erasure) {
        guard let chat = erasure.chat, let left = erasures.sessions[chat] else { return }
        for id in left.ascending() where !isForgotten(sessions[id]!) {
            erasures.sessions.remove(id, of: chat)
        }
    }
}

extension Erasure {
    /// The customer's chat, while the erasure is under way.
    fileprivate var chat: Chat? { user.map { Chat(project: project, user: $0) } }
}
