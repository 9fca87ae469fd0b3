import Routing
import Telegram
import Wire

/// An update of a Business account or group on its way into the log. It decides its next step from
/// the state and from the steps that `ChatIntake` has taken for it.
struct PendingChatUpdate {
    enum Step {
        /// Wait until this node's state is current.
        case catchUp
        /// Ask Telegram about a Business connection.
        case lookUp(Text)
        /// Ask Telegram whether one of these basic groups has become the update's supergroup.
        case findFormerID(among: [Int64])
        case submit(ChatCommand)
        /// The last step of an update for the agents.
        case commit(InboundUpdate.Content)
        /// The last step of any other.
        case ignore(isServed: Bool)
    }

    let project: ProjectID
    let id: Int64
    let content: ChatUpdate
    /// Whether the state has every entry that was committed before the update arrived.
    var isStateCurrent = false
    /// Whether a restore or recovery can have lost the announcement of a group's upgrade.
    var followsRestore = false
    var hasLookedUp = false
    var foundConnection: BusinessConnectionInfo?
    var foundFormerID: Int64?
    private var hasMigrated = false
    private var hasObserved = false
    private var hasNotedDeletion = false
    private var noted: [CustomerFact] = []

    init(_ content: ChatUpdate, id: Int64, of project: ProjectID) {
        (self.content, self.id, self.project) = (content, id, project)
    }

    mutating func didApply(_ command: ChatCommand) {
        isStateCurrent = true
        switch command {
        case .migrate: hasMigrated = true
        case .observe: hasObserved = true
        case .noteDeletion: hasNotedDeletion = true
        case .note(_, let fact, _): noted.append(fact)
        case .register, .decide: break
        }
    }

    /// A node that lags behind an approval must not drop a message, so only a current state can
    /// justify any other step than the commit. `apply` checks that one again.
    func nextStep(in state: RoutingState, now: LogTime) -> Step {
        let step = step(in: state, now: now)
        if case .commit = step { return step }
        return isStateCurrent ? step : .catchUp
    }

    private func step(in state: RoutingState, now: LogTime) -> Step {
        guard state.lifecycle(of: .project(project)) == .active else {
            return .ignore(isServed: false)
        }
        let chat = connectedChat(in: state)
        if let step = stepToLearn(about: chat, in: state) { return step }
        guard let chat else { return .ignore(isServed: false) }
        guard state.isServed(chat) else {
            return stepToFollowTopic(of: chat, in: state) ?? .ignore(isServed: false)
        }
        guard let place = place(in: chat) else { return .ignore(isServed: true) }
        // A deletion can overtake its message, even a customer's first.
        if !hasNotedDeletion, case .deletion(_, _, let ids) = content {
            return .submit(.noteDeletion(chat.id, messageIDs: ids))
        }
        let conversion = ChatConversion(chat: chat, state: state, now: now)
        guard let user = state.customer(at: chat.id, person: place.person, topic: place.topic)
        else {
            guard case .message(let message, let isEdit) = content,
                !isEdit || conversion.isEditedRequest(content),
                conversion.isRecorded(message) || !message.announcedTopicName.isEmpty
            else { return .ignore(isServed: true) }
            return .submit(
                .register(
                    chat.id, person: place.person, topic: place.topic,
                    topicName: message.firstTopicName))
        }
        let customer = Routing.Chat(project: project, user: user)
        let address = state.address(of: customer)
        let topicName = address?.topicName ?? ""
        let news = (address.map(facts(about:)) ?? []) + factsAboutSender(in: state)
        if let fact = news.first(where: { !noted.contains($0) }) {
            return .submit(.note(customer, fact, updateID: id))
        }
        if noted.isEmpty, case .deletion(_, _, let ids) = content {
            // A node that lags may not have the answer yet.
            guard isStateCurrent else { return .catchUp }
            if state.deletesAnswer(ids, to: customer) {
                return .submit(.note(customer, .answerDeleted, updateID: id))
            }
        }
        return conversion.content(of: content, for: user, topicName: topicName).map(Step.commit)
            ?? .ignore(isServed: true)
    }

    // MARK: The account or group

    private var connectionID: Text? {
        switch content {
        case .message(let message, _): message.connection
        case .deletion(_, let connection, _): connection
        case .connection, .membership, .reaction: nil
        }
    }

    private func connectedChat(in state: RoutingState) -> ConnectedChat? {
        guard let connectionID else {
            return state.connectedChat(telegramID: content.chatID, in: project)
        }
        // An outdated connection is not stored, but its owner is the same.
        return state.connectedChat(connectionID: connectionID, in: project)
            ?? foundConnection.flatMap { state.connectedChat(telegramID: $0.owner.id, in: project) }
    }

