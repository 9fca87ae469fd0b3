import Wire

@testable import Routing
@testable import RoutingModel

extension RandomWorld {
    /// The next step of some broadcast, or a customer's press of one of its buttons.
    mutating func broadcasting() -> Command {
        let project = dice.pick(projects)
        let known = world.state.broadcasts(of: project)
        guard !known.isEmpty, !dice.once(in: 12) else {
            var content = BroadcastContent(name: "News", segment: SegmentID(1), text: "{customer}")
            content.buttons = [.init("Yes"), .init("Orders", step: "orders")]
            if world.state.level >= .fifth, world.index.isMultiple(of: 2) {
                (content.segment, content.filter) = (BroadcastContent.noSegment, CustomerFilter())
                content.text = content.text.with(entities: [[TextEntity(.italic, 0, 10)]])
            }
            return .broadcast(.save(nil, in: project, by: nil, content))
        }
        let broadcast = known.first { !$0.state.hasEnded } ?? dice.pick(known)
        let id = broadcast.id
        let users = Set(world.state.sessions.sortedKeys.map { world.state.sessions[$0]!.user })
            .filter(\.isOfTelegram).sorted()
        guard !users.isEmpty else { return .advance }
        if world.state.level >= .fifth, world.index % 7 == 2 {
            return unsubscribing(Chat(project: project, user: dice.pick(users)))
        }
        switch dice.roll(1...16) {
        case 1...4: return pressing(broadcast, by: dice.pick(users))
        case 5: return .broadcast(.trial(id, by: nil, to: dice.pick(users)))
        case 6: return .broadcast(.pause(id, by: nil))
        case 7 where dice.once(in: 3): return .broadcast(.cancel(id, by: nil))
        case 8 where dice.once(in: 3): return .broadcast(.remove(dice.pick(known).id, by: nil))
        default: break
        }
        switch broadcast.state {
        case .draft, .cancelled, .done: return .broadcast(.start(id, by: nil))
        case .scheduled: return .broadcast(.begin(id, recipients: Int64(users.count)))
        case .paused: return .broadcast(.resume(id, by: nil))
        case .sending:
            let next = broadcast.progress.next
            let batch = Array(users.filter { $0 >= next }.prefix(3))
            if !batch.isEmpty, world.index.isMultiple(of: 2) {
                return .broadcast(world.state.queueCommand(for: broadcast, to: batch))
            }
            guard batch.isEmpty else { return .broadcast(.queue(id, from: next, batch)) }
            if let sending = world.state.outgoing.sending.first {
                return .finishSending(sending, epoch: epoch, .sent(messageID: sending.rawValue))
            }
            guard world.state.pendingCount(of: id) > 0 else { return .broadcast(.finish(id)) }
            return .startSending(Array(world.due().prefix(3)), epoch: epoch)
        }
    }

    private mutating func pressing(_ broadcast: Broadcast, by user: TelegramID) -> Command {
        let data =
            dice.once(in: 2)
            ? ButtonPress(.broadcast, [broadcast.id.rawValue, Int64(dice.roll(0...2))]).data
            : SubscriptionPress(broadcast.id, unsubscribes: dice.once(in: 2), language: "de").data
        var update = InboundUpdate(
            project: broadcast.project, updateID: 2000 + world.index / 2,
            content: .callback(user: user, data: data))
        if world.state.level >= .fifth, world.index % 3 == 0,
            ButtonPress(data: data)?.feature == .subscription
        {
            update.content = .message(
                InboundMessage(user: user, name: "n", messageID: world.index, text: "Yes"))
            update.repliedButton = data
        } else if world.state.level >= .fifth {
            update.presser = .customer(name: "Presser", username: "", language: "pt")
        }
        update = world.withReading(update)
        return hasBots ? forBot(update) : .update(update)
    }
}
