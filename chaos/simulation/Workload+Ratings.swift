import Routing
import Wire

/// Customers who rate completed sessions and comment. Every step starts from any node's possibly
/// stale view.
extension Workload {
    /// One step.
    func actForRatings(_ project: ProjectID) throws {
        guard let state = view?.state,
            var settings = state.project(project)?.settings
        else { return }
        guard settings.ratings.enabled else {
            settings.ratings.enabled = true
            settings.ratings.delaySeconds = cluster.chance.pick([0, 0, 1])
            return try submit(.updateProject(project, by: agents[0], settings))
        }
        try send()
        let asked = state.sessions(in: project, limit: 60).compactMap(state.session)
            .filter(\.wasAskedForRating)
        if !asked.isEmpty, cluster.chance.happens(permille: 600) {
            let session = cluster.chance.pick(asked)
            let chat = Chat(project: project, user: session.user)
            let hasPrompt = cluster.telegram[chat.user].contains { $0.keyboard == .forceReply }
            return try hasPrompt ? react(in: chat) : rate(session)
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
            try receive(newUpdate(chat.project, .callback(user: chat.user, data: press.data)))
        }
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
