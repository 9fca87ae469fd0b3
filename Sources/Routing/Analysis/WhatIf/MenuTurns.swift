/// What a rehearsal needs from the recording to lead customers through menus as they went.
struct MenuTurns: Sendable {
    /// By log index. A rehearsal has no outbox, so it cannot find these itself.
    private(set) var deliveries: [Int64: [ReplayedPrompt]] = [:]
    /// By log index, the path of each customer who pressed a button of their current step.
    private var paths: [Int64: [UInt32]] = [:]

    /// Looks at an entry before it is applied.
    mutating func note(before entry: JournalEntry, in state: RoutingState) {
        if case .finishSending(let id, let epoch, .sent(let messageID)) = entry.command,
            let message = state.outgoing[id], state.menuPlace(of: message.address)?.message == id,
            message.state == .sending(epoch: epoch) || message.state.isStuck
        {
            deliveries[entry.index, default: []].append(
                ReplayedPrompt(chat: message.address, state: .normal, messageID: messageID))
        }
        guard let (chat, press) = entry.command.menuPress, let place = state.menuPlace(of: chat),
            place.prompt == press.numbers.first
        else { return }
        paths[entry.index] = place.path
    }

    /// Looks at a session that an entry changed.
    mutating func note(_ session: Session, after entry: JournalEntry) {
        guard let state = session.menuPlace?.delivery, state != .normal else { return }
        deliveries[entry.index, default: []].append(
            ReplayedPrompt(chat: session.chat, state: state))
    }

    /// An entry's command for a rehearsal. Under other rules an agent may return a session to the
    /// menu in another entry, so that the same buttons have another number.
    func command(of entry: JournalEntry, in state: RoutingState) -> Command {
        guard let path = paths[entry.index], case .update(var update) = entry.command,
            case (let chat, var press)? = entry.command.menuPress,
            let place = state.menuPlace(of: chat),
            place.path == path
        else { return entry.command }
        press.numbers[0] = place.prompt
        update.content = .callback(user: chat.user, data: press.data)
        return .update(update)
    }
}

extension Command {
    /// The chat and the data, if the command is the press of a menu's button.
    var menuPress: (chat: Chat, press: ButtonPress)? {
        guard case .update(let update) = self, case .callback(let user, let data) = update.content,
            let press = ButtonPress(data: data), press.feature == .menu
        else { return nil }
        return (Chat(project: update.project, user: user), press)
    }
}

extension RoutingState {
    fileprivate func menuPlace(of chat: Chat) -> MenuPlace? {
        latest[chat].flatMap { sessions[$0] }?.menuPlace
    }
}
