import Wire

/// Where a call for a customer goes. Only `RoutingState.destination` makes one, so a customer's
/// number never reaches Telegram, and a Business call always has its connection.
public struct ChatDestination: Hashable, Sendable {
    /// What a call does, as far as rights differ.
    public enum Purpose: Sendable {
        /// It sends or edits a message, or shows a typing indicator.
        case write
        /// It deletes a message of ours.
        case delete
        /// It marks messages as read. The caller checks the right to do so.
        case read
    }

    /// How long after a customer's message a Business account may write.
    public static let windowMilliseconds: Int64 = 24 * 3_600_000

    /// The kind of the chat.
    public let kind: ChatKind
    /// Telegram's ID of the chat.
    public let chatID: Int64
    /// The connection of a Business account; nil for the other kinds.
    public let connection: Text?
    /// The topic; 0 for none, and for a forum's General topic.
    public internal(set) var topic: Int64
    /// Telegram's ID of the message to quote.
    public internal(set) var quote: Int64?
    /// The agent's name, if the message is to begin with it.
    public internal(set) var signature: Text?

    fileprivate init(_ kind: ChatKind, chatID: Int64, connection: Text? = nil, topic: Int64) {
        (self.kind, self.chatID, self.connection, self.topic) = (kind, chatID, connection, topic)
    }
}

extension RoutingState {
    /// Where the next call for a message goes. Ask just before each call, because a group's ID and
    /// an account's connection can change while the message waits.
    public func destination(
        of message: OutboxMessage, at time: LogTime
    ) -> Result<ChatDestination, ReplyObstacle> {
        let purpose: ChatDestination.Purpose =
            if case .delete = message.act { .delete } else { .write }
        let found = destination(of: message.address, topic: message.topic, to: purpose, at: time)
        guard case .success(var destination) = found else { return found }
        destination.quote = message.replyTo?.messageID
        guard destination.kind == .group, let chat = connectedChat(of: message.address) else {
            return .success(destination)
        }
        if let target = message.act.target, chat.isOfFormerGroup(target) {
            return .failure(.groupUpgraded)
        }
        destination.quote = destination.quote.flatMap {
            MessageNumber.atTelegram($0, inChat: chat.telegramID)
        }
        if chat.options.signsReplies { destination.signature = agent(message.agent)?.name }
        return .success(destination)
    }

    /// Where a call for a customer goes. `topic` applies only to a private chat.
    public func destination(
        of customer: Chat, topic: Int64, to purpose: ChatDestination.Purpose, at time: LogTime
    ) -> Result<ChatDestination, ReplyObstacle> {
        guard customer.user.isOfConnectedChat else {
            return .success(ChatDestination(.bot, chatID: customer.user.rawValue, topic: topic))
        }
        guard let address = address(of: customer), let chat = connectedChat(address.chat) else {
            return .failure(.notApproved)
        }
        if let obstacle = obstacle(to: purpose, address, chat, at: time), !obstacle.allowsAttempt {
            return .failure(obstacle)
        }
        if chat.kind == .group {
            return .success(ChatDestination(.group, chatID: chat.telegramID, topic: address.topic))
        }
        guard let person = address.person, let connection = chat.connection else {
            return .failure(.disconnected)
        }
        return .success(
            ChatDestination(.business, chatID: person.rawValue, connection: connection.id, topic: 0)
        )
    }

    /// What is known to stand in the way of a call to a customer in a connected chat.
    public func obstacle(
        to purpose: ChatDestination.Purpose, _ address: ChatAddress, _ chat: ConnectedChat,
        at time: LogTime
    ) -> ReplyObstacle? {
        guard chat.status == .approved else { return .notApproved }
        guard isServed(chat) else { return .switchedOff }
        let isGroup = chat.kind == .group
        guard chat.isConnected else { return isGroup ? .botRemoved : .disconnected }
        let rights = chat.connection?.rights ?? []
        switch purpose {
        case .read: return nil
        case .delete:
            return isGroup || !rights.isDisjoint(with: [.deleteSent, .deleteAll])
                ? nil : .noDeleteRight
        case .write where isGroup:
            switch address.topicState {
            case .closed: return .topicClosed
            case .deleted: return .topicDeleted
            case .open:
                return address.isPaused || chat.membership == .restricted ? .cannotWrite : nil
            }
        case .write:
            guard rights.contains(.reply) else { return .noReplyRight }
            guard let end = address.windowEnd, time < end else { return .windowClosed }
            return address.isPaused ? .paused : nil
        }
    }

    /// Why an agent's message, or their edit or deletion of `target`, is refused in this chat.
    func refusal(
        to purpose: ChatDestination.Purpose, _ target: SentMessage? = nil, in session: Session,
        at time: LogTime
    ) -> Refusal? {
        // In a replay of the journal, an erased customer has no address.
        guard session.chatKind != .bot, let address = address(of: session.chat),
            let chat = connectedChat(address.chat)
        else { return nil }
        if let obstacle = obstacle(to: purpose, address, chat, at: time), !obstacle.allowsAttempt {
            return .invalid(obstacle.reason)
        }
        guard let target, chat.isOfFormerGroup(target) else { return nil }
        return .invalid(ReplyObstacle.groupUpgraded.reason)
    }
}

extension ChatAddress {
    /// When a Business account can no longer write; nil if the customer has never written.
    public var windowEnd: LogTime? {
        lastIncomingAt?.adding(milliseconds: ChatDestination.windowMilliseconds)
    }
}

extension ConnectedChat {
    /// Whether a message is from before the upgrade, so that its ID names another message now.
    fileprivate func isOfFormerGroup(_ message: SentMessage) -> Bool {
        MessageNumber.atTelegram(message.messageID, inChat: telegramID) == nil
    }
}
