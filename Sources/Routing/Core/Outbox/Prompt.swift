import Wire

/// An automatic message of a menu or a rating (level 4).
struct Prompt {
    /// The text in the customer's language, with its placeholders.
    var text: Text
    var entities: [TextEntity] = []
    var keyboard: Keyboard?
    /// A stored file to show with the text.
    var picture: StoredFileID?
    /// The feature to notify when the delivery ends.
    var feature: ButtonPress.Feature?
    /// Whether its last message takes the entry's last outbox ID. A replay of the journal, whose
    /// texts are shorter, then gives that message the same ID and sees its delivery.
    var endsEntry = false

    var formatted: FormattedText {
        get { FormattedText(text, entities) }
        set { (text, entities) = (newValue.text, newValue.entities) }
    }
}

extension RoutingState {
    /// Replaces a text whose placeholders left nothing, because buttons need a message.
    static let blankPrompt: Text = "…"

    /// How many outbox IDs this entry has used.
    var usedParts: Int64 {
        draft.messages.reduce(0) { used, id in
            let (index, number) = id.rawValue.quotientAndRemainder(
                dividingBy: OutboxMessage.partsPerReply)
            return index == now.index ? max(used, number + 1) : used
        }
    }

    /// How many more messages this entry can queue.
    var freeParts: Int { Int(OutboxMessage.partsPerReply - usedParts) }

    /// Queues a prompt for a session in any state; the caller stores the session. A long text is
    /// split, and its last message has the keyboard. Returns the ID of that message, or nil if
    /// nothing was queued because the prompt is empty, or the entry or the chat's outbox is full.
    /// Only private chats get prompts.
    ///
    /// A command numbers its own messages from 0, so a deadline that fires before the command must
    /// not call this. It leaves the prompt to the end of an `advance`, as `tellUntold` does.
    @discardableResult mutating func say(_ prompt: Prompt, in session: inout Session) -> OutboxID? {
        guard session.chatKind == .bot else { return nil }
        var parts = automatic(prompt.formatted, for: session)
        if prompt.picture != nil {
            let fitsCaption = parts.count == 1 && parts[0].text.captionObjection == nil
            if !fitsCaption { parts.insert(FormattedText(""), at: 0) }
        } else if parts.isEmpty, prompt.keyboard?.buttons.isEmpty == false {
            parts = [FormattedText(Self.blankPrompt)]
        }
        guard !parts.isEmpty, parts.count <= freeParts, !isOutboxFull(for: session) else {
            return nil
        }
        var last: OutboxID?
        for (place, part) in parts.enumerated() {
            let endsEntry = prompt.endsEntry && place == parts.count - 1
            let number = endsEntry ? OutboxMessage.partsPerReply - 1 : usedParts
            var message = newMessage(part.text, number: number, by: .automatic, in: session)
            message.entities = part.entities
            if place == 0 { message.picture = prompt.picture }
            if place == parts.count - 1 {
                (message.keyboard, message.feature) = (prompt.keyboard, prompt.feature)
            }
            session.removeContactButton(with: &message)
            keep(message)
            record(message.historyWhat, in: &session)
            last = message.id
        }
        return last
    }

    /// The message that was to remove the contact button may not have arrived.
    mutating func keepContactButton(in chat: Chat) {
        guard var session = latest[chat].flatMap({ sessions[$0] }) else { return }
        session.hasStaleContactButton = true
        store(session)
    }
}
