import Wire

@testable import Routing
@testable import RoutingModel

extension RandomWorld {
    /// Telegram reports on a chat of the first project, or a manager decides on one.
    mutating func changingConnectedChat() -> Command {
        let project = projects[0]
        let known = world.state.connectedChats(in: project)
        let groups: [Int64] = [-3, -4, -1_000_000_000_005, ChatSighting.served(.group).telegramID]
        let update = world.index + Int64(dice.roll(-20...5))
        switch dice.roll(1...8) {
        case 1: return .chat(.migrate(project, from: dice.pick(groups), to: dice.pick(groups)))
        case 2:
            let renames = world.state.level >= .sixth && update.isMultiple(of: 2)
            let owner = TelegramID(ChatSighting.served(.business).telegramID)
            let facts: [CustomerFact] = [
                renames ? .staffUsername(owner, "renamed") : .topicName("Billing"),
                .topic(.closed), .topic(.open), .paused(true), .answerDeleted,
            ]
            return .chat(
                .note(dice.pick(connectedCustomers).chat, dice.pick(facts), updateID: update))
        case 3 where !known.isEmpty:
            let chat = dice.pick(known)
            let number = Int64(dice.roll(1...3))
            if world.state.level >= .sixth, chat.kind == .business, update.isMultiple(of: 2) {
                return .chat(.noteDeletion(chat.id, messageIDs: [number]))
            }
            let person = chat.kind == .business ? TelegramID(number) : nil
            return .chat(
                .register(chat.id, person: person, topic: person == nil ? number : 0, topicName: "")
            )
        case 4...5 where !known.isEmpty:
            var options = ChatOptions()
            options.automaticMessages = dice.once(in: 2)
            let decisions: [ChatDecision] = [
                .approve(options), .approve(options), .configure(options), .decline, .forget,
            ]
            return .chat(.decide(dice.pick(known).id, by: agents[0], dice.pick(decisions)))
        case 6:
            var sighting = ChatSighting(
                .business, telegramID: dice.pick([900, 901]), title: dice.pick(["Maria", "Mary"]),
                username: "", updateID: update)
            sighting.connection = BusinessConnection(
                id: dice.pick(["c", "d", "e"]), isEnabled: !dice.once(in: 4),
                rights: dice.once(in: 4) ? [] : .reply, date: Int64(dice.roll(1...3)))
            return .chat(.observe(project, sighting))
        default:
            var sighting = ChatSighting(
                .group, telegramID: dice.pick(groups), title: dice.pick(["Acme", "Initech"]),
                username: "", updateID: update)
            if dice.once(in: 2) { sighting.membership = dice.pick(GroupMembership.allCases) }
            return .chat(.observe(project, sighting))
        }
    }
}
