import Wire

/// What answers a customer's request, besides an agent's reply. The rule lists what counts, so that
/// any other message of the team, including a kind that Telegram adds, leaves the wait running.
package enum AnswerRule {
    /// Texts, files and voice messages. An `animation` is a GIF, which people use like a sticker.
    private static let kinds: [Text] = [
        "text", "rich_message", "photo", "video", "audio", "document", "voice", "video_note",
    ]

    /// Whether a message that the team wrote in Telegram answers the session's newest request.
    package static func accepts(
        _ message: InboundMessage, from sender: Staff, update: Int64, in session: Session,
        at level: FeatureLevel
    ) -> Bool {
        // Telegram can deliver it after a message that the customer wrote later.
        guard sender.role.answers, !session.isOutdated(update) else { return false }
        return !level.has(.telegramAnswerRule) || hasAnsweringContent(message)
    }

    /// Whether a message has a listed kind, and its sender wrote it for the customer.
    static func hasAnsweringContent(_ message: InboundMessage) -> Bool {
        let context = message.extras.context
        return kinds.contains(message.kind) && context?.forwardedFrom == nil
            && context?.addressing != .aside
    }
}
