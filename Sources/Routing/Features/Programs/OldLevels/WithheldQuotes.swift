import Wire

// Telegram puts a copy of the quoted message into a reply, which would show a program what the
// customer wrote to a person. This is the frozen rule of level 5; see `ProgramDisclosure.swift`.
extension RoutingState {
    /// Empties the quoted message in a customer's reply, if it is their own and the program would
    /// not get an edit of it either (level 5). Call it after `inbound` was applied.
    func removeWithheldQuote(from update: inout ProgramUpdate, of inbound: InboundUpdate) {
        switch inbound.content {
        case .message, .edit: break
        case .callback, .blocked, .unsupported, .staff, .deletion: return
        }
        // Message IDs start at 1, so this parses nothing for a customer with no withheld message.
        guard level.has(.withheldHandoverMessages), let chat = inbound.chat,
            !chat.user.isOfConnectedChat,
            let session = latest[chat].flatMap({ sessions[$0] }), session.withholds(editOf: 1),
            let reply = UpdateRedaction.parse(update.fields)?[update.kind.string]
        else { return }
        let shown = Self.withoutWithheldQuote(reply, of: chat.user, session)
        guard shown != reply else { return }
        let whole = JSONValue.object([JSONValue.Member(update.kind, shown)])
        update.fields = Array(whole.serialized().dropFirst().dropLast())
    }

    /// A quote counts as withheld if Telegram does not identify its original. That is the case in a
    /// nested message, and in a reply from another topic or private chat.
    private static func withoutWithheldQuote(
        _ message: JSONValue, of user: TelegramID, _ session: Session
    ) -> JSONValue {
        guard var members = message.members else { return message }
        var (hasSource, hidesQuote) = (false, false)
        for place in members.indices {
            let (name, quoted) = (members[place].name, members[place].value)
            guard name == "reply_to_message" || name == "external_reply" else { continue }
            hasSource = true
            if mayBeWithheld(quoted, of: user, session) {
                let kept = (quoted.members ?? []).filter { quoteEnvelope.contains($0.name) }
                members[place].value = .object(kept)
                hidesQuote = true
            } else {
                members[place].value = withoutWithheldQuote(quoted, of: user, session)
            }
        }
        if hidesQuote || !hasSource { members.removeAll { $0.name == "quote" } }
        return .object(members)
    }

    private static func mayBeWithheld(_ quoted: JSONValue, of user: TelegramID, _ session: Session)
        -> Bool
    {
        if let chat = quoted["chat"]?["id"]?.int, chat != user.rawValue { return false }
        if let id = quoted["message_id"]?.int, !session.withholds(editOf: id) { return false }
        // Every message in a topic replies to the topic's creation.
        if quoted["forum_topic_created"]?.members != nil { return false }
        // The customer's privacy settings can hide their account.
        if quoted["origin"]?["sender_user_name"]?.text != nil { return true }
        let authors: [JSONValue?] = [quoted["from"], quoted["origin"]?["sender_user"]]
        return authors.contains { $0?["id"]?.int == user.rawValue }
    }
}
