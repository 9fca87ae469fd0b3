import Wire

extension RoutingState {
    /// Hides a message that the program has deleted, in each session that can hold it or an edit.
    mutating func hideDeleted(_ messageID: Int64, in chat: Chat) {
        for var session in sessionsReached(byDeleting: messageID, in: chat).inMemory {
            guard session.deletedMessages.insert(messageID) else { continue }
            session.withholdPreview(of: messageID)
            store(session)
        }
    }

    /// The next evicted session that recording a message of the bot needs.
    func evictedSessions(toRecord message: BotMessage, in chat: Chat) -> [SessionID] {
        if let latest = sessions.evicted.latest(of: chat) { return [latest] }
        guard level >= .fifth, message.action == .deleted else { return [] }
        return sessionsReached(byDeleting: message.messageID, in: chat).evicted.map { [$0] } ?? []
    }

    /// The sessions from the customer's latest back to the one in which a message arrived. The walk
    /// ends early at an evicted session.
    private func sessionsReached(byDeleting messageID: Int64, in chat: Chat)
        -> (inMemory: [Session], evicted: SessionID?)
    {
        var found: [Session] = []
        var next = latest[chat]
        while let id = next, found.count < DeletedMessages.Limits.sessions {
            if isEvicted(id) { return (found, id) }
            guard let session = sessions[id] else { break }
            found.append(session)
            next = session.deletedMessages.mayPrecede(messageID) ? sessionBefore(session) : nil
        }
        return (found, nil)
    }

    /// Notes a customer's message, so that its session is found if the program deletes it.
    func noteDeletable(_ message: InboundMessage, in session: inout Session, _ slot: Int) {
        if level >= .fifth,
            rooms[slot].project.settings.botProgram.enabled || !session.deletedMessages.isEmpty
        {
            session.deletedMessages.noteMessage(message.messageID)
        }
    }
}
