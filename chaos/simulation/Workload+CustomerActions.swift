import Routing
import Wire

extension Workload {
    /// Starts, continues or cancels an action, from a possibly stale view.
    func actingOnCustomers(of project: ProjectID, _ state: RoutingState) -> Command {
        guard let action = state.customerActions(of: project).first, action.state == .running else {
            let kind = cluster.chance.pick(CustomerAction.Kind.allCases)
            let tag = kind.takesTag ? state.customerSchema(of: project).tags.first : nil
            return .customerAction(
                .start(
                    project, by: agents[0], .init(kind, tag: tag?.number ?? 0),
                    CustomerSelection(CustomerFilter()), total: Self.users.upperBound))
        }
        if cluster.chance.happens(permille: 150) {
            return .customerAction(.end(action.id, of: project, by: agents[0]))
        }
        let page = Self.users.map { TelegramID($0) }
        let users = page.filter { _ in cluster.chance.happens(permille: 150) }
        return .customerAction(.advance(CustomerBatch(of: action, page: page, changing: users)))
    }

    /// A customer sends `/stop`, or an administrator changes their subscription.
    func unsubscribe(from project: ProjectID, _ state: RoutingState) throws {
        let chat = Chat(project: project, user: user)
        if cluster.chance.happens(permille: 500) {
            let isUnsubscribed = cluster.chance.happens(permille: 300)
            return try submit(
                .subscription(.set(chat, by: agents[0], isUnsubscribed: isUnsubscribed)))
        }
        let message = InboundMessage(
            user: chat.user, name: "Customer", messageID: nextMessageID,
            text: cluster.chance.pick(["/stop", "/stop it"]))
        var update = newUpdate(project, .message(message))
        update.stop = state.stopRequest(in: message, to: project)
        try receive(update)
    }
}
