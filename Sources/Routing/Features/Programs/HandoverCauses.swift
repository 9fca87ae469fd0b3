import Wire

// Which of a customer's updates take their chat from a program to a person.
extension RoutingState {
    /// Why an update needs a person; nil if it does not. The ingress decides this, because the
    /// routing journal keeps no text or message ID to decide it from. For an edit, the customer's
    /// latest session must be in memory or borrowed.
    public func handoverCause(of update: InboundUpdate) -> HandoverCause? {
        guard let slot = roomSlots[update.project] else { return nil }
        // Such an edit stands for a reaction.
        if case .edit(let edit) = update.content, edit.extras.addressing == .aside { return nil }
        switch update.content {
        case .message(let message):
            guard level.has(.handoverCommands) || message.kind == "text" else { return nil }
            return rooms[slot].project.settings.hasHandoverCommand(message) ? .command : nil
        case .edit(let message):
            if isEditedRequest(update),
                latestSession(project: update.project, user: message.user) == nil
            {
                return rooms[slot].project.settings.hasHandoverCommand(message)
                    ? .command : nil
            }
            guard level.has(.withheldHandoverMessages), message.isCorrection,
                let chat = update.chat,
                let id = latestSession(project: chat.project, user: chat.user),
                let session = sessions[id], !isWithPerson(chat)
            else { return nil }
            let reachesAgent = session.state == .completed && editNotifiesLastAgent(of: session)
            let isRequest = !level.has(.unseenEdits) || isEditedRequest(update)
            if isRequest, !reachesAgent, session.withholds(editOf: message.messageID) {
                return .freeText
            }
            return rooms[slot].project.settings.hasHandoverCommand(message) ? .command : nil
        case .callback(_, let data): return data == BotButton.agent ? .button : nil
        case .blocked, .unsupported, .staff, .deletion: return nil
        }
    }
}
