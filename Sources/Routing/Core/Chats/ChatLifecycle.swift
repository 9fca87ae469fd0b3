import Wire

// A connected chat from its request to its removal.
//
// When a chat can no longer be served, its open sessions stay open, so that every message that has
// arrived still reaches an agent. Their views say why no reply is possible.
extension RoutingState {
    /// The most sessions that a bot's removal from a forum marks as unreachable.
    private static let maxMarkedSessions = 500

    // MARK: What Telegram reports

    /// Whether `ChatCommand.observe` would change anything.
    public func isNews(_ sighting: ChatSighting, in project: ProjectID) -> Bool {
        guard level.has(.connectedChats), refusal(of: sighting, in: project) == nil else {
            return false
        }
        guard let known = connectedChat(telegramID: sighting.telegramID, in: project) else {
            return request(from: sighting, in: project) != nil
        }
        return known.updated(by: sighting) != known
    }

    mutating func observe(_ sighting: ChatSighting, in project: ProjectID) -> Outcome {
        if let refusal = refusal(of: sighting, in: project) { return .refused(refusal) }
        if let known = connectedChat(telegramID: sighting.telegramID, in: project) {
            let chat = known.updated(by: sighting)
            guard chat.isConnected || chat.status != .requested else {
                remove(connectedChat: chat.id)
                return .done(id: 0)
            }
            store(chat)
            return .done(id: chat.id.rawValue)
        }
        guard let request = request(from: sighting, in: project) else { return .done(id: 0) }
        if connectedChatCount(nil, .requested, in: project) >= ConnectedChat.Limits.requests {
            expireOldestRequest(of: project)
        }
        store(request)
        return .done(id: request.id.rawValue)
    }

    private func refusal(of sighting: ChatSighting, in project: ProjectID) -> Refusal? {
        guard let lifecycle = lifecycle(of: .project(project)) else { return .notFound }
        if let refusal = lifecycle.refusal { return refusal }
        let holder = sighting.connection.flatMap { connectedChat(connectionID: $0.id, in: project) }
        // A connection belongs to one owner.
        let isOwn = holder.map { $0.telegramID == sighting.telegramID } ?? true
        return sighting.isValid && isOwn ? nil : .invalid("chat")
    }

    private func request(from sighting: ChatSighting, in project: ProjectID) -> ConnectedChat? {
        guard allows(sighting.kind, in: project) else { return nil }
        let chat = ConnectedChat(
            id: ConnectedChatID(now.index), project: project, kind: sighting.kind,
            telegramID: sighting.telegramID, requestedAt: now.time
        ).updated(by: sighting)
        return chat.isConnected ? chat : nil
    }

    /// Gives a group the chat ID of the supergroup that it has become. Telegram announces that in
    /// both chats, and the supergroup's first update may already have made it a chat of its own.
    mutating func migrateChat(from old: Int64, to new: Int64, in project: ProjectID) -> Outcome {
        guard let lifecycle = lifecycle(of: .project(project)) else { return .refused(.notFound) }
        if let refusal = lifecycle.refusal { return .refused(refusal) }
        guard old < 0, new < 0, old != new else { return .refused(.invalid("chat")) }
        guard var chat = connectedChat(telegramID: old, in: project) else { return .done(id: 0) }
        let twin = connectedChat(telegramID: new, in: project)
        // A group is upgraded only once.
        guard chat.formerTelegramID == nil, twin?.formerTelegramID == nil else {
            return .done(id: chat.id.rawValue)
        }
        (chat.telegramID, chat.formerTelegramID) = (new, old)
        if let twin { absorb(twin, into: &chat) }
        store(chat)
        return .done(id: chat.id.rawValue)
    }

    /// The approved basic groups that may have become this supergroup, the likeliest first.
    public func possibleFormerIDs(of supergroup: Int64, titled title: Text, in project: ProjectID)
        -> [Int64]
    {
        let basic = MessageNumber.basicGroupIDs
        guard supergroup < basic.lowerBound,
            allows(.group, in: project)
        else { return [] }
        let groups = connectedChatIDs(.group, .approved, in: project).map { chats.all[$0]! }
            .filter { basic.contains($0.telegramID) }
        return (groups.filter { $0.title == title } + groups.filter { $0.title != title })
            .map(\.telegramID)
    }

    /// Takes the supergroup's facts and customers. An approval of either chat holds for both.
    private mutating func absorb(_ twin: ConnectedChat, into chat: inout ConnectedChat) {
        (chat.title, chat.username, chat.isForum) = (twin.title, twin.username, twin.isForum)
        (chat.membership, chat.standingUpdate) = (twin.membership, twin.standingUpdate)
        chat.descriptionUpdate = twin.descriptionUpdate
        if chat.status != .approved, twin.status != .requested {
            (chat.status, chat.options, chat.addedBy) = (twin.status, twin.options, nil)
        }
        for number in customers(of: twin.id) {
            let customer = Chat(project: chat.project, user: number)
            var address = chats.addresses[customer]!
            address.chat = chat.id
            store(address, of: customer)
        }
        remove(connectedChat: twin.id)
    }

