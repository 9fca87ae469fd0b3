import Wire

// How the messages of a program enter a history.
extension RoutingState {
    /// Applies `BotCallCommand.record` for a call that Telegram has carried out.
    mutating func recordCall(_ message: BotMessage, in chat: Chat) -> Outcome {
        if level.has(.streamedAnswers), message.action == .edited,
            let id = replaceItem(by: message, in: chat)
        {
            return .done(id: id.rawValue)
        }
        let preview = message.action == .sent ? (text: message.text, kind: message.kind) : nil
        guard let id = recordForBot(.bot(message), preview: preview, in: chat) else {
            return .refused(.notFound)
        }
        if level.has(.programDeletions), message.action == .deleted {
            hideDeleted(message.messageID, in: chat)
        }
        return .done(id: id.rawValue)
    }

    /// Writes an edit over the item of its message. Returns nil if it needs an item of its own.
    private mutating func replaceItem(by edit: BotMessage, in chat: Chat) -> SessionID? {
        guard lifecycle(of: .project(chat.project)) == .active, chat.user.rawValue > 0,
            var session = latest[chat].flatMap({ sessions[$0] })
        else { return nil }
        guard !session.recentBotMessages.isOutdated(edit) else { return session.id }
        guard
            let old = session.recentBotMessages.item(
                replacedBy: edit, historyCount: session.historyCount, at: now.time)
        else { return nil }
        var version = edit
        (version.action, version.editedAt) = (old.action, edit.editedAt ?? now.time)
        // Search and consoles recognise the new version by its index.
        let item = HistoryItem(index: now.index, at: old.at, what: .bot(version), decision: nil)
        write(item, session.id, ordinal: old.ordinal)
        noteRecorded(version, replacing: old, in: &session)
        store(session)
        return session.id
    }

    /// Remembers the item of a message, and keeps the session's preview of it current.
    func noteRecorded(
        _ message: BotMessage, replacing old: RecentBotMessages.Entry? = nil,
        in session: inout Session
    ) {
        guard level.has(.streamedAnswers) else { return }
        if level.has(.unsharedMessages), session.chatKind == .bot,
            [.sent, .edited].contains(message.action)
        {
            session.unsharedMessages.remove(message.messageID)
        }
        session.recentBotMessages.note(
            message, replacing: old, historyCount: session.historyCount, at: now.time)
        if message.action == .sent, old == nil {
            if session.previewsBot { session.recentBotMessages.previewedID = message.messageID }
        } else if message.action != .deleted, let last = session.last, last.from == .bot,
            session.recentBotMessages.isPreviewed(message)
        {
            session.recentBotMessages.previewedID = message.messageID
            session.last = Session.Preview(
                of: message.text, kind: message.kind, at: last.at, from: .bot, level: level)
        }
    }
}
