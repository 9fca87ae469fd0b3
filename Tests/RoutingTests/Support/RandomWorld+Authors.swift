import Wire

@testable import Routing
@testable import RoutingModel

extension RandomWorld {
    /// Gives the first project two customers of a Business account and two of a forum. It needs the
    /// newest level.
    mutating func serveConnectedChats() {
        commit(allowingChats())
        for kind in [ChatKind.business, .group] {
            commit(.chat(.observe(projects[0], .served(kind))))
            let id = ConnectedChatID(world.index)
            commit(.chat(.decide(id, by: agents[0], .approve(ChatOptions()))))
            for number: Int64 in 1...2 {
                let person = kind == .business ? TelegramID(number) : nil
                commit(
                    .chat(
                        .register(
                            id, person: person, topic: person == nil ? number : 0, topicName: "")))
                let user = TelegramID(customerAt: world.index)
                connectedCustomers.append((Chat(project: projects[0], user: user), kind))
            }
        }
    }

    private func allowingChats() -> Command {
        var settings = world.state.project(projects[0])!.settings
        (settings.chats.business, settings.chats.groups) = (true, true)
        settings.messagesPerMinute = 2
        return .updateProject(projects[0], by: nil, settings)
    }

    /// A client or staff writes, edits or deletes.
    mutating func writingInConnectedChat() -> Command {
        guard world.state.project(projects[0])!.settings.chats.isOn else { return allowingChats() }
        let (chat, kind) = dice.pick(connectedCustomers)
        let author = Author(id: 5_000_000_000 + Int64(dice.roll(1...3)), name: "Ada")
        var message = InboundMessage(
            in: kind, from: chat.user, by: author, number: Int64(dice.roll(1...8)), "hello")
        message.language = dice.pick(["de", "fr", ""] as [Text])
        let sender = Staff(
            dice.pick(Staff.Role.allCases), agent: dice.once(in: 2) ? dice.pick(agents) : nil)
        let content: InboundUpdate.Content =
            switch dice.roll(1...10) {
            case 1...3: .staff(message, sender, isEdit: dice.once(in: 4))
            case 4: .edit(message)
            case 5 where kind == .business: .deletion(chat.user, messageIDs: [message.messageID])
            default: .message(message)
            }
        let update = InboundUpdate(
            project: chat.project, updateID: 2_000 + world.index + Int64(dice.roll(0...5)),
            content: content)
        return world.state.hasProgram(chat.project)
            ? .program(.update(update, asks: nil, nil)) : .update(update)
    }
}

extension ChatSighting {
    /// A group, or an account with every right.
    static func served(_ kind: ChatKind) -> ChatSighting {
        var sighting = ChatSighting(
            kind, telegramID: kind == .group ? -1_000_000_000_009 : 900, title: "Acme",
            username: "", updateID: 1)
        if kind == .business {
            sighting.connection = BusinessConnection(
                id: "c", isEnabled: true, rights: [.reply, .read, .deleteSent, .deleteAll], date: 1)
        }
        return sighting
    }
}

extension InboundMessage {
    /// A message in a connected chat.
    init(in kind: ChatKind, from user: TelegramID, by author: Author?, number: Int64, _ text: Text)
    {
        self.init(user: user, name: "Acme", messageID: number, text: text)
        var context = MessageContext()
        (context.chatKind, context.author) = (kind, author)
        extras.context = context
    }
}
