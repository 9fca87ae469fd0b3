// A customer waits from their oldest unanswered message until an agent answers. Automatic messages,
// transfers and further messages neither end nor restart the wait. A snooze suspends it.
extension Session {
    /// When the oldest unanswered message arrived; nil if the customer is not waiting.
    public var unansweredSince: LogTime? {
        isAnswered || isSnoozed || state == .completed || state == .bot ? nil : waitStart
    }

    /// Whether the customer edited a message after the session was completed.
    public var isEditedAfterCompletion: Bool {
        guard let completedAt, let editedAt else { return false }
        return completedAt < editedAt
    }

    /// The start of the present or latest wait.
    package var waitStart: LogTime { laterWaitStart ?? place }
}

extension InboundMessage {
    /// Whether this edit changes what the customer said. Reactions and the movements of a live
    /// location arrive as edits too.
    package var isCorrection: Bool {
        if case .location = extras.enclosure { return false }
        return kind != HistoryItem.Edited.reactionKind
    }
}
