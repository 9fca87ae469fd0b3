import Routing

extension API {
    /// One of a customer's sessions before the requested one.
    package struct EarlierSession: Encodable {
        var id: String
        var openedAt: String
        /// The agent who had it last.
        @Null var agent: Named?
        @Null var lastMessage: LastMessage?
        /// False if the caller may read it only as part of the later session's history.
        var canOpen: Bool
    }

    /// `GET /api/v1/projects/{id}/customers/{user}/summary`.
    package struct CustomerSummary: Encodable {
        var user: String
        var isBarred: Bool
        /// The customer's latest session; null if there is none.
        @Null var session: Session?
    }
}

extension RoutingState {
    /// The sessions before one that the viewer sees, newest first, and whether there are more.
    /// The evicted ones must be borrowed.
    package func earlierSessions(
        than session: Session, for viewer: AgentID, limit: Int
    ) -> (views: [API.EarlierSession], hasMore: Bool) {
        var views: [API.EarlierSession] = []
        var next = sessionBefore(session)
        while views.count < limit, let earlier = next.flatMap(self.session) {
            next = sessionBefore(earlier)
            if earlier.isEmptyHolder { continue }
            views.append(
                API.EarlierSession(
                    id: "\(earlier.id)", openedAt: earlier.openedAt.text,
                    agent: (earlier.owner ?? earlier.lastOwner).map(named),
                    lastMessage: earlier.last.map { view($0) },
                    canOpen: canSee(viewer, earlier.id)))
        }
        return (views, next != nil)
    }

    /// What a manager needs in order to recognise a customer by Telegram ID.
    package func summary(
        of user: TelegramID, in project: ProjectID, for viewer: AgentID, at time: LogTime
    ) -> API.CustomerSummary {
        let latest = latestSession(project: project, user: user).flatMap { session($0) }
        return API.CustomerSummary(
            user: "\(user)", isBarred: isBarred(user, of: project),
            session: latest.map { view($0, for: viewer, at: time) })
    }
}
