import Routing

extension API {
    /// The details of a `snoozed` or `woke` history item.
    struct SnoozeDetails: Encodable {
        var until: String?
        /// `time`, `customer`, `agent` or `lostAnswer`.
        var wokenBy: String?
    }
}

extension RoutingState {
    /// Fills in the history item for the end of a snooze.
    func show(_ waker: Snooze.Waker, in view: inout API.Item) {
        view.kind = "woke"
        switch waker {
        case .time: view.snooze = API.SnoozeDetails(wokenBy: "time")
        case .customer: view.snooze = API.SnoozeDetails(wokenBy: "customer")
        case .lostAnswer: view.snooze = API.SnoozeDetails(wokenBy: "lostAnswer")
        case .agent(let id):
            (view.snooze, view.agent) = (API.SnoozeDetails(wokenBy: "agent"), named(id))
        }
    }
}
