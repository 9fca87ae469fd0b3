import Wire

// Messages that were deleted in Telegram. Their items stay, and readers compare them with
// `Session.deletedMessages`. The routing journal omits deletions and message IDs, so a deletion's
// effect on routing is a command of its own, with `CustomerFact.answerDeleted`.
extension RoutingState {
    /// Whether a deletion in Telegram removes the last answer of the customer's open session.
    public func deletesAnswer(_ messageIDs: [Int64], to customer: Chat) -> Bool {
        guard let id = openSession(of: customer), let session = sessions[id], session.isAnswered,
            let last = session.last, last.from == .agent, messageIDs.contains(last.messageID)
        else { return false }
        // `followReplies` handles an agent's own deletion, which Telegram can report too.
        return last.kind != Self.deletedKind
            && !outgoing.messages(of: customer).contains { message in
                guard case .delete(let target) = message.act else { return false }
                return target.messageID == last.messageID && !message.state.isStuck
            }
    }

    /// The customer may be left without an answer, so a new wait begins and a snooze ends.
    mutating func noteDeletedAnswer(to customer: Chat) {
        guard let id = openSession(of: customer), var session = sessions[id], session.isAnswered,
            !session.isOfBot
        else { return }
        let slot = roomSlots[session.project]!
        awaitNewAnswer(&session, in: slot)
        wakeForCustomer(&session, by: .lostAnswer)
        store(session)
    }

    /// Marks the messages that either side of a Business chat has deleted, in each session that can
    /// hold one of them or an edit.
    mutating func receiveDeletion(of messageIDs: [Int64], in chat: Chat, _ slot: Int) -> Outcome {
        var ids = Array(messageIDs.prefix(DeletedMessages.Limits.perUpdate))
        guard let oldest = ids.min() else { return .done(id: 0) }
        let reached = sessionsReached(byDeleting: oldest, in: chat).inMemory
        for var session in reached {
            let new = ids.filter { session.deletedMessages.insertExisting($0) }
            ids = ids.filter(session.deletedMessages.mayPrecede)
            guard !new.isEmpty else { continue }
            for id in new { session.withholdPreview(of: id) }
            if session.id == latest[chat], !isFloodingAside(&session, writtenAt: nil, in: slot) {
                record(.messagesDeleted(new), in: &session)
            }
            store(session)
        }
        return .done(id: reached.first?.id.rawValue ?? 0)
    }

    /// Remembers an account's deleted messages, which Telegram may still deliver.
    mutating func noteDeletion(of messageIDs: [Int64], in id: ConnectedChatID) -> Outcome {
        guard var chat = connectedChat(id), chat.kind == .business else { return .done(id: 0) }
        let all = Set(messageIDs.prefix(DeletedMessages.Limits.perUpdate))
            .union(chat.deletedMessages).sorted()
        chat.deletedMessages = Array(all.suffix(ConnectedChat.Limits.deletedMessages))
        // No view shows the IDs, so the account's sessions are not announced.
        if chats.put(chat) != chat {
            draft.applied.write(.connectedChat, id.rawValue, as: chat.encoded())
        }
        return .done(id: id.rawValue)
    }

    /// Notes a new message of a Business chat, once the preview is set. Its deletion may have
    /// overtaken it.
    func noteBusinessMessage(_ id: Int64, in session: inout Session) {
        session.deletedMessages.noteMessage(id)
        guard connectedChat(of: session.chat)?.deletedMessages.contains(id) == true else { return }
        _ = session.deletedMessages.insertExisting(id)
        session.withholdPreview(of: id)
    }

    /// The sessions from the customer's latest back to the one in which a message arrived. The walk
    /// ends early at an evicted session.
    func sessionsReached(byDeleting messageID: Int64, in chat: Chat)
        -> (inMemory: [Session], evicted: SessionID?)
    {
        var found: [Session] = []
        var next = latest[chat]
        while let id = next, found.count < DeletedMessages.Limits.sessions {
            if isEvicted(id) { return (found, id) }
            guard let session = sessions[id] else { break }
            found.append(session)
            next = session.deletedMessages.mayPrecede(messageID) ? sessionBefore(session) : nil
        }
        return (found, nil)
    }

    /// Gives the preview of a reply in a Business chat the number by which a deletion names it.
    mutating func notePreviewNumber(_ messageID: Int64, of reply: OutboxMessage) {
        guard var session = sessions[reply.session], session.chatKind == .business,
            session.last?.from == .agent, session.lastKey == reply.ordinal, !session.isErased
        else { return }
        session.last?.messageID = messageID
        if session.deletedMessages.contains(messageID) { session.withholdPreview(of: messageID) }
        store(session)
    }
}
