import Routing

extension API {
    /// What keeps a session in the queue, apart from the reasons of each member.
    package struct Waiting: Encodable {
        /// The most sessions that `ahead` counts.
        static let maxAhead = 100

        /// Whether the project leaves sessions to be claimed.
        var claimOnly: Bool
        /// Whether the project is outside its business hours and holds sessions.
        var closed: Bool
        /// When a closed project opens; absent if no opening is known.
        var opensAt: String?
        /// Sessions of the project that are earlier in the queue.
        var ahead: Int
        /// Whether the router has an agent for the session and is working through the queue.
        var assignable: Bool
        /// Until when agents get only their share of the backlog that the session is in.
        var backlogUntil: String?
    }
}

extension RoutingState {
    /// The queue's view of a waiting session. `answer` is the router's `question` about it.
    package func waitingView(_ session: Session, answer: Decision, at time: LogTime) -> API.Waiting
    {
        let settings = project(session.project)?.settings
        let times = settings?.hours?.outside == .hold ? openTimes(of: session.project) : nil
        let opening = times?.opens(after: time)
        let first = waiting(in: session.project, limit: API.Waiting.maxAhead)
        return API.Waiting(
            claimOnly: settings?.claimOnly ?? false, closed: opening != nil,
            // The end of the resolved hours is not an opening.
            opensAt: opening == times?.end ? nil : opening?.text,
            ahead: first.firstIndex(of: session.id) ?? first.count,
            assignable: answer.chosen != nil, backlogUntil: backlogEnd(of: session)?.text)
    }
}
