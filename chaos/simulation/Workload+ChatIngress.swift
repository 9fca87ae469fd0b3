import Replica
import Routing
import Wire

/// What a node does between Telegram and the log for Business accounts and groups. Every step
/// starts from any node's possibly stale view.
extension Workload {
    /// What an update says about an account or a group.
    func sighting(of site: ClientChats.Site, as id: Int64, updateID: Int64) -> ChatSighting {
        var sighting = ChatSighting(
            site.kind, telegramID: id, title: "Acme", username: "", updateID: updateID)
        (sighting.isForum, sighting.connection) = (site.isForum, site.connection)
        return sighting
    }

    /// Takes a post through the steps that it needs: a request, a customer number, the update.
    func ingest(_ post: ClientChats.Post, _ project: ProjectID, hasObserved: Bool = false) throws {
        guard let state = view?.state else { return }
        let site = cluster.clientChats.sites[post.place.site]
        let connected = post.connection.flatMap {
            state.connectedChat(connectionID: $0, in: project)
        }
        let seen = sighting(of: site, as: post.siteID, updateID: post.updateID)
        if !hasObserved, connected?.isConnected != true, state.isNews(seen, in: project) {
            return try submit(.chat(.observe(project, seen))) { [self] answer in
                if case .applied = answer { try? ingest(post, project, hasObserved: true) }
            }
        }
        guard let chat = connected ?? state.connectedChat(telegramID: post.siteID, in: project),
            state.isServed(chat)
        else { return }
        if post.act == .delete {
            try submit(.chat(.noteDeletion(chat.id, messageIDs: [post.messageID])))
        }
        let person = post.place.person
        let topic = cluster.faults.ingressBug == .ignoresTopics ? 0 : post.place.topic
        let sender = staff(behind: post.writer, in: chat, state)
        if let number = state.customer(at: chat.id, person: person, topic: topic) {
            return try commit(post, of: Chat(project: project, user: number), by: sender)
        }
        guard post.act == .write else { return }
        let register = ChatCommand.register(chat.id, person: person, topic: topic, topicName: "")
        try submit(.chat(register)) { [self] answer in
            guard case .applied(_, .done(let number)) = answer else { return }
            try? commit(post, of: Chat(project: project, user: TelegramID(number)), by: sender)
        }
    }

    /// Nil for a client.
    private func staff(
        behind writer: ClientChats.Writer, in chat: ConnectedChat, _ state: RoutingState
    ) -> Staff? {
        switch writer {
        case .client(let id), .teamMember(let id):
            guard chat.kind == .group, let member = state.staffMember(id, in: chat.project) else {
                return nil
            }
            return Staff(member.agent == nil ? .colleague : .agent, agent: member.agent)
        case .anonymousAdministrator:
            return chat.options.anonymousAdministrators == .staff ? Staff(.administrator) : nil
        case .owner: return Staff(.owner)
        case .greeting:
            return Staff(cluster.faults.ingressBug == .trustsGreetings ? .owner : .automatic)
        case .channel: return Staff(.channel)
        case .otherBot: return Staff(.bot)
        }
    }

    private func commit(_ post: ClientChats.Post, of customer: Chat, by sender: Staff?) throws {
        cluster.clientChats.places[customer.user] = post.place
        var message = InboundMessage(
            user: customer.user, name: "Acme", language: "de", messageID: post.messageID,
            kind: post.kind, text: post.text)
        var context = MessageContext()
        context.chatKind = cluster.clientChats.sites[post.place.site].kind
        if context.chatKind == .group || sender != nil {
            context.author = Author(id: post.writer.person?.rawValue ?? post.siteID, name: "Ada")
        }
        if context.chatKind == .group, sender == nil,
            view?.state.connectedChat(of: customer)?.options.mentionsOnly == true
        {
            context.addressing = post.hasMention ? .toTeam : .aside
        }
        if context.chatKind == .business, sender == nil, post.act == .edit, let view {
            context.originalAt = view.time
        }
        // Some members quote the person who may be erased.
        if context.chatKind == .group, post.messageID.isMultiple(of: 5) {
            (context.quote, context.repliedAuthor) = ("my words", Self.forgettable.rawValue)
        }
        message.extras.context = context
        if context.chatKind == .group { message.storeNumbers(inChat: post.siteID) }
        var content: InboundUpdate.Content =
            switch (post.act, sender) {
            case (.delete, _): .deletion(customer.user, messageIDs: [post.messageID])
            case (_, let staff?): .staff(message, staff, isEdit: post.act == .edit)
            case (.edit, nil): .edit(message)
            case (.write, nil): .message(message)
            }
        if post.act == .delete, view?.state.deletesAnswer([post.messageID], to: customer) == true {
            try submit(.chat(.note(customer, .answerDeleted, updateID: post.updateID)))
        }
        if cluster.faults.ingressBug == .dropsMessages, post.updateID.isMultiple(of: 10) {
            content = .unsupported(kind: "message")
        }
        try receive(
            InboundUpdate(project: customer.project, updateID: post.updateID, content: content))
    }

    /// What the sender hears of a message to an account or a group, if that is not Telegram's
    /// confirmation. It also reports what a refusal says about the chat.
    func mishap(inChat message: OutboxMessage) throws -> DeliveryResult? {
        guard let chat = message.connectedChat, let state = view?.state,
            let place = cluster.clientChats.places[message.chat]
        else { return nil }
        func failure(_ obstacle: ReplyObstacle, _ report: Command? = nil) throws -> DeliveryResult {
            if let report { try submit(report) }
            return .failed(reason: obstacle.reason, unreachable: nil)
        }
        func note(_ fact: CustomerFact) -> Command {
            .chat(.note(Chat(project: message.project, user: message.chat), fact, updateID: 0))
        }
        let site = cluster.clientChats.sites[place.site]
        switch state.destination(of: message, at: state.entryTime) {
        case .failure(let obstacle): return try failure(obstacle)
        case .success(let destination) where site.kind == .group && destination.chatID != site.id:
            try submit(.chat(.migrate(message.project, from: destination.chatID, to: site.id)))
            return .retry(notBefore: message.at, reason: "upgraded")
        case .success: break
        }
        if site.membership == .removed {
            return try failure(.botRemoved, .sending(.removed(from: chat)))
        }
        if site.closedTopics.contains(place.topic) {
            return try failure(.topicClosed, note(.topic(.closed)))
        }
        switch cluster.chance.number(0...19) {
        case 0:
            return try failure(site.kind == .group ? .cannotWrite : .paused, note(.paused(true)))
        case 1 where place.topic != 0: return try failure(.topicDeleted, note(.topic(.deleted)))
        case 2...4:
            let until = state.entryTime.adding(milliseconds: 300)
            try submit(.sending(.postpone([message.id], until: until)))
            return .retry(notBefore: until, reason: "429")
        default: return nil
        }
    }
}
