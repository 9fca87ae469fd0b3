import Wire

// The customers of connected chats. A customer's row lasts as long as their sessions.
extension RoutingState {
    /// How long a new customer is kept without a session. A moderation rule can discard the message
    /// for which they were registered, and retention finds customers only through their sessions.
    private static let provisionalMilliseconds: Int64 = 3_600_000
    /// The same for a topic from level 6 on, unless session retention is shorter. Telegram may tell
    /// its name only when it is created, long before anybody writes in it.
    private static let unusedTopicMilliseconds: Int64 = 365 * 86_400_000

    private func provisionalEnd(of address: ChatAddress, in id: ProjectID) -> LogTime {
        var span = Self.provisionalMilliseconds
        if level.has(.unusedTopics), address.topic != 0 {
            let retention = project(id)?.settings.sessionRetentionMilliseconds ?? .max
            span = max(span, min(retention, Self.unusedTopicMilliseconds))
        }
        return now.time.adding(milliseconds: span)
    }

    mutating func registerCustomer(
        in id: ConnectedChatID, person: TelegramID?, topic: Int64, named name: Text
    ) -> Outcome {
        guard let chat = connectedChat(id) else { return .refused(.wrongState) }
        if let refusal = lifecycle(of: .project(chat.project))?.refusal { return .refused(refusal) }
        guard isServed(chat) else { return .refused(.wrongState) }
        guard chat.kind == .business ? person != nil && topic == 0 : person == nil && topic >= 0
        else { return .refused(.invalid("address")) }
        if let known = customer(at: id, person: person, topic: topic) {
            return .done(id: known.rawValue)
        }
        var address = ChatAddress(chat: id, person: person, topic: topic)
        address.topicName = name.asChatText
        address.provisionalUntil = provisionalEnd(of: address, in: chat.project)
        let number = TelegramID(customerAt: now.index)
        store(address, of: Chat(project: chat.project, user: number))
        return .done(id: number.rawValue)
    }

    /// Why nothing can be recorded for a customer number; nil for a Telegram user ID. The node that
    /// chose the number had an outdated state, or an erasure is about to remove it. The node
    /// decides again when Telegram repeats the update.
    func refusal(ofCustomer customer: Chat) -> Refusal? {
        guard customer.user.isOfConnectedChat else { return nil }
        guard connectedChat(of: customer).map(isServed) == true else { return .wrongState }
        return awaitsErasure(customer) ? .wrongState : nil
    }

    /// A customer's message ends a pause, and opens a Business chat's 24-hour window.
    mutating func noteIncoming(_ message: InboundMessage, of update: InboundUpdate) {
        let customer = Chat(project: update.project, user: message.user)
        guard var address = address(of: customer) else { return }
        address.isPaused = false
        // A deletion is only inferred, and an archived project misses a reopening.
        // If an administrator wrote in a closed topic, the next refused reply closes it again.
        if !update.updateID.isUpdate(before: address.topicUpdate) { address.topicState = .open }
        if address.person != nil {
            let writtenAt = min(message.extras.context?.writtenAt ?? now.time, now.time)
            address.lastIncomingAt = max(address.lastIncomingAt ?? writtenAt, writtenAt)
        }
        store(address, of: customer)
    }

    /// An edit shows when the customer wrote its original, which an approval or a restore can have
    /// left unknown. The edit itself does not extend a Business account's 24 hours.
    mutating func noteOriginal(of edit: InboundMessage, in project: ProjectID) {
        let customer = Chat(project: project, user: edit.user)
        guard let time = edit.extras.context?.originalAt.map({ min($0, now.time) }),
            var address = address(of: customer), address.person != nil,
            address.lastIncomingAt.map({ $0 < time }) ?? true
        else { return }
        address.lastIncomingAt = time
        store(address, of: customer)
    }

    mutating func noteCustomer(_ fact: CustomerFact, of customer: Chat, updateID: Int64 = 0) {
        guard var address = address(of: customer) else { return }
        let before = address
        switch fact {
        case .topicName(let name): address.topicName = name.asChatText
        case .topic(let state):
            // A deletion is only inferred, and an update about the topic disproves it.
            let exists =
                address.topicState != .deleted || (level.has(.topicRevival) && updateID != 0)
            guard exists, !updateID.isUpdate(before: address.topicUpdate) else { return }
            address.topicState = state
            if updateID != 0 { address.topicUpdate = updateID }
        case .paused(let isPaused): address.isPaused = isPaused
        case .answerDeleted: return noteDeletedAnswer(to: customer)
        case .staffUsername(let user, let username):
            return setUsername(username, ofStaff: user, in: customer.project)
        }
        guard address != before else { return }
        store(address, of: customer)
        guard let id = openSession(of: customer) else { return }
        announce([id])
        if address.topicName != before.topicName { renameSessions([id]) }
    }

    mutating func endProvisionalTime(of customer: Chat) {
        var address = chats.addresses[customer]!
        address.provisionalUntil = nil
        store(address, of: customer)
        releaseCustomer(customer)
    }

    /// Removes a customer who has no session, unless a block is stored under their number.
    mutating func releaseCustomer(_ customer: Chat) {
        guard customer.user.isOfConnectedChat,
            latestSession(project: customer.project, user: customer.user) == nil,
            !rooms[roomSlots[customer.project]!].barred.contains(customer.user)
        else { return }
        removeCustomer(customer)
    }

    /// Removes the topics of a chat in which nobody has written.
    mutating func releaseUnusedTopics(of id: ConnectedChatID) {
        guard level.has(.unusedTopics), let chat = connectedChat(id), chat.isForum else { return }
        for number in customers(of: id) {
            releaseCustomer(Chat(project: chat.project, user: number))
        }
    }

    /// Moves the customers' times out of the future, after log time was set back.
    mutating func resetCustomerTimes() {
        for customer in chats.addresses.keys.sorted() {
            var address = chats.addresses[customer]!
            let latest = provisionalEnd(of: address, in: customer.project)
            address.lastIncomingAt = address.lastIncomingAt.map { min($0, now.time) }
            address.provisionalUntil = address.provisionalUntil.map { min($0, latest) }
            store(address, of: customer)
        }
    }

    // MARK: Rows

    mutating func load(_ address: ChatAddress, of customer: Chat) {
        chats.put(address, of: customer)
        expiries.set(.provisionalCustomer(customer), address.provisionalUntil)
    }

    mutating func store(_ address: ChatAddress, of customer: Chat) {
        guard chats.addresses[customer] != address else { return }
        load(address, of: customer)
        draft.applied.write(
            .chatCustomer, customer.project.rawValue, customer.user.rawValue,
            as: address.encodedAlone())
    }

    /// Forgets where a customer of a connected chat is reached. It does nothing for anybody else.
    mutating func removeCustomer(_ customer: Chat) {
        guard customer.user.isOfConnectedChat, let address = chats.removeAddress(of: customer)
        else { return }
        expiries.set(.provisionalCustomer(customer), nil)
        draft.applied.write(
            .chatCustomer, customer.project.rawValue, customer.user.rawValue, as: nil)
        if lifecycle(of: .project(customer.project)) == .deleted,
            customerCount(of: address.chat) == 0
        {
            remove(connectedChat: address.chat)
        }
    }
}

extension ChatAddress {
    /// The name under which a chat, or one of its topics, is listed.
    public static func customerName(_ title: Text, topic: Text) -> Text {
        topic.isEmpty ? title : Text("\(title) / \(topic)")
    }
}