    /// Telegram has refused a call because the bot is no longer connected or in the group.
    mutating func noteDisconnection(of id: ConnectedChatID) {
        guard var chat = connectedChat(id) else { return }
        chat.connection?.isEnabled = false
        if chat.kind == .group { chat.membership = .removed }
        store(chat)
    }

    // MARK: What managers decide

    mutating func decide(_ decision: ChatDecision, on id: ConnectedChatID, by agent: AgentID)
        -> Outcome
    {
        guard var chat = connectedChat(id) else { return .refused(.notFound) }
        if let refusal = refusalToConfigure(chat.project, by: agent) { return .refused(refusal) }
        let wasRequested = chat.status == .requested
        switch decision {
        case .approve(let options): (chat.status, chat.options) = (.approved, options)
        case .configure(let options): chat.options = options
        case .decline: chat.status = .declined
        case .forget:
            guard chat.status != .approved, customerCount(of: id) == 0 else {
                return .refused(.wrongState)
            }
            remove(connectedChat: id)
            return .done(id: id.rawValue)
        }
        if wasRequested, chat.status != .requested {
            guard decidedChatCount(in: chat.project) < ConnectedChat.Limits.decided else {
                return .refused(.invalid(ChatCommand.tooMany))
            }
            chat.addedBy = nil
        }
        store(chat)
        if decision == .decline { releaseUnusedTopics(of: id) }
        return .done(id: id.rawValue)
    }

    // MARK: Changes of the project

    mutating func noteChatSettingsChange(in slot: Int, from before: ProjectSettings) {
        let (project, settings) = (rooms[slot].project.id, rooms[slot].project.settings)
        scheduleRequestExpiry(of: project)
        // The API accepts another bot only if the old token can no longer be decrypted.
        if let old = before.botID, let new = settings.botID, old != new {
            for id in connectedChatIDs(nil, .requested, in: project) { remove(connectedChat: id) }
            for id in connectedChatIDs(in: project) { noteDisconnection(of: id) }
        }
        for kind in ChatKind.allCases where before.chats.allows(kind) != settings.chats.allows(kind)
        {
            for id in connectedChatIDs(kind, .approved, in: project) {
                announce(openSessions(in: chats.all[id]!))
            }
        }
    }

    /// A deleted project keeps its history, so a chat with customers goes with the last of them.
    mutating func removeConnectedChats(of project: ProjectID) {
        for id in connectedChatIDs(in: project) { releaseUnusedTopics(of: id) }
        for id in connectedChatIDs(in: project) where customerCount(of: id) == 0 {
            remove(connectedChat: id)
        }
    }

    // MARK: Rows

    /// Stores a new or changed chat, and tells the consoles.
    mutating func store(_ chat: ConnectedChat) {
        let before = chats.put(chat)
        guard chat != before else { return }
        draft.applied.write(.connectedChat, chat.id.rawValue, as: chat.encoded())
        if chat.status != before?.status { announceChats(of: chat.project) }
        let open = openSessions(in: chat)
        announce(open)
        if chat.title != before?.title { renameSessions(open) }
        guard chat.kind == .group, chat.isConnected != before?.isConnected else { return }
        for id in open.suffix(Self.maxMarkedSessions) {
            var session = sessions[id]!
            mark(chat.isConnected ? nil : .notAllowed, on: &session, in: roomSlots[chat.project]!)
            store(session)
        }
    }

    /// Removes a chat that has no customers.
    mutating func remove(connectedChat id: ConnectedChatID) {
        precondition(customerCount(of: id) == 0, "a customer needs their chat")
        guard let chat = chats.remove(id) else { return }
        draft.applied.write(.connectedChat, id.rawValue, as: nil)
        didRemoveChat(id)
        announceChats(of: chat.project)
    }

    private mutating func announceChats(of project: ProjectID) {
        scheduleRequestExpiry(of: project)
        let event = Event.projectChanged(project)
        if draft.applied.events.last != event { draft.applied.events.append(event) }
    }

    private func openSessions(in chat: ConnectedChat) -> [SessionID] {
        customers(of: chat.id).compactMap { openSession(of: Chat(project: chat.project, user: $0)) }
    }

    /// The open session of a customer in a connected chat.
    func openSession(of customer: Chat) -> SessionID? {
        guard let id = latest[customer], let slot = roomSlots[customer.project] else { return nil }
        return rooms[slot].sessions.contains(id) && !rooms[slot].completed.contains(id) ? id : nil
    }

    /// Gives open sessions the present name of their group and topic (level 6).
    mutating func renameSessions(_ ids: [SessionID]) {
        guard level.has(.groupSessionNames) else { return }
        for id in ids {
            guard var session = sessions[id], session.chatKind == .group,
                let address = address(of: session.chat), let chat = connectedChat(address.chat)
            else { continue }
            session.name = ChatAddress.customerName(chat.title, topic: address.topicName)
            store(session)
        }
    }

    /// Shows sessions to consoles and pollers again, since their views have facts of their chat.
    mutating func announce(_ ids: [SessionID]) {
        if level.has(.sessionChangeTimes) { draft.rewritten += ids }
        draft.applied.events += ids.map(Event.sessionChanged)
    }
}

extension ChatCommand {
    /// The reason of the refusal at `ConnectedChat.Limits.decided`.
    public static let tooMany: Text = "too many chats"
}
