import Wire

// An edit that no agent and no bot would see counts as a new message to the team (level 6).
extension RoutingState {
    /// Whether an update is an edit that somebody must see.
    func isEditedRequest(_ update: InboundUpdate) -> Bool {
        guard level.has(.unseenEdits), case .edit(let message) = update.content else {
            return false
        }
        return message.isCorrection && message.extras.addressing != .aside
            && update.verdict?.action != .block && !isBarred(message.user, of: update.project)
    }

    /// Takes an edit while no person has the chat. Nil if it is an ordinary edit in the latest
    /// session. `asks` says why the bot passes it on to a person, if it does.
    mutating func editOutsideSession(
        _ message: InboundMessage, of update: InboundUpdate, asks: HandoverCause?, in slot: Int
    ) -> Outcome? {
        guard message.isCorrection, let chat = update.chat, !isWithPerson(chat) else { return nil }
        if message.extras.addressing == .aside {
            let item = HistoryItem.Edited(
                messageID: message.messageID, text: message.text, kind: message.kind,
                fileID: message.fileID, extras: message.extras)
            return note(.edited(item), update.verdict, message.user, message.extras, in: slot)
        }
        // A client in a group may add a mention that they forgot.
        guard isEditedRequest(update),
            message.extras.addressing == .toTeam || wouldMissEdit(in: chat, asks: asks)
        else { return nil }
        // Further edits join the open session, where the flood limit applies.
        var arrival = Arrival(
            message: message, verdict: update.verdict, update: update.updateID,
            skipsFloodLimit: true, reading: nil)
        (arrival.isEdit, arrival.message.start) = (true, nil)
        return .done(id: receive(&arrival, in: slot).rawValue)
    }

    /// Whether an edit that joined the latest session would not reach the reader that it needs.
    private func wouldMissEdit(in chat: Chat, asks: HandoverCause?) -> Bool {
        let isForBot = botGetsEdits(in: chat)
        if isForBot, asks == nil { return false }
        guard let session = latest[chat].flatMap({ sessions[$0] }) else { return true }
        guard session.state == .completed else { return false }
        // The handover reopens such a session, but for a command only while a message would.
        if session.hadOnlyBotConversation { return asks == .command }
        return isForBot || !editNotifiesLastAgent(of: session)
    }
}
