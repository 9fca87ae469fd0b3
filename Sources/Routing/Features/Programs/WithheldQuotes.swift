import Wire

// Telegram puts a copy of the quoted message into a reply, which would show a program what the
// customer wrote to a person.
extension RoutingState {
    /// The members that remain of the quoted message. They include all that the Bot API requires.
    private static let quoteEnvelope: Set<Text> = ["message_id", "date", "chat", "from"]

    /// Empties the quoted message in a customer's reply, if it is their own and the program would
    /// not get an edit of it either (level 5). Call it after `inbound` was applied.
    func removeWithheldQuote(from update: inout ProgramUpdate, of inbound: InboundUpdate) {
        let target: Int64
        switch inbound.content {
        case .message(let message), .edit(let message): target = message.extras.replyTo
        case .callback, .blocked, .unsupported, .staff, .deletion: return
        }
        guard target != 0, level >= .fifth, let chat = inbound.chat, !chat.user.isOfConnectedChat,
            let session = latest[chat].flatMap({ sessions[$0] }), session.withholds(editOf: target),
            let reply = UpdateRedaction.parse(update.fields)?[update.kind.string],
            var members = reply.members, let quoted = reply["reply_to_message"],
            quoted["from"]?["id"]?.int == chat.user.rawValue
        else { return }
        let kept = (quoted.members ?? []).filter { Self.quoteEnvelope.contains($0.name) }
        members.removeAll { $0.name == "reply_to_message" || $0.name == "quote" }
        members.append(JSONValue.Member("reply_to_message", .object(kept)))
        let whole = JSONValue.object([JSONValue.Member(update.kind, .object(members))])
        update.fields = Array(whole.serialized().dropFirst().dropLast())
    }
}
