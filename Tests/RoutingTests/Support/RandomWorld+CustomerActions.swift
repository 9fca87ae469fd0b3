import Wire

@testable import Routing
@testable import RoutingModel

extension RandomWorld {
    /// Starts, continues or ends an action on a project's customers.
    mutating func actingOnCustomers(of project: ProjectID) -> Command {
        guard let action = world.state.customerActions(of: project).first, action.state == .running
        else {
            let kind = dice.pick(CustomerAction.Kind.allCases)
            let tag = kind.takesTag ? world.state.customerSchema(of: project).tags.last : nil
            return .customerAction(
                .start(
                    project, by: agents[0], .init(kind, tag: tag?.number ?? 0),
                    CustomerSelection(CustomerFilter()), total: 25))
        }
        if dice.once(in: 6) {
            let by = dice.once(in: 2) ? nil : agents[0]
            return .customerAction(.end(action.id, of: project, by: by))
        }
        let users = (1...25).filter { _ in dice.once(in: 3) }.map { TelegramID(Int64($0)) }
        var batch = CustomerBatch(of: action, page: users, changing: users)
        if dice.once(in: 2) { batch.through = action.cursor + 1 }
        return .customerAction(.advance(batch))
    }

    /// A customer sends `/stop`, or an agent changes their subscription.
    mutating func unsubscribing(_ chat: Chat) -> Command {
        if dice.once(in: 2) {
            return .subscription(
                .set(chat, by: dice.pick(agents), isUnsubscribed: dice.once(in: 2)))
        }
        let message = InboundMessage(
            user: chat.user, name: "n", language: "de", messageID: world.index,
            text: dice.pick(["/stop", "/stop it"]))
        var update = InboundUpdate(
            project: chat.project, updateID: 2000 + world.index / 2, content: .message(message))
        update.stop = world.state.stopRequest(in: message, to: chat.project)
        update.reading = world.state.menuReading(of: update)
        return hasBots ? forBot(update) : .update(update)
    }
}

extension Samples {
    static var customerActions: [Command] {
        let (project, id, user) = (ProjectID(1), CustomerActionID(9), TelegramID(7))
        let change = CustomerAction.Change(.addTag, tag: 3)
        let selection = CustomerSelection(CustomerFilter(), text: "a", isUnsubscribed: true)
        let batch = CustomerBatch(
            action: id, project: project, change: change, users: [user], after: 5, through: 7,
            examined: 2)
        var stop = InboundUpdate(project: project, updateID: 7, content: .unsupported(kind: ""))
        stop.stop = .withWords
        return [
            .customerAction(.start(project, by: AgentID(2), change, selection, total: 3)),
            .customerAction(.advance(batch)),
            .customerAction(.end(id, of: project, by: AgentID(2))),
            .subscription(
                .set(Chat(project: project, user: user), by: AgentID(2), isUnsubscribed: true)),
            .update(stop),
        ]
    }
}
