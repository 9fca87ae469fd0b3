import Wire

@testable import Routing
@testable import RoutingModel

extension RandomWorld {
    mutating func randomRatings() -> RatingSettings {
        var settings = RatingSettings()
        settings.enabled = !dice.once(in: 8)
        settings.askComment = !dice.once(in: 5)
        settings.delaySeconds = dice.pick([0, 0, 3])
        return settings
    }

    /// The next step towards a rating and its comment, for some customer.
    mutating func rating() -> Command {
        let state = world.state
        if let id = state.outgoing.sending.first, state.outbox(id)?.file == nil {
            let result: DeliveryResult =
                dice.once(in: 6) ? .uncertain(reason: "lost") : .sent(messageID: id.rawValue)
            return .finishSending(id, epoch: epoch, result)
        }
        if !world.due().isEmpty, dice.once(in: 2) {
            return .startSending(Array(world.due().prefix(3)), epoch: epoch)
        }
        let sessions = state.sessions.sortedKeys.compactMap { state.sessions[$0] }
        let asked = sessions.filter { $0.rating.request != nil }
        if !asked.isEmpty, !dice.once(in: 3) { return answer(dice.pick(asked)) }
        guard let session = sessions.first(where: { $0.state == .assigned }),
            let owner = session.owner
        else { return .advance }
        return session.isAnswered
            ? .complete(session.id, by: owner, version: session.version)
            : .reply(session.id, by: owner, text: "solved")
    }

    /// A press, or a reply to the comment prompt.
    private mutating func answer(_ session: Session) -> Command {
        let request = session.rating.request!
        let numbers = [request.session.rawValue, request.number, Int64(dice.roll(1...5))]
        var content = InboundUpdate.Content.callback(
            user: session.user, data: ButtonPress(.rating, numbers).data)
        if let prompt = request.prompt, !dice.once(in: 4) {
            var message = world.message(session.user.rawValue, "comment")
            message.extras.replyTo = prompt.rawValue
            content = .message(message)
        }
        var update = InboundUpdate(
            project: session.project, updateID: 2000 + world.index / 2, content: content)
        update = world.withReading(update)
        return hasBots ? forBot(update) : .update(update)
    }
}
