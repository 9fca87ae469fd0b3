/// A prompt that failed or may not have arrived, or a question that was sent.
struct ReplayedPrompt: Equatable, Sendable {
    var chat: Chat
    var state: MenuPlace.Delivery
    /// Telegram's ID of a question that was sent.
    var messageID: Int64?
}

extension RoutingState {
    /// Has the next entry of a what-if, which has no outbox, repeat recorded deliveries.
    mutating func replay(_ prompts: [ReplayedPrompt]) { features.menus.replayed = prompts }

    /// Repeats an entry's recorded deliveries.
    mutating func replayMenuDeliveries() {
        guard !features.menus.replayed.isEmpty else { return }
        for delivery in features.menus.replayed {
            guard var session = latest[delivery.chat].flatMap({ sessions[$0] }),
                session.menuPlace != nil
            else { continue }
            if let id = delivery.messageID {
                // A prompt from before the stretch is still in the outbox, and has had its effect.
                guard session.menuPlace?.prompt != now.index else { continue }
                noteStepSent(id, in: &session)
            } else {
                noteMenuDelivery(delivery.state, in: &session)
            }
            store(session)
        }
        features.menus.replayed = []
    }
}
