import Routing

extension API {
    /// The broadcast that a history item is about.
    package struct BroadcastDetails: Encodable, Sendable {
        var id: String
        /// Null once the broadcast is deleted.
        @Null var name: String?
        var event: String
    }
}

extension RoutingState {
    func details(of id: BroadcastID, event: String) -> API.BroadcastDetails {
        API.BroadcastDetails(id: "\(id)", name: broadcast(id)?.content.name.string, event: event)
    }
}
