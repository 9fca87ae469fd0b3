import Routing
import Telegram

// Telegram also reports a reaction as an edit. Without the original to compare, only the message's
// age can show that nothing has changed.
extension Message {
    /// How long Telegram lets a customer edit a message.
    private static let editableSeconds: Int64 = 48 * 3_600

    fileprivate func isTooOldToEdit(at now: LogTime) -> Bool {
        let editedAt = editDate.flatMap { MessageContext.lateTime($0, now: now) } ?? now
        return date < editedAt.milliseconds / 1000 - Self.editableSeconds
    }
}

extension IncomingUpdate {
    /// Whether it is an edit of a message that its customer can no longer edit.
    func isOldEdit(at now: LogTime) -> Bool {
        if case .editedMessage(let message) = update.content {
            return message.isTooOldToEdit(at: now)
        }
        return chatUpdate?.isOldEdit(at: now) == true
    }
}

extension ChatUpdate {
    /// Whether it is an edit of a message that a client can no longer edit.
    func isOldEdit(at now: LogTime) -> Bool {
        guard case .message(let message, isEdit: true) = self,
            case .written(let written) = message.content
        else { return false }
        return written.isTooOldToEdit(at: now)
    }
}

extension InboundUpdate {
    /// The update, with a customer's edit marked so that it opens no session.
    var asAside: InboundUpdate {
        guard case .edit(var message) = content else { return self }
        var (update, context) = (self, message.extras.context ?? MessageContext())
        context.addressing = .aside
        message.extras.context = context
        update.content = .edit(message)
        return update
    }
}
