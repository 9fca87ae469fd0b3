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
        guard level.has(.programDeletions), message.action == .deleted else { return [] }
        return sessionsReached(byDeleting: message.messageID, in: chat).evicted.map { [$0] } ?? []
    }

    /// Notes a customer's message, so that its session is found if the program deletes it.
    func noteDeletable(_ message: InboundMessage, in session: inout Session, _ slot: Int) {
        if level.has(.programDeletions),
            rooms[slot].project.settings.botProgram.enabled || !session.deletedMessages.isEmpty
        {
            session.deletedMessages.noteMessage(message.messageID)
        }
    }
}
