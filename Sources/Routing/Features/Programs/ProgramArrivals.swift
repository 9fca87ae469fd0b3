import Wire

extension RoutingState {
    /// Makes a customer known by their press, so that the program can ask for a person for them.
    /// A press that asks for a person itself creates no holder, because the handover opens the
    /// entry's one session.
    mutating func introduce(
        _ presser: Presser, pressing data: Text, asks: HandoverCause?, in chat: Chat, _ slot: Int
    ) {
        if let known = latest[chat].flatMap({ sessions[$0] }) {
            var session = known
            // A waiting session keeps its language, by which the queue has indexed it.
            guard session.state != .unassigned else { return }
            presser.describe(&session)
            // The press proves that the customer has not blocked the bot.
            if session.state == .completed { session.unreachable = nil }
            if session != known { store(session) }
        } else if asks == nil, !BotButton.isReserved(data) {
            var holder = newHolder(chat, after: nil, in: slot)
            presser.describe(&holder)
            record(.callback(data: data), in: &holder)
            store(holder)
        }
    }
}