    /// The step that brings the state's account or group up to date, if one is needed.
    private func stepToLearn(about chat: ConnectedChat?, in state: RoutingState) -> Step? {
        // If the account cannot reply to a message, an update about it may have been missed.
        if let connectionID, !hasLookedUp,
            chat.map({ state.isServed($0) && !$0.canReply }) ?? true,
            state.project(project)?.settings.chats.business == true
        {
            return .lookUp(connectionID)
        }
        if !hasMigrated, case .message(let message, _) = content,
            case .migration(let old, let new) = message.content,
            state.connectedChat(telegramID: old, in: project)?.telegramID == old
        {
            return .submit(.migrate(project, from: old, to: new))
        }
        if !hasMigrated, let old = foundFormerID {
            return .submit(.migrate(project, from: old, to: content.chatID))
        }
        if followsRestore, !hasLookedUp, chat?.status ?? .requested == .requested {
            let groups = state.possibleFormerIDs(
                of: content.chatID, titled: sighting?.title ?? "", in: project)
            if !groups.isEmpty { return .findFormerID(among: groups) }
        }
        // A cached result must not override an update that is about to grant the right.
        if let found = foundConnection, !found.canReply, chat?.isConnected == true,
            found.id == chat?.connection?.id
        {
            return nil
        }
        guard !hasObserved, let sighting, state.isNews(sighting, in: project) else { return nil }
        return .submit(.observe(project, sighting))
    }

    /// What the update says about its account or group.
    private var sighting: ChatSighting? {
        if connectionID != nil { return foundConnection.map { ChatSighting($0, updateID: id) } }
        switch content {
        case .connection(let connection): return ChatSighting(connection, updateID: id)
        case .membership(let group, let status, let person):
            var sighting = ChatSighting(group: group, updateID: id)
            sighting.membership = GroupMembership(status)
            sighting.addedBy = person.map {
                ChatInviter(id: TelegramID($0.id), name: $0.name, username: $0.username)
            }
            return sighting
        case .message(let message, _):
            switch message.content {
            // These can be a chat's last message, so they do not show that the bot is a member.
            case .memberLeft: return nil
            case .migration(let old, _) where old == message.chat.id: return nil
            case .written, .migration, .topicNamed, .topicClosed, .service:
                return ChatSighting(group: message.chat, updateID: id)
            }
        case .reaction, .deletion: return nil
        }
    }

    // MARK: The customer

    /// Which of the chat's customers the update is about; nil if none.
    private func place(in chat: ConnectedChat) -> (person: TelegramID?, topic: Int64)? {
        switch content {
        case .connection, .membership: nil
        case .message(let message, _) where message.connection == nil: (nil, message.topic)
        // Telegram does not say in which topic a reaction is.
        case .reaction(let group, _, _): group.isForum ? nil : (nil, 0)
        // An owner's notes to themselves have no customer.
        case .message, .deletion:
            content.chatID == chat.telegramID ? nil : (TelegramID(content.chatID), 0)
        }
    }

    /// Keeps a known topic current while its group is not served, for when it is served again.
    private func stepToFollowTopic(of chat: ConnectedChat, in state: RoutingState) -> Step? {
        guard case .message(let message, _) = content,
            let user = state.customer(at: chat.id, topic: message.topic)
        else { return nil }
        let customer = Routing.Chat(project: project, user: user)
        let news = state.address(of: customer).map(facts(about:)) ?? []
        return news.first { !noted.contains($0) }.map { .submit(.note(customer, $0, updateID: id)) }
    }

    /// A mention has only a username, so every served chat keeps the team's usernames current.
    private func factsAboutSender(in state: RoutingState) -> [CustomerFact] {
        guard case .message(let message, _) = content,
            let sender = message.sender, !sender.username.isEmpty,
            state.isNewUsername(sender.username, of: TelegramID(sender.id), in: project)
        else { return [] }
        return [.staffUsername(TelegramID(sender.id), sender.username)]
    }

    /// What the update says about its topic.
    private func facts(about address: ChatAddress) -> [CustomerFact] {
        guard case .message(let message, _) = content, message.connection == nil else { return [] }
        if case .topicClosed(let isClosed) = message.content {
            return [.topic(isClosed ? .closed : .open)]
        }
        guard message.topic != 0 else { return [] }
        var name = message.announcedTopicName
        if name.isEmpty, address.topicName.isEmpty { name = message.firstTopicName }
        return (name.isEmpty ? [] : [.topicName(name)])
            + (address.topicState == .deleted ? [.topic(.open)] : [])
    }
}

extension ConnectedChat {
    fileprivate var canReply: Bool { isConnected && connection?.rights.contains(.reply) == true }
}

extension ChatMessage {
    /// The name that the message gives to a topic other than General; may be empty.
    fileprivate var announcedTopicName: Text {
        if case .topicNamed(let name) = content, topic != 0 { name } else { "" }
    }
}

extension ChatSighting {
    fileprivate init(group: ChatParty, updateID: Int64) {
        self.init(
            .group, telegramID: group.id, title: group.name, username: group.username,
            updateID: updateID)
        isForum = group.isForum
    }

    fileprivate init(_ info: BusinessConnectionInfo, updateID: Int64) {
        self.init(
            .business, telegramID: info.owner.id, title: info.owner.name,
            username: info.owner.username, updateID: updateID)
        var rights: BusinessRights = []
        if info.canReply { rights.insert(.reply) }
        if info.canRead { rights.insert(.read) }
        if info.canDeleteSent { rights.insert(.deleteSent) }
        if info.canDeleteAll { rights.insert(.deleteAll) }
        connection = BusinessConnection(
            id: info.id, isEnabled: info.isEnabled, rights: rights, date: info.date)
    }
}

extension GroupMembership {
    fileprivate init(_ status: ChatUpdate.BotStatus) {
        self =
            switch status {
            case .member: .member
            case .administrator: .administrator
            case .restricted: .restricted
            case .removed: .removed
            }
    }
}
