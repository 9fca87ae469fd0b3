import Replica
import Routing
import Wire

/// Customers who react to what Telegram shows them, often not as they were told, and agents who end
/// conversations while their customers write.
extension Workload {
    /// A valid answer for a text field. For a number field, the menu asks again.
    static let ambiguousNumber: Text = "1.500"

    /// Telegram accepts one of the bot's messages, or a further part of its album. Returns its ID.
    @discardableResult func show(_ message: OutboxMessage, part: OutboxID? = nil) -> Int64 {
        let shown = TelegramChats.Message(
            id: nextMessageID, outbox: part ?? message.id, text: message.text,
            keyboard: message.keyboard)
        return cluster.telegram.show(shown, to: message.chat)
    }

    /// A customer reads their chat and does one thing.
    func react(in chat: Chat) throws {
        if chat.user.isOfConnectedChat { return try writeAsClient(to: chat) }
        let shown = cluster.telegram[chat.user]
        let keyboards = shown.filter { !$0.buttons.isEmpty }
        // Telegram keeps a forced reply selected, whatever the bot has sent since.
        let selected = shown.last { $0.keyboard == .forceReply }?.id
        let answer: Text =
            switch shown.last.flatMap({ Self.questions[$0.text] }) {
            case .number?:
                nextMessageID % 6 == 1 ? Self.ambiguousNumber : "4512"
            case .email?: "ada@example.com"
            case .anyPhone?:
                [Self.skipLabel, Self.backLabel, "+49 171 2345678"][min(2, Int(nextMessageID % 5))]
            case .text?, .phone?, nil: "hello"
            }
        // Some customers cannot answer a question, however often it is asked.
        if answer != "hello", chat.user.rawValue.isMultiple(of: 5) {
            return try write("I do not know", in: chat)
        }
        switch cluster.chance.number(0...19) {
        case 0..<11:
            if let last = keyboards.last, last.id == shown.last?.id,
                Self.questions[last.text] == nil || nextMessageID.isMultiple(of: 4)
            {
                return try press(last, in: chat)
            }
            try write(answer, in: chat, replyingTo: selected)
        case 11, 12:
            for text in [answer, "please hurry"] { try write(text, in: chat) }
        case 13:
            let id = nextMessageID
            // The edit corrects a valid number, or turns an invalid answer into a valid one.
            try write(id.isMultiple(of: 4) ? "7" : "my parcel is lost", in: chat)
            guard id.isMultiple(of: 2) else { return }
            let edited = InboundMessage(user: chat.user, name: "", messageID: id, text: answer)
            try receive(newUpdate(chat.project, .edit(edited)))
        case 14:
            let hasCaption = nextMessageID.isMultiple(of: 2)
            try write(hasCaption ? answer : "", kind: "photo", in: chat)
        case 15, 16:
            if !keyboards.isEmpty { try press(cluster.chance.pick(keyboards), in: chat) }
        case 17:
            let rating = keyboards.last(where: \.asksForScore)?.id
            let target = cluster.chance.pick([rating, selected])
            try write("my refund never arrived", in: chat, replyingTo: target)
        case 18 where cluster.faults.menus > 0:
            try write(cluster.chance.pick([Self.keyword, Self.requestWithKeyword]), in: chat)
        default: try write(cluster.chance.pick(["/start", "/order"]), in: chat)
        }
    }

    func write(_ text: Text, kind: Text = "text", in chat: Chat, replyingTo target: Int64? = nil)
        throws
    {
        if chat.user.isOfConnectedChat { return try writeAsClient(to: chat) }
        var message = InboundMessage(
            user: chat.user, name: "customer", messageID: nextMessageID, kind: kind, text: text,
            start: text == "/start" ? .plain : nil)
        if let target { message.extras.replyTo = target }
        try receive(newUpdate(chat.project, .message(message)))
    }

    /// Presses any button under a message.
    private func press(_ message: TelegramChats.Message, in chat: Chat) throws {
        let button = cluster.chance.pick(message.buttons)
        let press = newUpdate(chat.project, .callback(user: chat.user, data: button.data))
        try receive(press)
        // Telegram repeats the update, or the customer taps twice.
        if cluster.chance.happens(permille: 200) { try receive(press) }
        if cluster.chance.happens(permille: 300) {
            try receive(newUpdate(chat.project, press.content))
        }
    }

    /// An agent reads a conversation at any node, and ends it while its customer writes.
    func raceCustomer() throws {
        guard let view else { return }
        let owner = somebody
        let open = view.state.openSessions(of: owner)
        guard !open.isEmpty, let session = view.state.session(cluster.chance.pick(open)) else {
            return
        }
        let (id, version, seen) = (session.id, session.version, view.index)
        let command = Command.ifSeen(
            cluster.chance.happens(permille: 800)
                ? .complete(id, by: owner, version: version, seen: seen)
                : .returnToBot(id, by: owner, version: version, seen: seen))
        simulated?.oracle.requests?.agent(hasRead: session.historyCount, before: command)
        let chat = Chat(project: session.project, user: session.user)
        let writesFirst = cluster.chance.happens(permille: 500)
        if writesFirst { try write("one more thing", in: chat) }
        try submit(command)
        if !writesFirst { try write("one more thing", in: chat) }
    }
}
