import Routing
import Wire

extension API {
    /// A project's agents and queue at one moment.
    package struct Board: Encodable {
        struct Member: Encodable {
            var agent: AgentSummary
            var reasons: [Reason]
            /// In this project.
            var openSessions: Int
            /// In this project; not included in `openSessions` or `load`.
            var snoozedSessions: Int
            /// The sessions that count towards `limit`.
            var load: Int
            @Null var limit: Int?
            @Null var place: Int?
            /// The agent's customers who wait for an answer, and their oldest unanswered message.
            var unanswered: Int
            @Null var unansweredSince: String?
        }
        var index: String
        var at: String
        var rule: String
        var waiting: Int
        @Null var waitingSince: String?
        /// Customers who wait for an answer, in the queue or assigned.
        var unanswered: Int
        @Null var unansweredSince: String?
        var agents: [Member]
        var sessions: [Session]
        /// The assigned ones, longest wait first.
        var unansweredSessions: [Session]
        /// Sessions that were completed or returned to the bot and have undelivered replies.
        var undelivered: Int
        /// The newest of them.
        var undeliveredSessions: [Session]
    }
}

extension RoutingState {
    /// The live board of a project, with the first sessions of an agent or else of the queue.
    package func board(
        _ project: Project, sessionsOf agent: AgentID?, limit: Int, for viewer: AgentID,
        index: String, at time: LogTime
    ) -> API.Board? {
        guard let rotation = rotation(of: project.id, at: time) else { return nil }
        let places = Dictionary(uniqueKeysWithValues: zip(rotation.order, 1...))
        let members = rotation.candidates.map { candidate in
            let id = candidate.agent
            let (load, limit) = load(of: candidate, in: project, for: viewer)
            let own = unanswered(of: id, in: project.id)
            return API.Board.Member(
                agent: summary(id, in: project.id, at: time),
                reasons: candidate.reasonViews, openSessions: openCount(of: id, in: project.id),
                snoozedSessions: snoozedCount(of: id, in: project.id),
                load: load, limit: limit, place: places[id], unanswered: own.count,
                unansweredSince: own.since?.text)
        }
        let listed =
            agent.map { openSessions(of: $0, in: project.id, limit: limit) }
            ?? waiting(in: project.id, limit: limit)
        let all = unanswered(in: project.id)
        let lost = endedUndelivered(in: project.id, limit: limit)
        func views(_ ids: [SessionID]) -> [API.Session] {
            ids.compactMap(session).map { view($0, for: viewer, at: time) }
        }
        return API.Board(
            index: index, at: time.text, rule: rotation.rule.rawValue,
            waiting: waitingCount(in: project.id), waitingSince: waitingSince(in: project.id)?.text,
            unanswered: all.count, unansweredSince: all.since?.text, agents: members,
            sessions: views(listed),
            unansweredSessions: views(unansweredSessions(of: agent, in: project.id, limit: limit)),
            undelivered: lost.count, undeliveredSessions: views(lost.sessions))
    }

    /// The account's or the project's limit, whichever leaves less capacity. Sessions that the
    /// viewer cannot see count only at the limit, where the reason already states their number.
    private func load(
        of candidate: Candidate, in project: Project, for viewer: AgentID
    ) -> (load: Int, limit: Int?) {
        if candidate.reasons.contains(.atCapacity) {
            return (Int(candidate.open), Int(candidate.openLimit))
        }
        let id = candidate.agent
        let here = (load: self.load(of: id, in: project.id), limit: Int(project.settings.openLimit))
        let all = (load: self.load(of: id, seenBy: viewer), limit: Int(agent(id)?.openLimit ?? 0))
        let tightest = [all, here].filter { $0.limit > 0 }
            .min { $0.limit - $0.load < $1.limit - $1.load }
        return (tightest?.load ?? all.load, tightest?.limit)
    }
}
