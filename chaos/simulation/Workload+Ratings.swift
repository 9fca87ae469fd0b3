import Routing
import Wire

/// Customers who rate completed sessions and comment. Every step starts from any node's possibly
/// stale view.
extension Workload {
    /// One step.
    func actForRatings(_ project: ProjectID) throws {
        guard let state = view?.state, state.level >= .fourth,
            var settings = state.project(project)?.settings
        else { return }
        guard settings.ratings.enabled else {
            settings.ratings.enabled = true
            settings.ratings.delaySeconds = cluster.chance.pick([0, 0, 1])
            return try submit(.updateProject(project, by: agents[0], settings))
        }
        try send()
        if !commentPrompts.isEmpty, cluster.chance.happens(permille: 300) {
            return try comment(on: commentPrompts.removeFirst())
        }
        let asked = state.sessions(in: project, limit: 60).compactMap(state.session)
            .filter(\.wasAskedForRating)
        if !asked.isEmpty, cluster.chance.happens(permille: 600) {
            return try rate(cluster.chance.pick(asked))
        }
        guard let (session, owner) = owned() else { return }
        try submit(.reply(session.id, by: owner, text: "solved")) { [self] _ in
            try? submit(.complete(session.id, by: owner, version: session.version))
        }
    }

    /// Presses a button of a session's first question, sometimes twice.
    private func rate(_ session: Session) throws {
        let chat = Chat(project: session.project, user: session.user)
        let press = ButtonPress(.rating, [session.id.rawValue, 1, cluster.chance.number(1...5)])
        for _ in 0..<cluster.chance.number(1...2) where !session.isErased {
            let update = newUpdate(chat.project, .callback(user: chat.user, data: press.data))
            try receive(update) { [self] answer in
                guard case .applied(let index, .done(PressResult.accepted.rawValue)) = answer else {
                    return
                }
                // A simulated message has the ID of its outbox entry.
                commentPrompts.append((chat, Int64(index.rawValue) * OutboxMessage.partsPerReply))
            }
        }
    }

    private func comment(on prompt: (chat: Chat, messageID: Int64)) throws {
        var message = InboundMessage(
            user: prompt.chat.user, name: "customer", messageID: nextUpdate, text: "comment")
        message.extras.replyTo = prompt.messageID
        try receive(newUpdate(prompt.chat.project, .message(message)))
    }
}

extension [HistoryItem] {
    /// Throws if a press of a rating button took effect twice. The items are in history order.
    func checkRatings() throws {
        var score: UInt8?
        for item in self {
            guard case .rating(let rating) = item.what else { continue }
            if rating.step == .scored, rating.score == score {
                throw Violation("the score at index \(item.index) repeats the one before")
            }
            score = rating.score
        }
    }
}
