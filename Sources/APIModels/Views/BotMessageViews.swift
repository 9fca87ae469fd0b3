import Routing
import Telegram
import Wire

extension API {
    /// What the bot did with a message, and the message's buttons.
    struct BotDetails: Encodable {
        struct Button: Encodable {
            var text: String
            var data: String?
            var url: String?

            static func rows(_ buttons: [[BotMessage.Button]]) -> [[Button]] {
                buttons.map { row in
                    row.map {
                        Button(
                            text: $0.text.string, data: $0.data.unlessEmpty,
                            url: $0.url.unlessEmpty)
                    }
                }
            }
        }

        /// Absent after an erasure.
        var messageId: String?
        var action: String
        var buttons: [[Button]]
        /// True if the buttons are a reply keyboard.
        var replyKeyboard: Bool?
        /// True if the refusals after this one are not recorded.
        var lastRefusal: Bool?
    }
}

extension RoutingState {
    /// Shows a message of the bot. Edits and deletions have the same kinds as an agent's.
    func show(_ message: BotMessage, in view: inout API.Item) {
        let action: String
        switch message.action {
        case .sent:
            (view.kind, action, view.number) = ("message", "sent", number(message.messageID))
        case .edited: (view.kind, action) = ("revised", "edited")
        case .deleted: (view.kind, action) = ("deleted", "deleted")
        case .refused: (view.kind, action) = ("refused", "refused")
        }
        view.from = "bot"
        if message.action == .sent, message.editedAt != nil { view.changed = true }
        view.bot = API.BotDetails(
            messageId: number(message.messageID), action: action,
            buttons: API.BotDetails.Button.rows(message.buttons),
            replyKeyboard: message.isReplyKeyboard ? true : nil,
            lastRefusal: message.isLastRefusal ? true : nil)
        guard message.action != .deleted else { return }
        (view.text, view.messageKind) = (message.text.string, message.kind.string)
        view.file = API.File(message.fileID, of: message.kind, message.extras.attachment)
        view.summary = isSummary(message.text, of: message.kind)
        if message.text.isEmpty, message.action != .refused,
            !Message.isSupported(kind: message.kind)
        {
            view.unsupported = true
        }
        show(message.extras, in: &view)
    }
}
