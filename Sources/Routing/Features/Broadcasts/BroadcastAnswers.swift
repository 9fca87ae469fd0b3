// What follows a broadcast: the customer's message, or their press of one of its buttons.
extension RoutingState {
    /// Takes a press, whose numbers are the broadcast and the button, as a message with the
    /// button's label. It opens the button's step if the menu has that and no person has the chat.
    /// Otherwise it goes to a person, because no bot knows the label.
    mutating func pressBroadcastButton(
        _ press: ButtonPress, from user: TelegramID, _ presser: Presser?, in slot: Int
    )
        -> PressResult
    {
        let chat = Chat(project: rooms[slot].project.id, user: user)
        guard press.numbers.count == 2, user.rawValue > 0,
            let broadcast = broadcast(BroadcastID(press.numbers[0])),
            broadcast.project == chat.project, press.numbers[1] < broadcast.content.buttons.count,
            case let button = broadcast.content.buttons[Int(press.numbers[1])], button.url.isEmpty
        else { return .outdated }
        var known = latest[chat].flatMap { sessions[$0] }
        guard known?.noteBroadcastPress(press.data, at: now.time) != false else { return .repeated }
        var message = InboundMessage(
            user: user, name: known?.name ?? "", username: known?.username ?? "",
            language: known?.language ?? "", messageID: 0, text: "")
        if known == nil, case .customer(let name, let username, let language)? = presser {
            (message.name, message.username, message.language) = (name, username, language)
        }
        message.text = button.label.text(for: known?.spokenLanguage ?? message.language.lowercased)
        if let topic = known?.topic, topic != 0 {
            message.extras.context = MessageContext()
            message.extras.context?.topic = topic
        }
        var arrival = Arrival(
            message: message, verdict: nil, update: known?.lastUpdate ?? 0, skipsFloodLimit: false,
            reading: nil)
        arrival.choice = BroadcastChoice(broadcast: broadcast.id, step: button.step)
        let id = receive(&arrival, in: slot)
        var session = sessions[id]!
        _ = session.noteBroadcastPress(press.data, at: now.time)
        if session.state == .bot, hasProgram(chat.project) {
            route(&session, Handover(.button), in: slot)
            // The program never gets the answer, so it must not take the chat back.
            session.isSilentSinceHandover = false
        }
        store(session)
        countPress(of: Int(press.numbers[1]), by: chat, in: broadcast.id)
        return .accepted
    }

    /// Counts a customer's first message after a broadcast as its answer, unless it refers to an
    /// earlier one. If this session's history lacks the broadcast's message, it gets a copy first.
    mutating func noteBroadcastAnswer(_ arrival: Arrival, in session: inout Session) {
        guard arrival.message.start == nil, !arrival.message.isPayment, !arrival.isEdit,
            arrival.stop?.request != .alone,
            !isBarred(session.user, of: session.project)
        else {
            return
        }
        let replied = arrival.repliedButton.flatMap(ButtonPress.init(data:))
        var answered =
            arrival.choice?.broadcast ?? SubscriptionPress(replied?.numbers ?? [])?.broadcast
        let receipt = session.broadcastMark.receipt.flatMap { receipt in
            answered ?? receipt.broadcast == receipt.broadcast ? receipt : nil
        }
        if let receipt, !receipt.isAnswered,
            now.time < receipt.at.adding(milliseconds: Broadcast.Limits.answerMilliseconds)
        {
            answered = receipt.broadcast
            session.broadcastMark.receipt?.isAnswered = true
            changeProgress(of: receipt.broadcast) { $0.report.answered += 1 }
            list(session.user, as: .answered, in: receipt.broadcast)
        }
        guard receipt?.session != session.id, let broadcast = answered.flatMap(broadcast),
            broadcast.project == session.project
        else { return }
        let id = session.id
        if receipt != nil { session.broadcastMark.receipt?.session = id }
        var words = text(of: broadcast, for: session)
        if level.has(.broadcastFileNames),
            let file = broadcast.content.file.flatMap({ storedFile($0, of: broadcast.project) })
        {
            words = words.preceded(by: .init("📎 \(file.name)\n"))
        }
        var copy = BroadcastItem(event: .answered, broadcast: broadcast.id, text: words.text)
        copy.entities = words.entities
        record(.broadcast(copy), in: &session)
    }
}

extension Command {
    /// The chat, if the command is the press of a broadcast's own button.
    var broadcastPress: Chat? {
        guard case .update(let update) = self, case .callback(_, let data) = update.content,
            ButtonPress(data: data)?.feature == .broadcast
        else { return nil }
        return update.chat
    }
}
