import Routing
import Wire

extension API {
    /// A session that a timer took from the agent who asks. It says nothing about the customer.
    package struct LostSessionView: Hashable, Encodable {
        var session: String
        var reason: String
        var index: String
        var at: String
    }
}

extension RoutingState {
    /// The sessions that timers have lately taken from an agent; nil if there are none.
    package func lostSessionViews(of agent: AgentID, at time: LogTime) -> [API.LostSessionView]? {
        let views = lostSessions(of: agent, at: time).map {
            API.LostSessionView(
                session: "\($0.session)", reason: $0.reason.word, index: "\($0.index)",
                at: $0.at.text)
        }
        return views.isEmpty ? nil : views
    }
}
